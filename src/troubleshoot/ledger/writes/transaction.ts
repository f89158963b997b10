// One transaction, and how requests change its state.
import { hasTrait } from "../../../core/error-traits/index.ts";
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
  /** How many requests for its end have reached the coordinator, and haven't failed for certain. */
  openRequests: Record<TransactionEnd, number>;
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
  if (errorCode === 0) return end;
  return end === "committed" && mayHaveEnded(errorCode) ? "maybe" : "open";
}

/** Takes a request for an end that reached the coordinator. */
export function beginEnd(transaction: Transaction, end: TransactionEnd): void {
  transaction.openRequests[end]++;
  if (end === "committed" && transaction.state === "open") transaction.state = "maybe";
}

/** Takes the response to such a request. */
export function finishEnd(transaction: Transaction, end: TransactionEnd, errorCode: number): void {
  const { state, openRequests } = transaction;
  if (state === "committed" || state === "aborted" || mayHaveEnded(errorCode)) return;
  openRequests[end]--;
  // Neither an abort nor an error says what became of an earlier commit without a response.
  if (errorCode === 0 && end === "committed") transaction.state = end;
  else if (openRequests.committed === 0) transaction.state = errorCode === 0 ? end : "open";
}

function mayHaveEnded(errorCode: number | undefined): boolean {
  if (errorCode === undefined) return true;
  return fateAfter(errorCode) === "maybe" || hasTrait(errorCode, "coordinatorMayHaveWritten");
}
