/** Reads from the traffic why a consumer has delivered a record again, without a rebalance. @module */

import type { CallLine, NodeCall } from "../cluster/index.ts";

const LOST_DELIVERIES: readonly NodeCall["delivery"][] = ["half", "close", "none"];

/**
 * Returns the rules that the exchanges point to. Without any, the check's own rule counts.
 * A race can repeat a record in any check, so the check's situation is only to blame if the traffic shows that.
 */
export function findRepeatRules(calls: readonly NodeCall[], partition: string, offset: bigint): string[] {
  if (isBeforeFetchOffset(calls, partition, offset)) return ["skip-earlier-records"];
  return goesBackAfterFault(calls, partition, offset) ? [] : ["deliver-in-order"];
}

/** If a record has only come again as the start of a batch, the consumer should have skipped it. */
function isBeforeFetchOffset(calls: readonly NodeCall[], partition: string, offset: bigint): boolean {
  const hasRecord = ({ batches = [] }: CallLine): boolean =>
    batches.some(({ baseOffset, lastOffset }) => baseOffset <= offset && offset <= lastOffset);
  const lines = calls.flatMap((call) => call.lines);
  const [, ...refetches] = lines.filter((line) => line.partition === partition && !line.isLost && hasRecord(line));
  return refetches.length > 0 && refetches.every(({ offsets }) => offset < offsets![0]!);
}

/** Whether the consumer had fetched past the record, then met a fault, and then fetched the record again. */
function goesBackAfterFault(calls: readonly NodeCall[], partition: string, offset: bigint): boolean {
  let isPast = false;
  let hasMetFault = false;
  for (const call of calls)
    for (const line of call.lines) {
      const fetchOffset = call.api === "Fetch" && line.partition === partition ? line.offsets?.[0] : undefined;
      if (fetchOffset !== undefined && fetchOffset <= offset && hasMetFault) return true;
      if (fetchOffset !== undefined) isPast = fetchOffset > offset;
      const isFault = line.errorCode !== 0 || line.ending !== undefined || LOST_DELIVERIES.includes(call.delivery);
      hasMetFault ||= isPast && isFault && (line.partition ?? partition) === partition;
    }
  return false;
}
