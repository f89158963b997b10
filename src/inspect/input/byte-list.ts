import type { KwireError } from "../../core/error/index.ts";
import { Writer } from "../../core/wire/index.ts";
import { slip } from "./position.ts";
import { MAX_PARTS, type Spelled } from "./reading.ts";
import type { Token } from "./scan.ts";
import { unescaped } from "./unescape.ts";

/** Words that say that numbers are bytes. */
const BYTE_WORD = /byte|u8|i8|u?int8|buffer|char\b|data\b|payload|hex|array|packet|vec\b|blob|octet/i;
/** This many numbers are bytes, whatever is around them. */
const MANY = 16;
const MAX_DEPTH = 1000;
const SKIPPED = new Set([",", ";", "|", "Buffer"]);
const CAST = /^(?:s?byte|char|u?int8(?:_t)?|[ui]8)$/i;
/** A number as in source code, with what languages put after it to say that it is a byte. */
const NUMBER =
  /^([-+]?)(?:(?:0x|16#)([0-9a-f]{1,8})(?:_?[ui](?:8|int8)?|uy)?|(\d{1,9})_?(?:[ui](?:8|int8)?|uy|y|b|L)?)$/i;

/** The bytes in one pair of brackets, or outside of all. */
interface Group {
  open: string;
  /** The word that touches the bracket. */
  before: string;
  items: Token[];
  hasGroups: boolean;
}

interface List extends Spelled {
  count: number;
}

/**
 * Reads lists of numbers: `0x00, 0x12`, `[0, -1, 18]`, `new byte[] { (byte) 0xff, 1 }`, `<Buffer 00 12>`, `vec![0u8, 1]`,
 * `<<0, 18, "abc">>`, with comments and with what declares them around. Undefined if the text has no such list.
 */
export function readByteList(text: string, tokens: readonly Token[]): Spelled | undefined {
  const [root, ...groups] = groupsOf(tokens);
  const words = root!.items.filter(({ kind }) => kind === "word");
  const isNamed = groups.length > 0 && words.some((word) => BYTE_WORD.test(word.text));
  const lists: List[] = [];
  for (const group of groups) {
    const list = !group.hasGroups && lists.length <= MAX_PARTS && listOf(text, group);
    if (list && (list.count >= MANY || isMeant(group, list.count, words.length, isNamed))) lists.push(list);
  }
  const bare = groups.length === 0 && !root!.hasGroups && isBare(root!.items) ? listOf(text, root!) : undefined;
  const [best, ...more] = bare ? [bare] : lists;
  return best && { ...best, more: more.map(({ bytes }) => bytes) };
}

/** The brackets of a text in the order in which they close, after what is outside of all. Casts and names are left out. */
function groupsOf(tokens: readonly Token[]): Group[] {
  const root: Group = { open: "", before: "", items: [], hasGroups: false };
  const groups = [root];
  const stack = [root];
  for (let i = 0; i < tokens.length; i++) {
    const token = tokens[i]!;
    const before = i > 0 && tokens[i - 1]!.kind === "word" ? tokens[i - 1]!.text : "";
    if (token.kind === "open" && stack.length < MAX_DEPTH)
      stack.push({ open: token.text, before, items: [], hasGroups: false });
    else if (token.kind !== "close") stack.at(-1)!.items.push(token);
    else if (stack.length > 1) {
      const group = stack.pop()!;
      if (group.items.length <= 2 && CAST.test(group.items.at(-1)?.text ?? "")) continue;
      if (!areNames(group.items)) groups.push(group);
      stack.at(-1)!.hasGroups = true;
    }
  }
  // The text may end before a bracket is closed.
  for (const group of stack.slice(1).reverse()) groups.push(group);
  return groups;
}

/** A few words without digits aren't bytes, even if they could be hex. */
function areNames(items: readonly Token[]): boolean {
  return items.length < 4 && items.every(({ kind, text }) => kind === "word" && !/\d/.test(text));
}

/** Whether few numbers in brackets are bytes: `topic (1, 2)` and `bytes[0]` aren't, `bytes(1, 2)` and `(1, 2)` alone are. */
function isMeant({ open, before }: Group, count: number, words: number, isNamed: boolean): boolean {
  if (count === 1 && words > 0 && !/^[{<]/.test(open)) return false;
  if (words > 4 && (!isNamed || (count < 4 && open !== "{"))) return false;
  return open !== "(" || before === "" || BYTE_WORD.test(before) || count >= 4;
}

/** Numbers with commas, or decimals that aren't pairs of hex digits with spaces. */
function isBare(items: readonly Token[]): boolean {
  const words = items.filter(({ kind }) => kind === "word").map((word) => word.text);
  if (words.filter((word) => NUMBER.test(word)).length * 2 <= Math.max(words.length, 2)) return false;
  const isPairs = words.every((word) => /^[0-9a-f]{2}$/i.test(word));
  if (items.some((item) => item.text === ",")) return !isPairs || words.every((word) => /^[1-9]\d$/.test(word));
  return !isPairs && items.every((item) => /^-?\d{1,3}$/.test(item.text));
}

function listOf(text: string, { open, items }: Group): List | undefined {
  const all = items.filter(({ kind, text }) => kind === "string" || !SKIPPED.has(text));
  const cut = all.findIndex(({ kind }) => kind === "cut");
  const elements = cut < 0 ? all : all.slice(0, cut);
  if (areNames(elements)) return undefined;
  const notes = cut < 0 ? [] : [cutNote(all[cut + 1]?.text)];
  const words = elements.filter(({ kind }) => kind === "word").map((word) => word.text);
  const every = (pattern: RegExp): boolean => words.every((word) => pattern.test(word));
  const isHex =
    every(/^[0-9a-f]{1,2}$/i) &&
    (open === "<" ||
      words.some((word) => /[a-f]/i.test(word)) ||
      (every(/^..$/) && words.some((word) => /^0/.test(word))));
  if (words.length === 0 && !open.startsWith("<<")) return quotedDigits(elements, notes);
  const list = numbersIn(text, elements, isHex, open.startsWith("<<"));
  if (!list) return undefined;
  const mayBeHex = !isHex && words.length === elements.length && every(/^\d{1,2}$/) && !every(/^\d$/);
  const other = mayBeHex && numbersIn(text, elements, true, false);
  return { ...list, notes: [...notes, ...list.notes!], others: other ? [other] : [] };
}

function cutNote(after: string | undefined): string {
  return `bytes are missing where the list has …${after !== undefined && /^\d+$/.test(after) ? `: ${after} more` : ""}`;
}

function numbersIn(text: string, elements: readonly Token[], isHex: boolean, hasStrings: boolean): List | undefined {
  const sink = new Writer(elements.length);
  let count = 0;
  let hex = 0;
  let negative = 0;
  let high = 0;
  let error: KwireError | undefined;
  for (const { kind, text: word, at, from = 0, quote } of elements) {
    if (kind === "string") {
      if (!hasStrings && !(quote === "'" && (word.length === 1 || /^\\.{1,4}$/.test(word)))) return undefined;
      const read = unescaped(text, from, word.length);
      sink.raw(read.bytes);
      error = read.error;
    } else {
      const [, sign, digits, decimal] = isHex ? [null, "", word, undefined] : (NUMBER.exec(word) ?? []);
      const value = (sign === "-" ? -1 : 1) * (digits === undefined ? Number(decimal) : Number.parseInt(digits, 16));
      if (!(value >= -128 && value <= 255)) {
        // Words in brackets aren't a list with a slip, and large numbers aren't bytes.
        if (count < 2 || !/\d/.test(word)) return undefined;
        error = slip(text, at, `expected a byte, got ${word.slice(0, 20)}`);
      } else {
        sink.int8(value);
        if (digits !== undefined) hex += 1;
        if (value < 0) negative += 1;
        if (value > 127) high += 1;
      }
    }
    if (error) break;
    count += 1;
  }
  if (count === 0) return undefined;
  const format = `a list of ${hex * 2 >= count ? "bytes in hex" : negative > 0 ? "signed bytes" : "bytes in decimal"}`;
  const notes =
    negative > 0 && high > hex ? ["it has negative numbers and numbers above 127: each is read as one byte"] : [];
  return { bytes: sink.finish(), format, notes, count, error };
}

/** `['0x0', '0x12']`, `['c8', 'c9']`: hex digits in quotes. */
function quotedDigits(elements: readonly Token[], notes: string[]): List | undefined {
  const digits = elements.map((element) => /^(?:0x)?([0-9a-f]{1,2})$/i.exec(element.text)?.[1]);
  if (digits.length < 2 || !digits.every((pair) => pair !== undefined)) return undefined;
  const bytes = Uint8Array.from(digits, (pair) => Number.parseInt(pair, 16));
  return { bytes, format: "a list of hex digits in quotes", notes, count: digits.length };
}
