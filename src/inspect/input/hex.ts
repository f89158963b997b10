import { Writer } from "../../core/wire/index.ts";
import { slip } from "./position.ts";
import { MAX_PARTS, type Spelled } from "./reading.ts";

/** A word between separators. `\x0012` and `%00%12` are pairs. */
const WORD = /\\x\w+|\\|[^\s\\%,;:|_'"`+()[\]{}<>./-]+|\.{3,}/g;
const DIGITS = /^(?:[0\\]?x)?([0-9a-f]+)$/i;
const CUT = /^(?:\.{3,}|…)$/;
/** Before a row: a name for the bytes, a comment sign or a bullet. */
const LEAD = /^\s*(?:(?:hex|bytes?|data|payload)\s?[:=]|(?:\/\/|#|--|;|\*|-)\s)/i;
/** Logs mark what was sent and what was received. The other direction starts another piece. */
const ARROW = /^[\s-]{0,9}([<>])/;
const REMARK = /\s(?:#|\/\/|\/\*|--|;|<-|=>|->|←|→|=)/;
const HEADING = /^\s*(?:#|\/\/|;|--|\*\S*\s*\S|\[|\]|=)/;
/** A time at the start of a line: with a date, with a fraction of a second, or before a word. Also seconds since 1970. */
const TIME =
  /^\s{0,99}\[?(?:\d{2,4}[-/.]\d\d[-/.]\d{2,4}[ T]\d\d:\d\d|(?:\d\d:\d\d:\d\d|1\d{9}(?:\d{3}){0,3})(?:[.,]\d{3}|\]?\s{1,9}\[?[a-f]{0,9}[g-z]))/i;
/** A line of a native stack trace, whose hex is an address in memory. */
const NATIVE_FRAME = /(?:@|\bat|\b[ps][cp]=|^\s{0,9}#?\d{1,3}[.:]?(?: {1,9}\S{1,80})?) {0,60}0x0000[\da-f]{12}\b/i;
/** Hex among words: a run that starts as sizes and offsets do, or is too long for an ID; or eight bytes in pairs. A file name isn't hex, and neither is the address of a Java lambda. */
const RUN =
  /(?<![\w.-])(?!(?<=\/)0x)(?:0x)?(?:00[0-9a-f]{14,}|[0-9a-f]{96,})(?![\w-]|\.[a-z])|(?<![\w.:-])(?:[0-9a-f]{2} ){7,}[0-9a-f]{2}(?![\w-])/i;
/** A shorter run, which only counts if a message is expected. Unlike an ID or a number, a body has zeros at an end, or two in a row. */
const BODY_RUN =
  /(?<![\w./-])(?:0x)?(?=0|\d{0,93}[a-f])(?=(?:[\da-f]{2}){0,46}(?:0000|00\b)|00)(?:[\da-f]{2}){4,47}(?![\w-]|\.\w)/gi;
const REPEATED =
  "expected an offset after *: the number of repeated rows is unknown (hexdump and od print all rows with -v)";

/** A word, or its hex digits, and where it is in the text. */
interface Piece {
  text: string;
  at: number;
}

interface Row {
  line: string;
  /** Index in the text where the line starts. */
  at: number;
  hex: Piece[];
  words: Piece[];
  /** Whether a remark or other words around the hex were left out. */
  hasRemark: boolean;
  hasCut: boolean;
  isBlank: boolean;
  /** Whether it starts another piece of bytes. */
  isStart: boolean;
}

/** Reads text that is hex and nothing else, with any separators. */
export function readHex(text: string): Spelled | undefined {
  const plain = plainBytesOf(text.trim());
  if (plain) return { bytes: plain, format: "hex", notes: [], more: [] };
  if (TIME.test(text)) return undefined;
  const rows: Row[] = [];
  for (const row of rowsOf(text)) {
    if (row.words.length > 0 || row.hasRemark) return undefined;
    rows.push(row);
  }
  const hex = rows.flatMap((row) => row.hex);
  // `\x00ab` is a byte and two letters.
  if (/\\x/i.test(text) && hex.length > 1 && hex.some((piece) => piece.text.length !== 2)) return undefined;
  const read = joined(text, rows);
  return read?.error && !isMeantAsHex(hex) ? undefined : read;
}

/** Reads one block of whole bytes. It needs no rows and words, which take over 100 bytes of memory each. */
function plainBytesOf(text: string): Uint8Array | undefined {
  if (text === "" || /[^\da-f \n]|\n *\n/i.test(text)) return undefined;
  const sink = new Writer(text.length >> 1);
  for (let at = 0; at < text.length; at += 2) {
    while (text[at]! <= " ") at++;
    if ((text[at + 1] ?? " ") <= " ") return undefined;
    sink.int8(Number.parseInt(text.slice(at, at + 2), 16));
  }
  return sink.finish();
}

/** Whether a text that lacks a digit is hex at all, not a number or words such as `face`. */
function isMeantAsHex(hex: readonly Piece[]): boolean {
  const all = hex.map(({ text }) => text).join("");
  const even = hex.filter(({ text }) => text.length % 2 === 0).length;
  return all.length > 4 && /\d/.test(all) && (hex.length === 1 ? /[a-f]|^0/i.test(all) : even * 2 >= hex.length);
}

/** Reads hex with remarks after its rows, with one word in it that isn't hex, or in lines among others. */
export function readHexAmongWords(text: string): Spelled | undefined {
  if (!/[0-9a-f]{2}/i.test(text)) return undefined;
  const rows = [...rowsOf(text)];
  const [bad, ...more] = rows
    .filter(({ words }) => words.length > 0)
    .slice(0, MAX_PARTS)
    .flatMap(({ words }) => words);
  if (!bad) {
    const read = rows.some(({ hasRemark }) => hasRemark) && digitsIn(rows) >= 8 ? joined(text, rows) : undefined;
    return read && !read.error ? { ...read, notes: [...read.notes!, "skipped the remarks after the hex"] } : undefined;
  }
  return withSlip(text, rows, bad, more) ?? inLines(text, rows);
}

/**
 * Reads hex among words that is too short or too unlike a frame for {@link readHexAmongWords}. It needs at least 4 bytes
 * without spaces. So that a hex ID doesn't pass for a body, fewer than 48 bytes must start or end with `00`, or contain `0000`.
 */
export function readBodyAmongWords(text: string): Spelled | undefined {
  return text.search(BODY_RUN) >= 0 ? inLines(text, [...rowsOf(text)], findBodyRun) : undefined;
}

/** Hex with one word in it that isn't: the bytes before it are kept. */
function withSlip(text: string, rows: readonly Row[], bad: Piece, more: readonly Piece[]): Spelled | undefined {
  const isStar = bad.text === "*" && more.every((word) => word.text === "*");
  const count = rows.reduce((sum, { hex }) => sum + hex.length, 0);
  if (!isStar && (more.length > 0 || count < 4 || bad.text.length > 8)) return undefined;
  const before = rows.map((row) => ({ ...row, hex: row.hex.filter(({ at }) => at < bad.at) }));
  const read = joined(text, before);
  if (!read || read.error) return undefined;
  return { ...read, error: slip(text, bad.at, isStar ? REPEATED : `expected hex, got ${bad.text}`) };
}

/** Lines of hex among lines of words, or long runs of it within them. */
function inLines(text: string, rows: readonly Row[], findRun = findLongRun): Spelled | undefined {
  const found = rows.map((row): Row => {
    const isRow = row.words.length === 0 && (digitsIn([row]) >= 16 || /^\s*(?:0x|\\x)[0-9a-f]{8}/i.test(row.line));
    if (isRow || row.isBlank) return row;
    const run = findRun(row.line);
    const inner = run && !NATIVE_FRAME.test(row.line) ? rowOf(run[0], row.at + run.index) : undefined;
    return inner ? { ...inner, isStart: true } : { ...row, hex: [], isBlank: !HEADING.test(row.line) };
  });
  const read = joined(text, found);
  if (!read || read.error) return undefined;
  const first = found.findIndex(({ hex }) => hex.length > 0) + 1;
  return { ...read, notes: [...read.notes!, `found hex in line ${first} and skipped the words around it`] };
}

function findLongRun(line: string): RegExpExecArray | undefined {
  const run = RUN.exec(line);
  // 32 digits are an ID.
  return run && run[0].length !== 32 ? run : undefined;
}

/** Returns the longest run, because a line can have IDs and addresses next to its body. */
function findBodyRun(line: string): RegExpExecArray | undefined {
  const runs = [...line.matchAll(BODY_RUN)];
  return runs.sort((a, b) => b[0].length - a[0].length)[0];
}

function digitsIn(rows: readonly Row[]): number {
  return rows.reduce((sum, { hex }) => sum + hex.reduce((own, { text }) => own + text.length, 0), 0);
}

function* rowsOf(text: string): Generator<Row> {
  let at = 0;
  for (const line of text.split("\n")) {
    yield rowOf(line, at);
    at += line.length + 1;
  }
}

function rowOf(line: string, at: number): Row {
  const isBlank = line.trim() === "";
  const row: Row = { line, at, hex: [], words: [], hasRemark: false, hasCut: false, isBlank, isStart: false };
  if (isBlank) return row;
  if (TIME.test(line)) return { ...row, words: [{ text: line, at }] };
  const lead = LEAD.exec(line)?.[0].length ?? 0;
  const remark = line.slice(lead).search(REMARK);
  const end = remark < 0 ? line.length : lead + remark;
  row.hasRemark = end < line.length;
  const content = line.slice(0, end);
  WORD.lastIndex = lead;
  for (let match = WORD.exec(content); match; match = WORD.exec(content)) {
    const digits = DIGITS.exec(match[0])?.[1];
    if (CUT.test(match[0])) row.hasCut = true;
    else if (digits !== undefined) row.hex.push({ text: digits, at: at + match.index });
    else if (row.hex.length > 0 && /\s{2}|\t/.test(content.slice(Math.max(match.index - 2, 0), match.index))) {
      row.hasRemark = true;
      break;
    } else row.words.push({ text: match[0], at: at + match.index });
  }
  // A heading between rows doesn't separate them.
  if (row.hex.length === 0 && HEADING.test(line)) return { ...row, words: [], hasRemark: true };
  return row;
}

/** The bytes of the rows: a blank line starts another piece, unless every second line is blank. */
function joined(text: string, rows: readonly Row[]): Spelled | undefined {
  const filled = rows.filter(({ hex }) => hex.length > 0);
  const blank = rows.slice(rows.indexOf(filled[0]!), rows.indexOf(filled.at(-1)!)).filter(({ isBlank }) => isBlank);
  const isDoubleSpaced = filled.length > 2 && blank.length >= filled.length - 1;
  const pieces: Piece[][] = [];
  let isOpen = false;
  let lastArrow: string | undefined;
  for (const { line, hex, isBlank, isStart } of rows) {
    if (isBlank && !isDoubleSpaced) isOpen = false;
    if (hex.length === 0) continue;
    const arrow = ARROW.exec(line)?.[1] ?? lastArrow;
    if (!isOpen || isStart || arrow !== (lastArrow ?? arrow)) pieces.push([]);
    lastArrow = arrow;
    for (const piece of hex) pieces.at(-1)!.push(piece);
    isOpen = true;
  }
  const isRun = filled.every(({ hex }) => hex.length === 1);
  const [first, ...more] = pieces.slice(0, MAX_PARTS + 1).map((piece) => bytesOf(text, piece, isRun));
  if (!first) return undefined;
  const notes = rows.some(({ hasCut }) => hasCut) ? ["bytes are missing where the text has …"] : [];
  return { ...first, format: "hex", notes, more: more.map(({ bytes }) => bytes) };
}

/** @param isRun whether lines are one run of digits, which may be wrapped in the middle of a byte */
function bytesOf(text: string, hex: readonly Piece[], isRun: boolean): Pick<Spelled, "bytes" | "error"> {
  const sink = new Writer(hex.length);
  const words = isRun ? [{ text: hex.map((piece) => piece.text).join(""), at: hex[0]!.at }] : hex;
  for (const { text: digits, at } of words) {
    for (let i = 0; i + 1 < digits.length; i += 2) sink.int8(Number.parseInt(digits.slice(i, i + 2), 16));
    if (digits.length % 2 === 0) continue;
    return {
      bytes: sink.finish(),
      error: slip(text, at, `expected an even number of hex digits, got ${digits.length}`),
    };
  }
  return { bytes: sink.finish() };
}
