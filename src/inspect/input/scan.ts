import { KwireError } from "../../core/error/index.ts";

/** A piece of a text in the notation of a programming language. */
export interface Token {
  kind: "string" | "word" | "open" | "close" | "mark" | "cut";
  /** A string without its quotes. */
  text: string;
  /** Its range in the text. A string's prefix is part of it. */
  at: number;
  end: number;
  /** Of a string: its quote, where its inside begins, its prefix (`b`, `rb`). */
  quote?: string;
  from?: number;
  prefix?: string;
}

/** A backslash includes the next character: an escape outside of quotes opens no string and no bracket. */
const WORD = /[^\s,;()[\]{}<>"'`|=\\.…]+|\.(?!\.\.)|\\x\{[0-9a-f]{1,6}\}|\\[^\n]/iy;
/** Opening and closing brackets, dots, and other marks. A `<` that compares opens nothing. */
const SIGN = /([([{]|<<|<(?=[0-9a-f"']))|([)\]}]|>>?)|(\.{3}|…)|[,;|=<']/iy;
const SPACE_OR_COMMENT = /[ \n\t]+|\/\*.*?(?:\*\/|$)|(?:(?<!:)\/\/|(?<!\S)#(?![^\s!]))[^\n]*/sy;
const PREFIX = /^(?:b|br|rb|c|u|U|u8|L|N|E|B|R|X|x)$/;
/** Half of a list is commas, and no error points to one. So they share a token without a range. */
const COMMA: Token = { kind: "mark", text: ",", at: 0, end: 0 };
const MAX_TOKENS = 5_000_000;

/** Cuts a text into pieces, without comments. */
export function scan(text: string): Token[] {
  const tokens: Token[] = [];
  for (let at = 0; at < text.length;) {
    if (tokens.length > MAX_TOKENS) throw new KwireError("too many words for a list of bytes", { code: "limit" });
    SPACE_OR_COMMENT.lastIndex = at;
    if (SPACE_OR_COMMENT.test(text)) {
      at = SPACE_OR_COMMENT.lastIndex;
      continue;
    }
    const token = tokenAt(text, at, tokens.at(-1));
    if (token.kind === "string" && token.prefix) tokens.pop();
    tokens.push(token);
    at = token.end;
    if (text[at] !== ",") continue;
    tokens.push(COMMA);
    at += 1;
  }
  return tokens;
}

function tokenAt(text: string, at: number, before: Token | undefined): Token {
  const string = "\"'`".includes(text[at]!) && stringAt(text, at, before);
  if (string) return string;
  SIGN.lastIndex = at;
  const sign = SIGN.exec(text);
  const kind = !sign ? "word" : sign[1] ? "open" : sign[2] ? "close" : sign[3] ? "cut" : "mark";
  let end = at + (sign?.[0].length ?? 1);
  if (!sign) for (WORD.lastIndex = at; WORD.test(text);) end = WORD.lastIndex;
  return { kind, text: text.slice(at, end), at, end };
}

function stringAt(text: string, at: number, before: Token | undefined): Token | undefined {
  const quote = text[at]!;
  const isTouching = before !== undefined && before.end === at && before.kind === "word";
  const prefix = isTouching && PREFIX.test(before.text) ? before.text : "";
  // The apostrophe of a word isn't a quote.
  if (isTouching && prefix === "" && quote === "'" && /[A-Za-z]$/.test(before.text)) return undefined;
  const isRaw = /r/i.test(prefix);
  let end = at + 1;
  while (end < text.length && text[end] !== quote) end += text[end] === "\\" && !isRaw ? 2 : 1;
  const to = Math.min(end, text.length);
  return {
    kind: "string",
    text: text.slice(at + 1, to),
    at: at - prefix.length,
    end: Math.min(to + 1, text.length),
    quote,
    from: at + 1,
    prefix,
  };
}

/** Returns the strings that belong together: only `+`, `.`, `\` and the like are between them. */
export function stringRuns(tokens: readonly Token[]): Token[][] {
  const runs: Token[][] = [[]];
  for (const token of tokens) {
    if (token.kind === "string") runs.at(-1)!.push(token);
    else if (runs.at(-1)!.length > 0 && !/^[+.\\&_]$/.test(token.text)) runs.push([]);
  }
  return runs.filter(({ length }) => length > 0);
}
