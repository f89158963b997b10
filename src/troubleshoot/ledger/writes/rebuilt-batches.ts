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
  if (troubled.length === 0 || isIdempotent(write)) return;
  const { resendsBatches, mergesRetries, keepsTimestamps } = behaviourOf(write.client);
  if (resendsBatches && !mergesRetries) return;
  const isRetry = batch !== undefined && batch.tries[0] !== write;
  const others = troubled.filter((other) => other !== batch && isEarlierBatch(other, write));
  // The queue keeps its order, so only a batch that begins with a failed record can have more of them.
  const beginsWithFailed = ({ tries }: RebuiltBatch): boolean =>
    tries.some((earlier) => earlier.fate !== "stored" && spans(earlier, write.head.baseTimestamp));
  let room = write.head.count - (isRetry ? batch.tries[0].head.count : 0);
  if (room <= 0 || !(isRetry || others.some(beginsWithFailed))) return;
  for (const other of others) {
    const [failed] = other.tries;
    if (other.rebuilding === "stored" || other.tries.at(-1)!.fate === "stored") continue;
    const rebuilding = compareTimes(failed, write, isRetry);
    // An application can set the times itself, so the records must fit too.
    if (rebuilding === "stored") room -= failed.head.count;
    const byCount = isRetry && !keepsTimestamps ? doubtOf(write) : undefined;
    strengthen(other, rebuilding === "stored" && room < 0 ? "maybe-stored" : (rebuilding ?? byCount));
    if (batch && rebuilding && !isRetry) strengthen(batch, "overlapping");
  }
}

function compareTimes(failed: WriteTry, write: WriteTry, isRetry: boolean): Rebuilding | undefined {
  const { baseTimestamp, maxTimestamp, count } = failed.head;
  const mayShareLater = count > 1 && spans(failed, write.head.baseTimestamp);
  if (!spans(write, baseTimestamp)) return mayShareLater ? "overlapping" : undefined;
  // Other records can have the same millisecond, but not several.
  const sharesSeveralTimes = maxTimestamp > baseTimestamp && write.head.maxTimestamp > baseTimestamp;
  const isInside = write.head.baseTimestamp < baseTimestamp || (write.head.isCompressed && sharesSeveralTimes);
  if (isInside && write.fate === "stored") return "stored";
  // Without compression, a batch that begins with the same record is recognized as a retry.
  if (isInside || isRetry || write.head.isCompressed) return doubtOf(write);
  return mayShareLater ? "overlapping" : undefined;
}

function doubtOf({ fate }: WriteTry): Rebuilding {
  return fate === "not-stored" ? "overlapping" : "maybe-stored";
}

function isEarlierBatch({ tries: [first] }: RebuiltBatch, write: WriteTry): boolean {
  return first.client === write.client && first.number < write.number && !isIdempotent(first);
}

function spans({ head }: WriteTry, timestamp: number): boolean {
  return head.baseTimestamp <= timestamp && timestamp <= head.maxTimestamp;
}

function strengthen(batch: RebuiltBatch, rebuilding: Rebuilding | undefined): void {
  if (BY_STRENGTH.indexOf(rebuilding) > BY_STRENGTH.indexOf(batch.rebuilding)) batch.rebuilding = rebuilding;
}
