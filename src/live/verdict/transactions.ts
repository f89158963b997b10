import { BoundedMap } from "../../core/collections/index.ts";
import type { Exchange } from "../../traffic/dissect/index.ts";

/** A transaction of a producer. */
export interface SeenTransaction {
  /** What the coordinator did. `maybe` means that it got a commit, but hasn't responded. */
  state: "open" | "maybe" | "committed" | "aborted";
  /** Whether the client knows that it is committed. */
  isConfirmed: boolean;
  /** The batches and requests in it that haven't succeeded yet. */
  pending: Set<string>;
  /** Why the client asked for an abort: without a failure it is `chosen`. After a hold-up, the application may have timed out. */
  abort: "chosen" | "unclear" | "forced" | undefined;
  wasHeldUp: boolean;
  owner: Owner;
}

/** The producer with a transactional ID. */
interface Owner {
  latest: SeenTransaction | undefined;
  /** Whether it commits the offsets of its input in its transactions. After an abort, it reads that input again. */
  commitsOffsets: boolean;
}

const MAX_OWNERS = 20_000;
/** The requests of a transaction, besides Produce. */
const STEPS: readonly unknown[] = ["AddPartitionsToTxn", "AddOffsetsToTxn", "TxnOffsetCommit", "EndTxn"];

/** The latest transaction of each producer. */
export class LatestTransactions {
  readonly #owners = new BoundedMap<string, Owner>(MAX_OWNERS);

  get isFull(): boolean {
    return this.#owners.isFull;
  }

  /** Returns the open transaction of a producer, and begins one if necessary. */
  openFor(id: string): SeenTransaction {
    const owner = this.#ownerOf(id);
    if (owner.latest?.state !== "open")
      owner.latest = {
        state: "open",
        isConfirmed: false,
        pending: new Set(),
        abort: undefined,
        wasHeldUp: false,
        owner,
      };
    return owner.latest;
  }

  /** Returns the latest transaction of the producer that sent a request. */
  latestFor(exchange: Exchange): SeenTransaction | undefined {
    return this.#owners.get(idIn(exchange))?.latest;
  }

  addRequest(exchange: Exchange): void {
    const { apiName, sent } = exchange;
    if (!STEPS.includes(apiName)) return;
    if (apiName === "TxnOffsetCommit") this.#ownerOf(idIn(exchange)).commitsOffsets = true;
    const transaction = this.latestFor(exchange);
    if (transaction?.state !== "open") return;
    if (apiName !== "EndTxn" || sent.value.committed) transaction.pending.add(apiName!);
    else transaction.abort ??= causeOfAbort(transaction);
  }

  addExchange(exchange: Exchange): void {
    const { apiName, outcome, errors } = exchange;
    if (STEPS.includes(apiName) && outcome === "response" && errors.length === 0)
      this.latestFor(exchange)?.pending.delete(apiName!);
  }

  /** Notes an outage or a late response. */
  addHoldUp(): void {
    for (const { latest } of this.#owners.values()) if (latest?.state === "open") latest.wasHeldUp = true;
  }

  #ownerOf(id: string): Owner {
    return this.#owners.at(id, () => ({ latest: undefined, commitsOffsets: false }));
  }
}

function idIn({ sent: { value } }: Exchange): string {
  return String(value.transactionalId ?? value.v3AndBelowTransactionalId ?? "");
}

function causeOfAbort({ pending, wasHeldUp }: SeenTransaction): SeenTransaction["abort"] {
  if (pending.size > 0) return "forced";
  return wasHeldUp ? "unclear" : "chosen";
}
