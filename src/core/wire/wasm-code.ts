const ANY_ALIGNMENT = 0;
const NO_RESULT = 0x40;
const END = 0x0b;
const I32 = 0x7f;
const TYPES = 1;
const IMPORTS = 2;
const FUNCTIONS = 3;
const EXPORTS = 7;
const CODE = 10;

/**
 * Writes WebAssembly's binary format, as far as kwire needs it: instructions, and a module with functions.
 * @source WebAssembly core specification 2.0, chapter "Binary Format"
 */
export const wasm = {
  get: (local: number): number[] => [0x20, ...unsigned(local)],
  set: (local: number): number[] => [0x21, ...unsigned(local)],
  i32: (value: number): number[] => [0x41, ...signed(value)],
  add: [0x6a],
  lessThan: [0x49],
  xor: [0x73],
  and: [0x71],
  shiftLeft: [0x74],
  shiftRight: [0x76],
  load8: (offset: number): number[] => [0x2d, ANY_ALIGNMENT, ...unsigned(offset)],
  load32: (offset: number): number[] => [0x28, ANY_ALIGNMENT, ...unsigned(offset)],
  store32: (offset: number): number[] => [0x36, ANY_ALIGNMENT, ...unsigned(offset)],
  /** Loads 16 bytes from the address on the stack plus `offset`. */
  load128: (offset: number): number[] => [0xfd, 0x00, ANY_ALIGNMENT, ...unsigned(offset)],
  store128: (offset: number): number[] => [0xfd, 0x0b, ANY_ALIGNMENT, ...unsigned(offset)],
  xor128: [0xfd, 0x51],
  /** Runs a body if the number on the stack isn't 0. */
  when: (body: readonly number[]): number[] => [0x04, NO_RESULT, ...body, END],
  /** Repeats a body as long as it leaves a number other than 0 on the stack. */
  loopWhile: (body: readonly number[]): number[] => [0x03, NO_RESULT, ...body, 0x0d, 0x00, END],
} as const;

/** More instructions. They are apart because the CRC, which many bundles have, doesn't need them. */
export const OPCODES = {
  or: [0x72],
  multiply: [0x6c],
  /** Pops an address, a byte and a size from the stack, and fills memory with the byte. */
  fillMemory: [0xfc, 0x0b, 0x00],
  bytesEqual: [0xfd, 0x23],
  /** Turns the results of comparing 16 bytes into 16 bits. */
  bitmask: [0xfd, 0x64],
  countBits: [0x69],
  or128: [0xfd, 0x50],
  bytesLessThan: [0xfd, 0x26],
  int8sLessThan: [0xfd, 0x25],
  bytesAdd: [0xfd, 0x6e],
  /** Picks bytes by 16 indices. An index above 15 gives 0. */
  swizzle: [0xfd, 0x0e],
} as const;

/**
 * A function with i32 parameters and no result. Its locals are also i32, and their indices come after the parameters.
 */
export interface WasmFunction {
  name: string;
  parameters: number;
  locals: number;
  body: readonly number[];
}

interface WasmRuntime {
  Module: new (bytes: Uint8Array) => object;
  Instance: new (module: object, imports: object) => { exports: unknown };
  Memory: new (pages: { initial: number; maximum: number }) => { buffer: ArrayBuffer };
}

const getRuntime = (): WasmRuntime => (globalThis as unknown as { WebAssembly: WasmRuntime }).WebAssembly;

/** Returns memory of this number of pages, which never grows; undefined if there is no WebAssembly. */
export function createMemory(pages: number): { buffer: ArrayBuffer } | undefined {
  try {
    return new (getRuntime().Memory)({ initial: pages, maximum: pages });
  } catch {
    return undefined;
  }
}

/**
 * Compiles functions, and returns them together with a `memory` of this number of pages.
 * @returns undefined if there is no WebAssembly, or if a content security policy forbids it
 */
export function instantiate<Exports>(
  pages: number,
  functions: readonly WasmFunction[],
  memory: object | undefined = createMemory(pages),
): Exports | undefined {
  try {
    const { Instance, Module } = getRuntime();
    return new Instance(new Module(wasmModule(pages, functions)), { kwire: { memory } }).exports as Exports;
  } catch {
    return undefined;
  }
}

function wasmModule(pages: number, functions: readonly WasmFunction[]): Uint8Array<ArrayBuffer> {
  const types = functions.map(({ parameters }) => [0x60, parameters, ...Array(parameters).fill(I32), 0]);
  const exported = functions.map(({ name }, i) => [...text(name), 0x00, i]);
  const code = functions.map(({ locals, body }) => sized([0x01, locals, I32, ...body, END]));
  return Uint8Array.from([
    ...[0x00, 0x61, 0x73, 0x6d, 0x01, 0x00, 0x00, 0x00],
    ...section(TYPES, types),
    ...section(IMPORTS, [[...text("kwire"), ...text("memory"), 0x02, 0x01, ...unsigned(pages), ...unsigned(pages)]]),
    ...section(
      FUNCTIONS,
      functions.map((_, i) => [i]),
    ),
    ...section(EXPORTS, [[...text("memory"), 0x02, 0x00], ...exported]),
    ...section(CODE, code),
  ]);
}

function section(id: number, items: readonly (readonly number[])[]): number[] {
  return [id, ...sized([...unsigned(items.length), ...items.flat()])];
}

function sized(bytes: readonly number[]): number[] {
  return [...unsigned(bytes.length), ...bytes];
}

function text(name: string): number[] {
  return sized(Array.from(name, (character) => character.charCodeAt(0)));
}

/** Unsigned LEB128. */
function unsigned(value: number): number[] {
  return value < 0x80 ? [value] : [(value & 0x7f) | 0x80, ...unsigned(value >>> 7)];
}

/** Signed LEB128. */
function signed(value: number): number[] {
  return value >= -0x40 && value < 0x40 ? [value & 0x7f] : [(value & 0x7f) | 0x80, ...signed(value >> 7)];
}
