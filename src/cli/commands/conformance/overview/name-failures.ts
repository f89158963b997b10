import type { BasicResult, Reported } from "../../../../conformance/shared/index.ts";
import { oneLine, style } from "../../../io/style.ts";
import type { Terminal } from "../../../io/terminal.ts";
import { prose } from "../../../io/wrap.ts";
import type { FailureNews } from "./overview.ts";
import { shorten } from "./overview-text.ts";

/** Garbage can have a new symptom in each check. */
const MAX_KEYS = 200;
/** A symptom may follow from another failure at first, and later show by itself. */
const MAX_TRIES = 4;

/** Names each cause on standard error, when it first fails a check. */
export class FailureNamer<Result extends BasicResult> {
  readonly #terminal: Terminal;
  readonly #describe: (check: Reported<Result>) => FailureNews[];
  /** How often each key has come up. */
  readonly #tries = new Map<string, number>();
  readonly #titles = new Set<string>();

  constructor(terminal: Terminal, describe: (check: Reported<Result>) => FailureNews[]) {
    this.#terminal = terminal;
    this.#describe = describe;
  }

  add(check: Reported<Result>): void {
    if (!check.isProblem || this.#tries.size >= MAX_KEYS) return;
    const titles = this.#describe(check).flatMap(({ key, listTitles }) => {
      const tries = this.#tries.get(key) ?? 0;
      const found = tries < MAX_TRIES ? listTitles() : [];
      this.#tries.set(key, found.length > 0 ? MAX_TRIES : tries + 1);
      return found;
    });
    for (const title of titles) {
      if (this.#titles.has(title)) continue;
      this.#titles.add(title);
      this.#terminal.showStatus("");
      this.#terminal.note(`${style("red", "FAIL")} ${prose(`${oneLine(check.id)}: ${shorten(title)}`)}`);
    }
  }

  /** Keeps the report apart from these lines. */
  end(): void {
    if (this.#titles.size > 0) this.#terminal.note("");
  }
}
