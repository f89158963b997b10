import { BATCH, BATCH_HEADER_SIZE, batchEnd } from "../../../core/records/index.ts";
import { crc32c, wholeView } from "../../../core/wire/index.ts";

/** What the header of a record batch says. */
export interface BatchHead {
  size: number;
  baseOffset: number;
  baseTimestamp: number;
  count: number;
  /** Without a producer ID: a hash of the first record, which stays the same if the batch is made again. */
  fingerprint: number | undefined;
}

const FINGERPRINT_BYTES = 1024;

/** Reads the header of a batch of magic 2; undefined if there is no whole batch at the position. */
export function batchHeadAt(records: Uint8Array | null, start = 0): BatchHead | undefined {
  if (!records || start + BATCH_HEADER_SIZE > records.length || records[start + BATCH.magic.at] !== 2) return undefined;
  const view = wholeView(records.buffer);
  const at = records.byteOffset + start;
  const size = batchEnd(view, at) - at;
  if (size < BATCH_HEADER_SIZE || start + size > records.length) return undefined;
  const int64At = (offset: number): number => view.getInt32(at + offset) * 2 ** 32 + view.getUint32(at + offset + 4);
  const isCompressed = (view.getInt16(at + BATCH.attributes.at) & 7) !== 0;
  return {
    size,
    baseOffset: int64At(BATCH.baseOffset.at),
    baseTimestamp: int64At(BATCH.baseTimestamp.at),
    count: view.getInt32(at + BATCH.recordsCount.at),
    fingerprint:
      int64At(BATCH.producerId.at) < 0
        ? fingerprintOf(records.subarray(start + BATCH_HEADER_SIZE, start + size), isCompressed)
        : undefined,
  };
}

function fingerprintOf(content: Uint8Array, isCompressed: boolean): number {
  const [low = 0, high = 0] = content;
  // A record begins with its length as a varint. One of three bytes is beyond the limit anyway.
  const recordSize = low < 0x80 ? 1 + (low >> 1) : 2 + (((low & 0x7f) | (high << 7)) >> 1);
  return crc32c(content.subarray(0, isCompressed ? FINGERPRINT_BYTES : Math.min(recordSize, FINGERPRINT_BYTES)));
}
