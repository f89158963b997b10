import type { Catalog } from "../catalog/index.ts";
import { apiName, type Exchange, formatMs, hasFailed, problemsOf, topicsOf } from "../dissect/index.ts";
import type { CaptureOutput } from "./capture-output.ts";
import { formatTime } from "./format-time.ts";
import type { OutputBuffer } from "./output-buffer.ts";
import { oneLine, style } from "./style.ts";
import type { Terminal } from "./terminal.ts";

/** From this width on, names have room. */
const WIDE = 120;

/** Prints a row for each exchange as soon as it is complete. */
export class TableOutput implements CaptureOutput {
  readonly #out: OutputBuffer;
  readonly #catalog: Catalog;
  readonly #clientWidth: number;
  readonly #apiWidth: number;
  /** Only on a terminal. Programs need whole names. */
  readonly #clips: boolean;
  #hasHead = false;

  constructor(terminal: Terminal, catalog: Catalog) {
    const isWide = (terminal.columns ?? WIDE) >= WIDE;
    this.#clips = terminal.columns !== undefined;
    this.#out = terminal.buffered();
    this.#catalog = catalog;
    this.#clientWidth = isWide ? 24 : 14;
    this.#apiWidth = isWide ? 29 : 18;
  }

  add(exchange: Exchange): void {
    const { number, time, latencyMs, clientId, requestBytes, responseBytes = 0, request } = exchange;
    const name = apiName(this.#catalog, request.apiKey);
    const version = ` v${request.apiVersion}`;
    const topics = topicsOf(exchange);
    const problems = problemsOf(this.#catalog, exchange);
    let row = this.#row(
      String(number),
      Number.isNaN(time) ? "" : formatTime(time / 1000).slice(11),
      latencyMs === undefined ? "" : formatMs(latencyMs),
      this.#clipped(oneLine(clientId ?? ""), this.#clientWidth),
      this.#clipped(name, this.#apiWidth - version.length) + version,
      String(requestBytes + responseBytes),
    );
    if (topics.size > 0) row += ` ${oneLine(topics.values().next().value!)}`;
    if (topics.size > 1) row += ` +${topics.size - 1}`;
    if (problems.length > 0) row += ` ${style(hasFailed(exchange) ? "red" : "yellow", problems.join(", "))}`;
    if (!this.#hasHead) {
      const head = `${this.#row("#", "Time", "ms", "Client", "API", "Bytes")} Topic, error`;
      this.#out.text(`${style("bold", head)}\n`);
      this.#hasHead = true;
    }
    this.#out.text(`${row}\n`);
  }

  flush(): void {
    this.#out.flush();
  }

  end(): void {
    this.flush();
  }

  #row(number: string, time: string, ms: string, client: string, api: string, bytes: string): string {
    const names = `${client.padEnd(this.#clientWidth)} ${api.padEnd(this.#apiWidth)}`;
    return `${number.padStart(5)} ${time.padEnd(12)} ${ms.padStart(6)} ${names} ${bytes.padStart(7)}`;
  }

  #clipped(text: string, width: number): string {
    return this.#clips ? clip(text, width) : text;
  }
}

/** Shortens text in the middle, because names often differ at their end. */
function clip(text: string, width: number): string {
  if (text.length <= width) return text;
  const start = Math.ceil((width - 1) / 2);
  return `${text.slice(0, start)}…${text.slice(text.length - (width - 1 - start))}`;
}
