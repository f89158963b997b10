import { formatMs } from "../../../core/text/index.ts";
import { apiTitle, formatTime, someOf, summaryOf } from "../../../traffic/analysis/index.ts";
import type { Exchange, TopicNames } from "../../../traffic/dissect/index.ts";
import { fill } from "../../io/fill.ts";
import type { OutputBuffer } from "../../io/output-buffer.ts";
import { oneLine, style } from "../../io/style.ts";
import type { Terminal } from "../../io/terminal.ts";
import type { CaptureOutput } from "./capture-output.ts";
import { TableOutput } from "./capture-table.ts";
import { remarksOf } from "./row-remarks.ts";

/** From this width on, rows have milliseconds, sizes and versions. */
const WIDE = 110;
/** Further brokers appear with their address. */
const MAX_LABELS = 99;
/** The rest of a long row goes on at this column. */
const INDENT = 6;

/**
 * Returns the output that prints a row for each exchange as soon as it is complete.
 * @param describes whether a pipe gets the rows of a terminal. Programs rely on its own columns.
 */
export function rowsOutput(terminal: Terminal, names: TopicNames, describes = false): CaptureOutput {
  const columns = terminal.columns || (describes ? Number.POSITIVE_INFINITY : undefined);
  return columns ? new FittedRows(terminal, columns, names) : new TableOutput(terminal);
}

/** Rows for a terminal. They leave most of the width to what happened. */
class FittedRows implements CaptureOutput {
  readonly #out: OutputBuffer;
  readonly #columns: number;
  readonly #names: TopicNames;
  readonly #isWide: boolean;
  /** Brokers are called b1, b2 and so on. */
  readonly #labels = new Map<string, string>();

  constructor(terminal: Terminal, columns: number, names: TopicNames) {
    this.#out = terminal.buffered();
    this.#columns = columns;
    this.#names = names;
    this.#isWide = columns >= WIDE;
  }

  add(exchange: Exchange): void {
    const { number, time, latencyMs, requestBytes, responseBytes, clientId, apiVersion } = exchange;
    if (this.#labels.size === 0)
      this.#out.text(`${style("bold", `${this.#cells("#", "Time", "ms", "Bytes", "Client")} To What happened`)}\n`);
    const cells = this.#cells(
      String(number),
      Number.isNaN(time) ? "" : formatTime(time / 1000).slice(11),
      latencyMs === null ? "" : formatMs(latencyMs),
      String(requestBytes + (responseBytes ?? 0)),
      oneLine(clientId ?? ""),
    );
    const api = style("bold", apiTitle(exchange)) + (this.#isWide ? ` v${apiVersion}` : "");
    const phrases = [cells, this.#labelOf(exchange.broker), api, ...this.#factsOf(exchange), ...remarksOf(exchange)];
    this.#out.text(`${fill(phrases, this.#columns, INDENT)}\n`);
  }

  flush(): void {
    this.#out.flush();
  }

  end(): void {
    this.flush();
  }

  /** A group comes first. Its API already says that it is one. */
  #factsOf(exchange: Exchange): string[] {
    const summary = oneLine(summaryOf(exchange, this.#names));
    const group = oneLine(someOf(exchange.groups, 1));
    if (summary === "") return group === "" ? [] : [`group ${group}`];
    return [...(group === "" ? [] : [`${group}:`]), ...summary.split(/(?<=,) /)];
  }

  #cells(number: string, time: string, ms: string, bytes: string, client: string): string {
    const name = Number.isFinite(this.#columns) ? fitted(client, this.#isWide ? 20 : 11) : client.padEnd(20);
    return this.#isWide
      ? `${number.padStart(5)} ${time.padEnd(12)} ${ms.padStart(5)} ${bytes.padStart(7)} ${name}`
      : `${number.padStart(4)} ${time.slice(0, 8).padEnd(8)} ${ms.padStart(4)} ${name}`;
  }

  /** Introduces a broker before its first row. */
  #labelOf(broker: string): string {
    if (!this.#labels.has(broker) && this.#labels.size < MAX_LABELS) {
      this.#labels.set(broker, `b${this.#labels.size + 1}`);
      this.#out.text(`${style("dim", `${" ".repeat(INDENT)}b${this.#labels.size} is the broker at ${broker}`)}\n`);
    }
    return this.#labels.get(broker) ?? broker;
  }
}

/** Gives text a width. It is shortened in the middle, because names often differ at their end. */
function fitted(text: string, width: number): string {
  if (text.length <= width) return text.padEnd(width);
  const start = Math.ceil((width - 1) / 2);
  return `${text.slice(0, start)}…${text.slice(text.length - (width - 1 - start))}`;
}
