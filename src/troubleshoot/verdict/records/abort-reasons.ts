import { BoundedMap } from "../../../core/collections/index.ts";
import type { Exchange } from "../../../traffic/dissect/index.ts";
import type { Ledger, Transaction, WriteTry } from "../../ledger/index.ts";

/** What has gone wrong in a transaction. */
export interface TransactionTrouble {
  /** The batches and requests in it that haven't succeeded yet. */
  pending: Set<string>;
  wasHeldUp: boolean;
  /** Whether it commits the offsets of its input. */
  hasOffsets: boolean;
  /** Why the client asked for an abort: without a failure it is `chosen`. After a hold-up, the application may have timed out. */
  abort: "chosen" | "unclear" | "forced" | undefined;
  /** If a producer commits the offsets of its input in its transactions, it reads that input again after an abort. */
  producer: { commitsOffsets: boolean; hasOpenOffsets: boolean };
}

const MAX_PRODUCERS = 20_000;
/** The requests of a transaction, besides Produce. */
const STEPS: readonly unknown[] = ["AddPartitionsToTxn", "AddOffsetsToTxn", "TxnOffsetCommit", "EndTxn"];

/** Tells an abort that the application chose from one that a failure forced. */
export class AbortReasons {
  readonly #troubles = new WeakMap<Transaction, TransactionTrouble>();
  readonly #habits = new BoundedMap<string, TransactionTrouble["producer"]>(MAX_PRODUCERS);
  readonly #producers: Ledger["producers"]["transactions"]["all"];

  constructor({ producers }: Ledger) {
    this.#producers = producers.transactions.all;
  }

  of(transaction: Transaction): TransactionTrouble {
    const known = this.#troubles.get(transaction);
    if (known) return known;
    const producer = this.#habitsOf(transaction.id);
    const trouble: TransactionTrouble = {
      pending: new Set(),
      wasHeldUp: false,
      hasOffsets: false,
      abort: undefined,
      producer,
    };
    this.#troubles.set(transaction, trouble);
    return trouble;
  }

  addRequest(exchange: Exchange): void {
    const { apiName, sent } = exchange;
    if (!STEPS.includes(apiName)) return;
    const habits = this.#habitsOf(idIn(exchange));
    // The offsets can come before the first batch of their transaction.
    const hasOffsets = habits.hasOpenOffsets || apiName === "TxnOffsetCommit";
    habits.commitsOffsets ||= hasOffsets;
    habits.hasOpenOffsets = hasOffsets && apiName !== "EndTxn";
    const transaction = this.#producers.get(idIn(exchange))?.latest;
    if (transaction?.state !== "open") return;
    const trouble = this.of(transaction);
    trouble.hasOffsets ||= hasOffsets;
    if (apiName !== "EndTxn" || sent.value.committed) trouble.pending.add(apiName!);
    else trouble.abort ??= reasonOf(trouble);
  }

  addExchange(exchange: Exchange): void {
    const { apiName, outcome, errors } = exchange;
    if (!STEPS.includes(apiName) || outcome !== "response" || errors.length > 0) return;
    const transaction = this.#producers.get(idIn(exchange))?.latest;
    if (transaction) this.of(transaction).pending.delete(apiName!);
  }

  /** Notes an outage or a late response. */
  addHoldUp(): void {
    for (const { latest } of this.#producers.values()) if (latest?.state === "open") this.of(latest).wasHeldUp = true;
  }

  #habitsOf(id: string): TransactionTrouble["producer"] {
    return this.#habits.at(id, () => ({ commitsOffsets: false, hasOpenOffsets: false }));
  }
}

/** Names a batch among the pending steps of its transaction. A retry has the same name. */
export function stepOf({ partition, head }: WriteTry): string {
  return `${partition.name} ${head.baseSequence}`;
}

function idIn({ sent: { value } }: Exchange): string {
  return String(value.transactionalId ?? value.v3AndBelowTransactionalId ?? "");
}

function reasonOf({ pending, wasHeldUp }: TransactionTrouble): TransactionTrouble["abort"] {
  if (pending.size > 0) return "forced";
  return wasHeldUp ? "unclear" : "chosen";
}
