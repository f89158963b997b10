import { bodiesOf } from "./bodies.ts";
import type { Exchange } from "./exchange.ts";

type SentBatch = { firstOffset: bigint; lastOffset: bigint; acknowledgeTypes: readonly number[] };
type PartitionResult = { partitionIndex: number; errorCode: number; acknowledgeErrorCode?: number };

/** By their number. @source KIP-932, KIP-1222 */
export const ACKNOWLEDGE_TYPES = ["gap", "accept", "release", "reject", "renew"] as const;

/** Offsets in a row that have the same acknowledge type. `end` is the offset after the last. */
type AcknowledgedRun = { start: number; end: number; type: (typeof ACKNOWLEDGE_TYPES)[number] };

/** Splits a batch by its types. One type stands for all its offsets, or each offset has its own. */
export function acknowledgedRuns({ firstOffset, lastOffset, acknowledgeTypes }: SentBatch): AcknowledgedRun[] {
  const runs: AcknowledgedRun[] = [];
  for (const [i, number] of acknowledgeTypes.entries()) {
    const start = Number(firstOffset) + i;
    const end = acknowledgeTypes.length === 1 ? Number(lastOffset) + 1 : start + 1;
    const [type, last] = [ACKNOWLEDGE_TYPES[number], runs.at(-1)];
    if (last && last.type === type && last.end === start) last.end = end;
    else if (type && end > start) runs.push({ start, end, type });
  }
  return runs;
}

/**
 * Returns a function that gives the error code for the acknowledgements of a partition, or undefined without a response.
 * In a ShareFetch, a partition's `errorCode` is only about the fetch.
 */
export function acknowledgementCodesIn(exchange: Exchange): (topicId: string, partition: number) => number | undefined {
  const response = bodiesOf(exchange, "ShareFetch").response ?? bodiesOf(exchange, "ShareAcknowledge").response;
  const codes = new Map<string, number>();
  for (const { topicId, partitions } of response?.responses ?? [])
    for (const entry of partitions as readonly PartitionResult[]) {
      const code = entry.acknowledgeErrorCode ?? entry.errorCode;
      if (code !== 0) codes.set(`${topicId} ${entry.partitionIndex}`, code);
    }
  return (topicId, partition) => response && (response.errorCode || (codes.get(`${topicId} ${partition}`) ?? 0));
}
