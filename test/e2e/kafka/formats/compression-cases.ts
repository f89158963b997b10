/** Compressed records in usual and unusual framings, with what Kafka 4.4 does about each. */
import { constants, deflateRawSync, deflateSync, gzipSync, zstdCompressSync } from "node:zlib";
import { COMPRESSION_TYPES, type CompressionType } from "../../../../src/core/compression/index.ts";
import { encodeBatch } from "../../../../src/core/records/index.ts";
import { crc32c } from "../../../../src/core/wire/index.ts";
import {
  damage,
  gzipWithExtras,
  join,
  littleEndian,
  lz4Block,
  lz4Frame,
  snappyBlock,
  snappyJava,
  snappyStream,
  writePieces,
  zstdFrame,
} from "./framings.ts";

/** Kafka refuses a row with a `situation`, which explains its log. The error is UNKNOWN_SERVER_ERROR by default. */
type Row = [name: string, compressed: Uint8Array, situation?: string, error?: string];

const BATCH_HEADER_SIZE = 61;
const batch = encodeBatch({
  records: Array.from({ length: 20 }, () => ({ value: Buffer.alloc(10_000, "order "), timestamp: 1_700_000_000_000n })),
});
const records = batch.subarray(BATCH_HEADER_SIZE);
const HALF = records.length / 2;
const SKIPPABLE_FRAME = "502a4d18020000006b77";
const EXTRA_BYTES = "0102030405060708";
const zstdWithChecksum = zstdCompressSync(records, { params: { [constants.ZSTD_c_checksumFlag]: 1 } });
const storedGzip = gzipSync(records, { level: 0 });
/** The second record has offset delta 5. Its length takes three bytes, and the attributes and the timestamp one each. */
const misnumberedRecords = Buffer.from(records).fill(10, records.length / 20 + 5, records.length / 20 + 6);
const EMPTY_LZ4_BLOCK = "0100000000";
/** Blocks of seven records, which fit into 64 KiB only while compressed. Each has a copy of 7,669 bytes from distance 6. */
const SHRUNK_BLOCKS = {
  blockSize: (records.length / 20) * 7,
  compress: (piece: Uint8Array) =>
    join("ff55", piece.subarray(0, 100), "0600", "ff".repeat(30), "00", lz4Block(piece.subarray(7769))),
};

const ROWS: Record<Exclude<CompressionType, "none">, Row[]> = {
  gzip: [
    ["one member", gzipSync(records)],
    ["two members", writePieces(records, HALF, gzipSync)],
    ["every optional header field", gzipWithExtras(records)],
    ["bytes after the trailer", join(gzipSync(records), EXTRA_BYTES)],
    ["zeros after two members", join(writePieces(records, HALF, gzipSync), Buffer.alloc(100))],
    ["zlib's framing", deflateSync(records), "gzip-header-missing"],
    ["raw deflate", deflateRawSync(records), "gzip-header-missing"],
    ["no compression", records, "gzip-header-missing"],
    ["another method than deflate", damage(gzipSync(records), 2), "gzip-invalid"],
    ["a wrong header checksum", damage(gzipWithExtras(records), 20), "gzip-invalid"],
    ["a wrong checksum", damage(gzipSync(records), -8), "gzip-invalid"],
    ["a wrong checksum in the second member", damage(writePieces(records, HALF, gzipSync), -8), "gzip-invalid"],
    ["stored blocks", storedGzip],
    ["a stored block whose lengths differ", damage(storedGzip, 13), "gzip-invalid"],
    ["a reserved flag", join("1f8b0820", gzipSync(records).subarray(4))],
    ["half a header after the trailer", join(gzipSync(records), "1f8b0800")],
    ["a wrong offset delta", gzipSync(misnumberedRecords), "append-failed"],
    ["a wrong size", damage(gzipSync(records), -4), "gzip-invalid"],
    ["no trailer", gzipSync(records).subarray(0, -8), "gzip-invalid"],
    ["a stream that is only flushed", gzipSync(records, { finishFlush: constants.Z_SYNC_FLUSH }), "gzip-invalid"],
  ],
  snappy: [
    ["Java's framing", snappyJava(records)],
    ["a raw block", snappyBlock(records)],
    ["a block of 200 kB", snappyJava(records, { blockSize: records.length })],
    ["two streams", writePieces(records, HALF, snappyJava)],
    ["versions 2 and 2", snappyJava(records, { versions: "0000000200000002" })],
    ["versions 1 and 0", snappyJava(records, { versions: "0000000100000000" })],
    ["little-endian versions", snappyJava(records, { versions: "0100000001000000" })],
    ["three bytes after the last block", join(snappyJava(records), "000000")],
    ["versions 0 and 1", snappyJava(records, { versions: "0000000000000001" })],
    ["the official stream format", snappyStream(records), "snappy-invalid"],
    ["two raw blocks", writePieces(records, HALF, snappyBlock), "snappy-invalid"],
    ["a block without its size", join(snappyJava(join()), snappyBlock(records)), "snappy-invalid"],
    [
      "a little-endian block size",
      join(snappyJava(join()), littleEndian(snappyBlock(records).length), snappyBlock(records)),
      "snappy-invalid",
    ],
    ["an end mark", join(snappyJava(records), "00000000"), "snappy-invalid"],
    ["a truncated block", snappyJava(records).subarray(0, -1), "snappy-invalid"],
  ],
  lz4: [
    ["independent blocks", lz4Frame(records)],
    ["stored blocks", lz4Frame(records, { isStored: true })],
    ["a content size", lz4Frame(records, { flg: 0x68 })],
    ["a wrong content size", lz4Frame(records, { flg: 0x68, contentSize: 1 })],
    ["block checksums", lz4Frame(records, { flg: 0x70 })],
    ["a content checksum", lz4Frame(records, { flg: 0x64 })],
    ["a wrong content checksum", damage(lz4Frame(records, { flg: 0x64 }), -1)],
    ["blocks up to 256 KiB", lz4Frame(records, { bd: 0x50, blockSize: HALF })],
    ["blocks up to 1 MiB", lz4Frame(records, { bd: 0x60, blockSize: HALF })],
    ["blocks up to 4 MiB", lz4Frame(records, { bd: 0x70, blockSize: HALF })],
    ["bytes after the frame", join(lz4Frame(records), EXTRA_BYTES)],
    ["an empty stored block as the end mark", join(lz4Frame(records).subarray(0, -1), "80")],
    ["a block that grows within the announced size", lz4Frame(records, { ...SHRUNK_BLOCKS, bd: 0x50 })],
    ["a block that grows beyond the announced size", lz4Frame(records, SHRUNK_BLOCKS), "lz4-invalid"],
    ["a bare block", lz4Block(records), "lz4-frame-missing"],
    ["a block after its decompressed size", join(littleEndian(records.length), lz4Block(records)), "lz4-frame-missing"],
    [
      "the legacy frame",
      join("02214c18", littleEndian(lz4Block(records).length), lz4Block(records)),
      "lz4-frame-missing",
    ],
    ["a skippable frame first", join(SKIPPABLE_FRAME, lz4Frame(records)), "lz4-frame-missing"],
    ["linked blocks", lz4Frame(records, { flg: 0x40 }), "lz4-linked-blocks"],
    ["a dictionary ID", lz4Frame(records, { flg: 0x61 }), "lz4-option-unsupported"],
    ["the reserved bit of FLG", lz4Frame(records, { flg: 0x62 }), "lz4-option-unsupported"],
    ["a low reserved bit of BD", lz4Frame(records, { bd: 0x41 }), "lz4-option-unsupported"],
    ["the high reserved bit of BD", lz4Frame(records, { bd: 0xc0 }), "lz4-option-unsupported"],
    ["frame version 2", lz4Frame(records, { flg: 0xa0 }), "lz4-option-unsupported"],
    ["block size ID 3", lz4Frame(records, { bd: 0x30, blockSize: 16_000 }), "lz4-option-unsupported"],
    ["a block above the announced size", lz4Frame(records, { blockSize: HALF }), "lz4-invalid"],
    ["the header checksum of magic 0", join("04224d1860401a", lz4Frame(records).subarray(7)), "lz4-header-checksum"],
    ["a wrong block checksum", damage(lz4Frame(records, { flg: 0x70 }), -5), "lz4-invalid"],
    ["a damaged block", damage(lz4Frame(records), 12), "lz4-invalid"],
    ["no end mark", lz4Frame(records).subarray(0, -4), "lz4-invalid"],
    ["an announced content checksum that is missing", lz4Frame(records, { flg: 0x64 }).subarray(0, -4), "lz4-invalid"],
    ["two frames", writePieces(records, HALF, lz4Frame), "malformed-batch", "INVALID_RECORD"],
    [
      "an empty stored block first",
      join("04224d18604082", "00000080", lz4Frame(records).subarray(7)),
      "malformed-batch",
      "INVALID_RECORD",
    ],
    ["an empty compressed block first", lz4WithEmptyBlock(0), "record-rejected", "INVALID_RECORD"],
    ["an empty compressed block between records", lz4WithEmptyBlock(HALF), "record-rejected", "INVALID_RECORD"],
    ["an empty compressed block inside a value", lz4WithEmptyBlock(HALF + 100), "record-rejected", "INVALID_RECORD"],
    ["an empty compressed block last", lz4WithEmptyBlock(records.length)],
  ],
  zstd: [
    ["a content size", zstdCompressSync(records)],
    ["no content size", zstdFrame(records, "0058")],
    ["a checksum", zstdWithChecksum],
    ["two frames", writePieces(records, HALF, zstdCompressSync)],
    ["a skippable frame first", join(SKIPPABLE_FRAME, zstdCompressSync(records))],
    ["a window of 128 MiB", zstdFrame(records, "0088")],
    ["dictionary ID 0", zstdFrame(records, "015800")],
    ["a window of 144 MiB", zstdFrame(records, "0089"), "zstd-window-too-large"],
    ["a dictionary ID", zstdFrame(records, "015807"), "zstd-dictionary"],
    ["the reserved bit", zstdFrame(records, "0858"), "zstd-invalid"],
    ["a wrong checksum", damage(zstdWithChecksum, -1), "zstd-invalid"],
    ["a wrong content size", damage(zstdCompressSync(records), 5), "zstd-invalid"],
    ["a block above 128 KiB", zstdFrame(records, "0058", records.length), "zstd-invalid"],
    ["no magic number", zstdCompressSync(records).subarray(4), "zstd-invalid"],
    ["no last block", zstdFrame(records, "0058").subarray(0, -3), "zstd-invalid"],
    ["bytes after the frame", join(zstdCompressSync(records), EXTRA_BYTES), "zstd-invalid"],
  ],
};

/** Batches of 20 records and 200 kB. */
export const COMPRESSION_CASES = Object.entries(ROWS).flatMap(([type, rows]) =>
  rows.map(([name, compressed, situation, error = situation ? "UNKNOWN_SERVER_ERROR" : "NONE"]) => ({
    type,
    name,
    batch: wrap(type as CompressionType, compressed),
    situation,
    error,
  })),
);

function lz4WithEmptyBlock(position: number): Buffer {
  const [before, after] = [records.subarray(0, position), records.subarray(position)];
  return join(lz4Frame(before).subarray(0, -4), EMPTY_LZ4_BLOCK, lz4Frame(after).subarray(7));
}

function wrap(type: CompressionType, compressed: Uint8Array): Buffer {
  const bytes = join(batch.subarray(0, BATCH_HEADER_SIZE), compressed);
  bytes.writeInt32BE(bytes.length - 12, 8);
  bytes.writeInt16BE(COMPRESSION_TYPES.indexOf(type), 21);
  bytes.writeUInt32BE(crc32c(bytes.subarray(21)), 17);
  return bytes;
}

/** Returns the body of a Produce request for partition 0. */
export function produceBody(topic: string, records: Uint8Array) {
  return { acks: 1, timeoutMs: 30_000, topicData: [{ name: topic, partitionData: [{ index: 0, records }] }] };
}
