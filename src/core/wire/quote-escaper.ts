import { instantiate, OPCODES, type WasmFunction, wasm } from "./wasm-code.ts";

const SPACE = 0x20;
const QUOTE = 0x22;
const BACKSLASH = 0x5c;
/** A vector has 16 bytes. Escaping can double the text, so each half is escaped separately. */
const STEP = 16;
const HALF = 8;
/** Places in the memory. The results are two int32: the size of the output, and whether a byte was refused. */
const RESULTS = 0;
const SHUFFLES = 0x1000;
const REPEATED = 0x2000;
const INPUT = 0x3000;
const OUTPUT = 0x7800;

interface EscapeModule {
  memory: { buffer: ArrayBuffer };
  escape(size: number): void;
}

/**
 * Puts a backslash before each quote and backslash of 1 to 16,384 bytes. The result is valid until the next call.
 * It is undefined if the text has a control character or a refused byte.
 */
export type QuoteEscaper = (text: Uint8Array) => Uint8Array | undefined;

/**
 * Compiles an escaper to WebAssembly with SIMD. Without WebAssembly, it refuses all text.
 * @param refusedBytes 0x7f or higher
 */
export function quoteEscaper(refusedBytes: readonly number[]): QuoteEscaper {
  const module = instantiate<EscapeModule>(1, [escapeFunction(refusedBytes)]);
  if (!module) return () => undefined;
  const { buffer } = module.memory;
  const memory = new Uint8Array(buffer);
  const results = new DataView(buffer, RESULTS);
  writeShuffles(memory);
  for (let byte = 0; byte < 256; byte++) memory.fill(byte, REPEATED + 16 * byte, REPEATED + 16 * (byte + 1));
  return (text) => {
    memory.set(text, INPUT);
    module.escape(text.length);
    if (results.getInt32(4, true) !== 0) return undefined;
    const padding = -text.length & (STEP - 1);
    return new Uint8Array(buffer, OUTPUT, results.getInt32(0, true) - padding);
  };
}

/** For each mask of bytes to escape, writes the indices that leave a gap before these bytes. */
function writeShuffles(memory: Uint8Array): void {
  for (let mask = 0; mask < 256; mask++) {
    let at = SHUFFLES + 16 * mask;
    for (let i = 0; i < HALF; i++) {
      if (mask & (1 << i)) memory[at++] = 0xff;
      memory[at++] = i;
    }
  }
}

function escapeFunction(refusedBytes: readonly number[]): WasmFunction {
  const size = 0;
  const from = 1;
  const to = 2;
  const mask = 3;
  const half = 4;
  const refused = 5;
  const { get, set, i32, add } = wasm;
  // A byte 16 times. V8 loads that from memory faster than it builds a constant.
  const bytes128 = (byte: number): number[] => [i32(0), wasm.load128(REPEATED + 16 * byte)].flat();
  const textAt = (offset: number): number[] => [get(from), wasm.load128(INPUT + offset)].flat();
  const text = textAt(0);
  const equals = (byte: number): number[] => [text, bytes128(byte), OPCODES.bytesEqual].flat();
  const check = [
    [text, bytes128(SPACE), OPCODES.bytesLessThan],
    ...refusedBytes.map((byte) => [equals(byte), OPCODES.or128]),
    [OPCODES.bitmask, get(refused), OPCODES.or, set(refused)],
  ];
  // Gaps are zeros. With an xor before and after the shuffle, they become backslashes.
  const flip = [bytes128(BACKSLASH), wasm.xor128].flat();
  const copy = [0, HALF].flatMap((offset) => [
    [get(mask), i32(offset), wasm.shiftRight, i32(0xff), wasm.and, set(half)],
    [get(to), textAt(offset), flip, get(half), i32(16), OPCODES.multiply, wasm.load128(SHUFFLES)],
    [OPCODES.swizzle, flip, wasm.store128(OUTPUT)],
    [get(to), get(half), OPCODES.countBits, i32(HALF), add, add, set(to)],
  ]);
  const step = [
    // After adding 1, only printable ASCII is 0x21 or more as an int8.
    [
      text,
      bytes128(1),
      OPCODES.bytesAdd,
      bytes128(SPACE + 1),
      OPCODES.int8sLessThan,
      OPCODES.bitmask,
      wasm.when(check.flat(2)),
    ],
    [equals(QUOTE), equals(BACKSLASH), OPCODES.or128, OPCODES.bitmask, set(mask)],
    ...copy,
    [get(from), i32(STEP), add, set(from), get(from), get(size), wasm.lessThan],
  ];
  const body = [
    // The last step reads beyond the text.
    [get(size), bytes128(SPACE), wasm.store128(INPUT)],
    [wasm.loopWhile(step.flat(2))],
    [i32(RESULTS), get(to), wasm.store32(0)],
    [i32(RESULTS + 4), get(refused), wasm.store32(0)],
  ];
  return { name: "escape", parameters: 1, locals: 5, body: body.flat(2) };
}
