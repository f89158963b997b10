import { WireError } from "../error/index.ts";
import { checkBytes } from "../wire/index.ts";
import { batchEnd } from "./batch-end.ts";
import { checkInt, exactInt64, invalid } from "./check-fields.ts";
import { BATCH, BATCH_HEADER_SIZE } from "./format.ts";

/** A batch with its new offsets. */
export interface PlacedBatch {
  /** The bytes of the batch, as a copy. */
  bytes: Uint8Array;
  /** Offset for the next batch. */
  nextOffset: bigint;
}

/**
 * Gives an encoded batch its offsets, as a broker does with the batches of producers. Records count from the base offset, so
 * they don't change, compressed or not, and neither does the CRC.
 * @param bytes one batch of magic 2. Older messages have their offsets inside: write them with {@link encodeMessageSet}.
 * @param baseOffset offset of the first record
 * @param partitionLeaderEpoch unchanged by default
 * @throws WireError `malformed` if the bytes are not one whole batch of magic 2, `invalid-value` if an offset is negative
 * or no int64
 * @source Kafka 4.4.0, `DefaultRecordBatch.setLastOffset`, `setPartitionLeaderEpoch`
 */
export function assignOffsets(
  bytes: Uint8Array,
  baseOffset: bigint | number,
  partitionLeaderEpoch?: number,
): PlacedBatch {
  checkBytes(bytes);
  if (bytes.length < BATCH_HEADER_SIZE)
    throw malformed(`expected a record batch of ${BATCH_HEADER_SIZE} bytes or more, got ${bytes.length} bytes`, 0);
  const copy = new Uint8Array(bytes);
  const view = new DataView(copy.buffer);
  const magic = view.getInt8(BATCH.magic.at);
  if (magic !== 2)
    throw malformed(`expected magic 2, got ${magic}`, BATCH.magic.at, "older messages have their offsets inside");
  const size = batchEnd(view, 0);
  if (size !== copy.length)
    throw malformed(`expected one batch of ${size} bytes, got ${copy.length} bytes`, BATCH.batchLength.at);
  const { at } = BATCH.lastOffsetDelta;
  const lastOffsetDelta = view.getInt32(at);
  if (lastOffsetDelta < 0) throw malformed(`expected a last offset delta of 0 or more, got ${lastOffsetDelta}`, at);
  const first = exactInt64(baseOffset, "baseOffset");
  if (first < 0n) throw invalid(`expected 0 or more, got ${first}`, "baseOffset");
  const nextOffset = exactInt64(first + BigInt(lastOffsetDelta) + 1n, "nextOffset");
  view.setBigInt64(BATCH.baseOffset.at, first);
  if (partitionLeaderEpoch !== undefined) {
    checkInt(partitionLeaderEpoch, "partitionLeaderEpoch", 32);
    view.setInt32(BATCH.partitionLeaderEpoch.at, partitionLeaderEpoch);
  }
  return { bytes: copy, nextOffset };
}

function malformed(reason: string, byteOffset: number, hint?: string): WireError {
  return new WireError(reason, { code: "malformed", byteOffset, message: "record batch", hint });
}
