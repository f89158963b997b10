import { constants, zstdCompressSync } from "node:zlib";
import type { CompressionType } from "../../../src/core/compression/index.ts";
import { fromHex } from "../../../src/core/wire/index.ts";
import { type RecordsVector, readRecordsVectors } from "../records/vectors.ts";

const BATCH_HEADER_SIZE = 61;
/** The header of snappy-java's framing, and the size of its first block. */
const SNAPPY_HEADER_SIZE = 16 + 4;

let vectors: RecordsVector[] | undefined;

/**
 * Returns the compressed records of batches that Kafka's own code wrote. For snappy it adds the same blocks
 * without framing, and for zstd more frames.
 * @param maxLength skips longer ones
 */
export function compressedStreams(type: CompressionType, maxLength: number): Uint8Array[] {
  vectors ??= readRecordsVectors();
  const streams = vectors
    .filter(({ id }) => id.startsWith(`v2/${type}`))
    .map(({ hex }) => fromHex(hex)!.subarray(BATCH_HEADER_SIZE))
    .filter(({ length }) => length <= maxLength);
  // Batches this small have one block.
  if (type === "snappy") streams.push(...streams.map((stream) => stream.subarray(SNAPPY_HEADER_SIZE)));
  if (type === "zstd") streams.push(...zstdFrames().filter(({ length }) => length <= maxLength));
  return streams;
}

/** Frames of some kilobytes of text at different levels. Kafka's batches are mostly too short for all that zstd can do. */
function zstdFrames(): Uint8Array[] {
  const lines = Array.from(
    { length: 300 },
    (_, i) => `{"id":${i * i},"ms":${(i * 7919) % 1009},"page":"/item/${i % 37}"}`,
  );
  const texts = [60, 300].map((count) => lines.slice(0, count).join("\n"));
  const frame = (text: string, level: number) =>
    new Uint8Array(zstdCompressSync(text, { params: { [constants.ZSTD_c_compressionLevel]: level } }));
  return [-5, 1, 3, 7, 12, 19].flatMap((level) => texts.map((text) => frame(text, level)));
}
