import { bodiesOf } from "./bodies.ts";
import type { Exchange } from "./exchange.ts";

type PartitionResult = { partitionIndex: number; errorCode: number; acknowledgeErrorCode?: number };

/** By their number. @source KIP-932, KIP-1222 */
export const ACKNOWLEDGE_TYPES = ["gap", "accept", "release", "reject", "renew"] as const;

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
