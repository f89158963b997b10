import { isStamped } from "../line-roles.ts";
import { timesFall } from "../times.ts";
import type { LogLine } from "./log-line.ts";

const FRAME = /^\s{0,40}(?:at \S|File "|Caused by)/;
/** Lines of a trace, each with a line that comes right after it. */
const NEIGHBOURS: readonly (readonly [first: RegExp, second: RegExp])[] = [
  [/^(?:Exception in thread |[\w.$]{0,200}(?:Exception|Error)(?::|$| \[))/, /^\s*(?:at \S|Caused by)/],
  [/^\s*at \S/, /^\s*\.{3} \d/],
  [/^Traceback \(most/, /^\s*File "/],
];
const MAX_HELD = 2_000;

/** Turns a log around whose lines are saved newest first, so that each trace is upside down. */
export class ReversedLines {
  /** Above 0 if the log is upside down, below 0 if it isn't. */
  #votes = 0;
  #held: LogLine[] = [];

  /** Whether the lines are in reverse order. */
  get isReversed(): boolean {
    return this.#votes > 0;
  }

  /** Returns whole entries, each in the order in which it was written. If the log is reversed, the next ones are older. */
  read(block: LogLine[], isLast: boolean): LogLine[] {
    const lines = this.#held.concat(block);
    this.#votes ||= provenVotes(lines) || Number(isLast && startsWithItsEnd(lines));
    this.#held = [];
    if (this.#votes < 0) return lines;
    const end = isLast ? lines.length : lines.findLastIndex(({ text }) => isStamped(text)) + 1;
    const size = lines.slice(end).reduce((sum, { text }) => sum + text.length, 0);
    if (lines.length - end < MAX_HELD && size < 200 * MAX_HELD) this.#held = lines.splice(end);
    return this.isReversed ? lines.reverse() : lines;
  }
}

/** An exception also follows a frame in a log that begins in the middle of a trace. So without times, the order of its causes decides. */
function provenVotes(lines: readonly LogLine[]): number {
  const votes = votesOfTraces(lines);
  if (votes <= 0 || timesFall(lines)) return votes;
  const isHead = ({ text }: LogLine): boolean => NEIGHBOURS[0]![0].test(text);
  const firstCause = lines.findIndex(({ text }) => text.trimStart().startsWith("Caused by"));
  const firstHead = lines.findIndex(isHead);
  // Upside down, the causes of a trace come before its first line.
  return firstHead >= 0 && firstCause > firstHead && !lines.some(({ text }) => isStamped(text)) ? -1 : votes;
}

/** Counts the traces that are upside down, less those that aren't. */
function votesOfTraces(lines: readonly LogLine[]): number {
  if (!lines.some(({ text }) => FRAME.test(text))) return 0;
  const bySource = new Map<string, string[]>();
  for (const { source, text } of lines) bySource.get(source)?.push(text) ?? bySource.set(source, [text]);
  let votes = 0;
  for (const texts of bySource.values())
    for (const [i, text] of texts.entries())
      for (const [first, second] of NEIGHBOURS) {
        if (!first.test(text)) continue;
        votes += Number(second.test(texts[i - 1] ?? "")) - Number(second.test(texts[i + 1] ?? ""));
      }
  return votes;
}

/** Without frames, a log is upside down if its times fall and it starts with the end of an entry. */
function startsWithItsEnd(lines: readonly LogLine[]): boolean {
  return lines.length > 1 && !isStamped(lines[0]!.text) && isStamped(lines.at(-1)!.text) && timesFall(lines);
}
