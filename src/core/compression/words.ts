/** Reads the 32-bit words of a framing. Making a DataView for them would slow down small batches. @module */

/** Reads an unsigned word in little-endian order. */
export function readUint32LE(bytes: Uint8Array, at: number): number {
  return (bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24)) >>> 0;
}

/** Returns a view of exactly these bytes. */
export function viewWords(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
}
