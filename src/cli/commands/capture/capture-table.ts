import {
  apiTitle,
  delayText,
  formatMs,
  formatTime,
  hasFailed,
  problemsOf,
  shownTopics,
  someOf,
} from "../../../traffic/analysis/index.ts";
import type { ExchangeRow } from "../../../traffic/dissect/index.ts";
import { fill } from "../../io/fill.ts";
import type { OutputBuffer } from "../../io/output-buffer.ts";
import { oneLine, style } from "../../io/style.ts";
import type { Terminal } from "../../io/terminal.ts";
import type { CaptureOutput } from "./capture-output.ts";

/** From this width on, names have room. */
const WIDE = 120;
/** Further brokers appear with their address. */
const MAX_LABELS = 99;

/** Prints a row for each exchange as soon as it is complete. A terminal gets short names, and a program whole ones. */
export class TableOutput implements CaptureOutput {
  readonly #out: OutputBuffer;
  readonly #columns: number | undefined;
  readonly #clientWidth: number;
  readonly #apiWidth: number;
  /** On a terminal, brokers are called b1, b2 and so on. */
  readonly #labels = new Map<string, string>();
  /** A request is usually of the same kind as the one before, so their columns have the same text. */
  #last: { row: ExchangeRow; names: string } | undefined;

  constructor(terminal: Terminal) {
    const isWide = (terminal.columns ?? WIDE) >= WIDE;
    this.#columns = terminal.columns;
    this.#out = terminal.buffered();
    this.#clientWidth = isWide ? 24 : 13;
    this.#apiWidth = isWide ? 29 : 16;
  }

  add(row: ExchangeRow): void {
    const { number, time, latencyMs, requestBytes, responseBytes } = row;
    if (!this.#last) {
      const head = cells("#", "Time", "ms", this.#names("Client", "API"), "Bytes");
      this.#out.text(
        `${style("bold", `${head} ${this.#columns ? "To" : "Broker".padEnd(row.broker.length)} Topic, error`)}\n`,
      );
    }
    const start = cells(
      String(number),
      Number.isNaN(time) ? "" : formatTime(time / 1000).slice(11),
      latencyMs === null ? "" : formatMs(latencyMs),
      this.#namesOf(row),
      String(requestBytes + (responseBytes ?? 0)),
    );
    const phrases = [start, this.#columns ? this.#labelOf(row.broker) : row.broker];
    addDetails(phrases, row);
    this.#out.text(`${this.#columns ? fill(phrases, this.#columns, 6) : phrases.join(" ")}\n`);
  }

  flush(): void {
    this.#out.flush();
  }

  end(): void {
    this.flush();
  }

  #namesOf(row: ExchangeRow): string {
    const last = this.#last?.row;
    if (last?.clientId === row.clientId && last.apiKey === row.apiKey && last.apiVersion === row.apiVersion)
      return this.#last!.names;
    const version = ` v${row.apiVersion}`;
    const clipped = (text: string, width: number): string => (this.#columns ? clip(text, width) : text);
    const api = clipped(apiTitle(row), this.#apiWidth - version.length) + version;
    this.#last = { row, names: this.#names(clipped(oneLine(row.clientId ?? ""), this.#clientWidth), api) };
    return this.#last.names;
  }

  #names(client: string, api: string): string {
    return `${client.padEnd(this.#clientWidth)} ${api.padEnd(this.#apiWidth)}`;
  }

  /** Introduces a broker before its first row. */
  #labelOf(broker: string): string {
    if (!this.#labels.has(broker) && this.#labels.size < MAX_LABELS) {
      this.#labels.set(broker, `b${this.#labels.size + 1}`);
      this.#out.text(`${style("dim", `      b${this.#labels.size} is the broker at ${broker}`)}\n`);
    }
    return this.#labels.get(broker) ?? broker;
  }
}

function cells(number: string, time: string, ms: string, names: string, bytes: string): string {
  return `${number.padStart(5)} ${time.padEnd(12)} ${ms.padStart(5)} ${names} ${bytes.padStart(7)}`;
}

function addDetails(phrases: string[], row: ExchangeRow): void {
  const [topics, problems, delay] = [shownTopics(row), problemsOf(row), delayText(row)];
  if (topics.length > 0) phrases.push(oneLine(someOf(topics, 1)));
  if (row.groups.length > 0) phrases.push(`group ${oneLine(someOf(row.groups, 1))}`);
  for (let i = 0; i < problems.length; i++)
    for (const word of oneLine(i + 1 < problems.length ? `${problems[i]},` : problems[i]!).split(/(?<=,) | (?=\()/))
      phrases.push(style(hasFailed(row) ? "red" : "yellow", word));
  if (delay !== "") phrases.push(style(row.throttleMs > 0 ? "yellow" : "dim", `(${delay})`));
}

/** Shortens text in the middle, because names often differ at their end. */
function clip(text: string, width: number): string {
  if (text.length <= width) return text;
  const start = Math.ceil((width - 1) / 2);
  return `${text.slice(0, start)}…${text.slice(text.length - (width - 1 - start))}`;
}
