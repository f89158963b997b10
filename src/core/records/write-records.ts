import { KwireError } from "../error/index.ts";
import { encodeUtf8, uvarintSize, Writer } from "../wire/index.ts";
import type { RecordHeader } from "./batch.ts";
import { checkArray, checkBytes, checkObject, exactInt64, invalid, isBytes } from "./check-fields.ts";

/** A record to write. An int64 can be a bigint, or a number if it's exact. */
export interface NewRecord {
  /** Offset; by default, the one after the previous record's. Offsets must be in ascending order. */
  offset?: bigint | number;
  /** Timestamp in ms; the batch's base timestamp by default. */
  timestamp?: bigint | number;
  key: Uint8Array | null;
  value: Uint8Array | null;
  headers?: readonly RecordHeader[];
}

const MAX_INT32 = 0x7fff_ffff;
/** Up to this size, a loop copies faster than the platform. */
const SHORT = 24;

/** Writes the records of a batch. It first adds up all sizes, so that the memory is allocated only once. */
export class RecordsWriter {
  /** Size of the records in bytes. */
  readonly size: number;
  /** The last record's offset, or the base offset if there are no records. */
  readonly lastOffset: bigint;
  /** The latest timestamp; -1 if there are no records, or all are earlier. */
  readonly maxTimestamp: bigint;
  readonly #records: readonly NewRecord[];
  readonly #sizes: Int32Array;
  readonly #offsetDeltas: Int32Array;
  /** Deltas that don't fit in an int32 are bigints. */
  readonly #timestampDeltas: (number | bigint)[];
  /** The encoded headers of all records without their counts, and the size of each record's headers. */
  readonly #headers: Writer = new Writer(0);
  readonly #headerSizes: Map<number, number> = new Map();

  /**
   * @param baseTimestamp default timestamp of the records
   * @throws WireError `invalid-value` with the path, if a value doesn't fit its field; KwireError `limit` if the batch
   * would be too large
   */
  constructor(records: readonly NewRecord[], baseOffset: bigint, baseTimestamp: bigint) {
    const { length } = records;
    this.#records = records;
    this.#sizes = new Int32Array(length);
    this.#offsetDeltas = new Int32Array(length);
    this.#timestampDeltas = new Array<number | bigint>(length);
    const latest = new LatestTimestamp(baseTimestamp);
    let total = 0;
    let offsetDelta = -1;
    for (let i = 0; i < length; i++) {
      const record = records[i]!;
      if (!isRecord(record)) refuseRecord(record, i);
      const { offset, timestamp: given = baseTimestamp, key, value } = record;
      const timestamp = typeof given === "bigint" ? given : exactInt64(given, `records[${i}].timestamp`);
      const delta =
        offset === undefined ? offsetDelta + 1 : Number(exactInt64(offset, `records[${i}].offset`) - baseOffset);
      if (delta <= offsetDelta) refuseOffset(delta, offsetDelta, baseOffset, `records[${i}].offset`);
      offsetDelta = delta | 0;
      if (offsetDelta !== delta) refuseDelta(delta, `records[${i}].offset`);
      const exactDelta = timestamp - baseTimestamp;
      const timestampDelta = Number(exactDelta);
      latest.see(timestamp, timestampDelta);
      const isInt32 = (timestampDelta | 0) === timestampDelta;
      if (!isInt32) exactInt64(timestamp, `records[${i}].timestamp`);
      const written = isInt32 ? timestampDelta : BigInt.asIntN(64, exactDelta);
      // One byte is for the attributes.
      const size =
        1 + varlongSize(written) + varintSize(offsetDelta) + bytesSize(key) + bytesSize(value) + this.#addHeaders(i);
      total += varintSize(size) + size;
      if (total > MAX_INT32)
        throw new KwireError(`the records take ${total} bytes or more; the length is an int32`, { code: "limit" });
      this.#sizes[i] = size;
      this.#offsetDeltas[i] = offsetDelta;
      this.#timestampDeltas[i] = written;
    }
    this.size = total;
    this.lastOffset = baseOffset + BigInt(Math.max(offsetDelta, 0));
    this.maxTimestamp = latest.timestamp;
  }

  /** Stores a record's headers, and returns their size including the count. */
  #addHeaders(index: number): number {
    const { headers } = this.#records[index]!;
    if (headers === undefined || headers.length === 0) return 1;
    const start = this.#headers.length;
    writeHeaders(this.#headers, headers, index);
    const size = this.#headers.length - start;
    this.#headerSizes.set(index, size);
    return varintSize(headers.length) + size;
  }

  /** Writes all records at `start`. There must be room for {@link RecordsWriter.size} bytes. */
  writeTo(bytes: Uint8Array, start: number): void {
    const records = this.#records;
    const sizes = this.#sizes;
    const offsetDeltas = this.#offsetDeltas;
    const timestampDeltas = this.#timestampDeltas;
    const allHeaders = this.#headers.finish();
    let header = 0;
    let at = start;
    for (let i = 0; i < records.length; i++) {
      const { key, value, headers } = records[i]!;
      at = putVarint(bytes, at, sizes[i]!);
      bytes[at++] = 0; // attributes
      at = putVarlong(bytes, at, timestampDeltas[i]!);
      at = putVarint(bytes, at, offsetDeltas[i]!);
      at = putBytes(bytes, at, key);
      at = putBytes(bytes, at, value);
      if (headers === undefined || headers.length === 0) bytes[at++] = 0;
      else {
        const size = this.#headerSizes.get(i)!;
        at = putVarint(bytes, at, headers.length);
        bytes.set(allHeaders.subarray(header, header + size), at);
        header += size;
        at += size;
      }
    }
  }
}

/**
 * Finds the latest timestamp. Timestamps are compared as deltas from a base, because numbers are faster than bigints.
 */
class LatestTimestamp {
  /** -1 until there is a record with a timestamp of 0 or more. */
  timestamp = -1n;
  #delta: number;

  constructor(baseTimestamp: bigint) {
    this.#delta = Number(this.timestamp - baseTimestamp);
  }

  /** @param delta difference from the base timestamp */
  see(timestamp: bigint, delta: number): void {
    if (delta < this.#delta) return;
    if (delta === this.#delta && (Number.isSafeInteger(delta) || timestamp <= this.timestamp)) return;
    this.#delta = delta;
    this.timestamp = timestamp;
  }
}

/**
 * Returns the delta of a batch's last offset.
 * @param lowest the last record's offset. The batch may end later, because compaction removes records.
 * @throws WireError `invalid-value` if the last offset is lower, or too far from the base offset for an int32
 */
export function lastOffsetDelta(lastOffset: bigint, lowest: bigint, baseOffset: bigint): number {
  const delta = Number(lastOffset - baseOffset);
  if (lastOffset < lowest) refuseOffset(delta, Number(lowest - baseOffset) - 1, baseOffset, "lastOffset");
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

/** Whether the parts of a record have the right types. Numbers and headers are checked when they are written. */
function isRecord(record: NewRecord): boolean {
  if (typeof record !== "object" || record === null) return false;
  const { key, value, headers } = record;
  return isBytes(key) && isBytes(value) && (headers === undefined || Array.isArray(headers));
}

/** Returns the error for the part of a record that doesn't fit. */
function refuseRecord(record: NewRecord, index: number): never {
  const path = `records[${index}]`;
  checkObject(record, path);
  const { key, value, headers } = record;
  checkBytes(key, `${path}.key`);
  checkBytes(value, `${path}.value`);
  checkArray(headers, `${path}.headers`);
  throw invalid("doesn't fit", path);
}

function writeHeaders(writer: Writer, headers: readonly RecordHeader[], index: number): void {
  for (const [i, header] of headers.entries()) {
    const path = `records[${index}].headers[${i}]`;
    checkObject(header, path);
    const { key, value } = header;
    if (typeof key !== "string" || !key.isWellFormed())
      throw invalid("expected valid Unicode, got an unpaired surrogate", `${path}.key`);
    checkBytes(value, `${path}.value`);
    const name = encodeUtf8(key);
    writer.varint(name.length);
    writer.raw(name);
    writer.varint(value?.length ?? -1);
    if (value) writer.raw(value);
  }
}

function bytesSize(value: Uint8Array | null): number {
  return value === null ? 1 : varintSize(value.length) + value.length;
}

function varintSize(value: number): number {
  return uvarintSize(((value << 1) ^ (value >> 31)) >>> 0);
}

function varlongSize(value: number | bigint): number {
  if (typeof value === "number") return varintSize(value);
  let size = 1;
  for (let rest = zigzag(value) >> 7n; rest > 0n; rest >>= 7n) size++;
  return size;
}

function zigzag(value: bigint): bigint {
  return BigInt.asUintN(64, (value << 1n) ^ (value >> 63n));
}

function putVarint(bytes: Uint8Array, start: number, value: number): number {
  let at = start;
  let raw = ((value << 1) ^ (value >> 31)) >>> 0;
  while (raw >= 0x80) {
    bytes[at++] = (raw & 0x7f) | 0x80;
    raw >>>= 7;
  }
  bytes[at++] = raw;
  return at;
}

function putVarlong(bytes: Uint8Array, start: number, value: number | bigint): number {
  if (typeof value === "number") return putVarint(bytes, start, value);
  let at = start;
  let raw = zigzag(value);
  for (; raw >= 0x80n; raw >>= 7n) bytes[at++] = Number(raw & 0x7fn) | 0x80;
  bytes[at++] = Number(raw);
  return at;
}

function putBytes(bytes: Uint8Array, start: number, value: Uint8Array | null): number {
  if (value === null) return putVarint(bytes, start, -1);
  const at = putVarint(bytes, start, value.length);
  if (value.length > SHORT) bytes.set(value, at);
  else for (let i = 0; i < value.length; i++) bytes[at + i] = value[i]!;
  return at + value.length;
}
