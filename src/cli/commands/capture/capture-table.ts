import {
  apiTitle,
  delayText,
  formatSecond,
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
/** The columns for the number, the time, the latency and the size. */
const NUMBERS_WIDTH = 31;

/** Prints a row for each exchange as soon as it is complete. A terminal gets short names, and a program whole ones. */
export class TableOutput implements CaptureOutput {
  readonly #out: OutputBuffer;
  readonly #columns: number | undefined;
  readonly #clientWidth: number;
  readonly #apiWidth: number;
  /** On a terminal, brokers are called b1, b2 and so on. */
  readonly #labels = new Map<string, string>();
  /** A row usually has the same names as the one before. Then only its numbers are new. */
  #last: { row: ExchangeRow; names: Uint8Array; details: Uint8Array } | undefined;
  #second = { value: Number.NaN, text: "" };

  constructor(terminal: Terminal) {
    const isWide = (terminal.columns ?? WIDE) >= WIDE;
    this.#columns = terminal.columns;
    this.#out = terminal.buffered();
    this.#clientWidth = isWide ? 24 : 13;
    this.#apiWidth = isWide ? 29 : 16;
  }

  add(row: ExchangeRow): void {
    const out = this.#out;
    if (!this.#last) this.#printHead(row);
    if (!this.#last || !looksAlike(row, this.#last.row)) this.#last = { row, ...this.#textsOf(row) };
    writeRight(out, row.number, 5);
    this.#printTime(row.time);
    writeMs(out, row.latencyMs);
    out.raw(this.#last.names);
    writeRight(out, row.requestBytes + (row.responseBytes ?? 0), 7);
    out.raw(this.#last.details);
  }

  flush(): void {
    this.#out.flush();
  }

  end(): void {
    this.flush();
  }

  #printHead({ broker }: ExchangeRow): void {
    const numbers = `    # Time            ms ${this.#names("Client", "API")}   Bytes`;
    this.#out.text(
      `${style("bold", `${numbers} ${this.#columns ? "To" : "Broker".padEnd(broker.length)} Topic, error`)}\n`,
    );
  }

  #printTime(time: number): void {
    if (Number.isNaN(time)) return this.#out.ascii(" ".repeat(14));
    const value = Math.floor(time / 1e6);
    if (value !== this.#second.value) this.#second = { value, text: ` ${formatSecond(value).slice(-9)}` };
    this.#out.ascii(this.#second.text);
    this.#out.digits(((time - value * 1e6) / 1000) | 0, 3);
    this.#out.ascii(" ");
  }

  #textsOf(row: ExchangeRow): { names: Uint8Array; details: Uint8Array } {
    const version = ` v${row.apiVersion}`;
    const clipped = (text: string, width: number): string => (this.#columns ? clip(text, width) : text);
    const api = clipped(apiTitle(row), this.#apiWidth - version.length) + version;
    const names = ` ${this.#names(clipped(oneLine(row.clientId ?? ""), this.#clientWidth), api)} `;
    const start = this.#columns
      ? " ".repeat(NUMBERS_WIDTH + names.length + Math.max(String(row.number).length - 5, 0))
      : "";
    const phrases = [start, this.#columns ? this.#labelOf(row.broker) : row.broker];
    addDetails(phrases, row);
    const details = this.#columns ? fill(phrases, this.#columns, 6).slice(start.length) : phrases.join(" ");
    return { names: this.#out.prepare(names), details: this.#out.prepare(`${details}\n`) };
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

function looksAlike(a: ExchangeRow, b: ExchangeRow): boolean {
  return (
    a.clientId === b.clientId &&
    a.apiKey === b.apiKey &&
    a.apiVersion === b.apiVersion &&
    a.broker === b.broker &&
    a.outcome === b.outcome &&
    a.topics[0] === b.topics[0] &&
    isPlain(a) &&
    isPlain(b)
  );
}

function isPlain(row: ExchangeRow): boolean {
  const { topics, groups, errors, flaws, injected } = row;
  return topics.length === 1 && groups.length + errors.length + flaws.length === 0 && !injected && !delayText(row);
}

/** Writes a number at the right edge of its column. */
function writeRight(out: OutputBuffer, value: number, width: number): void {
  for (let limit = 10, digits = 1; digits < width; limit *= 10, digits++) if (value < limit) out.ascii(" ");
  out.integer(value);
}

/** Writes three digits, like `formatMs`, in five columns. */
function writeMs(out: OutputBuffer, ms: number | null): void {
  if (ms === null) return out.ascii("     ");
  if (ms >= 10) return writeRight(out, Math.round(ms), 5);
  const decimals = ms < 1 ? 2 : 1;
  const scale = ms < 1 ? 100 : 10;
  const scaled = Math.round(ms * scale);
  writeRight(out, (scaled / scale) | 0, 4 - decimals);
  out.ascii(".");
  out.digits(scaled, decimals);
}

function addDetails(phrases: string[], row: ExchangeRow): void {
  const topics = shownTopics(row);
  const problems = problemsOf(row);
  const delay = delayText(row);
  if (topics.length > 0) phrases.push(oneLine(someOf(topics, 1)));
  if (row.groups.length > 0) phrases.push(`group ${oneLine(someOf(row.groups, 1))}`);
  for (let i = 0; i < problems.length; i++)
    for (const word of oneLine(i + 1 < problems.length ? `${problems[i]},` : problems[i]!).split(
      /(?<=,) | (?=\(|\S+=)/,
    ))
      phrases.push(style(hasFailed(row) ? "red" : "yellow", word));
  if (delay !== "") phrases.push(style(row.throttleMs > 0 ? "yellow" : "dim", `(${delay})`));
}

/** Shortens text in the middle, because names often differ at their end. */
function clip(text: string, width: number): string {
  if (text.length <= width) return text;
  const start = Math.ceil((width - 1) / 2);
  return `${text.slice(0, start)}…${text.slice(text.length - (width - 1 - start))}`;
}
