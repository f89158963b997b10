import type { Readable } from "node:stream";
import { finished } from "node:stream/promises";
import { setImmediate, setTimeout as sleep } from "node:timers/promises";

const SHOWN_LINES = 12;
const SHOWN_LINE_LENGTH = 200;
/** A process that has left the group can keep the pipes open. */
const DRAIN_MS = 1000;
/** How Go, Rust, Java, Python and Node begin the line that names a fatal error. */
const ERROR_LINE = /^(?:panic|fatal error|thread '[^']*'[ (\d)]* panicked|Exception|[\w.]*Error)\b/;

/** Keeps the end of what a program prints. */
export class OutputTail {
  readonly #keptLength: number;
  #text = "";

  constructor(keptLength: number) {
    this.#keptLength = keptLength;
  }

  add(text: string): void {
    this.#text += text;
    if (this.#text.length > 2 * this.#keptLength) this.#text = this.#text.slice(-this.#keptLength);
  }

  /**
   * Returns the last lines. A long stack trace keeps the line that names its error.
   * @param traceLines how many lines after that one to keep too
   * @param hide gets all text, because a secret can begin before the lines that are returned
   */
  listLines(traceLines = 0, hide: (text: string) => string = String): string[] {
    const lines = hide(this.#text.slice(-this.#keptLength))
      .split(/\r?\n/)
      .filter((line) => line.trim() !== "");
    const errorAt = lines.slice(0, -SHOWN_LINES).findLastIndex(isErrorLine);
    if (errorAt < 0) return lines.slice(-SHOWN_LINES).map(shortenLine);
    return [...lines.slice(errorAt, errorAt + 1 + traceLines), "…", ...lines.slice(traceLines - SHOWN_LINES)].map(
      shortenLine,
    );
  }
}

/** Whether a line of output names an error that can end a program. */
export function isErrorLine(line: string): boolean {
  return ERROR_LINE.test(line);
}

/** Waits until the output of a program that has ended is read. */
export async function drainPipes(pipes: readonly Readable[]): Promise<void> {
  await Promise.race([Promise.allSettled(pipes.map((pipe) => finished(pipe))), sleep(DRAIN_MS, 0, { ref: false })]);
  // On a busy machine, the timer can fire before the pipes have been read once more.
  await setImmediate();
}

/** Truncates a long line of output. */
export function shortenLine(line: string): string {
  return line.length > SHOWN_LINE_LENGTH ? `${line.slice(0, SHOWN_LINE_LENGTH)}…` : line;
}
