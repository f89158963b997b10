import { allocate, checkAttached, encodeUtf8, isUint8Array, writeText } from "../wire/index.ts";
import { checkArray, checkObject, checkPayload, exactInt64, invalid } from "./check-fields.ts";
import { BATCH_HEADER_SIZE } from "./format.ts";
import { putSizeBefore, putVarint, putVarlong } from "./put-fields.ts";

/**
 * A record to write. An int64 can be a bigint, or a number if it's exact. For keys and values that are strings, use
 * `NewRecord<string>`. They are written as UTF-8.
 */
export interface NewRecord<Payload extends Uint8Array | string = Uint8Array> {
  /** Offset; by default, the one after the previous record's. Offsets must be in ascending order. */
  offset?: bigint | number;
  /** Timestamp in ms; by default that of the batch's first record, or else the current time. -1 means none. */
  timestamp?: bigint | number;
  key: Payload | null;
  value: Payload | null;
  headers?: readonly { key: string; value: Payload | null }[];
}

/** A {@link NewRecord} whose key can be left out, which means null. */
export type RecordInput<Payload extends Uint8Array | string = Uint8Array | string> = Omit<NewRecord<Payload>, "key"> & {
  key?: Payload | null | undefined;
};

/** A batch's length is an int32. */
export const MAX_BATCH_SIZE = 0x7fff_ffff;
const MAX_CACHED_NAMES = 256;
const MAX_CACHED_NAME_SIZE = 128;
/** Room that stays free after each key and value, for all varints up to the next one. */
const MARGIN = 48;
/** Stands for a position if a part of a record is invalid or too large. */
const REFUSED = -1;
/** Up to this size, a loop copies faster than the platform. */
const SHORT = 8;
/** Producers repeat a few header names, and encoding one costs more than the rest of a record. */
const encodedNames = new Map<string, Uint8Array>();

/** Writes records one by one, after room for the batch's header. Its int64s are numbers if those are exact. */
export class RecordsWriter {
  declare readonly baseOffset: number | bigint;
  declare readonly baseTimestamp: number | bigint;
  /** It's replaced when it's full. */
  declare memory: Uint8Array;
  /** The batch's size without compression. */
  size: number = BATCH_HEADER_SIZE;
  count = 0;
  /** The last record's; -1 without records. */
  offsetDelta = -1;
  #highestTimestampDelta: number | bigint = 0;
  /** How many bytes the last record's length took. The next one's usually takes as many. */
  #lengthWidth = 2;
  /** A key or value can end here at most, unless the memory grows. */
  #limit = 0;

  /** @param memory to append a record, it needs room for the header and {@link MARGIN} */
  constructor(baseOffset: number | bigint, baseTimestamp: number | bigint, memory: Uint8Array) {
    this.baseOffset = baseOffset;
    this.baseTimestamp = baseTimestamp;
    this.memory = memory;
    this.#limit = (memory.length - MARGIN) | 0;
  }

  /** The latest timestamp; -1 if there are no records, or all are earlier. */
  get maxTimestamp(): number | bigint {
    const base = this.baseTimestamp;
    const delta = this.#highestTimestampDelta;
    const sum = typeof base === "number" && typeof delta === "number" ? base + delta : Number.NaN;
    const latest = Number.isSafeInteger(sum) ? sum : BigInt(base) + BigInt(delta);
    return this.count > 0 && latest > -1 ? latest : -1;
  }

  /**
   * Adds a record, unless the batch would exceed `maxSize`. A refused record changes nothing.
   * @throws WireError `invalid-value` with the path, if a value doesn't fit its field
   */
  append(record: RecordInput, maxSize: number): boolean {
    if (typeof record !== "object" || record === null) return this.#refuse(record);
    const { offset, timestamp, key = null, value, headers } = record;
    const timestampDelta = timestamp === undefined ? 0 : this.#findTimestampDelta(timestamp);
    const offsetDelta = offset === undefined ? this.offsetDelta + 1 : this.#findOffsetDelta(offset);
    if ((offsetDelta | 0) !== offsetDelta) refuseDelta(offsetDelta, `${this.#path}.offset`);

    // A string's size is only known once it's written, so the record's length is written last.
    const { memory, size } = this;
    const start = size + this.#lengthWidth;
    memory[start] = 0;
    let at =
      typeof timestampDelta === "number"
        ? putVarint(memory, start + 1, timestampDelta)
        : putVarlong(memory, start + 1, timestampDelta);
    at = this.#putPayload(putVarint(memory, at, offsetDelta), key, maxSize);
    at = this.#putPayload(at, value, maxSize);
    if (at === REFUSED) return this.#refuse(record);
    if (headers === undefined || (Array.isArray(headers) && headers.length === 0)) this.memory[at++] = 0;
    else at = this.#putHeaders(at, headers, maxSize);
    if (at === REFUSED) return this.#refuse(record);
    const end = putSizeBefore(this.memory, size, start, at);
    if (end > maxSize) return false;

    this.#lengthWidth += end - at;
    if (this.count === 0 || timestampDelta > this.#highestTimestampDelta) this.#highestTimestampDelta = timestampDelta;
    this.size = end;
    this.count++;
    this.offsetDelta = offsetDelta;
    return true;
  }

  /** Throws if a record is invalid. Otherwise, it's too large. */
  #refuse(record: RecordInput): false {
    checkRecord(record, this.#path);
    return false;
  }

  /** Only for errors: building it takes as long as writing a record. */
  get #path(): string {
    return `records[${this.count}]`;
  }

  /** Returns an int32 as a number, and anything larger as a bigint. */
  #findTimestampDelta(timestamp: number | bigint): number | bigint {
    const ms = typeof timestamp === "bigint" ? Number(timestamp) : timestamp;
    const base = this.baseTimestamp;
    const delta = typeof base === "number" && Number.isSafeInteger(ms) ? ms - base : Number.NaN;
    if ((delta | 0) === delta) return delta | 0;
    return exactInt64(timestamp, `${this.#path}.timestamp`) - BigInt(base);
  }

  #findOffsetDelta(offset: number | bigint): number {
    const number = typeof offset === "bigint" ? Number(offset) : offset;
    const base = this.baseOffset;
    const isExact = typeof base === "number" && Number.isSafeInteger(number);
    const delta = isExact ? number - base : Number(exactInt64(offset, `${this.#path}.offset`) - BigInt(base));
    if (delta <= this.offsetDelta) refuseOffset(delta, this.offsetDelta, BigInt(base), `${this.#path}.offset`);
    return delta;
  }

  /** Writes a key or value with its length, and returns its end. */
  #putPayload(start: number, payload: unknown, maxSize: number): number {
    if (start === REFUSED) return REFUSED;
    if (typeof payload === "string") return this.#putText(start, payload, maxSize);
    if (payload === null) return this.#putNull(start, maxSize);
    if (payload === undefined) return REFUSED;
    // Reading the length first tells V8 the class, which makes the check free.
    const size = (payload as Uint8Array).length;
    if (!isUint8Array(payload)) return REFUSED;
    if (size === 0) checkAttached(payload);
    if (size > this.#limit - start && !this.#grow(start, size, size, maxSize)) return REFUSED;
    const { memory } = this;
    const at = putVarint(memory, start, size | 0);
    if (size > SHORT) memory.set(payload, at);
    else for (let i = 0; i < size; i++) memory[at + i] = payload[i]!;
    return at + (size | 0);
  }

  #putNull(start: number, maxSize: number): number {
    return start > this.#limit && !this.#grow(start, 0, 0, maxSize) ? REFUSED : putVarint(this.memory, start, -1);
  }

  #putText(start: number, text: string, maxSize: number): number {
    const { length } = text;
    if (start + 3 * length > this.#limit && !this.#grow(start, length, 3 * length, maxSize)) return REFUSED;
    const { memory } = this;
    const at = putVarint(memory, start, length);
    const size = writeText(text, memory, at);
    if (size === length) return at + length;
    return size < 0 ? REFUSED : putSizeBefore(memory, start, at, at + size);
  }

  #putHeaders(start: number, headers: RecordInput["headers"], maxSize: number): number {
    if (!Array.isArray(headers)) return REFUSED;
    const count = headers.length;
    let at = putVarint(this.memory, start, count);
    for (let i = 0; i < count; i++) {
      const header = headers[i];
      at = this.#putName(at, header?.key, maxSize);
      at = this.#putPayload(at, header?.value, maxSize);
    }
    return at;
  }

  /** Names have their own code, so that the code for keys and values only meets the user's kind of array. */
  #putName(start: number, name: string, maxSize: number): number {
    const bytes = encodeName(name);
    if (!bytes || start === REFUSED) return REFUSED;
    const size = bytes.length | 0;
    if (size > this.#limit - start && !this.#grow(start, size, size, maxSize)) return REFUSED;
    const at = putVarint(this.memory, start, size);
    this.memory.set(bytes, at);
    return at + size;
  }

  /** Makes room for a key or value at `start`. Returns false if even its smallest size is too large for the batch. */
  #grow(start: number, smallest: number, largest: number, maxSize: number): boolean {
    // The record can still move back, if its length takes fewer bytes.
    if (start + smallest - this.#lengthWidth > maxSize) return false;
    const end = start + smallest;
    const limit = Math.max(end, Math.min(2 * end, maxSize)) + largest - smallest;
    const grown = allocate(limit + MARGIN);
    this.#limit = limit;
    grown.set(this.memory.subarray(0, start));
    this.memory = grown;
    return true;
  }
}

/**
 * Returns the delta of a batch's last offset.
 * @param lastOffset that of the last record by default. The batch may end later, because compaction removes records.
 * @throws WireError `invalid-value` if the last offset is lower, or too far from the base offset for an int32
 */
export function lastOffsetDelta(writer: RecordsWriter, lastOffset: number | bigint | null = null): number {
  const lowest = Math.max(writer.offsetDelta, 0);
  if (lastOffset === null && typeof writer.baseOffset === "number") return lowest;
  const baseOffset = BigInt(writer.baseOffset);
  const delta = Number(exactInt64(lastOffset ?? baseOffset + BigInt(lowest), "lastOffset") - baseOffset);
  if (delta < lowest) refuseOffset(delta, lowest - 1, baseOffset, "lastOffset");
  return (delta | 0) === delta ? delta : refuseDelta(delta, "lastOffset");
}

/**
 * Throws an error if an offset doesn't come after the previous one.
 * @param delta difference from the base offset
 * @param previous delta of the previous offset, or -1 if there was none
 */
function refuseOffset(delta: number, previous: number, baseOffset: bigint, path: string): never {
  const reason = `expected ${baseOffset + BigInt(previous + 1)} or more, got ${baseOffset + BigInt(delta)}`;
  throw invalid(reason, path, previous < 0 ? "assignOffsets gives an encoded batch new offsets" : undefined);
}

function refuseDelta(delta: number, path: string): never {
  throw invalid(`is ${delta} from the batch's base offset; the delta is an int32`, path);
}

/** Throws an error if a part of a record has the wrong type. */
function checkRecord(record: RecordInput, path: string): void {
  checkObject(record, path);
  const { key = null, value, headers = [] } = record;
  checkPayload(key, `${path}.key`);
  checkPayload(value, `${path}.value`);
  checkArray(headers, `${path}.headers`);
  for (const [index, header] of headers.entries()) {
    const headerPath = `${path}.headers[${index}]`;
    checkObject(header, headerPath);
    if (typeof header.key !== "string") throw invalid("expected a string", `${headerPath}.key`);
    checkPayload(header.key, `${headerPath}.key`);
    checkPayload(header.value, `${headerPath}.value`);
  }
}

/** Returns undefined if a header's name isn't valid text. */
function encodeName(name: string): Uint8Array | undefined {
  const cached = encodedNames.get(name);
  if (cached || typeof name !== "string" || !name.isWellFormed()) return cached;
  const bytes = encodeUtf8(name);
  if (encodedNames.size === MAX_CACHED_NAMES) encodedNames.clear();
  if (bytes.length <= MAX_CACHED_NAME_SIZE) encodedNames.set(name, bytes);
  return bytes;
}
