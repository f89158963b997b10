import { constants, deflateRawSync } from "node:zlib";
import { type CompressionType, codecOf } from "../../core/compression/index.ts";
import { crc32, joinBytes, Writer } from "../../core/wire/index.ts";
import { X } from "./blanked-frame.ts";

type Compressed = Exclude<CompressionType, "none">;

/** Compressed data that can be made longer: any number of empty blocks may come between its head and its tail. */
interface Stretchable {
  head: Uint8Array;
  /** Two empty blocks. The second is one byte longer. */
  empty: [number[], number[]];
  tail: Uint8Array;
}

const GZIP_HEADER = Uint8Array.of(0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 255);
/** The magic number, no flags, and a window of 128 KiB. */
const ZSTD_HEADER = Uint8Array.of(0x28, 0xb5, 0x2f, 0xfd, 0, 0x38);
const ZSTD_MAX_BLOCK = 1 << 17;
/** A run of x is worth a block of its own from this length on. */
const SHORTEST_RUN = 8;

/**
 * Compresses overwritten records to the size that the real ones had. They would otherwise shrink to almost nothing, and
 * every size in the capture would be wrong. If they don't fit exactly, the result is longer.
 */
export function recompressed(compression: Compressed, bytes: Uint8Array, size: number): Uint8Array {
  if (compression === "snappy") return snappy(bytes, size);
  const { head, empty, tail } = { gzip, lz4, zstd }[compression](bytes);
  const [short, long] = empty;
  const room = Math.max(size - head.length - tail.length, 0);
  const count = Math.ceil(room / long.length);
  const longOnes = Math.max(room - count * short.length, 0);
  const repeated = (block: number[], times: number): Uint8Array =>
    Buffer.alloc(times * block.length, Buffer.from(block));
  return joinBytes([head, repeated(long, longOnes), repeated(short, count - longOnes), tail]);
}

/** @source RFC 1951, 3.2.4 and 3.2.6; RFC 1952 */
function gzip(bytes: Uint8Array): Stretchable {
  // The last block is empty and has fixed codes. The checksum and the size follow.
  const tail = Buffer.of(3, 0, 0, 0, 0, 0, 0, 0, 0, 0);
  tail.writeUInt32LE(crc32(bytes), 2);
  tail.writeUInt32LE(bytes.length, 6);
  return {
    head: joinBytes([GZIP_HEADER, deflateRawSync(bytes, { finishFlush: constants.Z_SYNC_FLUSH })]),
    empty: [
      [0, 0, 0, 0xff, 0xff],
      [2, 0, 0, 0, 0xff, 0xff],
    ],
    tail,
  };
}

/** @source the format description of lz4 frames */
function lz4(bytes: Uint8Array): Stretchable {
  const frame = codecOf("lz4")!.deflate(bytes);
  return {
    head: frame.subarray(0, -4),
    empty: [
      [0, 0, 0, 0x80],
      [1, 0, 0, 0, 0],
    ],
    tail: frame.subarray(-4),
  };
}

/** The empty blocks are in a frame of their own, or after the runs. @source RFC 8878, 3.1.1.2 */
function zstd(bytes: Uint8Array): Stretchable {
  const compressed = joinBytes([codecOf("zstd")!.deflate(bytes), ZSTD_HEADER]);
  const runs = zstdRuns(bytes);
  return {
    head: compressed.length < runs.length ? compressed : runs,
    empty: [
      [0, 0, 0],
      [2, 0, 0, X],
    ],
    tail: Uint8Array.of(1, 0, 0),
  };
}

/** Begins a frame with blocks that are raw or repeat an x. That can be smaller, because it needs no second frame. */
function zstdRuns(bytes: Uint8Array): Uint8Array {
  const writer = new Writer();
  const addBlocks = (start: number, end: number, isRun: boolean): void => {
    for (let at = start; at < end; at += ZSTD_MAX_BLOCK) {
      const size = Math.min(end - at, ZSTD_MAX_BLOCK);
      const header = size * 8 + (isRun ? 2 : 0);
      writer.raw(Uint8Array.of(header, header >> 8, header >> 16));
      writer.raw(bytes.subarray(at, at + (isRun ? 1 : size)));
    }
  };
  writer.raw(ZSTD_HEADER);
  let written = 0;
  for (let start = 0, end = 0; start < bytes.length; start = ++end) {
    while (bytes[end] === X) end++;
    if (end - start < SHORTEST_RUN) continue;
    addBlocks(written, start, false);
    addBlocks(start, end, true);
    written = end;
  }
  addBlocks(written, bytes.length, false);
  return writer.finish();
}

/**
 * Writes one raw block. Snappy has nothing empty, so the last bytes become literals of one byte. Each takes 2 to 6
 * bytes, depending on how its length is written.
 * @source the format description of snappy, 2.1
 */
function snappy(bytes: Uint8Array, size: number): Uint8Array {
  const shortest = snappyBlock(bytes, bytes.length);
  if (shortest.length >= size) return shortest;
  const count = Math.min(Math.ceil((size - shortest.length) / 4), bytes.length);
  const head = snappyBlock(bytes, bytes.length - count);
  let room = Math.max(size - head.length - 2 * count, 0);
  const literals = new Uint8Array(2 * count + Math.min(room, 4 * count));
  for (let at = 0, i = bytes.length - count; i < bytes.length; i++) {
    // The bytes of the length stay 0, which means one byte.
    const lengthBytes = Math.min(room, 4);
    room -= lengthBytes;
    literals[at] = lengthBytes === 0 ? 0 : (59 + lengthBytes) << 2;
    literals[at + 1 + lengthBytes] = bytes[i]!;
    at += 2 + lengthBytes;
  }
  return joinBytes([head, literals]);
}

/** Begins a raw block of all bytes, and compresses those before `end`. It joins the blocks of the xerial framing. */
function snappyBlock(bytes: Uint8Array, end: number): Uint8Array {
  const framed = Buffer.from(codecOf("snappy")!.deflate(bytes.subarray(0, end)));
  const writer = new Writer(framed.length);
  writer.unsignedVarint(bytes.length);
  for (let at = 16; at < framed.length; at += 4 + framed.readInt32BE(at)) {
    const block = framed.subarray(at + 4, at + 4 + framed.readInt32BE(at));
    writer.raw(block.subarray(block.findIndex((byte) => byte < 0x80) + 1));
  }
  return writer.finish();
}
