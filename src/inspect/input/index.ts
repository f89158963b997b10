/** Bytes in any format: hex, dumps, base64, byte lists and literals of programming languages. @module */

export { decodeText, encodingOf, findMisencoding, type TextEncoding, textOfBytes } from "./decode-text.ts";
export { readInput } from "./read-input.ts";
export type { BytesReading, InputReading, JsonReading, TextReading } from "./reading.ts";
