/** A line of a log, on its way from the saved file to what the program wrote. */
export interface LogLine {
  /** Its line in the file. The elements of a JSON array can all have the same. */
  number: number;
  text: string;
  /** What a collector has put around it: a prefix, or the other fields of a record. */
  wrapping: string;
  /** The part of the wrapping that tells programs apart, such as the name of a pod. */
  source: string;
}

/** Undoes one way of saving a log. It gets the lines in blocks, and can hold some back until the last block. */
export type Unwrap = (lines: LogLine[], isLast: boolean) => LogLine[];

/** A longer line is read in pieces. */
export const MAX_LINE: number = 1 << 16;
/** A line can learn from this many lines after it. */
const LOOKAHEAD = 64;

// biome-ignore lint/suspicious/noControlCharactersInRegex: what terminals colour with
const COLOUR = /(?:\u001b|\\{1,4}(?:u001[bB]|x1[bB]|033)|#033|\^\[|␛)\[[\d;]{0,30}[mK]/g;
// biome-ignore lint/suspicious/noControlCharactersInRegex: the same
const MAYBE_DECORATED = /[\u001b\\#^\u00a0\u2000-\u200b\u202f␛\ufeff]/;

/** Removes colours, and makes no-break spaces and syslog's tabs plain. */
export function undecorated(text: string): string {
  if (!MAYBE_DECORATED.test(text)) return text;
  return text
    .replace(COLOUR, "")
    .replace(/[\u00a0\u2000-\u200a\u202f]/g, " ")
    .replace(/[\u200b\ufeff]|#015$/g, "")
    .replaceAll("#011", "\t");
}

/** Makes a step that learns from lines before it unwraps them. The first lines of a trace come before the frames that teach. */
export function learning(learn: (lines: LogLine[]) => void, unwrap: (lines: LogLine[]) => LogLine[]): Unwrap {
  let held: LogLine[] = [];
  return (lines, isLast) => {
    const ready = held.concat(lines);
    learn(ready);
    const isLarge = ready.slice(-LOOKAHEAD).reduce((sum, { text }) => sum + text.length, 0) > 4 * MAX_LINE;
    held = isLast ? [] : ready.splice(isLarge ? -4 : -LOOKAHEAD);
    return unwrap(ready);
  };
}
