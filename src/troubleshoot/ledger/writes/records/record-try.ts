// A record in a try, and a record with all of its tries.

import type { Some } from "../../../../core/collections/index.ts";
import { behaviourOf } from "../../../advice/index.ts";
import type { Fate } from "../fate.ts";
import type { TransactionState } from "../transaction.ts";
import { isConfirmed, TIMEOUT_SECONDS, type WriteTry } from "../write-try.ts";

/** A record in a try. */
export interface RecordTry {
  batch: WriteTry;
  /** Its position in the batch. */
  index: number;
  /** A hash of what it has. */
  content: number;
  timestamp: number;
}

/** A record, with each try to write it. */
export interface SentRecord<Try extends RecordTry = RecordTry> {
  tries: Some<Try>;
  /** Whether another record has the same content, so that a retry of this one may have been missed. */
  hasTwins: boolean;
  /** Whether it equals a confirmed record, and may be a retry of it. */
  mayBeRetry: boolean;
}

/** Whether the producer counts a try as written. In a transaction, that takes a commit. */
export function isRecordConfirmed({ batch }: Pick<RecordTry, "batch">): boolean {
  return isConfirmed(batch) && (batch.transaction?.isConfirmed ?? true);
}

/** Whether the producer had to count a try as failed when it sent a later one. */
export function hasFailedBy({ batch }: RecordTry, { batch: next }: RecordTry): boolean {
  if (isConfirmed(batch)) return batch.transaction !== next.transaction && batch.transaction?.isConfirmed === false;
  if (batch.heard !== "waiting") return batch.heard !== "unknown";
  return next.connection !== batch.connection || next.sentAt - batch.sentAt >= TIMEOUT_SECONDS;
}

/** Whether a client had stopped waiting for a try when it sent another. */
export function isOverBy({ connection, endedAt, sentAt, heard }: WriteTry, next: WriteTry): boolean {
  if (connection !== next.connection) return true;
  return heard === "unknown" ? sentAt < next.sentAt : endedAt <= next.sentAt;
}

/** Says how the transaction of a try has ended. Without one, the try counts as committed. */
export function transactionStateOf({ transaction, sentAt }: WriteTry): TransactionState {
  if (!transaction) return "committed";
  return sentAt > transaction.lastGap ? transaction.state : "maybe";
}

/** Whether a consumer of committed records would get this try. */
export function fateOfRecord({ batch }: RecordTry): Fate {
  const state = transactionStateOf(batch);
  if (state === "committed" || batch.fate === "not-stored") return batch.fate;
  return state === "maybe" ? "maybe" : "not-stored";
}

/** Undefined unless a response has it. */
export function offsetOfTry({ batch: { offset }, index }: RecordTry): number | undefined {
  return offset === undefined ? undefined : offset + index;
}

/** Undefined without idempotence. */
export function sequenceOf({ batch: { head, partition }, index }: RecordTry): string | undefined {
  if (head.producerId < 0) return undefined;
  return `${head.producerId} ${head.producerEpoch} ${partition.name} ${head.baseSequence + index}`;
}

/** Whether the library of a try keeps the timestamp of a record when it sends it again. */
export function keepsTimestamps({ batch: { client } }: RecordTry): boolean {
  return behaviourOf(client).keepsTimestamps;
}
