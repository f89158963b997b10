// One transaction, and how requests change its state.
import type { Sighting } from "../measures/occurrences.ts";
import { fateAfter } from "./fate.ts";

/** What a coordinator did with a transaction. `maybe` means that it got a commit, but hasn't said what came of it. */
export type TransactionState = "open" | "maybe" | "committed" | "aborted";

/** What EndTxn asks for. InitProducerId asks for an abort. */
export type TransactionEnd = "committed" | "aborted";

/** The batches that a producer commits or aborts together. */
export interface Transaction {
  /** The transactional ID. */
  id: string;
  producerId: number;
  producerEpoch: number;
  state: TransactionState;
  /** Whether the client knows that it is committed. */
  isConfirmed: boolean;
  /** The successful EndTxn. */
  ending: Sighting | undefined;
  /** When the capture last had a gap before the end. A batch from before that may be in an earlier transaction. */
  lastGap: number;
  /** Its first batch that was stored, and how many records it has in the log. */
  stored: (Sighting & { records: number; topic: string }) | undefined;
}

/** Says what a request for an end has done to an open transaction. The error code is undefined without a response. */
export function stateAfter(end: TransactionEnd, errorCode: number | undefined): TransactionState {
  const fate = errorCode === undefined ? "maybe" : fateAfter(errorCode);
  if (fate === "stored") return end;
  return fate === "maybe" && end === "committed" ? "maybe" : "open";
}

/** Takes a request for an end that reached the coordinator. Call it again when the response comes. */
export function endTransaction(transaction: Transaction, end: TransactionEnd, errorCode: number | undefined): void {
  const { state } = transaction;
  // An abort says nothing about an earlier commit that got no response.
  if (state === "open" || (state === "maybe" && end === "committed")) transaction.state = stateAfter(end, errorCode);
}
