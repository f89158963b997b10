import type { Log, StoredBatch } from "./log.ts";

/** A client ID on the host 10.0.0.`host`. */
export interface Identity {
  clientId: string;
  host: number;
}

/** What an exchange did to a partition, as the simulation knows it. */
export type Fact = { log: Log } & (
  | { kind: "stored"; batch: StoredBatch }
  | { kind: "acks0"; count: number }
  /** `cuts` is how often the log had been cut by then. */
  | { kind: "end"; offset: number; cuts: number }
  | { kind: "fetched"; reader: Identity; group: string | undefined; count: number; position: number }
  | { kind: "accepted"; group: string; count: number }
  /** In a transaction, the fact belongs to EndTxn, and `sentIn` is TxnOffsetCommit. */
  | { kind: "committed"; group: string; offset: number | undefined; sentIn?: Call }
);

/** An exchange. Times are in ms. */
export interface Call {
  broker: number;
  start: number;
  end: number;
  /** False if the client had closed the connection when the response came. */
  isHeard: boolean;
  /** Whether it has topic IDs, and no names. */
  usesIds: boolean;
  facts: Fact[];
}

/** The fact that a response shows the end of a log. */
export function endFact(log: Log, offset: number, cuts = log.cuts.length): Fact {
  return { kind: "end", log, offset, cuts };
}
