import { crc32c } from "../../../src/core/wire/index.ts";
/** What a record batch has. */
export interface BatchContent {
  /** The number of offsets. */
  length: number;
  /** The offset deltas of the records that compaction has left. All by default. */
  kept?: number[] | undefined;
  /** Batches with the same number have the same records. */
  value?: number;
  timestamp?: number;
  producerId?: number;
  sequence?: number;
  isTransactional?: boolean;
  marker?: "commit" | "abort";
}

const RECORD_BYTES = 11;

/** `[0, 1, …]`. */
export const range = (length: number): number[] => Array.from({ length }, (_, i) => i);

/** Writes a batch of up to 63 records, without a CRC. @source DefaultRecordBatch */
export function batchBytes(offset: number, content: BatchContent): Buffer {
  const { length, kept = range(length), value = 0, timestamp = 1, producerId = -1, sequence = -1 } = content;
  const bytes = Buffer.alloc(61 + RECORD_BYTES * kept.length);
  bytes.writeBigInt64BE(BigInt(offset), 0);
  bytes.writeInt32BE(bytes.length - 12, 8);
  bytes[16] = 2;
  bytes[22] = content.marker ? 48 : content.isTransactional ? 16 : 0;
  bytes.writeInt32BE(length - 1, 23);
  for (const at of [27, 35]) bytes.writeBigInt64BE(BigInt(timestamp), at);
  bytes.writeBigInt64BE(BigInt(producerId), 43);
  bytes.writeInt32BE(sequence, 53);
  bytes.writeInt32BE(kept.length, 57);
  for (const [i, delta] of kept.entries()) {
    const at = 61 + RECORD_BYTES * i;
    // Length, attributes, timestamp delta, offset delta, and a key of 4 bytes. The value is null.
    bytes.set([20, 0, 0, 2 * delta, 8], at);
    bytes.writeInt32BE(content.marker ? Number(content.marker === "commit") : value, at + 5);
    bytes[at + 9] = 1;
  }
  bytes.writeUInt32BE(crc32c(bytes.subarray(21)), 17);
  return bytes;
}
