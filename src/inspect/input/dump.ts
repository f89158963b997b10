import { KwireError } from "../../core/error/index.ts";
import { Writer } from "../../core/wire/index.ts";
import { slip } from "./position.ts";
import { MAX_BYTES, type Spelled } from "./reading.ts";

/** How a dump writes the bytes of a cell. */
type Order = "as they are" | "as a number" | "as bits";

const ORDERS: readonly Order[] = ["as they are", "as a number", "as bits"];

/** A row of a dump. */
interface Row {
  /** From 0. */
  line: number;
  indent: number;
  /** The digits of its offset. */
  offset: string;
  /** What separates the offset from the cells: a colon or bar, a wide gap, or one space. */
  style: "mark" | "gap" | "space";
  /** The digits of each cell. */
  cells: string[];
  bytes: readonly number[];
  /** The orders in which the bytes are those of the characters after them. Empty if there are no characters. */
  orders: readonly Order[];
  /** Whether all cells begin with 0x. */
  isPrefixed: boolean;
  /** Rows like the one before come first: the dump has a `*` there. */
  isAfterStar: boolean;
  /** A token among the cells that isn't hex. */
  bad: { text: string; column: number } | undefined;
}

const OFFSET = /^([ \t]*)[|[]?[ ]?(?:0x)?([0-9a-f]{4,16})(?: <[^<>]{1,100}>)?(h?[ ]?[:|\]]|h)?(?=[ \t]|$)/i;
const CELL = /([ \t,-]+)(?:0x)?((?:[0-9a-f]{2}){1,32})(?=[\s,|>-]|$)/iy;
/** An offset after other text, and the first cell. */
const INNER =
  /[\s>\])]\|?(?:0x)?[0-9a-f]{4,16}(?:h?:\s|\s?\|\s|\s\s|(?<=\w{6}0)(?:\s|$))(?=\s{0,3}[0-9a-f]{2,4}(?:\s|$)|$)/i;
/** An offset, and what separates it from the first cell. */
const FIRST_ROW = /^\s{0,40}(0x|)([0-9a-f]{4,16})(:? )/i;
const ROW_SIZES = [8, 16, 32];
const NO_HEX = "expected a hex dump, got one with other cells: print it with xxd or hexdump -C";
const MAX_LINE = 2_000;
/** The column of characters starts at one of the last wide gaps. Trying all would take quadratic time. */
const MAX_GAPS = 5;
const MAX_NOTES = 5;

/**
 * Reads hex dumps with offsets, as xxd, hexdump, od, Wireshark, tcpdump and Netty print them. Offsets and the column of
 * characters are dropped, rows that a `*` stands for are repeated. Returns undefined if the text isn't a dump.
 */
export function readDump(text: string): Spelled | undefined {
  const read = readJoinedRows(text) ?? readRows(text.split("\n"));
  if (read) return read;
  const bare = withoutLogPrefix(text.split("\n"));
  const found = bare && readRows(bare);
  if (found) return { ...found, notes: [...(found.notes ?? []), "skipped what a log prints before each row"] };
  return isOtherDump(text) ? { bytes: new Uint8Array(0), format: "a dump", error: slip(text, 0, NO_HEX) } : undefined;
}

/** Reports a dump whose line breaks have become spaces. The later rows would pass for the characters of the first. */
function readJoinedRows(text: string): Spelled | undefined {
  const [, prefix, offset, gap] = FIRST_ROW.exec(text) ?? [];
  if (offset === undefined || text.trimEnd().includes("\n")) return undefined;
  for (const size of ROW_SIZES) {
    const next = (BigInt(`0x${offset}`) + BigInt(size)).toString(16).padStart(offset.length, "0");
    const at = text.slice(0, MAX_LINE).search(new RegExp(`\\s${prefix}${next}${gap}`, "i"));
    const first = at < 0 ? undefined : readRows([text.slice(0, at)]);
    if (first?.bytes.length === size)
      return { ...first, error: slip(text, at + 1, "expected a line break: copy the dump with its lines") };
  }
  return undefined;
}

/** Whether `od` or `hexdump` printed octal, decimal or character cells: all of their dumps end with an offset. */
function isOtherDump(text: string): boolean {
  const lines = text.trim().split("\n");
  return lines.length > 1 && /^0{6,8}\s/.test(lines[0]!) && /^ ?[0-9a-f]{6,8}$/.test(lines.at(-1)!);
}

function readRows(lines: readonly string[]): Spelled | undefined {
  const rows: Row[] = [];
  let isAfterStar = false;
  for (const [i, line] of lines.entries()) {
    if (line.trim() === "*") isAfterStar = rows.length > 0;
    const row = line.length <= MAX_LINE ? rowOf(line, i, isAfterStar) : undefined;
    if (!row) continue;
    rows.push(row);
    isAfterStar = false;
  }
  const order = orderOf(rows);
  const ordered = rowsIn(rows, order);
  const base = baseOf(ordered);
  if (base === undefined) return undefined;
  const read = joined(ordered, base);
  // `xxd -e` and `xxd -g 4` look the same if none of the bytes are letters.
  if (
    order === "as they are" &&
    rows.every(({ cells, orders }) => cells[0]?.length === 8 && orders.includes("as a number"))
  )
    read.others = [{ bytes: joined(rowsIn(rows, "as a number"), base).bytes, format: "little-endian words (xxd -e)" }];
  if (order === "as a number")
    read.notes!.unshift("swapped the bytes of each word: the dump has them in little-endian order");
  if (isAfterStar) read.notes!.push("the dump ends with a *, so the number of repeated rows is unknown");
  return read;
}

function rowsIn(rows: readonly Row[], order: Order): Row[] {
  return rows.map((row) => ({ ...row, bytes: bytesIn(row.cells, order) ?? [] }));
}

function rowOf(line: string, number: number, isAfterStar: boolean): Row | undefined {
  const match = OFFSET.exec(line);
  if (!match) return undefined;
  const [head, indent, offset, mark] = match;
  const cells: string[] = [];
  /** Places where the column of characters may start, and the number of cells before each. */
  const gaps: { at: number; count: number }[] = [];
  let at = head.length;
  for (CELL.lastIndex = at; ; at = CELL.lastIndex) {
    const cell = CELL.exec(line);
    if (cells.length > 0 && (!cell || cell[1]!.length > 1)) gaps.push({ at, count: cells.length });
    if (!cell) break;
    cells.push(cell[2]!);
  }
  const row: Row = {
    line: number,
    indent: indent!.length,
    offset: offset!,
    style: mark ? "mark" : /^(?:\t| {2})/.test(line.slice(head.length)) ? "gap" : "space",
    cells,
    bytes: [],
    orders: [],
    isPrefixed: !/[ \t,-](?!0x)\w/i.test(line.slice(head.length, at)),
    isAfterStar,
    bad: undefined,
  };
  for (const gap of gaps.slice(-MAX_GAPS)) {
    const before = cells.slice(0, gap.count);
    const orders = ordersOf(line.slice(gap.at).trim(), before);
    if (orders.length > 0) return { ...row, cells: before, orders };
  }
  const rest = line.slice(at);
  const bad = /^[ ]([^\s|>;]+)/.exec(rest);
  if (bad && cells.length > 0) row.bad = { text: bad[1]!, column: at + 2 };
  return cells.length > 0 || rest.trim() === "" ? row : undefined;
}

/** The orders in which the rest of a row is the text of its cells. */
function ordersOf(rest: string, cells: readonly string[]): Order[] {
  if (rest === "" || rest.length > cells.length * cells[0]!.length) return [];
  return ORDERS.filter((order) => {
    const bytes = bytesIn(cells, order);
    return bytes && isTextOf(rest, bytes);
  });
}

/** The bytes of cells; undefined if they aren't written in that order. */
function bytesIn(cells: readonly string[], order: Order): number[] | undefined {
  if (order === "as bits")
    return cells.every((cell) => /^[01]{8}$/.test(cell)) ? cells.map((cell) => Number.parseInt(cell, 2)) : undefined;
  const bytes: number[] = [];
  for (const cell of cells)
    for (let i = 0; i < cell.length; i += 2) {
      const at = order === "as a number" ? cell.length - 2 - i : i;
      bytes.push(Number.parseInt(cell.slice(at, at + 2), 16));
    }
  return bytes;
}

/**
 * The order that the characters next to the bytes show. Without characters, words are numbers as the machine has them:
 * `hexdump` and `od -x` print offsets of 6 or 7 digits without a colon, gdb prints 0x before each word.
 */
function orderOf(rows: readonly Row[]): Order {
  const withText = rows.filter(({ orders }) => orders.length > 0);
  if (withText.length > 0)
    return ORDERS.find((order) => withText.every(({ orders }) => orders.includes(order))) ?? "as they are";
  const areWords = rows.every(
    ({ style, offset, cells, isPrefixed }) =>
      (isPrefixed && cells.every((cell) => cell.length > 2)) ||
      (style !== "mark" && /^.{6,7}$/.test(offset) && cells.every((cell) => cell.length === 4)),
  );
  return areWords ? "as a number" : "as they are";
}

/** Whether the rest of a row has a character for each byte. Spaces don't count, since copying loses some. */
function isTextOf(rest: string, bytes: readonly number[]): boolean {
  // Bars around the text, and one in the middle.
  if (rest.length > bytes.length + 3) return false;
  const visible = bytes.filter((byte) => byte !== 0x20);
  const isOf = (text: string): boolean =>
    text.length === visible.length &&
    visible.every((byte, i) =>
      byte > 0x20 && byte < 0x7f ? text[i] === "." || text.charCodeAt(i) === byte : /[^0-9a-z]/i.test(text[i]!),
    );
  const text = rest.replace(/\s/g, "");
  return isOf(text) || (/^[|>].*[|<]$/.test(text) && isOf(text.slice(1, -1)));
}

/** The base of the offsets, or undefined if the numbers at the start of lines aren't offsets. */
function baseOf(rows: readonly Row[]): number | undefined {
  const full = rows.filter(({ bytes }) => bytes.length > 0);
  const [first] = full;
  if (!first || isGroupedHex(full)) return undefined;
  let best = { base: 16, hits: 0 };
  for (const base of [16, 8, 10]) {
    const hits = rows.filter((row, i) => isNext(rows[i - 1], row, base)).length;
    if (hits > best.hits) best = { base, hits };
  }
  if (best.hits * 2 >= rows.length - 1 && best.hits > 0) return best.base;
  const isSure =
    full.every(({ style, orders }) => style === "mark" || orders.length > 0) ||
    ((full.length > 1 || /^0+$/.test(first.offset)) && full.every(({ style }) => style === "gap"));
  return isSure ? 16 : undefined;
}

/** Whether short lines only have groups of one width. Then a group that fits as an offset does so by chance. */
function isGroupedHex(rows: readonly Row[]): boolean {
  return rows.every(
    ({ style, orders, offset, cells, bytes }) =>
      style === "space" && orders.length === 0 && cells[0]!.length === offset.length && bytes.length < 16,
  );
}

/** Whether a row starts where the one before it ends. The last word of a dump may have a byte too many. */
function isNext(before: Row | undefined, { offset, bytes, isAfterStar }: Row, base: number): boolean {
  if (!before || before.bytes.length === 0) return false;
  const distance = parseOffset(offset, base) - parseOffset(before.offset, base);
  if (isAfterStar) return distance > 0 && distance % before.bytes.length === 0;
  return distance === before.bytes.length || (bytes.length === 0 && distance === before.bytes.length - 1);
}

/** Returns NaN if the base lacks one of the digits. `parseInt` would read those before it. */
function parseOffset(digits: string, base: number): number {
  return [...digits].every((digit) => Number.parseInt(digit, 16) < base) ? Number.parseInt(digits, base) : Number.NaN;
}

/** One dump, or one direction of a stream. */
interface Part {
  indent: number;
  /** The offset of its first byte. */
  start: number;
  sink: Writer;
  /** The number of bytes, if the last offset says that it is lower. */
  length?: number;
}

function joined(rows: readonly Row[], base: number): Spelled {
  const parts: Part[] = [];
  let repeated = 0;
  const latest: LatestParts = new Map();
  const notes: string[] = [];
  let last = new Uint8Array(0);
  let error: KwireError | undefined;
  for (const [i, row] of rows.entries()) {
    const offset = Number.parseInt(row.offset, base);
    const part = partOf(parts, latest, row, offset, row.line - 1 !== rows[i - 1]?.line);
    const { sink } = part;
    const at = offset - part.start;
    if (row.isAfterStar && last.length > 0) {
      repeated += Math.max(0, at - sink.length);
      if (repeated > MAX_BYTES) {
        error = slipIn(row, 1, `the repeated rows before offset ${row.offset} exceed the size limit`, "limit");
        break;
      }
      // Each round doubles the rows.
      const from = sink.length - last.length;
      while (from >= 0 && sink.length < at) sink.raw(sink.finish().subarray(from, from + at - sink.length));
    }
    // The last word may be longer than what is left.
    if (row.bytes.length === 0 && at === sink.length - 1) part.length = at;
    else if (at !== sink.length)
      notes.push(
        `line ${row.line + 1}: expected offset 0x${(part.start + sink.length).toString(16)}, got 0x${offset.toString(16)}`,
      );
    last = Uint8Array.from(row.bytes);
    sink.raw(last);
    if (row.bad) {
      error = slipIn(row, row.bad.column, `expected hex, got ${row.bad.text.slice(0, 20)}`, "syntax");
      break;
    }
  }
  if (notes.length > MAX_NOTES) notes.splice(MAX_NOTES, notes.length, "more offsets don't fit");
  const [bytes, ...more] = parts
    .map(({ sink, length }) => sink.finish().subarray(0, length))
    .filter(({ length }) => length > 0);
  return {
    bytes: bytes ?? new Uint8Array(0),
    format: "a hex dump",
    notes,
    more,
    error,
    firstOffsets: parts.filter(({ sink, length }) => (length ?? sink.length) > 0).map(({ start }) => start),
  };
}

/** The last part of each indent, in order. Looking at all parts would take quadratic time for a log with many dumps. */
type LatestParts = Map<number, Part>;

/** The dump that a row continues. Offset 0 starts another one; rows with another indent are the other direction of a stream. */
function partOf(
  parts: Part[],
  latest: LatestParts,
  { indent, bytes }: Row,
  offset: number,
  isAfterText: boolean,
): Part {
  const own = latest.get(indent);
  if (parts.length > 0 && (offset !== 0 || bytes.length === 0)) {
    const isNext = (part: Part): boolean => part.start + part.sink.length === offset;
    if (own && isNext(own)) return own;
    const last = [...latest.values()].findLast(isNext) ?? own ?? parts.at(-1)!;
    // After other text, a lower offset starts a dump that lacks its first rows.
    if (!isAfterText || bytes.length === 0 || offset >= last.start + last.sink.length) return last;
  }
  const part = { indent, start: offset, sink: new Writer(16) };
  parts.push(part);
  latest.delete(indent);
  latest.set(indent, part);
  return part;
}

function slipIn({ line }: Row, column: number, reason: string, code: "limit" | "syntax"): KwireError {
  return new KwireError(reason, { code, location: `line ${line + 1}, column ${column}` });
}

/** The lines without what a log prints before each row of a dump; undefined if there are no rows. */
function withoutLogPrefix(lines: readonly string[]): string[] | undefined {
  const rows = lines.map((line) => {
    const match = line.length <= MAX_LINE ? INNER.exec(line) : null;
    return match ? line.slice(match.index + 1) : / \*$/.test(line) ? "*" : "";
  });
  // A log has other numbers with a colon, so a row has to start at 0 or be long.
  return rows.some((row) => /^(?:0x)?0+\b|(?: [0-9a-f]{2,4}){8}/i.test(row)) ? rows : undefined;
}
