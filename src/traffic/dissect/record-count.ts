import type { StructValue } from "../../core/layout/index.ts";
import { BATCH, BATCH_HEADER_SIZE, batchEnd, MESSAGE } from "../../core/records/index.ts";
import { wholeView } from "../../core/wire/index.ts";

const CONTROL_BIT = 32;
const CODEC_BITS = 7;

/** Counts the records in whole batches, without markers. NaN if their headers don't tell, as in the formats before magic 2. */
export function countRecords(records: Uint8Array | null): number {
  if (!records?.length) return 0;
  const view = wholeView(records.buffer);
  const end = records.byteOffset + records.length;
  let count = 0;
  for (let at = records.byteOffset; at + BATCH.magic.at < end;) {
    const next = batchEnd(view, at);
    if (next > end) break;
    if (view.getUint8(at + BATCH.magic.at) !== 2 || next < at + BATCH_HEADER_SIZE) return Number.NaN;
    if ((view.getInt16(at + BATCH.attributes.at) & CONTROL_BIT) === 0)
      count += view.getInt32(at + BATCH.recordsCount.at);
    at = next;
  }
  return count < 0 ? Number.NaN : count;
}

/** Counts the records of a whole Produce request. */
export function countProduced(request: StructValue): number {
  let count = 0;
  for (const { partitionData } of request.topicData as { partitionData: { records: Uint8Array | null }[] }[])
    for (const { records } of partitionData) count += countRecords(records);
  return count;
}

/** Returns the offsets that whole batches in a response span. Undefined if there is no whole batch. */
export function offsetsIn(records: Uint8Array | null): { first: number; last: number } | undefined {
  if (!records?.length) return undefined;
  const view = wholeView(records.buffer);
  const end = records.byteOffset + records.length;
  let span: { first: number; last: number } | undefined;
  for (let at = records.byteOffset; at + BATCH.crc.at < end; at = batchEnd(view, at)) {
    const isBatch = view.getUint8(at + BATCH.magic.at) === 2;
    const size = batchEnd(view, at) - at;
    if (at + size > end || size < (isBatch ? BATCH_HEADER_SIZE : BATCH.crc.at + 1)) break;
    const offset = Number(view.getBigInt64(at));
    // A compressed message of the old formats has the offset of its last record, and hides that of its first.
    const isWrapper = !isBatch && (view.getUint8(at + MESSAGE.attributes.at) & CODEC_BITS) !== 0;
    const last = isBatch ? offset + view.getInt32(at + BATCH.lastOffsetDelta.at) : offset;
    span = { first: span?.first ?? (isWrapper ? 0 : offset), last };
  }
  return span;
}
