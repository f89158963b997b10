import { corrupt } from "../output.ts";
import { newFseTable, readFseTable } from "./fse.ts";
import { bitsAt, countBits, type ZstdInput } from "./input.ts";

const MAX_LOG = 11;
const MAX_SYMBOLS = 256;
const MAX_WEIGHT_LOG = 6;
/** The symbols of the FSE table for weights. */
const WEIGHTS = Uint8Array.from({ length: MAX_LOG + 1 }, (_, weight) => weight);

/** A decoding table for codes of 1 to 11 bits. */
export interface HuffmanTable {
  /** The length of the longest code. 0 before the first table. */
  log: number;
  /** For each value of `log` bits: the length of the code that it starts with and, from bit 4 on, the byte. */
  cells: Uint16Array;
}

/** Makes room for a table. */
export function newHuffmanTable(): HuffmanTable {
  return { log: 0, cells: new Uint16Array(1 << MAX_LOG) };
}

const weights = new Uint8Array(MAX_SYMBOLS);
const weightTable = newFseTable(MAX_WEIGHT_LOG);

/**
 * Reads the description of a table and builds the table. The description has a weight for each byte except the last.
 * @returns where the description ends
 * @throws WireError `malformed`
 */
export function readHuffmanTable(input: ZstdInput, start: number, end: number, table: HuffmanTable): number {
  const header = input.bytes[start]!;
  const isPlain = header >= 128;
  const next = start + 1 + (isPlain ? (header - 126) >> 1 : header);
  if (next > end) throw corrupt("zstd: truncated Huffman table", start);
  const count = isPlain ? readPlainWeights(input, start + 1, header - 127) : readWeights(input, start + 1, next);
  buildTable(count, start, table);
  return next;
}

function readPlainWeights({ bytes }: ZstdInput, start: number, count: number): number {
  for (let i = 0; i < count; i++) weights[i] = (bytes[start + (i >> 1)]! >> (i & 1 ? 0 : 4)) & 15;
  return count;
}

/** Reads weights with two states that take turns. When there are no bits left, the other state has the last weight. */
function readWeights(input: ZstdInput, start: number, end: number): number {
  const from = readFseTable(input, start, end, MAX_WEIGHT_LOG, WEIGHTS, weightTable);
  const { log, cells } = weightTable;
  let left = countBits(input, from, end) - 2 * log;
  if (left < 0) throw corrupt("zstd: truncated Huffman table", from);
  let state = bitsAt(input, from, left + log, log);
  let other = bitsAt(input, from, left, log);
  for (let count = 0; count < MAX_SYMBOLS - 2;) {
    weights[count++] = cells[2 * state + 1]!;
    const step = cells[2 * state]!;
    left -= step >> 16;
    if (left < 0) {
      weights[count++] = cells[2 * other + 1]!;
      return count;
    }
    state = other;
    other = (step & 0xffff) + bitsAt(input, from, left, step >> 16);
  }
  throw corrupt(`zstd: expected at most ${MAX_SYMBOLS - 1} Huffman weights`, from);
}

const counts = new Uint16Array(MAX_LOG + 2);
/** Start of the next code of each weight in the table. */
const places = new Uint16Array(MAX_LOG + 2);

/** Builds a table from the first `count` weights. The last byte gets what is missing to a power of two. */
function buildTable(count: number, start: number, table: HuffmanTable): void {
  const { cells } = table;
  counts.fill(0);
  let sum = 0;
  for (let i = 0; i < count; i++) {
    const weight = weights[i]!;
    if (weight > MAX_LOG) throw corrupt(`zstd: expected a Huffman weight of at most ${MAX_LOG}, got ${weight}`, start);
    counts[weight]!++;
    sum += (1 << weight) >> 1;
  }
  const log = 32 - Math.clz32(sum);
  const left = (1 << log) - sum;
  const last = 32 - Math.clz32(left);
  weights[count] = last;
  counts[last]!++;
  if (sum === 0 || log > MAX_LOG || left & (left - 1) || counts[1]! < 2 || counts[1]! & 1)
    throw corrupt("zstd: the Huffman weights don't add up to a power of two", start);
  for (let weight = 1, place = 0; weight <= log; weight++) {
    places[weight] = place;
    place += counts[weight]! << (weight - 1);
  }
  for (let symbol = 0; symbol <= count; symbol++) {
    const weight = weights[symbol]!;
    if (weight === 0) continue;
    const place = places[weight]!;
    const end = place + (1 << (weight - 1));
    const cell = (symbol << 4) | (log + 1 - weight);
    places[weight] = end;
    // Most runs are too short to be worth a call of `fill`.
    for (let i = place; i < end; i++) cells[i] = cell;
  }
  table.log = log;
}

/**
 * Decodes a stream into the output from `at` to `to`. No bits may be left.
 * @throws WireError `malformed`
 */
export function readHuffmanStream(
  input: ZstdInput,
  start: number,
  end: number,
  { log, cells }: HuffmanTable,
  output: Uint8Array,
  at: number,
  to: number,
): void {
  const { view } = input;
  const shift = 32 - log;
  let left = countBits(input, start, end);
  let filled = at;
  // The next bit becomes the highest of a word. The word has at least 25 bits, enough for two codes.
  for (; filled + 1 < to && left >= 0; filled += 2) {
    const word = view.getInt32(start + ((left + 7) >> 3) - 4, true) << (-left & 7);
    const one = cells[word >>> shift]!;
    const two = cells[(word << (one & 15)) >>> shift]!;
    output[filled] = one >> 4;
    output[filled + 1] = two >> 4;
    left -= (one & 15) + (two & 15);
  }
  if (filled < to && left >= 0) {
    const one = cells[(view.getInt32(start + ((left + 7) >> 3) - 4, true) << (-left & 7)) >>> shift]!;
    output[filled] = one >> 4;
    left -= one & 15;
  }
  if (left !== 0) throw corrupt("zstd: a stream of Huffman codes is too short or too long", start);
}
