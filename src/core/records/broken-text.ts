import { decodeUtf8 } from "../wire/index.ts";

/** The flaw of a key or value that was meant as text. */
export interface TextFlaw {
  /** The first byte that isn't text, or the end if JSON is only truncated. */
  byteOffset: number;
  /** `not UTF-8 at byte 25; the JSON is truncated`. */
  text: string;
}

const QUOTE = 0x22;
const MAX_NESTING = 1000;
const JSON_START = /^(?:\xef\xbb\xbf)?\s*(?:\[\s*)*(?:\{\s*"|\[\s*")/;
/** Shorter bytes have no control character by chance too often. They must look like words in Latin-1. */
const LONG_TEXT = 32;
const WORDS = /^[\p{L}\d\s.,:;=_@/'!?()-]{5,}$/u;
const UNLIKE_WORDS = /\p{Ll}\p{Lu}|\p{Lu}{2}\p{Ll}|\d\p{L}\d|\p{L}\d\p{L}/u;

/**
 * Says what is wrong with bytes that are mostly text: a byte that isn't UTF-8, or JSON that stops early. Returns undefined
 * for intact text and for binary data.
 * @param start where the text starts. Positions count from the start of `bytes`.
 */
export function textFlawOf(bytes: Uint8Array, start = 0): TextFlaw | undefined {
  const size = bytes.length - start;
  const isJson = mayStartJson(bytes[start]!) && JSON_START.test(decodeHead(bytes, start));
  const mostOdd = isJson ? size / 2 : size < LONG_TEXT ? 1 + size / 10 : size / 4;
  let first: number | undefined;
  let oddCount = 0;
  for (let at = start; at < bytes.length;) {
    const length = characterLength(bytes, at);
    if (length === 0) {
      if ((!isJson && bytes[at]! < 0x80) || ++oddCount > mostOdd) return undefined;
      first ??= at;
    }
    at += length || 1;
  }
  if (!isJson && first === undefined) return undefined;
  if (!isJson && size < LONG_TEXT && !looksLikeWords(decodeHead(bytes, start))) return undefined;
  const flaws = isJson && isTruncatedJson(bytes, start) ? ["the JSON is truncated"] : [];
  if (first !== undefined)
    flaws.unshift(`${bytes[first]! < 0x80 ? "a control character" : "not UTF-8"} at byte ${first}`);
  return flaws.length === 0 ? undefined : { byteOffset: first ?? bytes.length, text: flaws.join("; ") };
}

/**
 * Decodes UTF-8, and writes control characters and invalid bytes as `\xfc`.
 * @param convert is applied to the text between them
 */
export function escapedText(bytes: Uint8Array, convert: (text: string) => string = (text) => text): string {
  let text = "";
  let runStart = 0;
  const endRun = (end: number): string =>
    end > runStart ? convert(decodeUtf8(bytes.subarray(runStart, end)).text) : "";
  for (let at = 0; at < bytes.length;) {
    const length = characterLength(bytes, at);
    if (length === 0) {
      text += `${endRun(at)}\\x${bytes[at]!.toString(16).padStart(2, "0")}`;
      runStart = at + 1;
    }
    at += length || 1;
  }
  return text + endRun(bytes.length);
}

/**
 * Returns the size of the UTF-8 sequence at a position; 0 if it's invalid.
 * @source Unicode 16, table 3-7
 */
export function sequenceLength(bytes: Uint8Array, at: number, end: number): number {
  const first = bytes[at]!;
  if (first < 0x80) return 1;
  const following = first >= 0xf0 ? 3 : first >= 0xe0 ? 2 : 1;
  if (first < 0xc2 || first > 0xf4 || at + following >= end) return 0;
  const lowest = first === 0xe0 ? 0xa0 : first === 0xf0 ? 0x90 : 0x80;
  const highest = first === 0xed ? 0x9f : first === 0xf4 ? 0x8f : 0xbf;
  if (bytes[at + 1]! < lowest || bytes[at + 1]! > highest) return 0;
  for (let i = 2; i <= following; i++) if ((bytes[at + i]! & 0xc0) !== 0x80) return 0;
  return following + 1;
}

/** Rules out most text without making a string of it. Bytes outside of printable ASCII can be spaces or a BOM. */
function mayStartJson(byte: number): boolean {
  return byte === 0x7b || byte === 0x5b || byte <= 0x20 || byte >= 0x80;
}

/** Decodes the first bytes as Latin-1. */
function decodeHead(bytes: Uint8Array, start: number): string {
  return Reflect.apply(String.fromCharCode, undefined, bytes.subarray(start, start + 2 * LONG_TEXT));
}

/** @param latin1 a character for each byte */
function looksLikeWords(latin1: string): boolean {
  const text = latin1.replace(/[\xc2-\xf4][\x80-\xbf]+/g, "_");
  return WORDS.test(text) && /[a-z]{3}|[A-Z]{3}/.test(text) && !UNLIKE_WORDS.test(text);
}

/** Like `sequenceLength`, but 0 for control characters too, except for tabs and line breaks. */
function characterLength(bytes: Uint8Array, at: number): number {
  const byte = bytes[at]!;
  if (byte >= 0x20 && byte < 0x7f) return 1;
  const isControl = byte < 0x20 ? byte !== 0x09 && byte !== 0x0a && byte !== 0x0d : byte === 0x7f;
  return isControl ? 0 : sequenceLength(bytes, at, bytes.length);
}

/** Whether a string or a bracket is still open at the end. After a stray quote or a wrong bracket, that says nothing. */
function isTruncatedJson(bytes: Uint8Array, start: number): boolean {
  const closings: string[] = [];
  let isInString = false;
  let isAfterString = false;
  for (let at = start; at < bytes.length; at++) {
    const byte = bytes[at]!;
    if (isInString) {
      if (byte === 0x5c) at++;
      isInString = byte !== QUOTE;
      isAfterString = true;
    } else if (byte > 0x20) {
      const char = String.fromCharCode(byte);
      if (isAfterString && !",:]}".includes(char)) return false;
      if (char === "{" || char === "[") closings.push(char === "{" ? "}" : "]");
      if (closings.length > MAX_NESTING) return false;
      if ((char === "}" || char === "]") && (closings.pop() !== char || closings.length === 0)) return false;
      isInString = byte === QUOTE;
      isAfterString = false;
    }
  }
  return closings.length > 0;
}
