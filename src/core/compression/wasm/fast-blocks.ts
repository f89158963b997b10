import { instantiate } from "../../wire/index.ts";
import type { Output } from "../output.ts";
import { CAPACITY, defineFunction, INPUT, OUTPUT, PAGES, RESULT } from "./block-code.ts";
import type { Code } from "./language.ts";

type BlockFunction = (end: number, to: number, limit: number) => void;

interface BlockModule {
  memory: { buffer: ArrayBuffer };
  read: BlockFunction;
  write: BlockFunction;
}

/** Reads and writes the blocks of one format in WebAssembly. Its memory never grows. */
export interface FastBlocks {
  /** Memory that every call reuses. Output that is collected here needs no copy for each block. */
  scratch: Uint8Array;
  scratchView: DataView;
  /**
   * Decompresses a block to at most `maxBytes`.
   * @returns false if the block is invalid or too large. It then adds no output, and the plain code takes over.
   */
  read(block: Uint8Array, maxBytes: number, output: Output): boolean;
  /** Compresses at most 64 KiB to position `to` of `out`, which must have room. Returns the end of the block. */
  write(bytes: Uint8Array, out: Uint8Array, to: number): number;
}

/** Returns a function that compiles at its first call. That function returns undefined if WebAssembly is forbidden. */
export function compileLazily(buildReader: () => Code[], buildWriter: () => Code[]): () => FastBlocks | undefined {
  let compiled: { blocks: FastBlocks | undefined } | undefined;
  return () => {
    compiled ??= { blocks: compile(buildReader(), buildWriter()) };
    return compiled.blocks;
  };
}

function compile(reader: Code[], writer: Code[]): FastBlocks | undefined {
  const module = instantiate<BlockModule>(PAGES, [defineFunction("read", reader), defineFunction("write", writer)]);
  if (!module) return undefined;
  const { buffer } = module.memory;
  const input = new Uint8Array(buffer, INPUT, CAPACITY);
  const scratch = new Uint8Array(buffer, OUTPUT, CAPACITY);
  const view = new DataView(buffer);
  /** Returns the end of the output in `scratch`, or a negative number. */
  const run = (convert: BlockFunction, bytes: Uint8Array, to: number, limit: number): number => {
    input.set(bytes);
    convert(INPUT + bytes.length, OUTPUT + to, OUTPUT + limit);
    return view.getInt32(RESULT, true) - OUTPUT;
  };
  return {
    scratch,
    scratchView: new DataView(buffer, OUTPUT, CAPACITY),
    read(block, maxBytes, output) {
      if (block.length > CAPACITY) return false;
      const { isBorrowed, length } = output;
      const to = isBorrowed ? length : 0;
      const room = isBorrowed ? output.capacity - length : CAPACITY;
      const end = run(module.read, block, to, to + Math.min(room, maxBytes, output.left));
      if (end < 0) return false;
      if (isBorrowed) output.length = end;
      else output.push(scratch.subarray(0, end));
      return true;
    },
    write(bytes, out, to) {
      if (out === scratch) return run(module.write, bytes, to, CAPACITY);
      const size = run(module.write, bytes, 0, CAPACITY);
      out.set(scratch.subarray(0, size), to);
      return to + size;
    },
  };
}
