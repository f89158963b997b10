/**
 * Checks bytes from a caller, and the range to read. After their end may be memory that belongs to something else.
 * @throws TypeError if they aren't bytes, RangeError if `[start, end)` isn't inside them
 */
export function checkRange(bytes: Uint8Array, start: number, end: number): void {
  checkBytes(bytes);
  if (start >= 0 && start <= end && end <= bytes.length) return;
  throw new RangeError(`expected a range inside ${bytes.length} bytes, got ${start} to ${end}`);
}

/**
 * Checks bytes from a caller. It looks at the elements, because a Uint8Array of another realm isn't an instance of ours.
 * @throws TypeError for anything else, such as an ArrayBuffer, a string or an array of larger elements, and like {@link checkAttached}
 */
export function checkBytes(bytes: Uint8Array): void {
  if (bytes instanceof Uint8Array || (bytes as Uint8Array | undefined)?.BYTES_PER_ELEMENT === 1)
    return checkAttached(bytes);
  const kind = Object.prototype.toString.call(bytes).slice("[object ".length, -1);
  throw new TypeError(`expected a Uint8Array, got ${kind}`);
}

/**
 * Checks that bytes still have their memory. Without it, they look empty.
 * @throws TypeError if a frame reader has taken it back, or it was transferred
 */
export function checkAttached(bytes: Uint8Array): void {
  if (bytes.length === 0) checkBuffer(bytes.buffer);
}

function checkBuffer(buffer: ArrayBufferLike): void {
  try {
    new DataView(buffer);
  } catch {
    throw new TypeError("these bytes are detached: with reuseMemory, finish or copy a frame before the next push");
  }
}

/** Whether a value is a Uint8Array, also one of another realm, such as a Buffer in Jest. */
export function isUint8Array(value: unknown): value is Uint8Array {
  return (
    value instanceof Uint8Array ||
    (ArrayBuffer.isView(value) && (value as Uint8Array)[Symbol.toStringTag] === "Uint8Array")
  );
}
