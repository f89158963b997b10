import { cachedTexts, claimSlot } from "./text-cache.ts";

const ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
const CODES: Uint8Array = Uint8Array.from(ALPHABET, (char) => char.charCodeAt(0));
const DIGITS: Int8Array = new Int8Array(128).fill(-1);
for (const [i, code] of CODES.entries()) DIGITS[code] = i;

/** Returns the UUID at `at` as Kafka prints it: base64url without padding. */
export function readUuid(view: DataView, at: number): string {
  const slot = claimSlot(view, at, 16, 1);
  cachedTexts[slot] ??= newUuid(view, at);
  return cachedTexts[slot];
}

/** A single call creates one flat string, which is fast. */
function newUuid(view: DataView, at: number): string {
  const c = CODES;
  const g0 = view.getInt32(at) >>> 8;
  const g1 = view.getInt32(at + 3) >>> 8;
  const g2 = view.getInt32(at + 6) >>> 8;
  const g3 = view.getInt32(at + 9) >>> 8;
  const g4 = view.getInt32(at + 12) >>> 8;
  const last = view.getUint8(at + 15);
  // biome-ignore format: a table, three bytes and their four characters in a line
  return String.fromCharCode(
    c[g0 >> 18]!, c[(g0 >> 12) & 63]!, c[(g0 >> 6) & 63]!, c[g0 & 63]!,
    c[g1 >> 18]!, c[(g1 >> 12) & 63]!, c[(g1 >> 6) & 63]!, c[g1 & 63]!,
    c[g2 >> 18]!, c[(g2 >> 12) & 63]!, c[(g2 >> 6) & 63]!, c[g2 & 63]!,
    c[g3 >> 18]!, c[(g3 >> 12) & 63]!, c[(g3 >> 6) & 63]!, c[g3 & 63]!,
    c[g4 >> 18]!, c[(g4 >> 12) & 63]!, c[(g4 >> 6) & 63]!, c[g4 & 63]!,
    c[last >> 2]!, c[(last & 3) << 4]!,
  );
}

/** Writes a UUID in base64url at `at`. Returns false if the text has another format. */
export function writeUuid(text: string, bytes: Uint8Array, at: number): boolean {
  if (text.length !== 22) return false;
  let p = at;
  for (let i = 0; i < 20; i += 4, p += 3) {
    const group = (digit(text, i) << 18) | (digit(text, i + 1) << 12) | (digit(text, i + 2) << 6) | digit(text, i + 3);
    if (group < 0) return false;
    bytes[p] = group >> 16;
    bytes[p + 1] = group >> 8;
    bytes[p + 2] = group;
  }
  const last = (digit(text, 20) << 6) | digit(text, 21);
  if (last < 0) return false;
  bytes[p] = last >> 4;
  return true;
}

/** Returns the value of a base64url digit; negative for any other character. */
function digit(text: string, i: number): number {
  const code = text.charCodeAt(i);
  return code < 128 ? DIGITS[code]! : -1;
}
