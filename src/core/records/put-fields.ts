/** Writes the fields of a record into memory that has room for them. @module */

/** Returns the size of a zigzag encoded int32. */
export function varintSize(value: number): number {
  // A byte holds seven bits. This form is short enough for V8 to inline all its calls.
  return ((38 - Math.clz32(((value << 1) ^ (value >> 31)) | 1)) / 7) | 0;
}

function zigzag(value: bigint): bigint {
  // As in Java, a delta between distant timestamps wraps around.
  const wrapped = BigInt.asIntN(64, value);
  return BigInt.asUintN(64, (wrapped << 1n) ^ (wrapped >> 63n));
}

/** Writes an int32, and returns its end. */
export function putVarint(bytes: Uint8Array, at: number, value: number): number {
  if (value >>> 13 !== 0) return putLongVarint(bytes, at, value);
  if (value < 64) {
    bytes[at] = value << 1;
    return at + 1;
  }
  bytes[at] = (value << 1) | 0x80;
  bytes[at + 1] = value >> 6;
  return at + 2;
}

function putLongVarint(bytes: Uint8Array, start: number, value: number): number {
  let at = start;
  let raw = ((value << 1) ^ (value >> 31)) >>> 0;
  while (raw >= 0x80) {
    bytes[at++] = (raw & 0x7f) | 0x80;
    raw >>>= 7;
  }
  bytes[at++] = raw;
  return at;
}

/** Writes an int64, and returns its end. */
export function putVarlong(bytes: Uint8Array, start: number, value: bigint): number {
  let at = start;
  let raw = zigzag(value);
  for (; raw >= 0x80n; raw >>= 7n) bytes[at++] = Number(raw & 0x7fn) | 0x80;
  bytes[at++] = Number(raw);
  return at;
}

/**
 * Writes the size of the bytes from `start` to `end` before them, at `at`. They move if the room for it was guessed wrong.
 * @returns their end
 */
export function putSizeBefore(bytes: Uint8Array, at: number, start: number, end: number): number {
  const size = end - start;
  const exactStart = at + varintSize(size);
  if (exactStart !== start) bytes.copyWithin(exactStart, start, end);
  return putVarint(bytes, at, size) + size;
}

/** Writes an int64 in eight bytes. */
export function putInt64(view: DataView, at: number, value: number | bigint): void {
  if (typeof value === "bigint") return view.setBigInt64(at, value);
  view.setInt32(at, Math.floor(value / 2 ** 32));
  view.setInt32(at + 4, value);
}
