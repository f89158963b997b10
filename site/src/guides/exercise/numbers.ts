/** A number in a fixed number of bytes. */
export function fixed(value: number, size: number): number[] {
  return Array.from({ length: size }, (_, i) => Number(BigInt.asUintN(8, BigInt(value) >> BigInt(8 * (size - 1 - i)))));
}

/** A number as an exercise asks for it, since converting isn't what it's about: `300 (01 2c in hex)`. */
export function askedText(value: number): string {
  return `${value} (${spaced(hexOf(fixed(value, 4))).replace(/^(?:00 )+/, "")} in hex)`;
}

/** A varint that isn't negative, from a number below 2^31. */
export function uvarint(value: number): number[] {
  const bytes: number[] = [];
  for (; value > 0x7f; value >>>= 7) bytes.push((value & 0x7f) | 0x80);
  return [...bytes, value];
}

/** The number in up to eight bytes, with its sign. */
export function numberIn(bytes: readonly number[]): number {
  const value = bytes.reduce((sum, byte) => (sum << 8n) | BigInt(byte), 0n);
  return Number(BigInt.asIntN(8 * bytes.length, value));
}

/** Reads a varint of at most five bytes. */
export function uvarintAt(bytes: readonly number[], at: number): { value: number; size: number } | undefined {
  let value = 0;
  for (let size = 1; size <= 5 && at + size <= bytes.length; size++) {
    const byte = bytes[at + size - 1]!;
    value += (byte & 0x7f) * 2 ** (7 * (size - 1));
    if (byte < 0x80) return { value, size };
  }
  return undefined;
}

/** Bytes as hex digits without spaces. */
export function hexOf(bytes: readonly number[]): string {
  return Uint8Array.from(bytes).toHex();
}

/** Hex digits with a space between bytes. */
export function spaced(hex: string): string {
  return hex.replace(/../g, "$& ").trim();
}

/** Reads hex digits without spaces. */
export function hexBytes(hex: string): number[] {
  return [...Uint8Array.fromHex(hex)];
}
