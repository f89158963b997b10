import type { BytesReading } from "./reading.ts";

/** What a log prints in place of bytes. */
const MARK = String.raw`(?:\.{3}|\u2026|[<(]?truncated\b)`;
/** The end of a number, of hex, of base64 or of a string, and what may close it. */
const BYTES_END = String.raw`(?:\d[a-f]{0,15}|\b[a-f]{2,15}|[\w+/]{16}={0,2}|["'])[\s,\])}>]{0,40}[([]?`;
/** Dots are also prose, so a mark must follow bytes, end a string or the text, or label the bytes, as in Wireshark. */
const CUT = new RegExp(
  String.raw`(?=${MARK})(?<=${BYTES_END})|${MARK}(?:["']|[\s\])>]{0,40}$)|\[(?:\u2026|truncated)\]`,
  "i",
);
/** The rows of a dump have dots for other reasons. A `*` at its end repeats a row an unknown number of times. */
const CUT_DUMP = /^[ \t([<]{0,40}(?:\.{3}|…|truncated\b)|\btruncated[\])>]|\n\*\s{0,40}(?![\s\S])/im;

/** Whether a text shows that it has only a part of its bytes. */
export function isShortened({ text = "", format, error }: BytesReading): boolean {
  return error !== undefined || (format === "a hex dump" ? CUT_DUMP : CUT).test(text);
}
