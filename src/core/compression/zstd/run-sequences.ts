import { copyBack, copyFrom } from "../copy.ts";
import { corrupt } from "../output.ts";
import type { FrameState } from "./frame-state.ts";
import type { FseTable } from "./fse.ts";
import { MAX_BLOCK } from "./header.ts";
import { countBits } from "./input.ts";
import type { Literals } from "./literals.ts";

/** A length's symbol means a lowest value and, from this bit on, how many bits to read and add. */
const EXTRA = 20;
const LOWEST = (1 << EXTRA) - 1;
/** A sequence copies at least three bytes. */
const MAX_SEQUENCES = Math.floor(MAX_BLOCK / 3);
/** Bits are read backward, four bytes at once. A damaged stream can overrun by up to 12 bytes. */
const MARGIN = 16;

// V8 reads constants of the module much faster than parameters, so each block is copied here.
const stream = new Uint8Array(MARGIN + MAX_BLOCK + MARGIN);
const streamView = new DataView(stream.buffer);
const literalCells = new Int32Array(2 << 9);
const offsetCells = new Int32Array(2 << 8);
const matchCells = new Int32Array(2 << 9);
/** Three numbers for each sequence: literal length, offset and match length. */
const sequences = new Int32Array(3 * MAX_SEQUENCES);

/** Reads up to 25 bits of the stream. */
const bitsAt = (place: number, count: number): number =>
  (streamView.getInt32(MARGIN + (place >> 3), true) >> (place & 7)) & ~(-1 << count);

/** Copies 16 bytes. It reads all of them first, because V8 checks the view again after each write. */
const copy16 = (view: DataView, from: number, to: number): void => {
  const first = view.getInt32(from, true);
  const second = view.getInt32((from + 4) | 0, true);
  const third = view.getInt32((from + 8) | 0, true);
  const fourth = view.getInt32((from + 12) | 0, true);
  view.setInt32(to, first, true);
  view.setInt32((to + 4) | 0, second, true);
  view.setInt32((to + 8) | 0, third, true);
  view.setInt32((to + 12) | 0, fourth, true);
};

/** Returns what the symbol of a length means: `lowest` plus a number of `bits` bits. */
export function lengthMeaning(lowest: number, bits: number): number {
  return lowest | (bits << EXTRA);
}

/** Returns the error for a block with too much content. */
export function tooLong(maxBlock: number, at: number): Error {
  return corrupt(`zstd: expected a block of at most ${maxBlock} decompressed bytes`, at);
}

/**
 * Writes the literals and copies of `count` sequences, whose bits are between `start` and `end`.
 * @returns where the remaining literals start
 */
export function runSequences(state: FrameState, literals: Literals, start: number, end: number, count: number): number {
  const { input, output, maxBlock } = state;
  if (3 * count > maxBlock) throw tooLong(maxBlock, start);
  stream.set(input.bytes.subarray(start, end), MARGIN);
  const size = decodeSequences(state, countBits(input, start, end), count, start);
  output.room(size);
  return copySequences(state, literals, count, start);
}

/**
 * Fills {@link sequences} from the stream, and returns how many bytes they make. Here and below, `| 0` saves V8 a check for overflow.
 * @param start position of the stream in the input, for errors
 */
function decodeSequences(state: FrameState, bitCount: number, count: number, start: number): number {
  const [literalTable, offsetTable, matchTable] = state.tables as [FseTable, FseTable, FseTable];
  literalCells.set(literalTable.cells);
  offsetCells.set(offsetTable.cells);
  matchCells.set(matchTable.cells);
  let left = bitCount - literalTable.log;
  let literalState = bitsAt(left, literalTable.log) << 1;
  left -= offsetTable.log;
  let offsetState = bitsAt(left, offsetTable.log) << 1;
  left -= matchTable.log;
  let matchState = bitsAt(left, matchTable.log) << 1;
  let size = 0;
  for (let at = 0; ;) {
    const width = offsetCells[offsetState | 1]!;
    left = (left - width) | 0;
    const low = width <= 25 ? bitsAt(left, width) : bitsAt(left, 16) | (bitsAt(left + 16, width - 16) << 16);
    let match = matchCells[matchState | 1]!;
    if (match > LOWEST) {
      left = (left - (match >> EXTRA)) | 0;
      match = (match & LOWEST) + bitsAt(left, match >> EXTRA);
    }
    let literal = literalCells[literalState | 1]!;
    if (literal > LOWEST) {
      left = (left - (literal >> EXTRA)) | 0;
      literal = (literal & LOWEST) + bitsAt(left, literal >> EXTRA);
    }
    size = (size + literal + match) | 0;
    if (left < 0) throw corrupt("zstd: truncated sequences", start);
    if (size > state.maxBlock) throw tooLong(state.maxBlock, start);
    sequences[at++] = literal;
    sequences[at++] = (1 << width) | low;
    sequences[at++] = match;
    if (at === 3 * count) break;

    const literalStep = literalCells[literalState]!;
    left = (left - (literalStep >> 16)) | 0;
    literalState = ((literalStep & 0xffff) + bitsAt(left, literalStep >> 16)) << 1;
    const matchStep = matchCells[matchState]!;
    left = (left - (matchStep >> 16)) | 0;
    matchState = ((matchStep & 0xffff) + bitsAt(left, matchStep >> 16)) << 1;
    const offsetStep = offsetCells[offsetState]!;
    left = (left - (offsetStep >> 16)) | 0;
    offsetState = ((offsetStep & 0xffff) + bitsAt(left, offsetStep >> 16)) << 1;
  }
  if (left !== 0) throw corrupt("zstd: expected no bits after the last sequence", start);
  return size;
}

/** Writes {@link sequences} to the output, which has room for them. Returns where the remaining literals start. */
function copySequences(state: FrameState, literals: Literals, count: number, start: number): number {
  const { output, offsets } = state;
  const { bytes, view } = output;
  const { view: literalView } = literals;
  const literalsEnd = literals.end | 0;
  const frameStart = state.start;
  let last = offsets[0] | 0;
  let second = offsets[1] | 0;
  let third = offsets[2] | 0;
  let from = literals.start | 0;
  let to = output.length | 0;
  for (let at = 0; at < 3 * count; at += 3) {
    const literalLength = sequences[at]!;
    const code = sequences[at + 1]!;
    const matchLength = sequences[at + 2]!;
    // 1 to 3 are offsets that were used before. Without literals the latest one makes no sense, so they start with the second.
    const which = code >>> 0 > 3 ? 4 : literalLength === 0 ? code : code - 1;
    if (which > 0) {
      const offset = which === 4 ? (code - 3) | 0 : which === 1 ? second : which === 2 ? third : (last - 1) | 0;
      if (which > 1) third = second;
      second = last;
      last = offset | 0;
    }
    if (from + literalLength > literalsEnd)
      throw corrupt("zstd: the sequences use more literals than the block has", start);
    // Most copies are short. Copying too many bytes is faster than a loop.
    if (literalLength <= 8) {
      const high = literalView.getInt32((from + 4) | 0, true);
      view.setInt32(to, literalView.getInt32(from, true), true);
      view.setInt32((to + 4) | 0, high, true);
    } else copyFrom(literals.bytes, literalView, from, bytes, view, to, literalLength);
    from = (from + literalLength) | 0;
    to = (to + literalLength) | 0;
    if (last < 1 || last > to - frameStart)
      throw corrupt(`zstd: expected an offset of 1 to ${to - frameStart}, got ${last >>> 0}`, start);
    if (matchLength <= 32 && last >= 16) {
      copy16(view, (to - last) | 0, to);
      if (matchLength > 16) copy16(view, (to - last + 16) | 0, (to + 16) | 0);
    } else copyBack(bytes, view, to, last, matchLength);
    to = (to + matchLength) | 0;
  }
  state.offsets = [last, second, third];
  output.length = to;
  return from;
}
