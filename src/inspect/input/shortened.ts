import { isSameBytes } from "../../core/wire/index.ts";
import { readInput } from "./read-input.ts";
import type { BytesReading } from "./reading.ts";

/** The last two digits before what a log prints in place of bytes. Quotes and brackets may be between them. */
const DIGITS_BEFORE_MARK = /\w(?:[ ,]{0,2}\w)?(?=[\s,=+/"'\])}>]{0,40}[([<]?(?:\.{3}|\u2026|truncated\b))/gi;
/** Wireshark puts this before the bytes. */
const LABEL = /\[(?:\u2026|truncated)\]\s{0,2}:/i;
/** The rows of a dump have dots for other reasons. A `*` at its end repeats a row an unknown number of times. */
const CUT_DUMP = /^[ \t([<]{0,40}(?:\.{3}|…|truncated\b)|\btruncated[\])>]|\n\*\s{0,40}(?![\s\S])/im;

/** Whether a text shows that it has only a part of its bytes. */
export function isShortened({ text = "", format, error, bytes, more }: BytesReading): boolean {
  if (error !== undefined) return true;
  if (format === "a hex dump") return CUT_DUMP.test(text);
  if (LABEL.test(text)) return true;
  // Dots are also prose. They only follow bytes if other digits before them would give other bytes.
  const changedText = text.replace(DIGITS_BEFORE_MARK, (digits) =>
    digits.replace(/\w/g, (digit) => (digit === "0" ? "1" : "0")),
  );
  if (changedText === text) return false;
  const changed = readInput(changedText);
  const changedParts = changed.kind === "bytes" ? [changed.bytes, ...changed.more] : [];
  return [bytes, ...more].some((part, index) => !isSameBytes(part, changedParts[index] ?? null));
}
