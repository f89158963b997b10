import { counted, grouped } from "../text/index.ts";
import { joinPath } from "../trace/index.ts";
import { createItem, type Item, keysIn } from "./item.ts";
import { MAX_CHARACTERS, MAX_DEPTH, MAX_FIELD_SIZE, maxItemsIn } from "./limits.ts";
import { firstInvalidByte, printableName, textAt, viewOf } from "./text.ts";

/** The place where a key or value stops fitting its format or schema. */
export interface PayloadError {
  byteOffset: number;
  /** `parts[0].city`; empty at the top. */
  path: string;
  reason: string;
}

/** The items of a key or value. After an error, they end where reading stopped. */
export interface ReadItems {
  root: Item | undefined;
  error: PayloadError | undefined;
}

class Stop extends Error {
  byteOffset = 0;
}

/** Reads bytes and builds their items, which are opened and closed like brackets. All formats share its limits. */
export class ItemReader {
  readonly bytes: Uint8Array;
  position: number;
  /** End of the value, or of the nested message that is being read. */
  limit: number;
  readonly #view: DataView;
  readonly #open: Item[] = [];
  #root: Item | undefined;
  #itemsLeft: number;
  #charactersLeft = MAX_CHARACTERS;

  constructor(bytes: Uint8Array, start: number) {
    this.bytes = bytes;
    this.position = start;
    this.limit = bytes.length;
    this.#view = viewOf(bytes);
    this.#itemsLeft = maxItemsIn(bytes.length);
  }

  /** Number of open items. */
  get depth(): number {
    return this.#open.length;
  }

  /** Calls a function that reads one value, and checks that no bytes are left. */
  run(read: (reader: ItemReader) => void): ReadItems {
    try {
      read(this);
      const left = this.limit - this.position;
      if (left > 0) this.fail(`expected the end of the value, got ${counted(left, "more byte")}`);
      return { root: this.#root, error: undefined };
    } catch (error) {
      if (!(error instanceof Stop)) throw error;
      return {
        root: this.#root,
        error: { byteOffset: error.byteOffset, path: this.#abandon(), reason: error.message },
      };
    }
  }

  /** Stops reading. */
  fail(reason: string, byteOffset: number = this.position): never {
    throw Object.assign(new Stop(reason), { byteOffset });
  }

  /** Opens an item inside the open one. */
  open(kind: Item["kind"], name: string | undefined, type: string, start: number): Item {
    if (this.#itemsLeft-- === 0) {
      const most = grouped(maxItemsIn(this.bytes.length));
      this.fail(`expected at most ${most} values in ${counted(this.bytes.length, "byte")}, got more`, start);
    }
    const depth = this.#open.length;
    if (depth >= MAX_DEPTH && (kind === "object" || kind === "array"))
      this.fail(`expected at most ${MAX_DEPTH} levels of nesting, got more`, start);
    const item = createItem(kind, name, type, start, start);
    if (depth === 0) this.#root = item;
    else this.#open[depth - 1]!.items.push(item);
    this.#open.push(item);
    return item;
  }

  /** Closes the item that was opened last, at the current position. */
  close(json?: string): void {
    const item = this.#open[this.#open.length - 1]!;
    this.#charactersLeft -= (json?.length ?? 0) + (item.name?.length ?? 0);
    if (this.#charactersLeft < 0)
      this.fail(`expected at most ${grouped(MAX_CHARACTERS)} characters of names and values, got more`, item.start);
    item.end = this.position;
    item.json = json;
    this.#open.pop();
  }

  /** Removes the item that was opened last. */
  discard(): void {
    this.#open.pop();
    this.#open.at(-1)?.items.pop();
    this.#itemsLeft++;
  }

  /** Adds a mark for bytes that were already read. */
  mark(name: string, type: string, start: number, end: number, json?: string): void {
    const item = this.open("mark", name, type, start);
    this.close(json);
    item.end = end;
  }

  /** Skips bytes, and returns where they start. */
  skip(size: number | bigint): number {
    const start = this.position;
    const left = this.limit - start;
    if (size > left) this.fail(`expected ${size} ${size === 1 ? "byte" : "bytes"}, got ${left}`);
    this.position += Number(size);
    return start;
  }

  /** Reads bytes without copying them. */
  raw(size: number | bigint): Uint8Array {
    const start = this.skip(size);
    this.#checkSize(start, this.position);
    return this.bytes.subarray(start, this.position);
  }

  /** Reads a number of fixed size in little-endian order. */
  fixed<Type extends "Int32" | "Uint32" | "Float32" | "Float64" | "BigInt64" | "BigUint64">(
    type: Type,
    size: 4 | 8,
  ): ReturnType<DataView[`get${Type}`]> {
    const value = this.#view[`get${type}`](this.bytes.byteOffset + this.skip(size), true);
    return value as ReturnType<DataView[`get${Type}`]>;
  }

  /** Reads UTF-8. */
  text(size: number | bigint): string {
    return this.textAt(this.skip(size), this.position);
  }

  /** Decodes UTF-8 that was already skipped. */
  textAt(start: number, end: number): string {
    this.#checkSize(start, end);
    const invalid = firstInvalidByte(this.bytes, start, end);
    if (invalid !== undefined)
      this.fail(`expected UTF-8, got the byte 0x${this.bytes[invalid]!.toString(16)}`, invalid);
    return textAt(this.bytes, start, end, this.#view);
  }

  /** Reads an unsigned varint of up to 64 bits. It's a number if it has up to 7 bytes, otherwise a bigint. */
  varint(): number | bigint {
    const start = this.position;
    let value = 0;
    for (let factor = 1; factor < 2 ** 49; factor *= 128) {
      const byte = this.#varintByte(start);
      value += (byte & 0x7f) * factor;
      if (byte < 0x80) return value;
    }
    let large = BigInt(value);
    for (let shift = 49n; shift < 70n; shift += 7n) {
      const byte = this.#varintByte(start);
      large |= BigInt(byte & 0x7f) << shift;
      if (byte < 0x80) return BigInt.asUintN(64, large);
    }
    return this.fail("expected a varint of at most 10 bytes, got a longer one", start);
  }

  /** Reads a signed varint in zigzag encoding. */
  zigzag(): number | bigint {
    const value = this.varint();
    if (typeof value === "bigint") return (value >> 1n) ^ -(value & 1n);
    return value % 2 === 0 ? value / 2 : -(value + 1) / 2;
  }

  #checkSize(start: number, end: number): void {
    if (end - start > MAX_FIELD_SIZE)
      this.fail(`expected at most ${grouped(MAX_FIELD_SIZE)} bytes in a field, got ${grouped(end - start)}`, start);
  }

  #varintByte(start: number): number {
    if (this.position >= this.limit) this.fail("expected a varint, got the end of the data", start);
    return this.bytes[this.position++]!;
  }

  /** Ends each open item after its last complete part, and returns the path of the innermost. */
  #abandon(): string {
    let path = "";
    for (const item of this.#open) {
      const key = item === this.#open.at(-1) ? undefined : keysIn(item).at(-1);
      path = joinPath(path, key === undefined ? undefined : printableName(key));
    }
    for (const item of this.#open.toReversed()) {
      item.isComplete = false;
      item.end = item.items.at(-1)?.end ?? item.start;
    }
    return path;
  }
}
