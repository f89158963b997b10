import { groupsOf, type Some } from "../../../core/collections/index.ts";
import { isRecordConfirmed } from "../../ledger/index.ts";
import { isResentByApplication, type ReplayFinder } from "./repeats.ts";
import { bySending, fateOf, offsetOf, type WatchedRecord, type WatchedTry } from "./watched-try.ts";

/** A later record that was stored first, and the try whose failure let it pass. */
type Overtaker = { kind: "reordered" | "overtaken" | "keyless"; offset: number; failed: WatchedTry; hasSameKey?: true };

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
 * Says what was stored ahead of a record that had failed. A producer's retry must keep the order of the partition.
 * An application that sends a record again chooses a new order, and must only keep that of the key.
 */
export function overtakerOf(record: WatchedRecord, replays: ReplayFinder): Overtaker | undefined {
  const { tries } = record;
  const [first] = tries;
  const { transaction } = first.batch;
  // After an abort, any order is the application's choice. The wire doesn't show the abort of a transaction that timed out.
  if (isRecordConfirmed(first) || (transaction && transaction.state !== "committed")) return undefined;
  const offset = firstOffsetOf(record);
  if (!Number.isFinite(offset) || first.overtakenAt >= offset) return undefined;
  const stored = tries.findIndex((one) => offsetOf(one) === offset && fateOf(one) === "stored");
  const attempt = tries.findLast(
    (one, i) => i > 0 && i <= stored && isResentByApplication(tries[i - 1]!, one, replays),
  );
  if (attempt && first.keyOvertakenAt < offset)
    return { kind: "reordered", offset: first.keyOvertakenAt, failed: first, hasSameKey: true };
  const failed = attempt ?? first;
  if (!isRecordConfirmed(failed) && failed.overtakenAt < offset)
    return { kind: "reordered", offset: failed.overtakenAt, failed };
  return { kind: Number.isNaN(first.key) ? "keyless" : "overtaken", offset: first.overtakenAt, failed: first };
}

/** Sets `overtakenAt` and `keyOvertakenAt` in each try. They stay valid when the later records are forgotten. */
export function markOvertaking(records: readonly WatchedRecord[]): void {
  for (const ofPartition of groupsOf(records, ({ tries }) => tries[0].batch.partition))
    for (const ofClient of groupsOf(ofPartition, ({ tries }) => tries[0].batch.client))
      for (const own of byProducer(ofClient)) markInProducer(own);
}

function markInProducer(records: readonly WatchedRecord[]): void {
  const offsets = new Map(records.map((record) => [record.tries[0], firstOffsetOf(record)]));
  const lowestByKey = new Map<number, number>();
  let lowest = Number.POSITIVE_INFINITY;
  const sent = records.flatMap(({ tries }) => tries).sort(bySending);
  for (const one of sent.reverse()) {
    const lowestOfKey = lowestByKey.get(one.key) ?? Number.POSITIVE_INFINITY;
    one.overtakenAt = Math.min(one.overtakenAt, lowest);
    one.keyOvertakenAt = Math.min(one.keyOvertakenAt, lowestOfKey);
    const offset = offsets.get(one) ?? Number.POSITIVE_INFINITY;
    lowest = Math.min(lowest, offset);
    if (!Number.isNaN(one.key)) lowestByKey.set(one.key, Math.min(lowestOfKey, offset));
  }
}

/** If producers share a client ID, only a shared connection shows that two records have the same one. */
function byProducer(records: Some<WatchedRecord>): Some<WatchedRecord>[] {
  if (!records[0].tries[0].watched.sender.isShared) return [records];
  return [0, -1].flatMap((end) => groupsOf(records, ({ tries }) => tries.at(end)!.batch.connection));
}
