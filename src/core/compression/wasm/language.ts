import { OPCODES, wasm } from "../../wire/index.ts";

/**
 * A WebAssembly expression or statement. All numbers are unsigned and have 32 bits. A TypeScript function that returns
 * code is a macro: an argument is evaluated wherever the macro uses it.
 * @source WebAssembly core specification 2.0, chapter "Binary Format"
 */
export type Code = readonly number[];
/** An expression or a constant. */
export type Word = Code | number;

type Unary = (value: Word) => Code;
type Binary = (left: Word, right: Word) => Code;

function instruction(opcode: Code): (...operands: Word[]) => Code {
  return (...operands) =>
    block(operands.map((value) => (typeof value === "number" ? wasm.i32(value | 0) : value))).concat(opcode);
}

/** `left + right` */
export const add: Binary = instruction(wasm.add);
/** `left - right` */
export const subtract: Binary = instruction([0x6b]);
/** `left * right` */
export const multiply: Binary = instruction(OPCODES.multiply);
/** `left & right` */
export const and: Binary = instruction(wasm.and);
/** `left | right` */
export const or: Binary = instruction(OPCODES.or);
/** `left ^ right` */
export const xor: Binary = instruction(wasm.xor);
/** `left << right` */
export const shiftLeft: Binary = instruction(wasm.shiftLeft);
/** `left >>> right` */
export const shiftRight: Binary = instruction(wasm.shiftRight);
/** Returns the index of the lowest bit that is set. */
export const countTrailingZeros: Unary = instruction([0x68]);
/** `left === right` */
export const equal: Binary = instruction([0x46]);
/** `left < right` */
export const less: Binary = instruction(wasm.lessThan);
/** `left > right` */
export const greater: Binary = instruction([0x4b]);
/** `left <= right` */
export const atMost: Binary = instruction([0x4d]);
/** `left >= right` */
export const atLeast: Binary = instruction([0x4f]);
/** Loads 8 bits from an address. */
export const load8: Unary = instruction(wasm.load8(0));
/** Loads 16 bits from an address. */
export const load16: Unary = instruction([0x2f, 0, 0]);
/** Loads 32 bits from an address. */
export const load32: Unary = instruction(wasm.load32(0));
/** Loads 128 bits from an address. */
export const load128: Unary = instruction(wasm.load128(0));
/** Takes an address and a value, and stores 8 bits. */
export const store8: Binary = instruction([0x3a, 0, 0]);
/** Takes an address and a value, and stores 16 bits. */
export const store16: Binary = instruction([0x3b, 0, 0]);
/** Takes an address and a value, and stores 32 bits. */
export const store32: Binary = instruction(wasm.store32(0));
/** Takes an address and a value, and stores 128 bits. */
export const store128: Binary = instruction(wasm.store128(0));
/** Compares two groups of 16 bytes, and sets a bit for each equal byte. */
export const markEqualBytes: Binary = instruction([...OPCODES.bytesEqual, ...OPCODES.bitmask]);
/** Sets a range of memory to one byte. */
export const fill: (address: Word, byte: Word, size: Word) => Code = instruction(OPCODES.fillMemory);
/** Ends the function. */
export const RETURN: Code = [0x0f];
const ELSE: Code = [0x05];

/** Returns the parameter or local variable with this index, which must be less than 128. */
export const variable: (index: number) => Code = wasm.get;

/** Assigns a value to a {@link variable}. */
export function set([, index]: Code, value: Word): Code {
  return instruction(wasm.set(index!))(value);
}

/** `target += amount` */
export function advance(target: Code, amount: Word): Code {
  return set(target, add(target, amount));
}

/** `condition ? ifTrue : ifFalse`, without a branch. Both sides are evaluated. */
export function choose(condition: Code, ifTrue: Word, ifFalse: Word): Code {
  return instruction([0x1b])(ifTrue, ifFalse, condition);
}

/** Returns the smaller value. */
export function min(left: Word, right: Word): Code {
  return choose(less(left, right), left, right);
}

/** Runs statements in order. */
export function block(statements: Code[]): Code {
  return statements.reduce((code, statement) => code.concat(statement), []);
}

/** `if (condition) body else otherwise` */
export function when(condition: Code, body: Code[], otherwise: Code[] = []): Code {
  return condition.concat(wasm.when(block([...body, ELSE, ...otherwise])));
}

/** `do body while (condition)` */
export function doWhile(body: Code[], condition: Code): Code {
  return wasm.loopWhile(block([...body, condition]));
}

/** `while (condition) body` */
export function loopWhile(condition: Code, body: Code[]): Code {
  return when(condition, [doWhile(body, condition)]);
}

/**
 * Tests places until one fits, and then runs `found`. That is outside of the loop, so the loop keeps its variables in registers.
 * @param test ends with whether the place fits
 * @param step moves on, and ends with whether there is another place
 */
export function searchUntil(test: Code[], step: Code[], found: Code[]): Code {
  const [startBlock, endBlock, leave, leaveIf] = [[0x02, 0x40], [0x0b], [0x0c, 1], [0x0d, 1]];
  const loop = wasm.loopWhile(block([...test, leaveIf, ...step]));
  return block([startBlock, startBlock, loop, leave, endBlock, ...found, endBlock]);
}
