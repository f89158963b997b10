import type { BasicResult, Reported } from "../../../../conformance/shared/index.ts";
import { oneLine, style } from "../../../io/style.ts";
import type { Terminal } from "../../../io/terminal.ts";
import { prose } from "../../../io/wrap.ts";
import type { FailureNews } from "./overview.ts";
import { shorten } from "./overview-text.ts";

/** Garbage can have a new symptom in each check. */
const MAX_NAMED = 200;

/** Names each cause on standard error, when it first fails a check. */
export class FailureNamer<Result extends BasicResult> {
  readonly #terminal: Terminal;
  readonly #describe: (check: Reported<Result>) => FailureNews[];
  readonly #keys = new Set<string>();

  constructor(terminal: Terminal, describe: (check: Reported<Result>) => FailureNews[]) {
    this.#terminal = terminal;
    this.#describe = describe;
  }

  add(check: Reported<Result>): void {
    if (!check.isProblem || this.#keys.size >= MAX_NAMED) return;
    const news = this.#describe(check).filter(({ key }) => !this.#keys.has(key));
    for (const { key } of news) this.#keys.add(key);
    for (const title of new Set(news.flatMap(({ listTitles }) => listTitles()))) {
      this.#terminal.showStatus("");
      this.#terminal.note(`${style("red", "FAIL")} ${prose(`${oneLine(check.id)}: ${shorten(title)}`)}`);
    }
  }

  /** Keeps the report apart from these lines. */
  end(): void {
    if (this.#keys.size > 0) this.#terminal.note("");
  }
}
