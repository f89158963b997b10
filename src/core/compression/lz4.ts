import { plainBytes } from "../wire/index.ts";
import { type CompressionCodec, completeCodec, type Inflated } from "./codec.ts";
import { largestLz4Block, readLz4Block, writeLz4Block } from "./lz4-block.ts";
import { LZ4_MAGIC, readLz4Header } from "./lz4-header.ts";
import { corrupt, inflateInto, type Output } from "./output.ts";
import { compileLazily } from "./wasm/fast-blocks.ts";
import { buildLz4Reader, buildLz4Writer } from "./wasm/lz4-code.ts";
import { readUint32LE, viewWords } from "./words.ts";
import { xxhash32 } from "./xxhash32.ts";

const BLOCK_SIZE_ID = 4;
/** This bit in a block's size means that the block isn't compressed. */
const STORED = 0x8000_0000;
/** Estimated ratio between output and input. */
const USUAL_RATIO = 4;

const getFastBlocks = compileLazily(buildLz4Reader, buildLz4Writer);

/**
 * Reads and writes lz4 frames. In magic 0, the header's checksum also covers the frame's magic number. That is wrong,
 * so readers ignore it.
 * @source Kafka 4.4.0, `Lz4BlockInputStream`; the format description of lz4 frames
 */
export const lz4: CompressionCodec = completeCodec({
  inflate(bytes, { maxBytes, magic = 2, keep }) {
    let remarks: Remarks | undefined;
    const readFrame = (output: Output): void => {
      remarks = read(plainBytes(bytes), output, magic);
    };
    const inflated = inflateInto(maxBytes, bytes.length * USUAL_RATIO, readFrame, getFastBlocks()?.scratch, keep);
    return { bytes: inflated.bytes, error: inflated.error, wrongChecksum: remarks?.wrongChecksum, flaw: remarks?.flaw };
  },
  deflateTransient: (bytes) => write(plainBytes(bytes)),
});

type Remarks = Pick<Inflated, "wrongChecksum" | "flaw">;

function read(bytes: Uint8Array, output: Output, magic: number): Remarks | undefined {
  const { flags, maxBlock, end } = readLz4Header(bytes, magic);
  let at = end;
  const take = (size: number, what: string): number => {
    if (size > bytes.length - at)
      throw corrupt(`lz4: expected ${size} bytes for ${what}, got ${bytes.length - at}`, at);
    at += size;
    return at - size;
  };
  const checksumSize = flags.contentChecksum ? 4 : 0;
  /** The first block without content. Kafka takes a stored one for the end mark. */
  let emptyBlock: { at: number; outputLength: number; stored: boolean } | undefined;
  for (;;) {
    const word = readUint32LE(bytes, take(4, "a block's size"));
    if (word === 0 || (word === STORED && bytes.length - at <= checksumSize)) break;
    const outputLength = output.length;
    const stored = word >= STORED;
    const size = stored ? word - STORED : word;
    if (size > maxBlock) throw corrupt(`lz4: expected a block of at most ${maxBlock} bytes, got ${size}`, at - 4);
    const start = take(size, "a block");
    const block = bytes.subarray(start, start + size);
    if (flags.blockChecksum && readUint32LE(bytes, take(4, "a block's checksum")) !== xxhash32(block))
      throw corrupt("lz4: wrong checksum of a block", start);
    if (stored) output.push(block);
    else if (!getFastBlocks()?.read(block, maxBlock, output))
      readLz4Block(bytes, viewWords(bytes), start, start + size, maxBlock, output);
    if (output.length === outputLength) emptyBlock ??= { at: start - 4, outputLength, stored };
  }
  if (emptyBlock && emptyBlock.outputLength < output.length) {
    // Kafka sometimes gets past an empty compressed block, depending on where it is in the record.
    const stops = emptyBlock.stored ? "stops" : "can stop";
    return { flaw: corrupt(`lz4: Kafka ${stops} at an empty block, but more data follows it`, emptyBlock.at) };
  }
  if (!flags.contentChecksum) return undefined;
  if (bytes.length - at < checksumSize)
    return { flaw: corrupt(`lz4: expected 4 bytes for the content checksum, got ${bytes.length - at}`, at) };
  const computed = xxhash32(output.bytes.subarray(0, output.length));
  const stored = readUint32LE(bytes, at);
  return stored === computed ? undefined : { wrongChecksum: { stored, computed } };
}

function write(bytes: Uint8Array): Uint8Array {
  const blockSize = 2 ** (8 + 2 * BLOCK_SIZE_ID);
  const blocks = Math.ceil(bytes.length / blockSize);
  const room = 11 + bytes.length + blocks * (4 + largestLz4Block(blockSize) - blockSize);
  const fast = getFastBlocks();
  const out = fast && room <= fast.scratch.length ? fast.scratch : new Uint8Array(room);
  const view = out === fast?.scratch ? fast.scratchView : viewWords(out);
  view.setUint32(0, LZ4_MAGIC, true);
  out[4] = 0x60;
  out[5] = BLOCK_SIZE_ID << 4;
  out[6] = xxhash32(out, 4, 6) >> 8;
  let to = 7;
  for (let at = 0; at < bytes.length; at += blockSize) {
    const end = Math.min(at + blockSize, bytes.length);
    const start = to + 4;
    to = fast
      ? fast.write(bytes.subarray(at, end), out, start)
      : writeLz4Block(bytes, viewWords(bytes), at, end, out, view, start);
    const isStored = to - start >= end - at;
    if (isStored) {
      out.set(bytes.subarray(at, end), start);
      to = start + end - at;
    }
    view.setUint32(start - 4, to - start + (isStored ? STORED : 0), true);
  }
  view.setUint32(to, 0, true);
  return out.subarray(0, to + 4);
}
