// What the tap knows about two equal records, besides the failures between them.

import { defaultCatalog } from "../../../core/catalog/index.ts";
import { hasTrait } from "../../../core/error-traits/index.ts";
import {
  createdAt,
  isIdempotent,
  isRecordConfirmed,
  keepsTimestamps,
  LATE_SECONDS,
  type RepeatEvidence,
  sequenceOf,
} from "../../ledger/index.ts";
import { fateOf, type WatchedRecord, type WatchedTry } from "./watched-try.ts";

/** A group that has read its input again after it may have made a record. */
export interface ReplaySighting {
  group: string;
  isShareGroup: boolean;
  /** Whether the record was made after the group's last commit. */
  isUncommitted: boolean;
  /** Whether the group went back to records that it had committed. */
  isBeforeCommit: boolean;
  /** Whether the record is an output of the group, which has one for each input. */
  isBalanced: boolean;
}

/** Finds the groups that have read their input again. */
export interface ReplayFinder {
  readonly hasAny: boolean;
  /** Without `next`, any later time counts. */
  between(last: WatchedTry, next?: WatchedTry): ReplaySighting | undefined;
}

/** A producer that has sent this many new records hasn't gone back to repeat its work. */
const ENOUGH_NEW_RECORDS = 20;
/** Kafka doesn't call these errors retriable. But a producer may split the batch or raise its epoch, and try again. */
const RECOVERABLE = ["tooLarge", "badSequence", "producerFenced"] as const;

/** Says why a try has the key and value of an earlier record. */
export function explainRepeat({ tries }: WatchedRecord, next: WatchedTry, replays: ReplayFinder): RepeatEvidence {
  const last = tries.at(-1)!;
  const replay = replays.between(tries[0], next) ?? replays.between(last, next);
  const isAtomic = last.watched.trouble?.hasOffsets && fateOf(last) === "stored";
  // Without a confirmation, an application may repeat its transaction. It doesn't if it reads again from its commit.
  if (!isRecordConfirmed(last) && !(isAtomic && replay)) return undefined;
  if (isResentInNewEpoch(last, next) || isResentAfterClose(last, next)) return "sent-again";
  // The offsets of the input were committed with the first copy, so other input has made the second.
  if (isAtomic && !replay?.isBeforeCommit) return "on-purpose";
  if (replay?.isUncommitted) return "sent-again";
  // The group may have fetched only ahead. If it had repeated work that it had saved, it would have too many outputs.
  if (replay) return replay.isBalanced && !last.batch.hasFailedSibling ? "on-purpose" : "may-be-sent-again";
  if (!hasMovedOn(last, next)) return undefined;
  const wasPrompt =
    tries.length === 1 && !last.batch.injected && last.batch.endedAt - createdAt(last) < LATE_SECONDS / 2;
  return wasPrompt ? "on-purpose" : "on-purpose-if-alone";
}

/** Whether a fact shows that a try comes from the application, and isn't the producer's retry of the last one. */
export function isResentByApplication(last: WatchedTry, next: WatchedTry, replays: ReplayFinder): boolean {
  const { heard, errorCode, head } = last.batch;
  const isRetriable =
    defaultCatalog().findError(errorCode)?.retriable !== false ||
    RECOVERABLE.some((trait) => hasTrait(errorCode, trait));
  if (heard === "error" && !isRetriable) return true;
  const hasNewTimestamp = last.timestamp !== next.timestamp;
  if (hasNewTimestamp && keepsTimestamps(last)) return true;
  const isRemade = head.producerId !== next.batch.head.producerId || (hasNewTimestamp && !isIdempotent(last.batch));
  return isRemade && replays.between(last, next)?.isUncommitted === true;
}

/** Whether a producer has sent a record again after it raised its epoch. The broker doesn't recognize that retry. */
export function isResentInNewEpoch(last: WatchedTry, next: WatchedTry): boolean {
  const [before, after] = [last.batch.head, next.batch.head];
  const isSameRecord = last.timestamp === next.timestamp && last.batch.partition === next.batch.partition;
  const isSameProducer = before.producerId >= 0 && before.producerId === after.producerId;
  return isSameRecord && isSameProducer && !after.isTransactional && after.producerEpoch > before.producerEpoch;
}

/** Whether an idempotent producer has sent the same batch again. A broker must store it only once. */
export function isResentWithSameSequence(last: WatchedTry, next: WatchedTry): boolean {
  const isSameSize = last.batch.head.count === next.batch.head.count;
  return isIdempotent(last.batch) && isSameSize && sequenceOf(last) === sequenceOf(next);
}

/** A client that times out can close its connection without reading a response that has just arrived. */
function isResentAfterClose(last: WatchedTry, next: WatchedTry): boolean {
  const { client, partition, connection, sentAt } = last.batch;
  const isSameProducer = client === next.batch.client && !last.watched.sender.isShared && !isIdempotent(last.batch);
  // A timestamp that a test has made up is the same for many records.
  const isSameRecord =
    last.timestamp === next.timestamp && createdAt(last) < sentAt && partition === next.batch.partition;
  return isSameProducer && isSameRecord && connection !== next.batch.connection;
}

/** Whether the same producer made the second record after the first was confirmed, and after many new ones. */
function hasMovedOn(last: WatchedTry, next: WatchedTry): boolean {
  const { client, head, endedAt, hasFailedSibling } = last.batch;
  const isSameProducer = client === next.batch.client && head.producerId === next.batch.head.producerId;
  const isNew = next.timestamp !== last.timestamp && createdAt(next) > endedAt && !hasFailedSibling;
  return isSameProducer && isNew && next.singlesBefore - last.singlesBefore >= ENOUGH_NEW_RECORDS;
}
