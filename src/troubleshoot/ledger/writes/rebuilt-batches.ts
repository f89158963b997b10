// Some libraries put the records of failed batches back into their queue, in order, and make new batches from it.
import { behaviourOf } from "../../advice/index.ts";
import { isIdempotent, type WriteTry } from "./write-try.ts";

/**
 * What later batches show of a failed one.
 *
 * - `overlapping`: they may share records, but its first record isn't among those that were stored.
 * - `maybe-stored`: its first record may be in a batch that may be stored.
 * - `stored`: a stored batch spans the time of its first record.
 */
export type Rebuilding = "overlapping" | "maybe-stored" | "stored";

/** The tries to write a batch, and what batches that were built from its records show. */
export interface RebuiltBatch {
  tries: [WriteTry, ...WriteTry[]];
  rebuilding: Rebuilding | undefined;
}

const BY_STRENGTH: readonly (Rebuilding | undefined)[] = [undefined, "overlapping", "maybe-stored", "stored"];

/**
 * Takes a try that has its result, and notes which failed batches it may have records of.
 * @param batch the batch of that try
 * @param troubled the partition's batches that weren't simply stored
 */
export function noteRebuilding(
  write: WriteTry,
  batch: RebuiltBatch | undefined,
  troubled: readonly RebuiltBatch[],
): void {
  const { resendsBatches, mergesRetries, keepsTimestamps } = behaviourOf(write.client);
  if (troubled.length === 0 || isIdempotent(write) || (resendsBatches && !mergesRetries)) return;
  const failed = troubled.filter((other) => other !== batch && hasFailedBefore(other, write));
  const hasGrown = batch !== undefined && write.head.count > batch.tries[0].head.count;
  // The queue keeps its order, so only a batch that begins with a failed record can have more of them.
  if (!hasGrown && !failed.some(({ tries }) => spans(tries[0], write.head.baseTimestamp))) return;
  for (const other of failed) {
    const rebuilding = compareTimes(other.tries[0], write, hasGrown);
    const byCount = hasGrown && !keepsTimestamps ? doubtOf(write) : undefined;
    strengthen(other, rebuilding ?? byCount);
    if (batch && rebuilding && !hasGrown) strengthen(batch, "overlapping");
  }
}

function compareTimes(failed: WriteTry, write: WriteTry, hasGrown: boolean): Rebuilding | undefined {
  const { baseTimestamp, maxTimestamp, count } = failed.head;
  if (!spans(write, baseTimestamp))
    return count > 1 && spans(failed, write.head.baseTimestamp) ? "overlapping" : undefined;
  // Other records can have the same millisecond, but not several.
  const sharesSeveralTimes = maxTimestamp > baseTimestamp && write.head.maxTimestamp > baseTimestamp;
  const isInside = write.head.baseTimestamp < baseTimestamp || (write.head.isCompressed && sharesSeveralTimes);
  if (isInside && write.fate === "stored") return "stored";
  // Without compression, a batch that begins with the same record is recognized as a retry.
  if (isInside || hasGrown || write.head.isCompressed) return doubtOf(write);
  return count > 1 ? "overlapping" : undefined;
}

function doubtOf({ fate }: WriteTry): Rebuilding {
  return fate === "not-stored" ? "overlapping" : "maybe-stored";
}

function hasFailedBefore({ tries }: RebuiltBatch, write: WriteTry): boolean {
  const { client, fate, number } = tries.at(-1)!;
  return client === write.client && fate !== "stored" && number < write.number && !isIdempotent(tries[0]);
}

function spans({ head }: WriteTry, timestamp: number): boolean {
  return head.baseTimestamp <= timestamp && timestamp <= head.maxTimestamp;
}

function strengthen(batch: RebuiltBatch, rebuilding: Rebuilding | undefined): void {
  if (BY_STRENGTH.indexOf(rebuilding) > BY_STRENGTH.indexOf(batch.rebuilding)) batch.rebuilding = rebuilding;
}
