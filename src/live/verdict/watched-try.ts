// What the tap adds to the ledger's tries.
import type { RecordTry, SentRecord, WriteTry } from "../../traffic/ledger/index.ts";
import type { TransactionTrouble } from "./abort-reasons.ts";

/** The producers that have one client ID. */
export interface Sender {
  /** Whether there are several at once. They have no order among each other. */
  isShared: boolean;
  /** The connection that it last wrote to, by broker. */
  connections: Map<string, { hasClient: boolean }>;
}

/** A try that passes the tap. */
export interface WatchedBatch {
  write: WriteTry;
  sender: Sender;
  /** A copy of the batch, until its records are read. */
  bytes: Uint8Array | undefined;
  /** Whether nothing more will be known of it. */
  isSettled: boolean;
  /** Undefined outside of a transaction. */
  trouble: TransactionTrouble | undefined;
}

/** A record in such a try. */
export interface WatchedTry extends RecordTry {
  watched: WatchedBatch;
  /** The lowest offset among the records that its producer sent after it. */
  overtakenAt: number;
}

/** A record with each of its tries. */
export type WatchedRecord = SentRecord<WatchedTry>;
