import { commentEnd } from "../parse-json.ts";
import { brokenSchema } from "../schema-source.ts";
import { quote } from "../text.ts";

const WORD = /\w+/y;
const SPACE = /\s+/y;

/** Splits `.proto` text into words, strings and single characters. It reads each character once. */
export class Tokens {
  /** The next token. A string has its quotes, and the end of the file is empty. */
  current = "";
  readonly #file: string;
  readonly #text: string;
  #start = 0;

  constructor(file: string, text: string) {
    this.#file = file;
    this.#text = text;
    this.take();
  }

  /** Whether the next token is a name or a number. */
  get isWord(): boolean {
    return /^\w/.test(this.current);
  }

  /** Whether the next token is a string. */
  get isString(): boolean {
    return this.current[0] === '"' || this.current[0] === "'";
  }

  /** The token after the next one. */
  get following(): string {
    const [start, current] = [this.#start, this.current];
    this.take();
    const following = this.current;
    [this.#start, this.current] = [start, current];
    return following;
  }

  /** Returns the next token, and moves on. */
  take(): string {
    const taken = this.current;
    this.#start += taken.length;
    this.#skipSpace();
    this.current = this.#text.slice(this.#start, this.#tokenEnd());
    return taken;
  }

  /** Takes a token if it's the next one. */
  accept(token: string): boolean {
    if (this.current !== token) return false;
    this.take();
    return true;
  }

  /** Takes a token that must be the next one. */
  expect(token: string): void {
    if (!this.accept(token)) this.unexpected(`"${token}"`);
  }

  /** Throws the error for the next token. */
  unexpected(expected: string): never {
    const got = this.current === "" ? "the end of the file" : quote(this.current.slice(0, 40));
    return this.fail(`expected ${expected}, got ${got}`);
  }

  /** Throws an error with the line of the next token. */
  fail(reason: string): never {
    let line = 1;
    for (let at = 0; at < this.#start; at++) if (this.#text[at] === "\n") line++;
    throw brokenSchema(this.#file, `line ${line}`, `invalid .proto: ${reason}`);
  }

  #skipSpace(): void {
    const text = this.#text;
    for (;;) {
      this.#start = this.#endOf(SPACE) ?? this.#start;
      if (!text.startsWith("//", this.#start) && !text.startsWith("/*", this.#start)) return;
      this.#start =
        commentEnd(text, this.#start) ?? this.fail('expected "*/" after a comment, got the end of the file');
    }
  }

  #tokenEnd(): number {
    const text = this.#text;
    const first = text[this.#start];
    if (first !== '"' && first !== "'") return this.#endOf(WORD) ?? this.#start + 1;
    for (let at = this.#start + 1; at < text.length; at += text[at] === "\\" ? 2 : 1)
      if (text[at] === first) return at + 1;
    return this.fail("expected the closing quote of a string, got the end of the file");
  }

  #endOf(pattern: RegExp): number | undefined {
    pattern.lastIndex = this.#start;
    return pattern.test(this.#text) ? pattern.lastIndex : undefined;
  }
}
