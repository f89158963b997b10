// Reads the acquisitions and acknowledgements of ShareFetch and ShareAcknowledge.

import type { AcknowledgementBatch } from "../../../core/rules/index.ts";
import {
  acknowledgedRuns,
  acknowledgementCodesIn,
  type Bodies,
  bodiesOf,
  type Exchange,
} from "../../../traffic/dissect/index.ts";
import { batchHeadAt, visitRecords } from "../batch-head.ts";
import { startOf, timeOf } from "../measures/occurrences.ts";
import type { OffsetSpan } from "./fetched-records.ts";
import type { Acknowledgement, Acquisition } from "./shared-records.ts";

/** The body of a response, in any version. */
export type ShareFetchResponse = NonNullable<Bodies<"ShareFetch">["response"]>;
type AcquiredPartition = ShareFetchResponse["responses"][number]["partitions"][number];

/** Returns a function that lists the acknowledgements of a partition in the request, with their result. */
export function acknowledgementReader(
  exchange: Exchange,
): (topicId: string, partitionIndex: number, batches: readonly AcknowledgementBatch[]) => Acknowledgement[] {
  const fetch = bodiesOf(exchange, "ShareFetch");
  const { request, response } = fetch.request ? fetch : bodiesOf(exchange, "ShareAcknowledge");
  const codeOf = acknowledgementCodesIn(exchange);
  const facts = {
    memberId: request?.memberId ?? "",
    sentAt: startOf(exchange),
    lockedUntil: lockEndOf(response, timeOf(exchange)),
  };
  return (topicId, partitionIndex, batches) => {
    const result = codeOf(topicId, partitionIndex) ? "refused" : response ? "confirmed" : "unconfirmed";
    return batches.flatMap(acknowledgedRuns).map((run) => ({ ...run, ...facts, result }));
  };
}

/** When the locks end that a response grants or renews at some time. */
export function lockEndOf(response: { acquisitionLockTimeoutMs?: number } | undefined, time: number): number {
  return time + (response?.acquisitionLockTimeoutMs ?? 0) / 1000;
}

/** Lists what a member acquired of a partition, with the gaps apart from the records. */
export function acquisitionsIn(
  { records, acquiredRecords }: AcquiredPartition,
  response: ShareFetchResponse,
  memberId: string,
  deliveredAt: number,
): Acquisition[] {
  const facts = { memberId, deliveredAt, lockedUntil: lockEndOf(response, deliveredAt) };
  const filled = filledRangesIn(records);
  const acquisitions: Acquisition[] = [];
  let next = 0;
  for (const acquired of acquiredRecords.toSorted((a, b) => Number(a.firstOffset - b.firstOffset))) {
    const last = Number(acquired.lastOffset) + 1;
    for (let start = Number(acquired.firstOffset); start < last; start = acquisitions.at(-1)!.end) {
      while (next < filled.length && filled[next]!.end <= start) next++;
      const range = filled[next] ?? { start: last, end: last };
      const isGap = start < range.start;
      const end = Math.min(isGap ? range.start : range.end, last);
      acquisitions.push({ start, end, isGap, deliveries: acquired.deliveryCount, ...facts });
    }
  }
  return acquisitions;
}

/** The offsets at which some batches have records. Only a compacted batch is opened. */
function filledRangesIn(records: Uint8Array | null): OffsetSpan[] {
  const filled: OffsetSpan[] = [];
  const add = (start: number, end: number): true => {
    const last = filled.at(-1);
    if (last?.end === start) last.end = end;
    else filled.push({ start, end });
    return true;
  };
  let at = 0;
  for (let batch = batchHeadAt(records); batch; at += batch.size, batch = batchHeadAt(records, at)) {
    const { baseOffset, endOffset, count, size, isControl } = batch;
    if (isControl) continue;
    const isOpened =
      count < endOffset - baseOffset &&
      visitRecords(records!.subarray(at, at + size), ({ offset }) => add(Number(offset), Number(offset) + 1));
    if (!isOpened) add(baseOffset, endOffset);
  }
  // Offsets whose batch can't be read may have records.
  if (at < (records?.length ?? 0)) add(filled.at(-1)?.end ?? 0, Number.POSITIVE_INFINITY);
  return filled;
}
