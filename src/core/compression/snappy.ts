import { int32At, plainBytes } from "../wire/index.ts";
import { type CompressionCodec, completeCodec } from "./codec.ts";
import { corrupt, inflateInto, type Output } from "./output.ts";
import { largestSnappyBlock, readSnappyBlock, writeSnappyBlock } from "./snappy-block.ts";
import { compileLazily } from "./wasm/fast-blocks.ts";
import { buildSnappyReader, buildSnappyWriter } from "./wasm/snappy-code.ts";
import { viewWords } from "./words.ts";

/** Start of the xerial framing. Two int32 versions follow. */
const MAGIC = [0x82, 0x53, 0x4e, 0x41, 0x50, 0x50, 0x59, 0x00];
/** Start of the official stream format. No raw block starts like this. */
const STREAM_MAGIC = [0xff, 0x06, 0x00, 0x00, 0x73, 0x4e, 0x61, 0x50, 0x70, 0x59];
const HEADER_SIZE = 16;
/** Number of bytes in a block, as in Kafka's own writer. */
const BLOCK_SIZE = 32 * 1024;
/** Estimated ratio between output and input. */
const USUAL_RATIO = 4;

const getFastBlocks = compileLazily(buildSnappyReader, buildSnappyWriter);

/**
 * Reads and writes snappy in the framing of xerial's snappy-java: a 16-byte header, then blocks that each start with an
 * int32 size. It also reads a raw block without framing, which some clients write.
 * @source Kafka 4.4.0, `SnappyCompression`; snappy-java, `SnappyInputStream`
 */
export const snappy: CompressionCodec = completeCodec({
  inflate: (bytes, { maxBytes, keep }) =>
    inflateInto(
      maxBytes,
      bytes.length * USUAL_RATIO,
      (output) => read(plainBytes(bytes), output),
      getFastBlocks()?.scratch,
      keep,
    ),
  deflateTransient: (bytes) => write(plainBytes(bytes)),
});

function read(bytes: Uint8Array, output: Output): void {
  const readBlock = (start: number, end: number): void => {
    if (!getFastBlocks()?.read(bytes.subarray(start, end), output.left, output))
      readSnappyBlock(bytes, viewWords(bytes), start, end, output);
  };
  if (STREAM_MAGIC.every((byte, i) => bytes[i] === byte))
    throw corrupt("snappy: expected Java's framing or a raw block, got the official stream format", 0);
  if (!isXerial(bytes, 0)) return readBlock(0, bytes.length);
  let at = 0;
  // Kafka ignores a rest that is too short for a block size.
  while (at + 4 <= bytes.length) {
    // If streams follow each other, each has its own header.
    if (isXerial(bytes, at)) {
      at += HEADER_SIZE;
      if (at > bytes.length) throw corrupt("snappy: truncated header", bytes.length);
      continue;
    }
    const size = int32At(bytes, at);
    at += 4;
    if (size < 0 || size > bytes.length - at)
      throw corrupt(`snappy: expected a block of ${size} bytes, got ${bytes.length - at}`, at - 4);
    readBlock(at, at + size);
    at += size;
  }
}

function isXerial(bytes: Uint8Array, at: number): boolean {
  return MAGIC.every((byte, i) => bytes[at + i] === byte);
}

function write(bytes: Uint8Array): Uint8Array {
  const blocks = Math.ceil(bytes.length / BLOCK_SIZE);
  const largest = largestSnappyBlock(Math.min(bytes.length, BLOCK_SIZE));
  const room = HEADER_SIZE + blocks * (4 + largest);
  const fast = getFastBlocks();
  const out = fast && room <= fast.scratch.length ? fast.scratch : new Uint8Array(room);
  const view = out === fast?.scratch ? fast.scratchView : viewWords(out);
  out.set(MAGIC);
  view.setInt32(8, 1);
  view.setInt32(12, 1);
  let to = HEADER_SIZE;
  for (let at = 0; at < bytes.length; at += BLOCK_SIZE) {
    const end = Math.min(at + BLOCK_SIZE, bytes.length);
    const start = to + 4;
    to = fast
      ? fast.write(bytes.subarray(at, end), out, start)
      : writeSnappyBlock(bytes, viewWords(bytes), at, end, out, view, start);
    view.setInt32(start - 4, to - start);
  }
  return out.subarray(0, to);
}
