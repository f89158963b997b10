import { encodeUtf8 } from "../../core/wire/index.ts";
import { readBase64, surelyBase64, surelyBase64AmongWords } from "./base64.ts";
import { readHex } from "./hex.ts";
import { MAX_PARTS, type Spelled } from "./reading.ts";
import { stringRuns, type Token } from "./scan.ts";
import { isBytea } from "./strings.ts";

const SURELY_HEX = 8;
const MANY_WORDS = 15;
/** Names of encodings, which are arguments next to the string. */
const ENCODING = /^(?:hex|base64|base64url|utf-?8|latin1|binary|ascii|h\*)$/i;

/**
 * Reads strings that hold hex or base64: `bytes.fromhex("00 12")`, `Buffer.from("ABI=", "base64")`, `X'0012'`,
 * `b'00000026'` as Python's hexlify answers. Undefined if no string does.
 */
export function readEncodedStrings(_text: string, tokens: readonly Token[]): Spelled | undefined {
  const contents = contentsOf(tokens);
  if (contents.length === 0) return undefined;
  const context = tokens.filter(({ kind }) => kind !== "string").map((token) => token.text);
  // A sentence may speak of hex; a call does.
  const named = [
    ...(context.length > MANY_WORDS ? [] : context),
    ...contents.filter((content) => ENCODING.test(content)),
  ].join(" ");
  const isHex = /hex|\bx\b|h\*|decode|parse/i.test(named) || tokens.some(({ prefix }) => /^[xX]$/.test(prefix ?? ""));
  const isBase64 = /base64|b64|atob/i.test(named);
  const isAlone =
    contents.length === 1 && context.length < 4 && context.every((word) => /^[;=:()[\]{}]$|^\w{1,20}:?$/.test(word));
  const found: Spelled[] = [];
  for (const content of contents.slice(0, 10 * MAX_PARTS)) {
    if (content.length < 2 || ENCODING.test(content)) continue;
    const digits = isBytea(content) ? content.slice(2) : content;
    const hex = isBase64 ? undefined : readHex(digits);
    const isSure = isBase64 || (isAlone ? surelyBase64(content) : surelyBase64AmongWords(content));
    const base64 = isSure ? readBase64(content, true) : undefined;
    if (hex && !hex.error && (isHex || isAlone || digits !== content || hex.bytes.length >= SURELY_HEX))
      found.push(hex);
    else if (base64 && !base64.error) found.push(base64);
  }
  const [first, ...more] = found;
  if (!first) return undefined;
  return { ...first, format: `${first.format} in a string`, more: more.map(({ bytes }) => bytes) };
}

/** Reads bytes literals that hold hex or base64: `b'00000026'`, as Python's hexlify and b64encode answer. */
export function readEncodedLiteral(_text: string, tokens: readonly Token[]): Spelled | undefined {
  const strings = tokens.filter((token) => token.kind === "string");
  if (strings.length === 0 || !strings.every(({ prefix, text }) => prefix === "b" && !text.includes("\\")))
    return undefined;
  const [content, ...more] = contentsOf(tokens);
  if (content === undefined || more.length > 0) return undefined;
  const isHex = /^(?:[0-9a-f]{2}){4,}$/i.test(content);
  const read = isHex ? readHex(content) : surelyBase64(content) ? readBase64(content, true) : undefined;
  if (!read || read.error) return undefined;
  const itself = { bytes: encodeUtf8(content), format: "a string of bytes" };
  return { ...read, format: `${read.format} in a string of bytes`, others: [itself] };
}

function contentsOf(tokens: readonly Token[]): string[] {
  // Backticks are Markdown's here.
  const runs = stringRuns(tokens).filter(([first]) => first!.quote !== "`");
  return runs.map((run) => run.map(({ text }) => text).join(""));
}
