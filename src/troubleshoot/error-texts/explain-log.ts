import type { Catalog } from "../../core/catalog/index.ts";
import { type Explanation, printable } from "../../inspect/explanation/index.ts";
import { LogReader, type LogResult } from "./log-reader.ts";

/** In a longer log, errors are looked for first. Bytes are only looked for if it has none. */
export const LONG_TEXT: number = 1 << 20;
/** In a longer log, bytes are never looked for. */
export const MAX_LOG_WITH_BYTES: number = 1 << 22;
/** A log has a word between spaces at least this often. Hex dumps and base64 don't. */
const CHARACTERS_PER_WORD = 200;
/** At least one in this many lines of a log has a time or a level. The others can be a trace. */
const LINES_PER_STAMP = 50;
const STAMP =
  /(?<![\da-f]:|\w{2}[^\WT])\d\d:\d\d:\d\d(?!:[\da-f]{2}\b)|\b(?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL)[\s\]":|]|%\d\|\d/g;

/** Whether the lines at the start of a text have times or levels, as a log in any language has. */
export function hasStamps(text: string): boolean {
  const head = text.slice(0, LONG_TEXT);
  return (head.match(STAMP)?.length ?? 0) * LINES_PER_STAMP > (head.match(/\n/g)?.length ?? 0);
}

/** Whether the start of a text is a log, and not bytes in some format. */
export function isLog(text: string): boolean {
  const head = text.slice(0, LONG_TEXT);
  const words = head.match(/[ "][A-Za-z]?[a-z]{0,20}[g-z][a-z]{1,20}[ ":]/g) ?? [];
  return words.length * CHARACTERS_PER_WORD >= head.length || hasStamps(head);
}

/** Explains a log of any length, piece by piece. It doesn't look for bytes. */
export async function explainLog(catalog: Catalog, pieces: AsyncIterable<string>): Promise<Explanation> {
  const reader = new LogReader(catalog);
  for await (const piece of pieces) reader.push(piece);
  return printable(logExplanation(reader.end()));
}

/** Makes an explanation of what a log tells of. */
export function logExplanation({ verdicts, notes, unknown }: LogResult): Explanation {
  const isKnown = verdicts.length > 0;
  return {
    format: undefined,
    notes: isKnown ? notes : [],
    bytes: undefined,
    verdicts: isKnown ? verdicts : [unknown],
    frames: [],
  };
}
