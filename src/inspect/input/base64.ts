import { fromBase64Url } from "../../core/wire/index.ts";
import { slip } from "./position.ts";
import type { Spelled } from "./reading.ts";

const LABEL = /^\s*(?:data:[^,\s]{0,200};base64,|(?:base64|b64)\s?[:=,\s])/i;

/** Whether a run of letters is base64 and no word. */
export function surelyBase64(text: string): boolean {
  const digits = text.replace(/\s/g, "");
  if (!/^[A-Za-z0-9+/_-]{2,}={0,2}$/.test(digits)) return false;
  if (/=$/.test(digits)) return digits.length % 4 === 0;
  // A message begins with zeros nearly always, and a word with no two capital letters A.
  if (/^AA/.test(digits)) return true;
  if (/^[a-z0-9+]*[+/]/i.test(digits) && digits.length % 4 === 0 && /[a-z]/.test(digits) && /[A-Z]/.test(digits))
    return true;
  if (digits.length < 12 || digits.length % 4 === 1 || /^[A-Za-z]*[-_/][A-Za-z/_-]*$/.test(digits)) return false;
  return /[a-z]/.test(digits) && /[A-Z]/.test(digits.slice(1)) && /\d/.test(digits);
}

/** The same for a run among words, which may be a name such as `Int32ArrayPool2`. */
export function surelyBase64AmongWords(text: string): boolean {
  return surelyBase64(text) && (/=$|^AA/.test(text) ? text.length >= 8 : text.length >= 40 && !/[-_/]/.test(text));
}

/**
 * Reads base64 or base64url, padded or not, in one line or many; lines that end in `=` are a piece each.
 * @param isSure whether something else says that it is base64
 */
export function readBase64(text: string, isSure = false): Spelled | undefined {
  const label = LABEL.exec(text);
  const body = (label ? text.slice(label[0].length) : text).trim().replace(/^["'`]|["'`][;,]?$/g, "");
  const sure = isSure || label !== null;
  if (!/^[A-Za-z0-9+/_=\s-]+$/.test(body)) return undefined;
  const lines = body.split(/\s+/).filter(Boolean);
  // Lines of base64 are alike; words of a sentence are not.
  const isWrapped = lines.slice(0, -1).every((line) => line.length === lines[0]!.length && line.length >= 16);
  const pieces = isWrapped && !/=\s+\S/.test(body) ? [lines.join("")] : lines;
  if (!sure && !pieces.every(surelyBase64)) return undefined;
  const [bytes, ...more] = pieces.map(decoded);
  const format = /[-_]/.test(body) ? "base64url" : "base64";
  if (bytes && more.every((part) => part !== undefined)) return { bytes, format, more };
  const [piece] = pieces;
  if (pieces.length > 1 || (!sure && piece!.length < 24)) return undefined;
  const digits = piece!.replaceAll("=", "");
  const reason = `${digits.length} digits of base64: one is missing, or one is too many`;
  const from = Math.max(text.indexOf(lines.at(-1)!), 0) + lines.at(-1)!.length;
  return {
    bytes: decoded(digits.slice(0, digits.length & ~3)) ?? new Uint8Array(0),
    format,
    error: slip(text, from, reason),
  };
}

function decoded(piece: string): Uint8Array | undefined {
  const digits = piece.replaceAll("=", "");
  return digits.length % 4 === 1 ? undefined : fromBase64Url(digits);
}
