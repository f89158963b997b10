import { groupsOf, type Some } from "../../../core/collections/index.ts";
import { fateOf, offsetOf, type WatchedRecord, type WatchedTry } from "./watched-try.ts";

/** The tries of a record that a consumer would get. */
export function storedTriesOf({ tries }: WatchedRecord): WatchedTry[] {
  return tries.filter((one) => fateOf(one) === "stored");
}

/** The lowest offset of a record in the partition of its first try. Infinite if none is known. */
export function firstOffsetOf(record: WatchedRecord): number {
  const { partition } = record.tries[0].batch;
  return storedTriesOf(record).reduce(
    (lowest, one) => (one.batch.partition === partition ? Math.min(lowest, offsetOf(one) ?? lowest) : lowest),
    Number.POSITIVE_INFINITY,
  );
}

/**
 * Sets `overtakenAt` in the first try of each record. It stays valid when the later records are forgotten.
 * @param records those of a topic must be in the order of sending
 */
export function markOvertaking(records: readonly WatchedRecord[]): void {
  for (const ofPartition of groupsOf(records, ({ tries }) => tries[0].batch.partition))
    for (const ofClient of groupsOf(ofPartition, ({ tries }) => tries[0].batch.client))
      for (const own of byProducer(ofClient)) {
        let lowest = Number.POSITIVE_INFINITY;
        for (const record of own.toReversed()) {
          const [first] = record.tries;
          first.overtakenAt = Math.min(first.overtakenAt, lowest);
          lowest = Math.min(lowest, firstOffsetOf(record));
        }
      }
}

/** If producers share a client ID, only a shared connection shows that two records have the same one. */
function byProducer(records: Some<WatchedRecord>): Some<WatchedRecord>[] {
  if (!records[0].tries[0].watched.sender.isShared) return [records];
  return [0, -1].flatMap((end) => groupsOf(records, ({ tries }) => tries.at(end)!.batch.connection));
}
