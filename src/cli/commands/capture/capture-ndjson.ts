import type { Catalog } from "../../../core/catalog/index.ts";
import { formatSecond } from "../../../traffic/analysis/index.ts";
import { type Exchange, type Literal, toLiteral } from "../../../traffic/dissect/index.ts";
import type { OutputBuffer } from "../../io/output-buffer.ts";
import { type Columns, columnsOf } from "./capture-columns.ts";
import { type MessageOptions, messageWriter, type WriteMessage } from "./capture-json.ts";
import type { CaptureOutput, OnDamage } from "./capture-output.ts";

const TIME = toLiteral('{"time":');
const REQUEST = toLiteral(',"request":');
const RESPONSE = toLiteral(',"response":');
const OUTCOME = toLiteral(',"outcome":');
const GROUPS = toLiteral(',"groups":');
const THROTTLE = toLiteral(',"throttleMs":');
const ENTRIES = toLiteral(',"errorEntries":');

/** Prints a line of JSON for each exchange. */
export class NdjsonOutput implements CaptureOutput {
  readonly needsBytes = true;
  readonly #out: OutputBuffer;
  readonly #write: WriteMessage;
  readonly #onDamage: OnDamage;
  /** All rows have the same keys, in the same order. */
  #keys: Literal[] | undefined;

  constructor(out: OutputBuffer, catalog: Catalog, options: MessageOptions, onDamage: OnDamage) {
    this.#out = out;
    this.#write = messageWriter(catalog, this.#out, options);
    this.#onDamage = onDamage;
  }

  add(exchange: Exchange): void {
    const out = this.#out;
    out.literal(TIME);
    writeTime(out, exchange.time);
    const row = columnsOf(exchange);
    this.#keys ??= Object.keys(row).map((key) => toLiteral(`,"${key}":`));
    let column = 0;
    for (const key in row) {
      out.literal(this.#keys[column++]!);
      writeValue(out, row[key as keyof Columns]);
    }
    out.literal(OUTCOME);
    out.string(exchange.outcome);
    out.literal(GROUPS);
    writeValue(out, exchange.groups);
    out.literal(THROTTLE);
    out.integer(exchange.throttleMs);
    out.literal(ENTRIES);
    if (exchange.errors.length === 0) out.ascii("[]");
    else out.text(JSON.stringify(exchange.errors));
    out.literal(REQUEST);
    const inRequest = this.#write(exchange.sent);
    out.literal(RESPONSE);
    const error = this.#write(exchange.received, exchange.sent) ?? inRequest;
    out.ascii("}\n");
    if (error !== undefined) this.#onDamage(exchange, error);
  }

  flush(): void {
    this.#out.flush();
  }

  end(): void {
    this.flush();
  }
}

function writeTime(out: OutputBuffer, microseconds: number): void {
  if (Number.isNaN(microseconds)) return out.ascii("null");
  const second = Math.floor(Math.floor(microseconds) / 1e6);
  out.ascii('"');
  out.ascii(formatSecond(second));
  out.digits((microseconds - second * 1e6) | 0, 6);
  out.ascii('Z"');
}

function writeValue(out: OutputBuffer, value: Columns[keyof Columns]): void {
  if (typeof value === "string") return out.string(value);
  if (typeof value === "number") return out.number(value);
  if (value === null) return out.ascii("null");
  for (let i = 0; i < value.length; i++) {
    out.ascii(i === 0 ? "[" : ",");
    out.string(value[i]!);
  }
  out.ascii(value.length === 0 ? "[]" : "]");
}
