/** Smaller buffers are left to the garbage collector. They could be in Node's pool, which must never be freed. */
const SMALLEST_FREED = 1 << 14;

/** Whether the bytes are large enough to free, and fill their whole buffer. */
export function canFree({ buffer, length }: Uint8Array): boolean {
  // A SharedArrayBuffer has no `transfer`.
  return length >= SMALLEST_FREED && length === buffer.byteLength && "transfer" in buffer;
}

/**
 * Frees bytes that nobody uses any more. All views of them become empty. Left to the garbage collector, such memory
 * causes a full collection every few dozen megabytes.
 */
export function freeMemory(bytes: Uint8Array): void {
  if (canFree(bytes)) (bytes.buffer as ArrayBuffer).transfer(0);
}
