import { corrupt } from "./output.ts";
import { readUint32LE } from "./words.ts";
import { xxhash32 } from "./xxhash32.ts";

/** The first four bytes of an lz4 frame, as a little-endian number. */
export const LZ4_MAGIC = 0x184d2204;
const BLOCK_SIZE_IDS = [4, 5, 6, 7];

interface Flags {
  blockChecksum: boolean;
  contentSize: boolean;
  contentChecksum: boolean;
}

/**
 * Reads the header of an lz4 frame, with Kafka's checks for records of this magic.
 * @throws WireError at the byte that Kafka refuses, or at the end of the bytes if the header is truncated
 */
export function readLz4Header(bytes: Uint8Array, magic: number): { flags: Flags; maxBlock: number; end: number } {
  if (bytes.length < 7) throw corrupt("lz4: truncated frame header", bytes.length);
  if (readUint32LE(bytes, 0) !== LZ4_MAGIC) throw corrupt("lz4: expected an lz4 frame", 0);
  const flg = bytes[4]!;
  const bd = bytes[5]!;
  if (flg >> 6 !== 1) throw corrupt(`lz4: expected frame version 1, got ${flg >> 6}`, 4);
  if ((flg & 0x20) === 0) throw corrupt("lz4: Kafka doesn't support blocks that depend on each other", 4);
  if (flg & 0x03) throw corrupt("lz4: Kafka doesn't support dictionaries or reserved bits", 4);
  const sizeId = (bd >> 4) & 7;
  if (bd & 0x8f) throw corrupt(`lz4: expected the reserved bits of the BD byte to be 0, got 0x${hex(bd)}`, 5);
  if (!BLOCK_SIZE_IDS.includes(sizeId)) throw corrupt(`lz4: unknown block size ID ${sizeId}`, 5);
  const flags: Flags = {
    blockChecksum: (flg & 0x10) !== 0,
    contentSize: (flg & 0x08) !== 0,
    contentChecksum: (flg & 0x04) !== 0,
  };
  const end = flags.contentSize ? 14 : 6;
  if (end >= bytes.length) throw corrupt("lz4: truncated frame header", bytes.length);
  const checksum = (xxhash32(bytes, 4, end) >> 8) & 0xff;
  if (magic > 0 && bytes[end] !== checksum)
    throw corrupt(`lz4: expected header checksum 0x${hex(checksum)}, got 0x${hex(bytes[end]!)}`, end);
  return { flags, maxBlock: 1 << (8 + 2 * sizeId), end: end + 1 };
}

function hex(byte: number): string {
  return byte.toString(16).padStart(2, "0");
}
