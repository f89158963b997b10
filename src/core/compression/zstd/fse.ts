import { corrupt } from "../output.ts";
import { bitsAt, type ZstdInput } from "./input.ts";

const SMALLEST_LOG = 5;
const MAX_SYMBOLS = 64;

/** A decoding table of finite state entropy (FSE). Each state gives a symbol, then bits are read that lead to the next state. */
export interface FseTable {
  /** Number of bits for the first state. */
  log: number;
  /**
   * Two numbers for each state. The first has the lowest next state and, from bit 16 on, how many bits to read and add.
   * The second is what the symbol means.
   */
  cells: Int32Array;
}

/** Makes room for a table whose states take up to `maxLog` bits. */
export function newFseTable(maxLog: number): FseTable {
  return { log: 0, cells: new Int32Array(2 << maxLog) };
}

/** Number of states for each symbol. -1 also means one state, for a rare symbol. */
const counts = new Int16Array(MAX_SYMBOLS);
const nextStates = new Uint16Array(MAX_SYMBOLS);

/**
 * Reads the description of a table and builds the table.
 * @param meanings what each symbol means; the description can't have more symbols
 * @returns where the description ends
 * @throws WireError `malformed`
 */
export function readFseTable(
  input: ZstdInput,
  start: number,
  end: number,
  maxLog: number,
  meanings: ArrayLike<number>,
  table: FseTable,
): number {
  const log = bitsAt(input, start, 0, 4) + SMALLEST_LOG;
  if (log > maxLog) throw corrupt(`zstd: expected an FSE table of at most ${maxLog} bits, got ${log}`, start);
  const bits = (end - start) * 8;
  let place = 4;
  let left = 1 << log;
  let symbol = 0;
  while (left > 0 && symbol < meanings.length && place < bits) {
    // A value is at most left + 1. Low values take one bit less.
    const width = 31 - Math.clz32(left + 1);
    const short = (2 << width) - 2 - left;
    let value = bitsAt(input, start, place, width);
    place += width;
    if (value >= short) value += bitsAt(input, start, place++, 1) * ((1 << width) - short);
    const count = value - 1;
    counts[symbol++] = count;
    left -= Math.abs(count);
    // After a symbol without states, two bits say how many more have none. After a 3, two more bits follow.
    for (let more = count === 0 ? 3 : 0; more === 3 && symbol < meanings.length && place < bits; place += 2) {
      more = bitsAt(input, start, place, 2);
      counts.fill(0, symbol, symbol + more);
      symbol += more;
    }
  }
  const next = start + ((place + 7) >> 3);
  if (left > 0 || symbol > meanings.length || next > end) throw corrupt("zstd: invalid FSE table", start);
  buildTable(symbol, log, meanings, table);
  return next;
}

/** Builds a table that the format defines. */
export function fixedFseTable(log: number, distribution: readonly number[], meanings: ArrayLike<number>): FseTable {
  const table = newFseTable(log);
  counts.set(distribution);
  buildTable(distribution.length, log, meanings, table);
  return table;
}

/** Makes a table with a single symbol, which takes no bits. */
export function setSingleSymbol(table: FseTable, meaning: number): void {
  table.log = 0;
  table.cells[0] = 0;
  table.cells[1] = meaning;
}

/** Spreads the first `symbols` symbols over the states, as many as `counts` says. */
function buildTable(symbols: number, log: number, meanings: ArrayLike<number>, table: FseTable): void {
  const { cells } = table;
  const size = 1 << log;
  table.log = log;
  // Rare symbols get the last states.
  let common = size;
  for (let symbol = 0; symbol < symbols; symbol++) {
    nextStates[symbol] = Math.abs(counts[symbol]!);
    if (counts[symbol]! < 0) cells[2 * --common + 1] = symbol;
  }
  const step = (size >> 1) + (size >> 3) + 3;
  for (let symbol = 0, state = 0; symbol < symbols; symbol++) {
    for (let i = 0; i < counts[symbol]!; i++) {
      cells[2 * state + 1] = symbol;
      do state = (state + step) & (size - 1);
      while (state >= common);
    }
  }
  for (let state = 0; state < size; state++) {
    const symbol = cells[2 * state + 1]!;
    const next = nextStates[symbol]!++;
    const width = log - (31 - Math.clz32(next));
    cells[2 * state] = ((next << width) - size) | (width << 16);
    cells[2 * state + 1] = meanings[symbol]!;
  }
}
