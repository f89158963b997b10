import { KwireError } from "../../core/error/index.ts";
import { decodeUtf8, encodeUtf8 } from "../../core/wire/index.ts";

/** The encodings that the first bytes of a text can show. */
export type TextEncoding = "utf-8" | "utf-16le" | "utf-16be" | "utf-32";

// biome-ignore lint/suspicious/noControlCharactersInRegex: text has none, except white space and the colours of terminals
const CONTROL = /[\0-\x08\x0e-\x1a\x1c-\x1f]/;
/** Fewer bytes can look like text by chance. */
const MIN_BYTES = 24;
const HEAD_BYTES = 4096;

/** Returns the encoding of a text by its byte order mark, or by the zero bytes of its first character. */
export function encodingOf([a, b, c, d, e]: Uint8Array): TextEncoding {
  if ((a === 0xff && b === 0xfe && c === 0 && d === 0 && e) || (a === 0 && b === 0 && c === 0xfe && d === 0xff))
    return "utf-32";
  if ((a === 0xff && b === 0xfe) || (a && b === 0)) return "utf-16le";
  return (a === 0xfe && b === 0xff) || (a === 0 && b) ? "utf-16be" : "utf-8";
}

/**
 * Turns a file into text, without its byte order mark. UTF-8 and UTF-16 give the same result.
 * @throws KwireError `syntax` for other bytes
 */
export function decodeText(bytes: Uint8Array, encoding: TextEncoding = encodingOf(bytes)): string {
  const text = tryDecode(bytes, encoding);
  if (text === undefined) throw encodingError(bytes, encoding);
  return text;
}

/** Like {@link decodeText}, for a file that can be binary too. Returns undefined if it is. */
export function textOfBytes(bytes: Uint8Array): string | undefined {
  const encoding = encodingOf(bytes);
  const isPossible = encoding === "utf-8" ? !bytes.includes(0) : hasUtf16Mark(bytes) || isMostlyAscii(bytes, encoding);
  const text = isPossible ? tryDecode(bytes, encoding) : undefined;
  return text === undefined || CONTROL.test(text) ? undefined : text;
}

/** Returns an error if a file only seems binary because of the encoding that it was saved in. */
export function findMisencoding(bytes: Uint8Array): KwireError | undefined {
  const encoding = encodingOf(bytes);
  const head = bytes.subarray(0, HEAD_BYTES);
  if (encoding === "utf-8") {
    const isText = isMostlyAscii(head, encoding) && !CONTROL.test(decodeUtf8(head).text);
    return isText && tryDecode(bytes, encoding) === undefined ? encodingError(bytes, encoding) : undefined;
  }
  if (encoding === "utf-32") {
    const isText = head.length >= MIN_BYTES && head.every((byte, i) => i < 4 || i % 4 !== 1 || byte === 0);
    return isText ? encodingError(bytes, encoding) : undefined;
  }
  if (!hasUtf16Mark(bytes) || !isMostlyAscii(head, encoding) || textOfBytes(bytes) !== undefined) return undefined;
  if (!CONTROL.test(new TextDecoder(encoding).decode(head))) return encodingError(bytes, encoding);
  return new KwireError("this was saved as UTF-16 text, which damages binary data", {
    code: "syntax",
    hint: "Windows PowerShell does that with >. Save the bytes as hex, or use cmd or PowerShell 7.4",
  });
}

function hasUtf16Mark([a, b]: Uint8Array): boolean {
  return (a === 0xff && b === 0xfe) || (a === 0xfe && b === 0xff);
}

function isMostlyAscii(bytes: Uint8Array, encoding: TextEncoding): boolean {
  if (bytes.length < MIN_BYTES || encoding === "utf-32") return false;
  const text = new TextDecoder(encoding).decode(bytes.subarray(0, HEAD_BYTES));
  return 3 * text.replace(/\p{ASCII}/gu, "").length <= text.length;
}

function tryDecode(bytes: Uint8Array, encoding: TextEncoding): string | undefined {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

function encodingError(bytes: Uint8Array, encoding: TextEncoding): KwireError {
  const options = { code: "syntax", hint: "save the file as UTF-8" } as const;
  if (encoding === "utf-32") return new KwireError("expected UTF-8 or UTF-16, got UTF-32", options);
  if (encoding !== "utf-8") return new KwireError("this UTF-16 text has an incomplete character", options);
  const replaced = encodeUtf8(decodeUtf8(bytes).text);
  let at = 0;
  while (at < bytes.length && bytes[at] === replaced[at]) at++;
  // The invalid bytes can begin like the character that replaces them.
  while (replaced[at]! >> 6 === 2) at--;
  const guess = bytes.includes(0) ? "binary" : "in Windows-1252 or another code page";
  return new KwireError(
    `byte ${at} (0x${bytes[at]?.toString(16)}) isn't UTF-8: the file seems to be ${guess}`,
    options,
  );
}
