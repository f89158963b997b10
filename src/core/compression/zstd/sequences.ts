import { corrupt } from "../output.ts";
import type { FrameState } from "./frame-state.ts";
import { type FseTable, fixedFseTable, newFseTable, readFseTable, setSingleSymbol } from "./fse.ts";
import type { Literals } from "./literals.ts";
import { lengthMeaning, runSequences, tooLong } from "./run-sequences.ts";

/** Lists what the symbols of a length mean: each starts where the values of the one before end. */
function lengths(first: number, extra: readonly number[]): Int32Array {
  let next = first;
  return Int32Array.from(extra, (bits) => {
    const meaning = lengthMeaning(next, bits);
    next += 1 << bits;
    return meaning;
  });
}

/** The code of one of the three numbers in a sequence. */
interface Code {
  maxLog: number;
  meanings: ArrayLike<number>;
  /** The table of a block that doesn't describe its own. */
  usual: FseTable;
}

function code(maxLog: number, log: number, distribution: readonly number[], meanings: ArrayLike<number>): Code {
  return { maxLog, meanings, usual: fixedFseTable(log, distribution, meanings) };
}

const sixteenPlain = new Array<number>(16).fill(0);

/**
 * Literal lengths, offsets and match lengths, in the order of their tables. An offset's symbol is the number of its bits.
 * @source RFC 8878, 3.1.1.3.2.1.1 and 3.1.1.3.2.2
 */
// biome-ignore format: one distribution a row, as in the RFC
const CODES: readonly Code[] = [
  code(9, 6, [
    4, 3, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2, 1, 1, 1, 2, 2, 2, 2, 2, 2, 2, 2, 2, 3, 2, 1, 1, 1, 1, 1, -1, -1, -1, -1,
  ], lengths(0, [...sixteenPlain, 1, 1, 1, 1, 2, 2, 3, 3, 4, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16])),
  code(8, 5, [
    1, 1, 1, 1, 1, 1, 2, 2, 2, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, -1, -1, -1, -1, -1,
  ], Array.from({ length: 32 }, (_, bits) => bits)),
  code(9, 6, [
    1, 4, 3, 2, 2, 2, 2, 2, 2, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1,
    1, 1, 1, 1, 1, 1, -1, -1, -1, -1, -1, -1, -1,
  ], lengths(3, [...sixteenPlain, ...sixteenPlain, 1, 1, 1, 1, 2, 2, 3, 3, 4, 4, 5, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16])),
];
/** Makes room for the tables that blocks describe. */
export function newDescribedTables(): FseTable[] {
  return CODES.map(({ maxLog }) => newFseTable(maxLog));
}

/**
 * Reads the sequences section of a block and writes the block to the output. Each sequence is some literals, then a copy
 * of earlier bytes. The remaining literals come last.
 * @throws WireError `malformed`; `limit` if the output has no room
 */
export function readSequences(state: FrameState, literals: Literals, end: number): void {
  const { input, output, maxBlock } = state;
  let start = literals.next;
  let count = input.bytes[start]!;
  if (count < 128) start += 1;
  else if (count < 255) {
    count = ((count - 128) << 8) | input.bytes[start + 1]!;
    start += 2;
  } else {
    count = input.view.getUint16(start + 1, true) + 0x7f00;
    start += 3;
  }
  if (count > 0) start = readTables(state, start, end);
  if (count > 0 ? start >= end : start !== end)
    throw corrupt("zstd: the sequences don't end where their block ends", literals.next);
  const limit = output.length + maxBlock;
  const used = count > 0 ? runSequences(state, literals, start, end, count) : literals.start;
  const rest = literals.bytes.subarray(used, literals.end);
  if (output.length + rest.length > limit) throw tooLong(maxBlock, start);
  output.push(rest);
}

/** Reads which tables the sequences of a block use. @returns where their bits start */
function readTables({ input, tables, described }: FrameState, start: number, end: number): number {
  const modes = input.bytes[start]!;
  if (modes & 3) throw corrupt("zstd: expected the reserved bits before the tables to be 0", start);
  let at = start + 1;
  for (const [i, { maxLog, meanings, usual }] of CODES.entries()) {
    const mode = (modes >> (6 - 2 * i)) & 3;
    if (mode === 0) tables[i] = usual;
    else if (mode === 3) {
      if (!tables[i]) throw corrupt("zstd: no earlier block has an FSE table to use again", start);
    } else {
      const table = described[i]!;
      if (mode === 2) at = readFseTable(input, at, end, maxLog, meanings, table);
      else {
        const meaning = meanings[input.bytes[at]!];
        if (meaning === undefined) throw corrupt(`zstd: expected a symbol below ${meanings.length}`, at);
        setSingleSymbol(table, meaning);
        at += 1;
      }
      tables[i] = table;
    }
  }
  return at;
}
