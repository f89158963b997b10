import { WireError } from "../error/index.ts";
import { absentFieldError } from "./absent-field.ts";
import { isUint8Array } from "./check-range.ts";
import { writeUuid } from "./fast-uuid.ts";
import { DOES_NOT_FIT } from "./find-refused.ts";
import { allocate, allocateText, type TextBytes } from "./memory.ts";
import type { UnknownTag } from "./unknown-tag.ts";
import { uvarintSize } from "./uvarint-size.ts";
import { writeText } from "./write-text.ts";

const SCRATCH_SIZE = 1 << 16;
/** Messages that are expected to be larger are written straight into their own memory. */
const MAX_IN_SCRATCH: number = SCRATCH_SIZE >> 2;
/** The highest tag that Kafka writes for an unknown field. */
const MAX_TAG = 0x7ffffffe;
const MAX_STRING_BYTES = 0x7fff;
/** Bytes of this size or more aren't copied while writing, but at the end. */
const LARGE = 2048;

/** Small messages are written here, and then copied. With views, transferring one result would empty the others. */
interface Scratch {
  bytes: TextBytes;
  /** Unlike a Buffer, it copies in `slice`. */
  plain: Uint8Array;
  view: DataView;
}

/** A writer removes it while writing. */
let freeScratch: Scratch | undefined;

/**
 * Writes bytes for compiled and generated codecs. Unlike {@link Writer}, it checks values. If one doesn't fit, it
 * throws a WireError without a path or a TypeError, and the codec finds out which part of the value is wrong. Call
 * {@link FastWriter.need} before you write fixed-size values. All other methods make room themselves.
 */
export class FastWriter {
  #scratch: Scratch | undefined;
  #bytes: TextBytes;
  /** The current memory. {@link FastWriter.need} can replace it. */
  declare view: DataView;
  /** The length of `bytes`. A field is faster to read. */
  #capacity = 0;
  #position = 0;
  /** Finished pieces, including large bytes that weren't copied. */
  #pieces: Uint8Array[] | undefined;
  #piecesSize = 0;
  #openTags = 0;

  /** @param likelySize expected size of the message; the memory grows if necessary */
  constructor(likelySize = 0) {
    if (likelySize <= MAX_IN_SCRATCH) {
      this.#scratch = freeScratch ?? newScratch();
      freeScratch = undefined;
      this.#bytes = this.#scratch.bytes;
      this.view = this.#scratch.view;
    } else {
      this.#bytes = allocateText(likelySize);
      this.view = new DataView(this.#bytes.buffer);
    }
    this.#capacity = this.#bytes.length;
  }

  /** Number of bytes in its own memory, which is everything except large bytes. */
  get size(): number {
    return this.#position;
  }

  /** Number of bytes written. */
  get written(): number {
    return this.#piecesSize + this.size;
  }

  /** Removes everything after the first `size` bytes. No tagged field may be open there. */
  rewind(size: number): void {
    const pieces = this.#pieces ?? [];
    while (this.#piecesSize > size) {
      const piece = pieces.pop()!;
      this.#piecesSize -= piece.length;
      if (this.#piecesSize >= size) continue;
      pieces.push(piece.subarray(0, size - this.#piecesSize));
      this.#piecesSize = size;
    }
    this.#position = size - this.#piecesSize;
    if (pieces.length === 0) this.#pieces = undefined;
    this.#openTags = 0;
  }

  /** Returns the written bytes, in a buffer that no other result shares. */
  finish(): Uint8Array {
    const pieces = this.#pieces;
    if (!pieces) return this.#last();
    const last = this.#last();
    const all = allocate(this.#piecesSize + last.length);
    let at = 0;
    for (const piece of pieces) {
      all.set(piece, at);
      at += piece.length;
    }
    all.set(last, at);
    return all;
  }

  /** Returns the written bytes in pieces. Large ones are the caller's own, not copies. */
  finishPieces(): Uint8Array[] {
    const last = this.#last();
    return this.#pieces ? [...this.#pieces, last] : [last];
  }

  /** Leaves room for the int32 size of a frame. This must come before anything else. */
  openFrame(): void {
    this.need(4);
    this.#position += 4;
  }

  /** Like {@link FastWriter.finish}, but also writes the frame's size where {@link FastWriter.openFrame} left room. */
  finishFrame(): Uint8Array {
    const bytes = this.finish();
    putSize(bytes, bytes.length);
    return bytes;
  }

  /** Like {@link FastWriter.finishPieces}, but also writes the frame's size. */
  finishFramePieces(): Uint8Array[] {
    const pieces = this.finishPieces();
    putSize(
      pieces[0]!,
      pieces.reduce((sum, { length }) => sum + length, 0),
    );
    return pieces;
  }

  #last(): Uint8Array {
    const size = this.#position;
    // A small view would keep all of a large memory, so that is copied too.
    if (!this.#scratch && size >= this.#bytes.length >> 2) return new Uint8Array(this.#bytes.buffer, 0, size);
    this.#bytes = this.#copy();
    this.#capacity = 0;
    this.#releaseScratch();
    return this.#bytes;
  }

  #copy(): Uint8Array {
    return (this.#scratch?.plain ?? new Uint8Array(this.#bytes.buffer)).slice(0, this.#position);
  }

  #releaseScratch(): void {
    freeScratch ??= this.#scratch;
    this.#scratch = undefined;
  }

  /** Makes room for `size` bytes. */
  need(size: number): void {
    if (this.#position + size > this.#capacity) this.#grow(size);
  }

  #grow(size: number): void {
    const grown = allocateText(Math.max(this.#position * 2, SCRATCH_SIZE) + size);
    grown.set(this.#bytes.subarray(0, this.#position));
    this.#releaseScratch();
    this.#bytes = grown;
    this.#capacity = grown.length;
    this.view = new DataView(grown.buffer);
  }

  bool(value: unknown): void {
    if (typeof value !== "boolean") refuse();
    this.#bytes[this.#position++] = value ? 1 : 0;
  }

  int8(value: number): void {
    if ((value << 24) >> 24 !== value) refuse();
    this.#bytes[this.#position++] = value;
  }

  int16(value: number): void {
    if ((value << 16) >> 16 !== value) refuse();
    this.view.setInt16(this.#position, value);
    this.#position += 2;
  }

  uint16(value: number): void {
    if ((value & 0xffff) !== value) refuse();
    this.view.setUint16(this.#position, value);
    this.#position += 2;
  }

  int32(value: number): void {
    if ((value | 0) !== value) refuse();
    this.view.setInt32(this.#position, value);
    this.#position += 4;
  }

  /** Writes an array of int32. The next three methods write its other forms. */
  int32List(value: unknown): void {
    if (!Array.isArray(value)) refuse();
    const { length } = value;
    this.need(4 + length * 4);
    const { view } = this;
    view.setInt32(this.#position, length);
    let at = this.#position + 4;
    for (let i = 0; i < length; i++) {
      const item = value[i];
      if ((item | 0) !== item) refuse();
      view.setInt32(at, item);
      at += 4;
    }
    this.#position = at;
  }

  nullableInt32List(value: unknown): void {
    if (value !== null) return this.int32List(value);
    this.need(4);
    this.int32(-1);
  }

  /** Does everything in one function, because calls would take most of the time for short lists. */
  compactInt32List(value: unknown): void {
    if (!Array.isArray(value)) refuse();
    const { length } = value;
    this.need(5 + length * 4);
    const { view } = this;
    let at = this.#position;
    if (length < 0x7f) this.#bytes[at++] = length + 1;
    else {
      this.uvarint(length + 1);
      at = this.#position;
    }
    for (let i = 0; i < length; i++) {
      const item = value[i];
      if ((item | 0) !== item) refuse();
      view.setInt32(at, item);
      at += 4;
    }
    this.#position = at;
  }

  compactNullableInt32List(value: unknown): void {
    if (value !== null) return this.compactInt32List(value);
    this.need(1);
    this.uvarint(0);
  }

  /**
   * Leaves room for fixed-size fields and returns where they start. The caller checks them and writes them to the view.
   */
  skip(size: number): number {
    const at = this.#position;
    this.#position = at + size;
    return at;
  }

  uint32(value: number): void {
    if (value >>> 0 !== value) refuse();
    this.view.setUint32(this.#position, value);
    this.#position += 4;
  }

  int64(value: bigint | number): void {
    this.int64At(this.#position, value);
    this.#position += 8;
  }

  /** Writes an int64 where {@link FastWriter.skip} left room. */
  int64At(at: number, value: bigint | number): void {
    if (typeof value === "bigint") {
      if (BigInt.asIntN(64, value) !== value) refuse();
      this.view.setBigInt64(at, value);
    } else {
      if (!Number.isSafeInteger(value)) refuse();
      const high = Math.floor(value / 0x1_0000_0000);
      this.view.setInt32(at, high);
      this.view.setUint32(at + 4, value - high * 0x1_0000_0000);
    }
  }

  float64(value: unknown): void {
    if (typeof value !== "number") refuse();
    this.view.setFloat64(this.#position, value);
    this.#position += 8;
  }

  uuid(value: unknown): void {
    if (typeof value !== "string" || !writeUuid(value, this.#bytes, this.#position)) refuse();
    this.#position += 16;
  }

  /** Writes an UNSIGNED_VARINT of an int32 that isn't negative. There must be room for five bytes. */
  uvarint(value: number): void {
    let rest = value;
    while (rest >= 0x80) {
      this.#bytes[this.#position++] = (rest & 0x7f) | 0x80;
      rest >>>= 7;
    }
    this.#bytes[this.#position++] = rest;
  }

  string(value: unknown): void {
    // Each character takes at least one byte, so don't allocate memory for a string that is too long.
    if (typeof value !== "string" || value.length > MAX_STRING_BYTES) refuse();
    if (value === "") {
      this.need(2);
      this.int16(0);
      return;
    }
    this.need(2 + value.length * 3);
    const size = writeText(value, this.#bytes, this.#position + 2);
    if (size < 0 || size > MAX_STRING_BYTES) refuse();
    this.view.setInt16(this.#position, size);
    this.#position += 2 + size;
  }

  nullableString(value: unknown): void {
    if (value !== null) return this.string(value);
    this.need(2);
    this.int16(-1);
  }

  compactString(value: unknown): void {
    if (typeof value !== "string" || value.length > MAX_STRING_BYTES) refuse();
    if (value === "") {
      this.need(1);
      this.uvarint(1);
      return;
    }
    this.need(5 + value.length * 3);
    // The text is written first, after room for the length that it has if it's ASCII.
    const start = this.#position;
    const width = uvarintSize(value.length + 1);
    const size = writeText(value, this.#bytes, start + width);
    if (size < 0 || size > MAX_STRING_BYTES) refuse();
    const exact = uvarintSize(size + 1);
    if (exact !== width) this.#bytes.copyWithin(start + exact, start + width, start + width + size);
    this.uvarint(size + 1);
    this.#position += size;
  }

  compactNullableString(value: unknown): void {
    if (value !== null) return this.compactString(value);
    this.need(1);
    this.#bytes[this.#position++] = 0;
  }

  bytesField(value: unknown): void {
    if (!isUint8Array(value)) refuse();
    this.need(4);
    this.view.setInt32(this.#position, value.length);
    this.#position += 4;
    this.raw(value);
  }

  nullableBytes(value: unknown): void {
    if (value !== null) return this.bytesField(value);
    this.need(4);
    this.int32(-1);
  }

  compactBytes(value: unknown): void {
    if (!isUint8Array(value)) refuse();
    this.need(5);
    this.uvarint(value.length + 1);
    this.raw(value);
  }

  compactNullableBytes(value: unknown): void {
    if (value !== null) return this.compactBytes(value);
    this.need(1);
    this.#bytes[this.#position++] = 0;
  }

  /** Writes bytes without a length. */
  raw(value: Uint8Array): void {
    if (value.length >= LARGE && this.#openTags === 0) {
      this.#pieces ??= [];
      this.#pieces.push(this.#copy(), value);
      this.#piecesSize += this.#position + value.length;
      this.#position = 0;
      return;
    }
    this.need(value.length);
    this.#bytes.set(value, this.#position);
    this.#position += value.length;
  }

  /** Writes that there are no tagged fields. */
  noTags(): void {
    this.need(1);
    this.#bytes[this.#position++] = 0;
  }

  /** Starts a tagged field whose size isn't known yet. Pass the result to {@link FastWriter.closeTag}. */
  openTag(tag: number): number {
    this.need(10);
    this.uvarint(tag);
    this.#position += 1;
    this.#openTags++;
    return this.#position;
  }

  /** Writes the size before everything written since {@link FastWriter.openTag}. */
  closeTag(start: number): void {
    const size = this.#position - start;
    const width = uvarintSize(size);
    this.need(5);
    if (width > 1) this.#bytes.copyWithin(start + width - 1, start, this.#position);
    this.#position = start - 1;
    this.uvarint(size);
    this.#position += size;
    this.#openTags--;
  }

  /**
   * Writes the unknown tagged fields from `index` on whose tags are less than `limit`.
   * @returns index of the next one
   */
  unknownTags(unknown: readonly Readonly<UnknownTag>[], index: number, limit: number): number {
    let at = index;
    for (; at < unknown.length && unknown[at]!.tag < limit; at++) {
      const { tag, data } = unknown[at]!;
      this.need(10);
      this.uvarint(tag);
      this.uvarint(data.length);
      this.raw(data);
    }
    return at;
  }

  /**
   * Rejects unknown tagged fields that aren't in ascending order, or have a known tag.
   * @param known tags of the struct's fields in all versions
   */
  checkUnknownTags(unknown: unknown, known: readonly number[]): void {
    if (!Array.isArray(unknown)) refuseTags();
    let previous = -1;
    for (const field of unknown) {
      const { tag, data } = (field ?? {}) as UnknownTag;
      if (!Number.isInteger(tag) || tag <= previous || tag > MAX_TAG || known.includes(tag)) refuseTags();
      if (!isUint8Array(data)) refuseTags();
      previous = tag;
    }
  }

  /** Whether a value is an object whose fields are all in `names`. */
  hasFields(value: unknown, names: readonly string[]): boolean {
    return isStruct(value) && Object.keys(value).every((key) => isField(value, key, names));
  }

  /** Rejects a value that isn't an object, or has fields that aren't in `names`. */
  checkFields(value: unknown, names: readonly string[]): void {
    if (!isStruct(value)) throw new WireError("expected an object with fields", { code: "invalid-value" });
    for (const key of Object.keys(value)) if (!isField(value, key, names)) throw absentFieldError(key);
  }

  /** Rejects a field that isn't in the version. `counterpart` is the field to set instead. */
  refuseField(key: string, counterpart?: string): never {
    throw absentFieldError(key, counterpart);
  }

  /** Rejects a value. */
  refuse(): never {
    return refuse();
  }
}

function newScratch(): Scratch {
  const bytes = allocateText(SCRATCH_SIZE);
  return { bytes, plain: new Uint8Array(bytes.buffer), view: new DataView(bytes.buffer) };
}

/** Uses no DataView, because asking a small array for its buffer is slow. */
function putSize(bytes: Uint8Array, length: number): void {
  for (let i = 0; i < 4; i++) bytes[i] = (length - 4) >>> (24 - 8 * i);
}

function isStruct(value: unknown): value is object {
  return typeof value === "object" && value !== null && !Array.isArray(value) && !isUint8Array(value);
}

/** Whether there are no unknown tagged fields. An empty list is always accepted, even if the version isn't flexible. */
function isField(value: { unknownTaggedFields?: unknown }, key: string, names: readonly string[]): boolean {
  if (names.includes(key)) return true;
  const unknown = key === "unknownTaggedFields" ? value.unknownTaggedFields : undefined;
  return Array.isArray(unknown) && unknown.length === 0;
}

function refuseTags(): never {
  const reason = "expected ascending tags that the message doesn't define, each with bytes";
  throw new WireError(reason, { code: "invalid-value", path: "unknownTaggedFields" });
}

function refuse(): never {
  throw new WireError(DOES_NOT_FIT, { code: "invalid-value" });
}
