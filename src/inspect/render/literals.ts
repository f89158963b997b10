import { spacedHex, toBase64, toHex } from "../../core/wire/index.ts";

/** The formats in which you can copy bytes: text and literals of programming languages. */
export const LITERALS: Readonly<Record<string, (bytes: Uint8Array) => string>> = {
  hex: spacedHex,
  base64: toBase64,
  TypeScript: (bytes) => `new Uint8Array([${list(bytes, hexByte)}])`,
  JavaScript: (bytes) => `Buffer.from("${toHex(bytes)}", "hex")`,
  Go: (bytes) => `[]byte{${list(bytes, hexByte, ",")}}`,
  Rust: (bytes) => `[${list(bytes, (byte, i) => hexByte(byte) + (i === 0 ? "u8" : ""))}]`,
  Java: (bytes) => `new byte[] {${list(bytes, (byte) => String((byte << 24) >> 24))}}`,
  Python: (bytes) => `bytes.fromhex("${toHex(bytes)}")`,
};

const PER_LINE = 16;

const hexByte = (byte: number): string => `0x${byte.toString(16).padStart(2, "0")}`;

/** Puts the items on one line if they fit, otherwise 16 per line. */
function list(bytes: Uint8Array, text: (byte: number, index: number) => string, lastComma = ""): string {
  const items = Array.from(bytes, text);
  if (items.length <= PER_LINE) return items.join(", ");
  const lines: string[] = [];
  for (let at = 0; at < items.length; at += PER_LINE) lines.push(`  ${items.slice(at, at + PER_LINE).join(", ")}`);
  return `\n${lines.join(",\n")}${lastComma}\n`;
}
