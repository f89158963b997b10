import { decodeUtf8 } from "./utf8.ts";

/** Topic names have at most 249 characters. */
const MAX_KEPT = 255;
/** Earlier names, by a hash of their length and their end. */
const names: string[] = /* @__PURE__ */ Array.from({ length: 256 }, () => "");

/** Decodes UTF-8 that occurs again and again, such as a client ID. Comparing is faster than creating a string. */
export function decodeName(bytes: Uint8Array, start: number, size: number): string {
  if (size === 0) return "";
  const end = start + size;
  const slot = (size * 31 + bytes[end - 1]! + bytes[start + (size >> 1)]! * 17) & 0xff;
  if (names[slot]!.length === size && isAt(bytes, start, names[slot]!)) return names[slot]!;
  const { text } = decodeUtf8(bytes.subarray(start, end));
  if (size <= MAX_KEPT) names[slot] = text;
  return text;
}

function isAt(bytes: Uint8Array, start: number, text: string): boolean {
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    if (code !== bytes[start + i] || code >= 0x80) return false;
  }
  return true;
}
