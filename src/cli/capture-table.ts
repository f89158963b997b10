import type { Catalog } from "../catalog/index.ts";
import { apiName, type Exchange, formatMs, problemsOf, topicsOf } from "../dissect/index.ts";
import type { CaptureOutput } from "./capture-output.ts";
import { style } from "./style.ts";
import type { Terminal } from "./terminal.ts";

/** From this width on, names have room. */
const WIDE = 120;

/** Prints a row for each exchange as soon as it is complete. */
export class TableOutput implements CaptureOutput {
  readonly #terminal: Terminal;
  readonly #catalog: Catalog;
  readonly #clientWidth: number;
  readonly #apiWidth: number;
  /** Only on a terminal. Programs need whole names. */
  readonly #clips: boolean;
  #rows: string[] = [];
  #hasHead = false;

  constructor(terminal: Terminal, catalog: Catalog) {
    const isWide = (terminal.columns ?? WIDE) >= WIDE;
    this.#clips = terminal.columns !== undefined;
    this.#terminal = terminal;
    this.#catalog = catalog;
    this.#clientWidth = isWide ? 24 : 14;
    this.#apiWidth = isWide ? 29 : 18;
  }

  add(exchange: Exchange): void {
    const { number, time, latencyMs, clientId, requestBytes, responseBytes = 0, request } = exchange;
    const name = apiName(this.#catalog, request.apiKey);
    const version = ` v${request.apiVersion}`;
    const clipped = (text: string, width: number): string => (this.#clips ? clip(text, width) : text);
    const [first = "", ...others] = topicsOf(exchange);
    const problems = problemsOf(this.#catalog, exchange);
    const cells = [
      String(number).padStart(5),
      Number.isNaN(time) ? "".padEnd(12) : new Date(time / 1000).toISOString().slice(11, 23),
      (latencyMs === undefined ? "" : formatMs(latencyMs)).padStart(6),
      clipped(clientId ?? "", this.#clientWidth).padEnd(this.#clientWidth),
      (clipped(name, this.#apiWidth - version.length) + version).padEnd(this.#apiWidth),
      String(requestBytes + responseBytes).padStart(7),
    ];
    if (first !== "") cells.push(others.length > 0 ? `${first} +${others.length}` : first);
    if (problems.length > 0) cells.push(style("red", problems.join(", ")));
    this.#rows.push(`${cells.join(" ").trimEnd()}\n`);
  }

  async flush(): Promise<void> {
    if (this.#rows.length === 0) return;
    const rows = this.#rows.join("");
    this.#rows = [];
    if (!this.#hasHead) {
      this.#hasHead = true;
      const head = [
        "#".padStart(5),
        "Time".padEnd(12),
        "ms".padStart(6),
        "Client".padEnd(this.#clientWidth),
        "API".padEnd(this.#apiWidth),
        "Bytes".padStart(7),
        "Topic, error",
      ].join(" ");
      await this.#terminal.write(`${style("bold", head)}\n`);
    }
    await this.#terminal.write(rows);
  }

  end(): Promise<void> {
    return this.flush();
  }
}

/** Shortens text in the middle, because names often differ at their end. */
function clip(text: string, width: number): string {
  if (text.length <= width) return text;
  const start = Math.ceil((width - 1) / 2);
  return `${text.slice(0, start)}…${text.slice(text.length - (width - 1 - start))}`;
}
