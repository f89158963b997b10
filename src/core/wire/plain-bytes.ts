/** Returns a Buffer's bytes as a plain Uint8Array. A loop that gets both kinds runs at half the speed. */
export function plainBytes(bytes: Uint8Array): Uint8Array {
  return bytes.constructor === Uint8Array ? bytes : new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length);
}
