import { encodeUtf8, joinBytes } from "../../core/wire/index.ts";
import { MAX_PARTS, type Spelled } from "./reading.ts";
import { scan, stringRuns, type Token } from "./scan.ts";
import { binaryEscapes, type StringSyntax, unescaped } from "./unescape.ts";

const BYTE_CALL = /(?:\[\]byte|\[\]uint8|bytearray|[bB]ytes|memoryview|ByteString|from_static)\(\s*$/;

/**
 * Reads strings with escapes, as programs print and take them: `b"\x00\x12abc"`, `"\u0000\u0012"`, `"\000\022"`; pieces
 * next to each other are joined. Undefined if no string has an escape for a byte.
 */
export function readStrings(text: string, tokens: readonly Token[]): Spelled | undefined {
  const isArgument = ({ at }: Token): boolean => BYTE_CALL.test(text.slice(Math.max(0, at - 30), at));
  const [first, ...more] = stringRuns(tokens)
    .filter((run) => run.some(isBytes) || isArgument(run[0]!))
    .slice(0, MAX_PARTS + 1);
  // If there are escapes before the first quote, it is one of the characters.
  if (!first || binaryEscapes(text.slice(0, first[0]!.at)) > 0) return undefined;
  const rules = rulesOf(first);
  const best = joined(text, first, rules);
  if (best.bytes.length === 0 && !best.error) return undefined;
  const notes: string[] = [];
  const content = first.map((token) => token.text).join("");
  const last = first.at(-1)!;
  if (last.quote && text[last.end - 1] !== last.quote) notes.push("the string is not closed");
  if (content.includes("\ufffd")) notes.push("it has U+FFFD characters: their original bytes are lost");
  const format = `a string ${escapesIn(content)}`;
  const others = [];
  if (/[\u0080-\u00ff]|\\u00[89a-f]/i.test(content)) {
    const [own, other] = rules.isLatin ? ["one byte each", "UTF-8"] : ["UTF-8", "one byte each"];
    notes.push(`characters beyond ASCII are taken as ${own}`);
    others.push({
      bytes: joined(text, first, { ...rules, isLatin: !rules.isLatin }).bytes,
      format: `characters as ${other}`,
    });
  }
  const rest = more.map((run) => joined(text, run, rulesOf(run)).bytes).filter(({ length }) => length > 0);
  return { ...best, format, notes, more: rest, others };
}

/** PostgreSQL's notation: one `\x` before all digits. */
export function isBytea(text: string): boolean {
  return /^\\x(?:[0-9a-f]{2}){3,}$/i.test(text);
}

function isBytes({ prefix, text }: Token): boolean {
  return !isBytea(text) && (/^(?:b|br|rb|B)$/.test(prefix ?? "") || binaryEscapes(text) > 0);
}

function rulesOf(run: readonly Token[]): StringSyntax {
  const all = (pattern: RegExp): boolean => run.some(({ text }) => pattern.test(text));
  const isWide = all(/[\u0100-\uffff]|\\u(?!00)[0-9a-fA-F]{4}/);
  const isJson = all(/\\u00[01]/i) && !all(/\\x/i);
  const isScript = run.every(({ quote, prefix }) => quote === "'" && prefix === "");
  const isRust = run.every(({ quote, prefix }) => quote === '"' && prefix === "b") && !all(/\\[1-7]/);
  return { isLatin: !isWide && (isJson || isScript), isShortZero: isRust };
}

function joined(whole: string, run: readonly Token[], rules: StringSyntax): Pick<Spelled, "bytes" | "error"> {
  const pieces: Uint8Array[] = [];
  for (const { text, from = 0, prefix = "" } of run) {
    const { bytes, error } = /r/i.test(prefix)
      ? { bytes: encodeUtf8(text) }
      : unescaped(whole, from, text.length, rules);
    pieces.push(bytes);
    if (error) return { bytes: joinBytes(pieces), error };
  }
  return { bytes: joinBytes(pieces) };
}

function escapesIn(text: string): string {
  const kind = /\\x/i.exec(text) ?? /\\u/i.exec(text) ?? (/\\[0-7]/.test(text) && "octal");
  return kind ? `with ${kind} escapes` : "of bytes";
}

const COMMENT_SIGN = /^\s*(?:#|\/\/|--|;)\s+/;

/**
 * Reads escapes without quotes: `\x00\x12abc`, `\000\022`. Words that hold an escape by chance are none. Blank
 * lines part pieces, some of which may be strings.
 */
export function readBareEscapes(text: string): Spelled | undefined {
  const pieces = text.split(/\n[ \t]*\n/).filter((piece) => binaryEscapes(piece) > 0);
  if (pieces.length < 2) return readEscapes(text);
  const [first, ...more] = pieces.slice(0, MAX_PARTS + 1).flatMap((piece) => {
    const body = piece.replace(COMMENT_SIGN, "");
    const read = readStrings(body, scan(body)) ?? readEscapes(body);
    return read && !read.error ? [read] : [];
  });
  return first && { ...first, more: [...(first.more ?? []), ...more.map(({ bytes }) => bytes)] };
}

function readEscapes(text: string): Spelled | undefined {
  const escapes = binaryEscapes(text);
  if (escapes === 0) return undefined;
  // A consumer prints the facts of a record before its value: `Offset:7 \x00`.
  const [words] = text.split(/(?=\\(?:x|[0-7]|u))/, 1);
  const before = /[:=]/.test(words!) && /\s$/.test(words!) && !/[\\"'`]/.test(words!) ? words! : "";
  const body = text.slice(before.length).trim();
  // PostgreSQL's bytea, and `\x00\x12` alone, are hex.
  if (/^\\x[0-9a-f]{4,}$/i.test(body)) return undefined;
  if (!/^\\(?:x|[0-7]|u)/i.test(body) && escapes * 10 < body.length) return undefined;
  const isLatin = !/[\u0100-\uffff]/.test(body) && /\\u00[01]/i.test(body);
  const read = unescaped(text, text.indexOf(body, before.length), body.length, { isLatin, isWrapped: true });
  return { ...read, format: `text ${escapesIn(body)}`, notes: before ? ["skipped the words before the escapes"] : [] };
}
