const digits: readonly string[] = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, "0"));
/** A string that grows by `+=` takes 32 bytes for each step, so longer input is split. `subarray` rounds down. */
const MAX_APPENDED_BYTES = 4096;

/** Returns bytes as lower-case hex digits without spaces. */
export function toHex(bytes: Uint8Array): string {
  if (bytes.length > MAX_APPENDED_BYTES)
    return [toHex(bytes.subarray(0, bytes.length / 2)), toHex(bytes.subarray(bytes.length / 2))].join("");
  let text = "";
  for (const byte of bytes) text += digits[byte];
  return text;
}

/** Returns bytes as pairs of hex digits: `00 1a`. */
export function spacedHex(bytes: Uint8Array): string {
  return toHex(bytes).replace(/..(?=.)/g, "$& ");
}

/** Returns an unsigned 32-bit number as hex, such as a CRC: `0x0a0b0c0d`. */
export function hex32(value: number): string {
  return `0x${value.toString(16).padStart(8, "0")}`;
}

/** Parses hex digits without spaces. Returns undefined for an odd number of digits or any other text. */
export function fromHex(text: string): Uint8Array | undefined {
  if (text.length % 2 !== 0 || /[^0-9a-fA-F]/.test(text)) return undefined;
  const bytes = new Uint8Array(text.length / 2);
  for (let i = 0; i < bytes.length; i++) bytes[i] = Number.parseInt(text.slice(2 * i, 2 * i + 2), 16);
  return bytes;
}
