import { apiTitle, shownTopics, someOf } from "../../../traffic/analysis/index.ts";
import type { ExchangeRow } from "../../../traffic/dissect/index.ts";
import type { OutputBuffer } from "../../io/output-buffer.ts";
import { oneLine } from "../../io/style.ts";
import type { Terminal } from "../../io/terminal.ts";
import type { CaptureOutput } from "./capture-output.ts";
import { remarksOf } from "./row-remarks.ts";

const CLIENT_WIDTH = 24;
const API_WIDTH = 29;
const DAY_SECONDS = 86_400;

/** Prints a row for each exchange to a pipe or a file. Names are whole, and each row is one line. */
export class TableOutput implements CaptureOutput {
  readonly takesRows = true;
  readonly #out: OutputBuffer;
  #hasHead = false;

  constructor(terminal: Terminal) {
    this.#out = terminal.buffered();
  }

  add(row: ExchangeRow): void {
    const out = this.#out;
    if (!this.#hasHead) this.#printHead(row);
    writeStart(out, row);
    out.ascii(" ");
    out.name(row.clientId ?? "", CLIENT_WIDTH);
    out.ascii(" ");
    writeApi(out, row, API_WIDTH);
    out.ascii(" ");
    writeSize(out, row);
    out.ascii(" ");
    out.name(row.broker);
    writeDetails(out, row);
    out.ascii("\n");
  }

  flush(): void {
    this.#out.flush();
  }

  end(): void {
    this.flush();
  }

  #printHead({ broker }: ExchangeRow): void {
    this.#hasHead = true;
    const names = `${"Client".padEnd(CLIENT_WIDTH)} ${"API".padEnd(API_WIDTH)}`;
    this.#out.text(`    # Time            ms ${names}   Bytes ${"Broker".padEnd(broker.length)} Topic, error\n`);
  }
}

/** Writes the number, the time and the latency. */
function writeStart(out: OutputBuffer, row: ExchangeRow): void {
  writeRight(out, row.number, 5);
  writeTime(out, row.time);
  writeMs(out, row.latencyMs);
}

/** Writes the time of day in UTC, between two spaces. */
function writeTime(out: OutputBuffer, time: number): void {
  if (Number.isNaN(time)) return out.spaces(14);
  const second = Math.floor(time / 1e6);
  const ofDay = (second - Math.floor(second / DAY_SECONDS) * DAY_SECONDS) | 0;
  out.ascii(" ");
  out.digits((ofDay / 3600) | 0, 2);
  out.ascii(":");
  out.digits(((ofDay / 60) | 0) % 60, 2);
  out.ascii(":");
  out.digits(ofDay % 60, 2);
  out.ascii(".");
  out.digits(((time - second * 1e6) / 1000) | 0, 3);
  out.ascii(" ");
}

function writeApi(out: OutputBuffer, row: ExchangeRow, width: number): void {
  const title = apiTitle(row);
  const version = String(row.apiVersion);
  out.name(title);
  out.ascii(" v");
  out.name(version, width - title.length - 2);
}

function writeSize(out: OutputBuffer, { requestBytes, responseBytes }: ExchangeRow): void {
  writeRight(out, requestBytes + (responseBytes ?? 0), 7);
}

/** Writes the topics like `someOf`, but without making a string, and then the groups and the remarks. */
function writeDetails(out: OutputBuffer, row: ExchangeRow): void {
  const topics = shownTopics(row);
  if (topics.length > 0) {
    out.ascii(" ");
    out.name(topics[0]!);
  }
  if (topics.length > 1) {
    out.ascii(" +");
    out.integer(topics.length - 1);
  }
  if (row.groups.length > 0) out.text(` group ${oneLine(someOf(row.groups, 1))}`);
  const remarks = remarksOf(row);
  if (remarks.length > 0) out.text(` ${remarks.join(" ")}`);
}

/** Writes a number at the right edge of its column. */
function writeRight(out: OutputBuffer, value: number, width: number): void {
  let digits = 1;
  for (let limit = 10; limit <= value; limit *= 10) digits++;
  out.spaces(width - digits);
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
