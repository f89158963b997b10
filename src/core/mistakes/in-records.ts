import { BATCH, BATCH_HEADER_SIZE, LOG_OVERHEAD } from "../records/index.ts";
import { actualBatchSize, saidSize } from "./batch-size.ts";
import type { SelfCount } from "./mistake.ts";
import { RecordMeasurer } from "./record-measurer.ts";

const COMPRESSION_BITS = 7;

/** Checks only the first batch and its first record, which is fast. A writer repeats its mistake in all of them. */
export function firstSelfCount(bytes: Uint8Array, start: number, end: number): SelfCount | undefined {
  if (start + BATCH.magic.at >= end) return undefined;
  const size = actualBatchSize(bytes, start, end);
  if (start + size > end) return undefined;
  const own = batchLengthOf(bytes, start, size);
  if (own) return own;
  return measurerOf(bytes, start, size)?.next() && recordLengthsOf(bytes, start, size)[0];
}

function batchLengthOf(bytes: Uint8Array, start: number, size: number): SelfCount | undefined {
  const said = saidSize(bytes, start);
  if (said === size) return undefined;
  return {
    of: bytes[start + BATCH.magic.at] === 2 ? "batch" : "message",
    at: start + BATCH.batchLength.at,
    expected: size - LOG_OVERHEAD,
    got: said - LOG_OVERHEAD,
  };
}

/** Returns nothing unless the fields of all records fill the batch exactly. */
function recordLengthsOf(bytes: Uint8Array, start: number, size: number): SelfCount[] {
  const measurer = measurerOf(bytes, start, size);
  const lengths: SelfCount[] = [];
  while (measurer && measurer.at < start + size) {
    const length = measurer.next();
    if (length) lengths.push(length);
  }
  return measurer?.at === start + size ? lengths : [];
}

function measurerOf(bytes: Uint8Array, start: number, size: number): RecordMeasurer | undefined {
  if (size <= BATCH_HEADER_SIZE || bytes[start + BATCH.magic.at] !== 2) return undefined;
  const isCompressed = (bytes[start + BATCH.attributes.at + 1]! & COMPRESSION_BITS) !== 0;
  return isCompressed ? undefined : new RecordMeasurer(bytes, start + BATCH_HEADER_SIZE, start + size);
}
