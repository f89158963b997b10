import { ZSTD_START } from "../../core/compression/index.ts";
import { KwireError } from "../../core/error/index.ts";
import { BATCH, SMALLEST_MESSAGE } from "../../core/records/index.ts";
import { Reader, toHex } from "../../core/wire/index.ts";
import { findMisencoding, textOfBytes } from "../../inspect/input/index.ts";
import { isCapture } from "../../traffic/capture/index.ts";

/** What each kind of file is, and the command that reads it. */
const KINDS = {
  capture: ["a packet capture", "capture"],
  compressed: ["compressed, so it may be a packet capture", "capture"],
  segment: ["a log segment", "log"],
  frame: ["a Kafka message", "explain"],
  hex: ["hex text", "explain"],
  schema: ["a message schema", "schema check"],
  keys: ["a TLS key log", "capture CAPTURE --keylog"],
  json: ["a message as JSON", "encode"],
} as const;

/** A kind of file that a command reads. */
export type FileKind = keyof typeof KINDS;

/** Enough for the licence and the comments at the top of a schema. */
export const HEAD_BYTES: number = 1 << 13;

/**
 * Checks that a file isn't for another command. A file of unknown kind passes.
 * @param head the file, or its first bytes
 * @throws KwireError `file` with the command to run, or if the file was saved in a wrong encoding
 */
export function expectKind(head: Uint8Array, file: string, accepted: readonly FileKind[]): void {
  const kind = findFileKind(head);
  const location = file === "-" ? "standard input" : file;
  if (kind === undefined) {
    const error = findMisencoding(head);
    if (error) throw new KwireError(error.reason, { code: "file", location, hint: error.hint });
  } else if (!accepted.includes(kind)) {
    const [what, command] = KINDS[kind];
    const isUnusable = file === "-" ? command === "explain" || kind === "schema" : /[^\p{L}\d_./\\:@+-]/u.test(file);
    const word = isUnusable ? "FILE" : file;
    throw new KwireError(`this is ${what}`, { code: "file", location, hint: `run kwire ${command} ${word}` });
  }
}

/**
 * Whether bytes begin with a record batch, as a broker's log segment does. A request begins with its size, a batch with the
 * upper half of an offset, which is 0 for the first four billion records.
 */
export function isLogSegment(bytes: Uint8Array): boolean {
  if (bytes.length <= BATCH.magic.at || bytes[BATCH.magic.at]! > 2) return false;
  const reader = new Reader(bytes);
  const upperHalf = reader.int32();
  reader.int32();
  return upperHalf >= 0 && upperHalf < 8 && reader.int32() >= SMALLEST_MESSAGE;
}

/** Returns the kind of a file, from its first bytes. */
export function findFileKind(head: Uint8Array): FileKind | undefined {
  if (isCapture(head)) return "capture";
  const magic = toHex(head.subarray(0, 4));
  if (magic.startsWith("1f8b08") || ZSTD_START.test(magic)) return "compressed";
  if (isLogSegment(head)) return "segment";
  if (head.length >= 12 && new Reader(head).int32() === head.length - 4) return "frame";
  const text = textOfBytes(head.subarray(0, HEAD_BYTES))?.trimStart() ?? "";
  if (/^(?:CLIENT|SERVER|EXPORTER)_\w{1,40} [\da-f]{64} /im.test(text)) return "keys";
  if (/^[{/]/.test(text) && /"validVersions"\s*:/.test(text)) return "schema";
  if (/^\{\s*"(?:message"\s*:\s*"\w+",\s*"version|baseOffset)"/.test(text)) return "json";
  return /^[\da-f\s:]{16}/i.test(text) ? "hex" : undefined;
}
