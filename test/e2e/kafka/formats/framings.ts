/** Writes the framing of each compression type by hand, with every option. The blocks hold their bytes as literals. */
import { crc32, gzipSync } from "node:zlib";
import { xxhash32 } from "../../../../src/core/compression/xxhash32.ts";
import { crc32c } from "../../../../src/core/wire/index.ts";

/** Joins bytes and hex digits. */
export function join(...parts: (Uint8Array | string)[]): Buffer {
  return Buffer.concat(parts.map((part) => (typeof part === "string" ? Buffer.from(part, "hex") : part)));
}

/** Returns a copy in which one byte is wrong. A negative index counts from the end. */
export function damage(bytes: Uint8Array, index: number): Buffer {
  const copy = Buffer.from(bytes);
  copy[index < 0 ? copy.length + index : index]! ^= 1;
  return copy;
}

/** Writes each piece of at most `size` bytes, and joins the results. */
export function writePieces(bytes: Uint8Array, size: number, write: (piece: Uint8Array) => Uint8Array): Buffer {
  const length = Math.ceil(bytes.length / size);
  return Buffer.concat(Array.from({ length }, (_, index) => write(bytes.subarray(index * size, (index + 1) * size))));
}

/** Writes an unsigned integer with its lowest byte first. */
export function littleEndian(value: number, width = 4): Buffer {
  const bytes = Buffer.alloc(width);
  bytes.writeUIntLE(value >>> 0, 0, Math.min(width, 4));
  return bytes;
}

/** Writes a member whose header has an extra field, a name, a comment, and a checksum at byte 20. */
export function gzipWithExtras(bytes: Uint8Array): Buffer {
  const header = join("1f8b081e0100000000ff", "04006b770000", "6100", "6200");
  return join(header, littleEndian(crc32(header) & 0xffff, 2), gzipSync(bytes).subarray(10));
}

/** Writes a raw snappy block. */
export function snappyBlock(bytes: Uint8Array): Buffer {
  const varint: number[] = [];
  for (let rest = bytes.length; rest > 0; rest >>= 7) varint.push((rest & 0x7f) | (rest > 0x7f ? 0x80 : 0));
  return join(Buffer.from(varint), "f8", littleEndian(bytes.length - 1, 3), bytes);
}

/** Writes the framing of snappy-java. */
export function snappyJava(bytes: Uint8Array, { versions = "0000000100000001", blockSize = 2 ** 15 } = {}): Buffer {
  const blocks = writePieces(bytes, blockSize, (piece) => {
    const block = snappyBlock(piece);
    return join(littleEndian(block.length).reverse(), block);
  });
  return join("82534e4150505900", versions, blocks);
}

/** Writes snappy's official stream format. */
export function snappyStream(bytes: Uint8Array): Buffer {
  const chunks = writePieces(bytes, 2 ** 16, (piece) => {
    const [block, crc] = [snappyBlock(piece), crc32c(piece)];
    return join(
      "00",
      littleEndian(block.length + 4, 3),
      littleEndian(((crc >>> 15) | (crc << 17)) + 0xa282ead8),
      block,
    );
  });
  return join("ff060000734e61507059", chunks);
}

/** Writes an lz4 block of at least 15 bytes. */
export function lz4Block(bytes: Uint8Array): Buffer {
  const rest = bytes.length - 15;
  return join("f0", "ff".repeat(Math.floor(rest / 255)), littleEndian(rest % 255, 1), bytes);
}

/** Writes an lz4 frame with the parts that its FLG byte announces. */
export function lz4Frame(
  bytes: Uint8Array,
  { flg = 0x60, bd = 0x40, blockSize = 60_000, contentSize = bytes.length, isStored = false, compress = lz4Block } = {},
): Buffer {
  const checksumOf = (content: Uint8Array, flag: number): Buffer | string =>
    flg & flag ? littleEndian(xxhash32(content)) : "";
  const descriptor = join(Buffer.of(flg, bd), flg & 8 ? littleEndian(contentSize, 8) : "", flg & 1 ? "07000000" : "");
  const blocks = writePieces(bytes, blockSize, (piece) => {
    const block = isStored ? piece : compress(piece);
    return join(littleEndian(block.length + (isStored ? 2 ** 31 : 0)), block, checksumOf(block, 0x10));
  });
  return join("04224d18", descriptor, Buffer.of(xxhash32(descriptor) >> 8), blocks, "00000000", checksumOf(bytes, 4));
}

/** Writes a zstd frame whose last block is empty. `header` is the part after the magic number. */
export function zstdFrame(bytes: Uint8Array, header: Uint8Array | string, blockSize = 2 ** 17): Buffer {
  const blocks = writePieces(bytes, blockSize, (piece) => join(littleEndian(piece.length * 8, 3), piece));
  return join("28b52ffd", header, blocks, "010000");
}
