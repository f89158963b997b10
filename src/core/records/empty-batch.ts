import { encodeBatch } from "./encode-batch.ts";

/**
 * Returns a record batch of magic 2 without records. It has 61 bytes. All are zero, except for batchLength (49), magic
 * (2), the CRC, and the three producer fields, which are -1 (no producer).
 */
export function emptyBatch(): Uint8Array {
  return encodeBatch({ records: [], partitionLeaderEpoch: 0, baseTimestamp: 0n, maxTimestamp: 0n, lastOffset: 0n });
}
