import { CASTAGNOLI, fillCrcTables, TABLES_SIZE } from "./crc-tables.ts";
import { createMemory, instantiate, type WasmFunction, wasm } from "./wasm-code.ts";

/**
 * A CRC is the remainder of a division by a polynomial P, so it doesn't change if you xor the bytes with a multiple of
 * P.
 *
 * x^5275 + x^4508 + x^2751 + 1 is a multiple of P. So is its eighth power, which has the same exponents in bytes
 * instead of bits. So you can replace a byte by zero if you xor it to the bytes 767, 2524 and 5275 positions later.
 * That also works for 16 bytes at once.
 *
 * No multiple with four terms is shorter. The second list is a multiple with six terms for the remaining bytes. It only
 * reaches 266 bytes ahead. Both lists are in ascending order.
 */
export const FOLD_DISTANCES = { far: [767, 2524, 5275], near: [123, 145, 178, 195, 266] } as const;

const STEP = 16;
const PAGE = 0x1_0000;
/** Groups of {@link STEP} bytes in one turn of the main loop. */
const UNROLLED = 8;
/** What is left after a fold: its longest distance, in whole groups. */
const FAR = 5280;
const NEAR = 272;
/** The most bytes that are folded at once. */
export const CRC_CHUNK = 0x2_0000;

// The tables are at the start of the memory.
const RESULT = 4 * TABLES_SIZE;
const NEAR_REST = RESULT + 64;
const FAR_REST = NEAR_REST + NEAR;
const ZEROS = FAR_REST + FAR;
/** The folded bytes come after a gap of zeros, so anything that reaches back before them reads zeros. */
const FOLDED = (ZEROS + STEP + FAR + 63) & -64;
const INPUT = FOLDED + CRC_CHUNK;

// The function's parameters, and then its locals.
const FROM = 0;
const SIZE = 1;
const REGISTER = 2;
const AT = 3;
const END = 4;

/** Returns the CRC register after some bytes, given the register before them. */
export type Crc = (before: number, bytes: Uint8Array, at: number, end: number) => number;

/** Memory in which a CRC needs no copy. */
export interface CrcMemory {
  readonly bytes: Uint8Array;
  /** Like {@link Crc}, for a range of `bytes`. It changes none of them. */
  update(before: number, at: number, end: number): number;
}

type Fold = (from: number, size: number, register: number) => void;

/**
 * Returns `size` bytes of memory. Its first long CRC compiles the folding to WebAssembly with SIMD.
 * @param updatePlainly handles short inputs, and all inputs if WebAssembly is missing or a content security policy forbids it
 */
export function createCrcMemory(size: number, updatePlainly: Crc): CrcMemory {
  const pages = Math.ceil((INPUT + size) / PAGE);
  const memory = createMemory(pages) ?? { buffer: new ArrayBuffer(pages * PAGE) };
  const bytes = new Uint8Array(memory.buffer, INPUT, size);
  const view = new DataView(memory.buffer);
  let compiled: { fold?: Fold } | undefined;
  const compile = (): { fold?: Fold } => {
    const tables = new Int32Array(TABLES_SIZE);
    fillCrcTables(tables, CASTAGNOLI);
    for (let i = 0; i < TABLES_SIZE; i++) view.setInt32(4 * i, tables[i]!, true);
    return { ...instantiate<{ fold: Fold }>(pages, [defineFold()], memory) };
  };
  const update = (before: number, at: number, end: number): number => {
    let register = before;
    let from = at;
    for (; end - from >= NEAR; from += CRC_CHUNK) {
      compiled ??= compile();
      if (!compiled.fold) break;
      compiled.fold(INPUT + from, Math.min(end - from, CRC_CHUNK), register);
      register = view.getInt32(RESULT, true);
    }
    return from < end ? updatePlainly(register, bytes, from, end) : register;
  };
  return { bytes, update };
}

const assign = (local: number, value: number): number[] => [...wasm.i32(value), ...wasm.set(local)];
const copy = (local: number, source: number): number[] => [...wasm.get(source), ...wasm.set(local)];
const advance = (local: number, amount: number): number[] =>
  wasm.get(local).concat(wasm.i32(amount), wasm.add, wasm.set(local));
const repeatUntil = (local: number, limit: number[], body: number[][]): number[] =>
  wasm.loopWhile(body.flat().concat(wasm.get(local), limit, wasm.lessThan));
const storeRegister = (address: number): number[] => wasm.i32(0).concat(wasm.get(REGISTER), wasm.store32(address));

/** Folds long input down to {@link FAR} bytes, those down to {@link NEAR} bytes, and those with the usual tables. */
function defineFold(): WasmFunction {
  const isLong = wasm.i32(2 * FAR).concat(wasm.get(SIZE), wasm.lessThan);
  const body = isLong.concat(
    wasm.when(foldDown(FOLD_DISTANCES.far, FAR_REST, FAR)),
    foldDown(FOLD_DISTANCES.near, NEAR_REST, NEAR),
    foldByTables(),
    storeRegister(RESULT),
  );
  return { name: "fold", parameters: 3, locals: 2, body };
}

/** Folds the register and the input onto the input's last bytes. It writes those to `rest`, which becomes the input. */
function foldDown(distances: readonly number[], rest: number, restSize: number): number[] {
  // Only the longest distance reaches this address, and it leads to the input's first four bytes.
  const seed = FOLDED - distances.at(-1)!;
  const foldGroups = Array.from({ length: UNROLLED }, (_, i) =>
    wasm.get(AT).concat(xorGroup(i * STEP, distances), wasm.store128(FOLDED + i * STEP)),
  );
  // Further into the rest, fewer distances reach back to folded bytes.
  const writeRest = distances.flatMap((distance, i) =>
    repeatUntil(END, wasm.i32(distance), [
      wasm.get(END).concat(xorGroup(0, distances.slice(i)), wasm.store128(rest)),
      ...[FROM, AT, END].map((local) => advance(local, STEP)),
    ]),
  );
  return storeRegister(seed).concat(
    advance(SIZE, -restSize),
    wasm.get(FROM).concat(wasm.get(SIZE), wasm.add, wasm.set(END)),
    assign(AT, 0),
    repeatUntil(AT, wasm.get(SIZE), [...foldGroups, advance(FROM, UNROLLED * STEP), advance(AT, UNROLLED * STEP)]),
    // That loop can go too far, so go back, and put zeros after the folded bytes.
    copy(AT, SIZE),
    copy(FROM, END),
    wasm.get(AT).concat(wasm.i32(0), wasm.load128(ZEROS), wasm.store128(FOLDED)),
    assign(END, 0),
    writeRest,
    assign(REGISTER, 0),
    storeRegister(seed),
    assign(FROM, rest),
    assign(SIZE, restSize),
  );
}

/** Xors a group of the input with the folded bytes before it. The nearest come last, because they were stored last. */
function xorGroup(offset: number, distances: readonly number[]): number[] {
  return distances.reduceRight(
    (code, distance) => code.concat(wasm.get(AT), wasm.load128(FOLDED + offset - distance), wasm.xor128),
    wasm.get(FROM).concat(wasm.load128(offset)),
  );
}

/** Feeds the last {@link NEAR} bytes to the register, group by group. */
function foldByTables(): number[] {
  const loadByte = (index: number): number[] =>
    index < 4
      ? wasm.get(REGISTER).concat(wasm.i32(8 * index), wasm.shiftRight, wasm.i32(0xff), wasm.and)
      : wasm.get(FROM).concat(wasm.load8(index));
  // The group's first bytes come last, because they have to wait for the group before.
  const lookups = Array.from({ length: STEP }, (_, table) =>
    loadByte(STEP - 1 - table).concat(wasm.i32(2), wasm.shiftLeft, wasm.load32(1024 * table), wasm.xor),
  );
  return repeatUntil(FROM, wasm.i32(NEAR_REST + NEAR), [
    wasm.get(REGISTER).concat(wasm.get(FROM), wasm.load32(0), wasm.xor, wasm.set(REGISTER)),
    wasm.i32(0).concat(lookups.flat(), wasm.set(REGISTER)),
    advance(FROM, STEP),
  ]);
}
