import { KwireError } from "../../core/error/index.ts";
import { decodeLeniently, findEncoding } from "../../core/text/index.ts";

// biome-ignore lint/suspicious/noControlCharactersInRegex: text has none, except white space and the colours of terminals
const CONTROL = /[\0-\x08\x0e-\x1a\x1c-\x1f]/;
/** Almost half of all random bytes are invalid in UTF-8. Text in a code page only has a few such letters. */
const MAX_INVALID_SHARE = 0.1;
/** JavaScript's strings can't be much longer. */
const MAX_TEXT_BYTES = 500_000_000;
/** Fewer bytes can look like UTF-16 by chance. */
const MIN_BYTES = 24;
const HEAD_BYTES = 4096;

/** Returns the text of a file that can be binary too. Returns undefined if it is. */
export function textOfBytes(bytes: Uint8Array): string | undefined {
  const start = decodeLeniently(bytes.subarray(0, HEAD_BYTES));
  if (CONTROL.test(start) || bytes.length > MAX_TEXT_BYTES) return undefined;
  const text = decodeLeniently(bytes);
  const invalidCount = text.length - text.replaceAll("\ufffd", "").length;
  return CONTROL.test(text) || invalidCount > MAX_INVALID_SHARE * text.length ? undefined : text;
}

/** Returns an error if a file is binary data that PowerShell has saved as text. */
export function findPowerShellDamage(bytes: Uint8Array): KwireError | undefined {
  if (findEncoding(bytes) === "utf-8" || bytes.length < MIN_BYTES) return undefined;
  const start = decodeLeniently(bytes.subarray(0, HEAD_BYTES));
  const isMostlyAscii = 3 * start.replace(/\p{ASCII}/gu, "").length <= start.length;
  if (!isMostlyAscii || !CONTROL.test(start)) return undefined;
  return new KwireError("this was saved as UTF-16 text, which damages binary data", {
    code: "syntax",
    hint: "Windows PowerShell does that with >. Save the bytes as hex, or use cmd or PowerShell 7.4",
  });
}
