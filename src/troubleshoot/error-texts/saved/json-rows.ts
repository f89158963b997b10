import { MAX_LINE } from "./log-line.ts";

/** A line that starts a document: it has only a bracket, or an array of objects, arrays or strings. */
const START = /^\s{0,40}(?:[[{]\s*$|\[\s*[[{]\s*(?:["{]|$)|\[\s*"(?![^"]{0,99}"\] )|\{\s*"(?=.*\[\s*(?:["{[]|$)))/;
/** A line that can go on with a document. */
const MORE = /^\s*(?:["{}\],]|\[\s*(?:["{[\]]|\d+[,\]]|$)|(?:-?[\d.eE+]+|true|false|null),?\s*$|$)/;
const WORDS = /[A-Za-z\x80-\uffff][:,]? [A-Za-z\x80-\uffff]|Exception|Error/;
const TIME = /\d\d:\d\d:\d\d|\b1\d{9}(?:\d{3}){0,3}\b/;
/** Some exports write the fields of a record as an array of such objects. */
const PAIR = /^\{ ?"(?:field|key|name)": ?"[^"]{0,99}", ?"value":/;
const MAX_OWNER = 2_000;
const MAX_DEPTH = 100;
const [QUOTE, BACKSLASH] = [0x22, 0x5c];

/** An object, an array or a string that hasn't ended yet. */
interface Open {
  sign: string;
  /** Its place in the text that is held. */
  start: number;
  lineNumber: number;
  hasRecords?: boolean;
}

/**
 * Cuts JSON documents into their records, however they are indented and nested. Other lines pass as they are.
 * It holds one record at a time, and goes on after broken JSON, which a parser doesn't.
 */
export class JsonRows {
  readonly #onRow: (text: string, lineNumber: number) => void;
  #open: Open[] = [];
  /** The document so far, without its records. */
  #held = "";
  #isEscaped = false;
  #isInLine = false;
  #isScanning = false;

  constructor(onRow: (text: string, lineNumber: number) => void) {
    this.#onRow = onRow;
  }

  /** Reads a line, or a piece of a long one. */
  push(piece: string, lineNumber: number, endsLine: boolean): void {
    const startsLine = !this.#isInLine;
    this.#isInLine = !endsLine;
    if (startsLine && this.#open.length > 0 && !this.#goesOn(piece)) this.end();
    const isInside = this.#open.length > 0;
    if (startsLine) this.#isScanning = isInside || START.test(piece) || (!endsLine && piece.startsWith('{"'));
    if (!this.#isScanning) {
      this.#onRow(piece, lineNumber);
      return;
    }
    this.#scan(startsLine && isInside ? piece.trimStart() : piece, lineNumber);
    const isOver = endsLine && (this.#open.length === 0 || this.#open.at(-1)!.sign === '"');
    if (isOver) this.end(lineNumber);
    else if (this.#held.length > MAX_LINE) this.#release(lineNumber);
  }

  /** Ends the document, also if it's incomplete. */
  end(lineNumber = 1): void {
    this.#release(lineNumber);
    this.#open = [];
    this.#isEscaped = false;
  }

  #goesOn(line: string): boolean {
    const isNextLine = line.startsWith("{") && this.#open.at(-1)!.sign === "{" && !this.#held.endsWith(":");
    return !isNextLine && MORE.test(line);
  }

  #release(lineNumber: number): void {
    if (/[^\s,\]}]/.test(this.#held)) this.#onRow(this.#held, this.#open[0]?.lineNumber ?? lineNumber);
    this.#held = "";
    for (const open of this.#open) Object.assign(open, { start: 0, lineNumber });
  }

  #scan(text: string, lineNumber: number): void {
    const open = this.#open;
    let from = 0;
    for (let at = 0; at < text.length; at++) {
      const isInString = open.at(-1)?.sign === '"';
      if (isInString) at = this.#endOfString(text, at);
      const sign = text[at];
      if (isInString ? sign === '"' : sign === "}" || sign === "]") {
        const value = open.pop();
        if (!value || (open.length > 0 && open.at(-1)!.sign !== "[")) continue;
        this.#held += text.slice(from, at + 1);
        from = at + 1;
        this.#endElement(value);
      } else if (sign === '"' || ((sign === "{" || sign === "[") && open.length < MAX_DEPTH)) {
        open.push({ sign, start: this.#held.length + at - from, lineNumber });
      } else if (sign === "," && at === from && open.at(-1)?.hasRecords) from++;
    }
    this.#held += text.slice(from);
  }

  /** Returns the place of the closing quote, or the length of the text. */
  #endOfString(text: string, from: number): number {
    let at = this.#isEscaped ? from + 1 : from;
    while (at < text.length && text.charCodeAt(at) !== QUOTE) at += text.charCodeAt(at) === BACKSLASH ? 2 : 1;
    this.#isEscaped = at > text.length;
    return Math.min(at, text.length);
  }

  /** Passes on an element of an array if it's a record, and what is left of a document at its end. */
  #endElement({ sign, start, lineNumber }: Open): void {
    const list = this.#open.at(-1);
    if (list && !list.hasRecords && !this.#isRecord(sign, start, list)) return;
    const text = this.#held.slice(list ? start : 0);
    // Earlier elements of the same array are records too, although they didn't show it.
    const earlier = list && !list.hasRecords ? this.#held.slice(list.start + 1, start) : "";
    this.#held = list ? this.#held.slice(0, start - earlier.length) : "";
    if (list) list.hasRecords = true;
    if (/\w/.test(earlier)) this.#onRow(earlier.replace(/, ?$/, ""), list!.lineNumber);
    if (/\w/.test(text) || sign === '"') this.#onRow(text, lineNumber);
  }

  /** A record has words and a time. It needs no time in the outermost array, unless that belongs to a record itself. */
  #isRecord(sign: string, start: number, list: Open): boolean {
    if (this.#open.length === 1) return true;
    const text = this.#held.slice(start);
    if (!WORDS.test(text) || PAIR.test(text)) return false;
    const isOutermost = this.#open.find((open) => open.sign === "[") === list;
    if (TIME.test(text)) return sign !== '"' || isOutermost;
    const owner = this.#held.slice(0, Math.min(list.start, MAX_OWNER));
    return sign !== '"' && isOutermost && !(TIME.test(owner) && WORDS.test(owner));
  }
}
