// Turns a file into text. A byte order mark selects UTF-16, and is dropped. Any other file is UTF-8.
import { getBOMEncoding } from "@exodus/bytes/encoding-lite.js";
import { KwireError } from "../error/index.ts";

/** An encoding that kwire reads. */
export type TextEncoding = "utf-8" | "utf-16le" | "utf-16be";

/** Returns the encoding of a file, from its first bytes. */
export function findEncoding(start: Uint8Array): TextEncoding {
  return getBOMEncoding(start) ?? "utf-8";
}

/** Returns the text of a file. Invalid bytes become U+FFFD. */
export function decodeLeniently(bytes: Uint8Array): string {
  return new TextDecoder(findEncoding(bytes)).decode(bytes);
}

/**
 * Returns the text of a file, for text that goes on the wire.
 * @param encoding that of the whole file, if the bytes are a later part of it
 * @throws KwireError `syntax` for invalid bytes
 */
export function decodeStrictly(bytes: Uint8Array, encoding: TextEncoding = findEncoding(bytes)): string {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch (cause) {
    const reason = `expected ${encoding.toUpperCase()}, got invalid bytes`;
    throw new KwireError(reason, { code: "syntax", hint: "save the file as UTF-8", cause });
  }
}
