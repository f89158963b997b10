import { csvRows } from "./csv-rows.ts";
import { JsonRows } from "./json-rows.ts";
import { type LogLine, MAX_LINE, type Unwrap, undecorated } from "./log-line.ts";
import { prefixedLines } from "./prefixes.ts";
import { recordLines } from "./records.ts";

/** Lines go on in blocks of this many, or of this many characters. */
const BLOCK_LINES = 512;
const BLOCK_LENGTH = 2 * MAX_LINE;

/** Turns a log as it was saved into the lines that its programs wrote. It takes linear time and bounded memory. */
export class SavedLog {
  readonly #onLines: (lines: LogLine[], isLast: boolean) => void;
  readonly #json = new JsonRows((text, number) => this.#addRow(text, number));
  /** From the outside in. An export can have Docker's records in its own. */
  readonly #steps: readonly Unwrap[] = [csvRows(), recordLines(), prefixedLines(), recordLines()];
  #rest = "";
  #lineNumber = 1;
  #block: LogLine[] = [];
  #blockLength = 0;

  constructor(onLines: (lines: LogLine[], isLast: boolean) => void) {
    this.#onLines = onLines;
  }

  /** Reads the next piece of the text. It can end anywhere. */
  push(piece: string): void {
    // A crash or a truncation in place leaves runs of NUL.
    const text = this.#rest + (piece.includes("\0") ? piece.replace(/\0+/g, "") : piece);
    const lines = text.split(text.includes("\r") ? /\r?\n|\r(?!$)/ : "\n");
    const rest = lines.pop()!;
    for (const line of lines) this.#json.push(undecorated(this.#readLongStart(line)), this.#lineNumber++, true);
    this.#rest = this.#readLongStart(rest);
  }

  /** Ends the text. */
  end(): void {
    this.#json.push(undecorated(this.#rest.replace(/\r$/, "")), this.#lineNumber, true);
    this.#json.end();
    this.#endBlock(true);
  }

  /** Reads a long line up to its last piece, and returns that. Pieces end at a space, if there is one near. */
  #readLongStart(line: string): string {
    let start = 0;
    while (line.length - start > MAX_LINE) {
      const piece = line.slice(start, start + MAX_LINE);
      const space = piece.lastIndexOf(" ");
      const length = space > MAX_LINE / 2 ? space : MAX_LINE;
      this.#json.push(undecorated(piece.slice(0, length)), this.#lineNumber, false);
      start += length;
    }
    return line.slice(start);
  }

  #addRow(text: string, number: number): void {
    if (text === "") return;
    this.#block.push({ number, text, wrapping: "", source: "" });
    this.#blockLength += text.length;
    if (this.#block.length >= BLOCK_LINES || this.#blockLength >= BLOCK_LENGTH) this.#endBlock(false);
  }

  #endBlock(isLast: boolean): void {
    const lines = this.#steps.reduce((outer, unwrap) => unwrap(outer, isLast), this.#block);
    this.#block = [];
    this.#blockLength = 0;
    this.#onLines(lines, isLast);
  }
}
