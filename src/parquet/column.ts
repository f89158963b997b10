import { encodeUtf8 } from "../core/wire/index.ts";
import { ByteBuilder } from "./byte-builder.ts";

/** What the values of a column are. A timestamp counts microseconds since 1970, in UTC. */
export type ColumnType = "int32" | "int64" | "double" | "string" | "timestamp" | "strings";

/** The value of a column in a row. Null is allowed for every type except `strings`. */
export type ColumnValue = number | bigint | string | null | readonly string[];

/** Runs of a level that is 0 or 1, in Parquet's hybrid of runs and packed bits. */
class Levels {
  readonly #runs = new ByteBuilder();
  #level = 0;
  #count = 0;

  add(level: number): void {
    if (level !== this.#level) this.#endRun();
    this.#level = level;
    this.#count++;
  }

  writeTo(out: ByteBuilder): void {
    this.#endRun();
    out.int32(this.#runs.length);
    out.bytes(this.#runs.view());
  }

  #endRun(): void {
    if (this.#count === 0) return;
    this.#runs.varint(2 * this.#count);
    this.#runs.byte(this.#level);
    this.#count = 0;
  }
}

/** The values of a column in a group of rows. */
export class ColumnData {
  readonly #type: ColumnType;
  readonly #values = new ByteBuilder();
  /** Whether a value is there, and whether it belongs to the same row as the one before it. */
  readonly #definitions = new Levels();
  readonly #repetitions = new Levels();
  /** Number of values, with nulls and empty lists. */
  count = 0;

  constructor(type: ColumnType) {
    this.#type = type;
  }

  get byteLength(): number {
    return this.#values.length;
  }

  add(value: ColumnValue): void {
    if (this.#type !== "strings") return this.#addOne(value as number | bigint | string | null, 0);
    const texts = value as readonly string[];
    if (texts.length === 0) this.#addOne(null, 0);
    for (const [i, text] of texts.entries()) this.#addOne(text, i === 0 ? 0 : 1);
  }

  /** The content of a page: levels, then values. */
  page(): Uint8Array {
    const out = new ByteBuilder();
    if (this.#type === "strings") this.#repetitions.writeTo(out);
    this.#definitions.writeTo(out);
    out.bytes(this.#values.view());
    return out.view();
  }

  #addOne(value: number | bigint | string | null, repetition: number): void {
    this.count++;
    this.#repetitions.add(repetition);
    this.#definitions.add(value === null ? 0 : 1);
    if (value === null) return;
    switch (this.#type) {
      case "int32":
        return this.#values.int32(Number(value));
      case "int64":
      case "timestamp":
        return this.#values.int64(BigInt(value));
      case "double":
        return this.#values.double(Number(value));
      default: {
        const bytes = encodeUtf8(String(value));
        this.#values.int32(bytes.length);
        this.#values.bytes(bytes);
      }
    }
  }
}
