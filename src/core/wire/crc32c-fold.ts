import { instantiate, type WasmFunction, wasm } from "./wasm-code.ts";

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
/** Number of bytes that are copied to the memory at once. */
const CHUNK = PAGE;
const FAR = FOLD_DISTANCES.far[2];
const NEAR = FOLD_DISTANCES.near[4];
/** The folded bytes come after the chunk and a gap of zeros, so anything that reaches back before them reads zeros. */
const FOLDED = CHUNK + STEP + FAR;
const PAGES = Math.ceil((FOLDED + CHUNK + FAR + STEP) / PAGE);

interface FoldModule {
  memory: { buffer: ArrayBuffer };
  foldFar(start: number, size: number): void;
  foldNear(start: number, size: number): void;
}

/** Returns the CRC register after some bytes, given the register before them. */
export type Crc = (crc: number, bytes: Uint8Array, at: number, end: number) => number;

/**
 * Compiles a CRC-32C function to WebAssembly with SIMD, for long inputs.
 * @param rest computes the CRC of the remaining bytes
 * @returns undefined if there is no WebAssembly, or if a content security policy forbids it
 */
export function foldingCrc32c(rest: Crc): Crc | undefined {
  const functions = [fold("foldFar", FOLD_DISTANCES.far), fold("foldNear", FOLD_DISTANCES.near)];
  const module = instantiate<FoldModule>(PAGES, functions);
  if (!module) return undefined;
  const memory = new Uint8Array(module.memory.buffer);
  const foldChunk = (crc: number, size: number): number => {
    for (let i = 0; i < 4; i++) memory[i]! ^= crc >>> (8 * i);
    let start = 0;
    if (size >= 2 * FAR) {
      start = (size - FAR) & -STEP;
      module.foldFar(0, start);
    }
    const near = (size - start - NEAR) & -STEP;
    module.foldNear(start, near);
    return rest(0, memory, start + near, size);
  };
  return (crc, bytes, at, end) => {
    let folded = crc;
    let from = at;
    for (; end - from >= 2 * NEAR; from += Math.min(CHUNK, end - from)) {
      const chunk = bytes.subarray(from, Math.min(end, from + CHUNK));
      memory.set(chunk);
      folded = foldChunk(folded, chunk.length);
    }
    return rest(folded, bytes, from, end);
  };
}

/**
 * Folds `size` bytes from `start`, a multiple of {@link STEP}, onto the bytes after them. First it computes each group
 * of 16 bytes and stores it elsewhere, because later groups read it. Then it updates the bytes after them in place.
 */
function fold(name: string, distances: readonly number[]): WasmFunction {
  const start = 0;
  const size = 1;
  const at = 2;
  const reach = distances.at(-1)!;
  const pass = (isAside: boolean, end: number[]): number[] =>
    wasm.loopWhile([
      ...wasm.get(isAside ? at : start),
      ...[...wasm.get(start), ...wasm.load128(0)],
      ...distances.flatMap((back) => [...wasm.get(at), ...wasm.load128(FOLDED - back), ...wasm.xor128]),
      ...wasm.store128(isAside ? FOLDED : 0),
      ...[...wasm.get(start), ...wasm.i32(STEP), ...wasm.add, ...wasm.set(start)],
      ...[...wasm.get(at), ...wasm.i32(STEP), ...wasm.add, ...wasm.set(at)],
      ...[...wasm.get(at), ...end, ...wasm.lessThan],
    ]);
  const behind = [...wasm.get(size), ...wasm.i32(reach), ...wasm.add];
  const zeros = [...wasm.get(at), ...wasm.i32(FOLDED), ...wasm.add, ...wasm.i32(0), ...wasm.i32(reach + STEP)];
  const body = [...pass(true, wasm.get(size)), ...zeros, ...wasm.fillMemory, ...pass(false, behind)];
  return { name, parameters: 2, locals: 1, body };
}
