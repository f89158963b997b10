import { type WasmFunction, wasm } from "../../wire/index.ts";
import { HASH_BITS, HASH_FACTOR, PATIENCE_BITS } from "../matches.ts";
import {
  add,
  advance,
  and,
  atLeast,
  atMost,
  block,
  type Code,
  countTrailingZeros,
  doWhile,
  equal,
  fill,
  greater,
  less,
  load8,
  load16,
  load32,
  load128,
  loopWhile,
  markEqualBytes,
  multiply,
  RETURN,
  searchUntil,
  set,
  shiftRight,
  store8,
  store16,
  store32,
  store128,
  subtract,
  variable,
  type Word,
  when,
  xor,
} from "./language.ts";

/** The memory starts with a table: the last position of four bytes with each hash, in 16 bits. */
const TABLE_SIZE = 2 << HASH_BITS;
/** Copies and comparisons can touch fewer than this number of bytes after their end. */
const GAP = 64;
/** Maximum size of the input, and of the output. */
export const CAPACITY: number = 2 ** 21;
/** A function stores the end of its output at this address, or 0 if it fails. */
export const RESULT: number = TABLE_SIZE;
/** Address of the input. */
export const INPUT: number = RESULT + GAP;
/** Address of the output. */
export const OUTPUT: number = INPUT + CAPACITY + GAP;
/** Size of the memory, in pages of 64 KiB. */
export const PAGES: number = Math.ceil((OUTPUT + CAPACITY + GAP) / 0x1_0000);

/** First parameter: the end of the input, which starts at {@link INPUT}. */
export const end: Code = variable(0);
/** Second parameter: the position in the output. */
export const to: Code = variable(1);
/** Third parameter: a reader fails if its output would end after this address. */
export const limit: Code = variable(2);
/** The position in the input. */
export const at: Code = variable(3);
/** The byte that says what follows. lz4 calls it a token. */
export const tag: Code = variable(4);
/** Number of literal bytes. */
export const literals: Code = variable(5);
/** Length of a match. */
export const length: Code = variable(6);
/** Distance between a match and its earlier copy. */
export const distance: Code = variable(7);
/** A part of a length. */
export const part: Code = variable(8);
const outputStart = variable(9);
const literalStart = variable(10);
const copied = variable(11);
const slot = variable(12);
const before = variable(13);
const tried = variable(14);
const word = variable(15);

/** Returns a function that reads or writes one block. */
export function defineFunction(name: string, statements: Code[]): WasmFunction {
  const body = block([store32(RESULT, 0), set(at, INPUT), set(outputStart, to), ...statements, store32(RESULT, to)]);
  return { name, parameters: 3, locals: 13, body };
}

/** Ends the function without a result. */
export function failIf(condition: Code): Code {
  return when(condition, [RETURN]);
}

/** Reads one byte into a variable. */
export function readByte(target: Code): Code {
  return block([set(target, load8(at)), advance(at, 1)]);
}

/** Writes the lowest `size` bytes of a value, in little-endian order. */
export function writeBytes(value: Word, size: Word): Code {
  return block([store32(to, value), advance(to, size)]);
}

/** @param least this many bytes are copied whatever the size, because a branch that depends on it is hard to predict */
function copy(from: Code, size: Code, least: number): Code {
  const copy16 = (offset: Word): Code => store128(add(to, offset), load128(add(from, offset)));
  const copyAt = (offset: number): Code => block([to, copied, wasm.load128(offset), wasm.store128(offset)]);
  return block([
    set(copied, from),
    ...Array.from({ length: least / 16 }, (_, i) => copyAt(16 * i)),
    set(copied, least),
    loopWhile(less(copied, size), [copy16(copied), advance(copied, 16)]),
    advance(to, size),
  ]);
}

/** Checks {@link literals}, which must be less than 2^31, and copies them to the output. */
export function readLiterals(): Code {
  return block([
    failIf(greater(add(at, literals), end)),
    failIf(greater(add(to, literals), limit)),
    copy(at, literals, 32),
    advance(at, literals),
  ]);
}

/** Checks a match, whose {@link length} must be from 1 to 2^31, and copies it to the output. */
export function readMatch(): Code {
  const from = subtract(to, distance);
  return block([
    // A distance of 0 wraps around.
    failIf(atLeast(subtract(distance, 1), subtract(to, outputStart))),
    failIf(greater(add(to, length), limit)),
    when(
      atLeast(distance, 16),
      [copy(from, length, 64)],
      [doWhile([store8(to, load8(from)), advance(to, 1), advance(length, -1)], length)],
    ),
  ]);
}

/** Copies the {@link literals} that {@link forEachMatch} found to the output. */
export function writeLiterals(): Code {
  return copy(literalStart, literals, 32);
}

/**
 * Finds the same matches as `findMatches`, in at most 64 KiB. Afterwards, {@link literals} counts the remaining bytes.
 * @param write gets {@link literals}, {@link length} and {@link distance}
 */
export function forEachMatch(lastStart: Code, lastEnd: Code, write: Code[]): Code {
  return block([
    // An empty slot means position 0, so that position counts as tried.
    fill(0, 0, TABLE_SIZE),
    set(literalStart, at),
    advance(at, 1),
    set(tried, (1 << PATIENCE_BITS) + 1),
    loopWhile(atMost(at, lastStart), [
      searchUntil(
        [
          set(word, load32(at)),
          set(slot, and(shiftRight(multiply(word, HASH_FACTOR), 31 - HASH_BITS), -2)),
          set(before, load16(slot)),
          store16(slot, subtract(at, INPUT)),
          equal(block([before, wasm.load32(INPUT)]), word),
        ],
        [advance(at, shiftRight(tried, PATIENCE_BITS)), advance(tried, 1), atMost(at, lastStart)],
        [
          advance(before, INPUT),
          measureMatch(lastEnd),
          set(distance, subtract(at, before)),
          set(literals, subtract(at, literalStart)),
          advance(at, length),
          ...write,
          set(literalStart, at),
          set(tried, 1 << PATIENCE_BITS),
        ],
      ),
    ]),
    set(literals, subtract(end, literalStart)),
  ]);
}

function measureMatch(lastEnd: Code): Code {
  const equalBytes = markEqualBytes(load128(add(at, length)), load128(add(before, length)));
  const longest = subtract(lastEnd, at);
  return block([
    set(length, 4),
    doWhile(
      [set(part, countTrailingZeros(xor(equalBytes, -1))), advance(length, part)],
      and(equal(part, 16), less(length, longest)),
    ),
    when(greater(length, longest), [set(length, longest)]),
  ]);
}
