// What the tap knows of a write: it sees both the broker's side and the client's.

import type { Some } from "../../core/collections/index.ts";
import type { BatchHead, Partition, SeenClient } from "../../traffic/ledger/index.ts";
import type { SeenTransaction } from "./transactions.ts";

/** The shortest request timeout that people use. */
export const TIMEOUT_SECONDS = 0.1;

/** One try to write a batch. Times are in seconds since 1970. */
export interface BatchTry {
  /** Counts the tries in the order in which they were sent. */
  number: number;
  client: SeenClient;
  sender: Sender;
  partition: Partition;
  head: BatchHead;
  /** A copy of the batch, until its records are read. */
  bytes: Uint8Array | undefined;
  connection: number;
  /** Whether it has acks=0, so that the client counts it as written at once. */
  isAcks0: boolean;
  transaction: SeenTransaction | undefined;
  sentAt: number;
  /** When the client got its response. Infinite without one. */
  endedAt: number;
  /** The number of its exchange, or 0 while that is open. */
  exchange: number;
  /** What the broker did. It is `maybe` until its response says more, or the tap drops the batch. */
  fate: "not-stored" | "maybe" | "stored";
  offset: number | undefined;
  /** Whether the client got a response without an error for it. */
  isConfirmed: boolean;
  /** The error that the client got, or 0. */
  errorCode: number;
  /** Whether nothing more will be known of it. */
  isSettled: boolean;
  /** Whether its request also had a batch that failed. Some clients then send all of them again. */
  hasFailedSibling: boolean;
}

/** The producers that have one client ID. */
export interface Sender {
  /** Whether there are several at once. They have no order among each other. */
  isShared: boolean;
  /** The connection that it last wrote to, by broker. */
  connections: Map<string, { hasClient: boolean }>;
}

/** A record in a try. */
export interface RecordTry {
  batch: BatchTry;
  /** Its place in the batch. */
  index: number;
  /** A hash of its key and value. */
  content: number;
  timestamp: number;
  /** The lowest offset among the records that its producer sent after it. */
  overtakenAt: number;
}

/** A record, with each try to write it. */
export interface SentRecord {
  tries: Some<RecordTry>;
  /** Whether another record has the same content, so that a retry of this one may have been missed. */
  hasTwins: boolean;
  /** Whether it equals a confirmed record, and may be a retry of it. */
  mayBeRetry: boolean;
  /** The tries that a broker confirmed with the offset of another record, because they had its sequence number. */
  swallowed?: RecordTry[];
}

/** Whether the producer counts a try as written. */
export function isConfirmed({ batch }: RecordTry): boolean {
  return batch.transaction ? batch.transaction.isConfirmed && batch.isConfirmed : batch.isConfirmed;
}

/** Whether a consumer of committed records would get this try. */
export function fateOfTry({ batch: { fate, transaction } }: RecordTry): BatchTry["fate"] {
  if (!transaction || transaction.state === "committed" || fate === "not-stored") return fate;
  return transaction.state === "maybe" ? "maybe" : "not-stored";
}

/** Names a batch in its transaction. A retry has the same name. */
export function stepOf({ partition, head }: BatchTry): string {
  return `${partition.name} ${head.baseSequence}`;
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
  return client.library === "Java" || client.library === "librdkafka" || client.library === "franz-go";
}
