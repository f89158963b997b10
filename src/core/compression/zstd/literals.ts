import { SLACK } from "../copy.ts";
import { corrupt } from "../output.ts";
import type { FrameState } from "./frame-state.ts";
import { MAX_BLOCK } from "./header.ts";
import { type HuffmanTable, readHuffmanStream, readHuffmanTable } from "./huffman.ts";
import { bitsAt, type ZstdInput } from "./input.ts";

/** The sizes of three streams, and a byte for each of the four. */
const SMALLEST_FOUR_STREAMS = 10;
/** Fewer can't be split into four. */
const LEAST_FOR_FOUR_STREAMS = 6;

/** The bytes of a block that aren't copied from earlier ones. */
export interface Literals {
  bytes: Uint8Array;
  view: DataView;
  start: number;
  end: number;
  /** Start of the block's next section in the input. */
  next: number;
}

const decoded = new Uint8Array(MAX_BLOCK + SLACK);
const decodedView = new DataView(decoded.buffer);

/**
 * Reads the literals section of a block. The next call overwrites what it returns.
 * @throws WireError `malformed`
 */
export function readLiterals({ input, maxBlock, huffman }: FrameState, start: number, end: number): Literals {
  const type = bitsAt(input, start, 0, 2);
  const format = bitsAt(input, start, 2, 2);
  const isCompressed = type >= 2;
  // The header has the number of literals, then that of their bytes if they are compressed.
  const width = (isCompressed ? [10, 10, 14, 18] : [5, 12, 5, 20])[format]!;
  const place = width === 5 ? 3 : 4;
  const count = bitsAt(input, start, place, width);
  const size = isCompressed ? bitsAt(input, start, place + width, width) : type === 1 ? 1 : count;
  const content = start + ((place + (isCompressed ? 2 * width : width)) >> 3);
  const next = content + size;
  if (count > maxBlock) throw corrupt(`zstd: expected at most ${maxBlock} literals, got ${count}`, start);
  if (next > end) throw corrupt(`zstd: expected ${next - start} bytes of literals, got ${end - start}`, start);
  if (type === 0) return { bytes: input.bytes, view: input.view, start: content, end: next, next };
  if (type === 1) decoded.fill(input.bytes[content]!, 0, count);
  else {
    const streams = type === 2 ? readHuffmanTable(input, content, next, huffman) : content;
    if (huffman.log === 0) throw corrupt("zstd: no earlier block has a Huffman table to use again", start);
    if (format === 0) readHuffmanStream(input, streams, next, huffman, decoded, 0, count);
    else readFourStreams(input, streams, next, huffman, count);
  }
  return { bytes: decoded, view: decodedView, start: 0, end: count, next };
}

/** Reads literals in four parts. The sizes of the first three streams come first. */
function readFourStreams(input: ZstdInput, start: number, end: number, table: HuffmanTable, count: number): void {
  if (count < LEAST_FOR_FOUR_STREAMS || end - start < SMALLEST_FOUR_STREAMS)
    throw corrupt(`zstd: ${count} literals in ${end - start} bytes are too few for four streams`, start);
  const quarter = (count + 3) >> 2;
  let at = start + 6;
  for (let i = 0; i < 4; i++) {
    const next = i < 3 ? at + input.view.getUint16(start + 2 * i, true) : end;
    if (next > end) throw corrupt(`zstd: expected a stream of ${next - at} bytes, got ${end - at}`, at);
    readHuffmanStream(input, at, next, table, decoded, i * quarter, Math.min((i + 1) * quarter, count));
    at = next;
  }
}
