import { hex32 } from "../../wire/index.ts";
import { corrupt, type Output } from "../output.ts";
import type { FrameState } from "./frame-state.ts";
import { MAX_BLOCK, TruncatedFrameError, type ZstdFrameHeader } from "./header.ts";
import { newHuffmanTable } from "./huffman.ts";
import type { ZstdInput } from "./input.ts";
import { readLiterals } from "./literals.ts";
import { newDescribedTables, readSequences } from "./sequences.ts";
import { Xxhash64 } from "./xxhash64.ts";

const huffman = newHuffmanTable();
const described = newDescribedTables();

/**
 * Inflates the blocks of a frame. After an error the output has the blocks before it.
 * @returns where the frame ends
 * @throws WireError `malformed`; `limit` if the output has no room
 */
export function readFrame(input: ZstdInput, header: ZstdFrameHeader, output: Output): number {
  const { window, contentSize, hasChecksum } = header;
  const start = output.length;
  huffman.log = 0;
  const maxBlock = Math.min(window, MAX_BLOCK);
  const state: FrameState = { input, output, start, maxBlock, huffman, described, tables: [], offsets: [1, 4, 8] };
  let at = header.end;
  for (let isLast = false; !isLast;) {
    expectBytes(input, at, 3);
    const word = input.view.getUint32(at, true) & 0xff_ffff;
    isLast = (word & 1) === 1;
    at += 3;
    // zstd skips a compressed block without content, unless it knows the frame's size. Then it rejects the block.
    const isPassedOver = word >> 1 === 2 && contentSize === undefined;
    if (!isPassedOver) at = readBlock(state, at, (word >> 1) & 3, word >> 3);
  }
  const size = output.length - start;
  if (contentSize !== undefined && size !== contentSize)
    throw corrupt(`zstd: expected a content of ${contentSize} bytes, got ${size}`, at);
  if (!hasChecksum) return at;
  expectBytes(input, at, 4);
  const computed = new Xxhash64().add(output.bytes.subarray(start, output.length)).finish();
  const stored = input.view.getUint32(at, true);
  if (stored !== computed) throw corrupt(`zstd: expected checksum ${hex32(computed)}, got ${hex32(stored)}`, at);
  return at + 4;
}

/**
 * Inflates the content of a block.
 * @param type 0 is stored, 1 is one byte repeated, 2 is compressed
 * @returns where the block ends
 */
export function readBlock(state: FrameState, start: number, type: number, size: number): number {
  const { input, output, maxBlock } = state;
  if (size > maxBlock) throw corrupt(`zstd: expected a block of at most ${maxBlock} bytes, got ${size}`, start);
  const isRepeatedByte = type === 1;
  const end = start + (isRepeatedByte ? 1 : size);
  expectBytes(input, start, end - start);
  if (isRepeatedByte) {
    output.room(size);
    output.bytes.fill(input.bytes[start]!, output.length, output.length + size);
    output.length += size;
  } else if (type === 0) output.push(input.bytes.subarray(start, end));
  else if (type === 2) readSequences(state, readLiterals(state, start, end), end);
  else throw corrupt("zstd: expected a block of type 0, 1 or 2, got 3", start);
  return end;
}

function expectBytes({ end }: ZstdInput, at: number, count: number): void {
  if (at + count > end) throw new TruncatedFrameError(count, end - at, at);
}
