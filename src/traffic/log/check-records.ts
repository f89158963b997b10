import type { Catalog } from "../../core/catalog/index.ts";
import type { KwireError } from "../../core/error/index.ts";
import { METADATA_TOPIC, readRecords } from "../../core/protocol/index.ts";
import { damageAt } from "./log-file.ts";
import type { RecordDecoder } from "./record-decoder.ts";
import type { SegmentBatch } from "./segment-batch.ts";

/** Decodes the records of a batch, and compares their offsets and timestamps with its header. Returns the first fault. */
export function checkRecords(
  catalog: Catalog,
  decoder: RecordDecoder,
  batch: SegmentBatch,
  bytes: Uint8Array,
): KwireError | undefined {
  const { lastOffset, maxTimestamp } = batch;
  let next = batch.baseOffset;
  let highest: bigint | undefined;
  let reason: string | undefined;
  const error = readRecords(catalog, bytes, (record) => {
    decoder.decode(record);
    const { offset, timestamp } = record;
    if (offset < next || offset > lastOffset)
      reason ??= `expected a record with an offset from ${next} to ${lastOffset}, got ${offset}`;
    // KRaft's reader rejects a record with a timestamp of its own.
    if (decoder.topic === METADATA_TOPIC && timestamp !== maxTimestamp)
      reason ??= `expected metadata with the batch's timestamp ${maxTimestamp}, got ${timestamp}`;
    next = offset + 1n;
    if (highest === undefined || timestamp > highest) highest = timestamp;
  });
  if (error) return recordsError(batch, error.reason);
  if (batch.magic > 0 && highest !== undefined && highest !== maxTimestamp)
    reason ??= `expected the highest timestamp of its records to be ${maxTimestamp}, got ${highest}`;
  return reason === undefined ? undefined : damageAt(`batch at position ${batch.position}`, reason);
}

/** Returns the error for a batch whose records can't all be read. */
export function recordsError({ position }: SegmentBatch, reason: string): KwireError {
  return damageAt(`batch at position ${position}`, reason, "its remaining records weren't read");
}
