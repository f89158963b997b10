import { Reader } from "../wire/index.ts";

/** The numbers of a record, and the positions of its key and value. A size of -1 means null. */
export interface RecordParts {
  /** An int32, or a bigint. */
  timestampDelta: number | bigint;
  offsetDelta: number;
  key: number;
  keySize: number;
  value: number;
  valueSize: number;
  /** Start of the next record. */
  end: number;
}

/** Returns an object for {@link readParts} to fill again and again. */
export function createParts(): RecordParts {
  return { timestampDelta: 0, offsetDelta: 0, key: 0, keySize: 0, value: 0, valueSize: 0, end: 0 };
}

/** After two bytes of a varint, this bit says that more follow. */
const LONG = 1 << 14;

const signed = (zigzag: number): number => (zigzag >>> 1) ^ -(zigzag & 1);

/**
 * Reads the record at `start` into `parts`. Returns false if it's malformed: the caller finds out why. Reads after the end of the
 * input don't throw, so one check at the end is enough.
 *
 * Varints of one or two bytes are written out, because V8 doesn't inline so many calls. `^ 1` clears the top bit of the first byte.
 */
export function readParts(bytes: Uint8Array, start: number, limit: number, parts: RecordParts): boolean {
  let at = start;
  let size = bytes[at++]!;
  if (size >= 0x80) size ^= (bytes[at++]! ^ 1) << 7;
  if (size >= LONG) {
    size = zigzagAt(bytes, at - 2);
    at = varintEnd(bytes, at - 2);
  }
  const end = at + signed(size);

  // Skip the attributes.
  const timestampStart = ++at;
  let timestamp = bytes[at++]!;
  if (timestamp >= 0x80) timestamp ^= (bytes[at++]! ^ 1) << 7;
  if (timestamp >= LONG) {
    timestamp = zigzagAt(bytes, timestampStart);
    at = varintEnd(bytes, timestampStart, 10);
  }
  if (at > end || end > limit) return false;
  const timestampDelta = at - timestampStart > 4 ? new Reader(bytes, timestampStart).varlong() : signed(timestamp);

  let offset = bytes[at++]!;
  if (offset >= 0x80) offset ^= (bytes[at++]! ^ 1) << 7;
  if (offset >= LONG) {
    offset = zigzagAt(bytes, at - 2);
    at = varintEnd(bytes, at - 2);
  }

  let keySize = bytes[at++]!;
  if (keySize >= 0x80) {
    keySize = zigzagAt(bytes, at - 1);
    at = varintEnd(bytes, at - 1);
  }
  keySize = signed(keySize);
  const key = at;
  if (keySize >= 0) at += keySize;
  else keySize = -1;

  let valueSize = bytes[at++]!;
  if (valueSize >= 0x80) valueSize ^= (bytes[at++]! ^ 1) << 7;
  if (valueSize >= LONG) {
    valueSize = zigzagAt(bytes, at - 2);
    at = varintEnd(bytes, at - 2);
  }
  valueSize = signed(valueSize);
  const value = at;
  if (valueSize >= 0) at += valueSize;
  else valueSize = -1;

  at = bytes[at] === 0 ? at + 1 : headersEnd(bytes, at, end);
  if (at !== end) return false;
  parts.timestampDelta = timestampDelta;
  parts.offsetDelta = signed(offset);
  parts.key = key;
  parts.keySize = keySize;
  parts.value = value;
  parts.valueSize = valueSize;
  parts.end = end;
  return true;
}

/** Returns where the headers at `start` end, or a position after `end` if they are malformed. */
function headersEnd(bytes: Uint8Array, start: number, end: number): number {
  let count = varintAt(bytes, start);
  let at = varintEnd(bytes, start);
  for (; count > 0 && at < end; count--) {
    const key = varintEnd(bytes, at);
    const keyEnd = key + varintAt(bytes, at);
    if (keyEnd < key) break;
    const valueSize = varintAt(bytes, keyEnd);
    const value = varintEnd(bytes, keyEnd);
    at = value + Math.max(valueSize, 0);
  }
  return count === 0 ? at : end + 1;
}

/** Reads a zigzag encoded int32. */
export function varintAt(bytes: Uint8Array, start: number): number {
  const first = bytes[start]!;
  return signed(first < 0x80 ? first : zigzagAt(bytes, start));
}

function zigzagAt(bytes: Uint8Array, start: number): number {
  let raw = 0;
  for (let i = 0; i < 5; i++) {
    raw |= (bytes[start + i]! & 0x7f) << (7 * i);
    if (bytes[start + i]! < 0x80) break;
  }
  return raw;
}

/** Returns a position beyond any record if the varint is truncated or too long. */
export function varintEnd(bytes: Uint8Array, start: number, maxSize = 5): number {
  if (bytes[start]! < 0x80) return start + 1;
  for (let at = start + 1; at < start + maxSize; at++) if (bytes[at]! < 0x80) return at + 1;
  return bytes.length + 1;
}
