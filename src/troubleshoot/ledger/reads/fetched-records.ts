import { BATCH, LOG_OVERHEAD } from "../../../core/records/index.ts";
import { Reader } from "../../../core/wire/index.ts";
import { type BatchHead, batchHeadAt, isOldFormatAt, visitRecords } from "../batch-head.ts";

/** Offsets in a row: `start` is the first, and `end` the one after the last. */
export interface OffsetSpan {
  start: number;
  end: number;
}

/** What a response has for one partition. */
export interface FetchedRecords {
  /** Without markers, records that the consumer drops as aborted, and records at offsets that it doesn't need. */
  count: number;
  isExact: boolean;
  /** The first batch that has such records. */
  first: BatchHead | undefined;
  /** The offset after the last whole batch; undefined without a whole batch. */
  end: number | undefined;
  /** The offset after the last record that counts. */
  dataEnd: number | undefined;
  /** The offset after its last transaction marker. */
  markerEnd?: number;
  /** Whether it has the marker of an aborted transaction. */
  hasAbort?: boolean;
}

/** What a consumer can take next from a response. */
export type NextRecord =
  | { kind: "record"; offset: number }
  /** Only the start of the first batch has arrived. */
  | { kind: "truncated"; batchSize: number | undefined; receivedSize: number }
  /** The whole batches have no record for it. `end` is the offset after them. */
  | { kind: "none"; end: number };

/** A transaction that a Fetch response names as aborted. */
export type AbortedTransaction = { producerId: bigint; firstOffset: bigint };

/**
 * Counts the records that a consumer takes from the batches of a response. Only a compacted batch that it needs in part
 * is opened.
 * @param wanted the offsets that it needs: sorted, and without overlap
 * @source Kafka 4.4.0, `CompletedFetch`
 */
export function countFetched(
  records: Uint8Array,
  wanted: readonly OffsetSpan[],
  aborted: readonly AbortedTransaction[] | null | undefined,
  onBatch?: (bytes: Uint8Array, batch: BatchHead) => void,
): FetchedRecords {
  const fetched: FetchedRecords = { count: 0, isExact: true, first: undefined, end: undefined, dataEnd: undefined };
  const isAborted = aborted?.length ? abortFinder(aborted) : undefined;
  let at = 0;
  let next = 0;
  for (let batch = batchHeadAt(records); batch; at += batch.size, batch = batchHeadAt(records, at)) {
    const { baseOffset, endOffset, count } = batch;
    fetched.end = endOffset;
    if (batch.isControl) fetched.markerEnd = endOffset;
    if (batch.isControl) fetched.hasAbort ||= isAbortMarker(records.subarray(at, at + batch.size));
    if (isAborted?.(batch) || batch.isControl) continue;
    onBatch?.(records.subarray(at), batch);
    while (next < wanted.length && wanted[next]!.end <= baseOffset) next++;
    let offsets = 0;
    for (let i = next; i < wanted.length && wanted[i]!.start < endOffset; i++) {
      offsets += Math.min(wanted[i]!.end, endOffset) - Math.max(wanted[i]!.start, baseOffset);
      next = i;
    }
    if (offsets <= 0 || count === 0) continue;
    fetched.first ??= batch;
    fetched.dataEnd = endOffset;
    if (offsets === endOffset - baseOffset || count === endOffset - baseOffset)
      fetched.count += Math.min(offsets, count);
    else countCompacted(fetched, records.subarray(at, at + batch.size), wanted);
  }
  if (isOldFormatAt(records, at)) fetched.isExact = false;
  return fetched;
}

/** A consumer rarely starts in the middle of a batch. A share consumer can get many parts of one, which aren't counted. */
function countCompacted(fetched: FetchedRecords, batch: Uint8Array, wanted: readonly OffsetSpan[]): void {
  const [{ start, end }] = wanted as [OffsetSpan];
  const isOnlyPart = wanted.length === 1;
  fetched.isExact &&=
    isOnlyPart &&
    visitRecords(batch, ({ offset }) => {
      if (offset >= start && offset < end) fetched.count++;
      return true;
    });
}

/** Finds the first record at an offset or after it. If a batch can't be opened, its first possible offset counts. */
export function findNextRecord(
  records: Uint8Array,
  offset: number,
  aborted: readonly AbortedTransaction[] | null | undefined,
): NextRecord {
  const batchSize =
    records.length < LOG_OVERHEAD ? undefined : LOG_OVERHEAD + new Reader(records, BATCH.batchLength.at).int32();
  if ((batchSize ?? LOG_OVERHEAD) > records.length)
    return { kind: "truncated", batchSize, receivedSize: records.length };
  let next: number | undefined;
  const { end, isExact } = countFetched(records, [], aborted, (bytes, { size, baseOffset, endOffset, count }) => {
    if (next !== undefined || count === 0 || endOffset <= offset) return;
    const isCompacted = count < endOffset - baseOffset;
    const isOpened =
      isCompacted &&
      visitRecords(bytes.subarray(0, size), (record) => {
        if (record.offset >= offset) next = Number(record.offset);
        return next === undefined;
      });
    if (!isOpened) next = Math.max(baseOffset, offset);
  });
  const hasNone = next === undefined && end !== undefined && isExact;
  return hasNone ? { kind: "none", end } : { kind: "record", offset: next ?? offset };
}

/** Returns a function that takes the batches in order, and says whether each belongs to an aborted transaction. */
export function abortFinder(aborted: readonly AbortedTransaction[]): (batch: BatchHead) => boolean {
  const coming = aborted.toSorted((a, b) => Number(b.firstOffset - a.firstOffset));
  const open = new Set<number>();
  return ({ endOffset, producerId, isControl, isTransactional }) => {
    while (coming.length > 0 && coming.at(-1)!.firstOffset < endOffset) open.add(Number(coming.pop()!.producerId));
    if (isControl) open.delete(producerId);
    return isTransactional && open.has(producerId);
  };
}

/** The key of a control record has its version and its type, as two int16. Type 0 is an abort. */
export function isAbortMarker(batch: Uint8Array): boolean {
  let isAbort = false;
  visitRecords(batch, ({ key }) => {
    isAbort = key?.[2] === 0 && key[3] === 0;
    return false;
  });
  return isAbort;
}
