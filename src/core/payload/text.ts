import { escapedText, sequenceLength } from "../records/index.ts";
import { escapeCharacter } from "../text/index.ts";
import { readText } from "../wire/index.ts";

/** Characters that JSON doesn't escape, but that control a terminal, end a line or reorder text. */
const UNSAFE = /[\u007f-\u009f\u2028\u2029\u200e\u200f\u202a-\u202e\u2066-\u2069\ufeff]/g;
const PIECE_LENGTH = 1 << 14;
const PLAIN = /^[ !#-[\]-~]*$/;

/** Returns text as a JSON string that is safe to print. */
export function quote(text: string): string {
  return PLAIN.test(text) ? `"${text}"` : escapeUnsafe(JSON.stringify(text));
}

/** Returns a name as it is, or in quotes if it's empty or has special characters. Long names are shortened. */
export function printableName(name: string): string {
  const short = name.length > 200 ? `${name.slice(0, 200)}…` : name;
  return short !== "" && quote(short).length === short.length + 2 ? short : quote(short);
}

/** Replaces characters that aren't safe to print, although JSON allows them, with escapes such as `\u009b`. */
export function escapeUnsafe(text: string): string {
  if (text.length <= PIECE_LENGTH) return text.replace(UNSAFE, escapeCharacter);
  // `replace` keeps all matches in memory at once.
  let escaped = "";
  for (let at = 0; at < text.length; at += PIECE_LENGTH) escaped += escapeUnsafe(text.slice(at, at + PIECE_LENGTH));
  return escaped;
}

/** Whether a range is UTF-8 without control characters, except for tabs and line breaks. */
export function isText(bytes: Uint8Array, start: number, end: number): boolean {
  for (let at = start; at < end; at++) {
    const byte = bytes[at]!;
    if (byte < 0x20 ? byte !== 0x09 && byte !== 0x0a && byte !== 0x0d : byte === 0x7f) return false;
  }
  return firstInvalidByte(bytes, start, end) === undefined;
}

/** Returns the position of the first sequence in a range that isn't UTF-8. */
export function firstInvalidByte(bytes: Uint8Array, start: number, end: number): number | undefined {
  for (let at = start; at < end; at++) {
    if (bytes[at]! < 0x80) continue;
    const length = sequenceLength(bytes, at, end);
    if (length === 0) return at;
    at += length - 1;
  }
  return undefined;
}

/** Like {@link quote}, for bytes that may not be UTF-8. Those are written as `\xfc`. */
export function quoteBytes(bytes: Uint8Array): string {
  return `"${escapedText(bytes, (text) => quote(text).slice(1, -1))}"`;
}

const views = new WeakMap<ArrayBufferLike, DataView>();

/** Returns a view of the whole buffer. The records of a batch share it. */
export function viewOf({ buffer }: Uint8Array): DataView {
  let view = views.get(buffer);
  if (!view) {
    view = new DataView(buffer);
    views.set(buffer, view);
  }
  return view;
}

/** Decodes a range of UTF-8. */
export function textAt(bytes: Uint8Array, start: number, end: number, view: DataView = viewOf(bytes)): string {
  return readText(bytes, view, bytes.byteOffset + start, end - start);
}
