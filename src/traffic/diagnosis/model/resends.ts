import type { Exchange } from "../../dissect/index.ts";
import { type BatchHead, batchHeadAt } from "./batch-head.ts";
import type { SeenClient } from "./clients.ts";
import type { Partition } from "./partitions.ts";

/** One try to write a batch. */
export interface Attempt {
  partition: Partition;
  batch: BatchHead;
  connection: number;
  time: number;
  exchange: number;
  /** `timed-out` and `cut-off` leave open whether the broker stored it. So does `unknown`, which is the capture's fault. */
  result: "stored" | "rejected" | "timed-out" | "cut-off" | "unknown";
  /** Whether the response took so long that the client may have given up. */
  isLate: boolean;
}

/** A batch without a producer ID, and all tries to write it. */
export interface Resend {
  client: SeenClient;
  attempts: Attempt[];
  /** The offsets at which it was seen, each with the exchange that shows it. */
  offsets: Map<number, number>;
}

const MAX_BATCHES = 10_000;
const MAX_ATTEMPTS = 5;

/** Finds batches without a producer ID that were sent again, although the first try may have been stored. */
export class Resends {
  /** Whether batches were left out. */
  isFull = false;
  /** The batches that wait for their response, or whose first try is in doubt, by fingerprint. */
  readonly #open = new Map<Partition, Map<number, Resend>>();
  /** Partitions that get the same record again and again on purpose. Only the timestamp tells those apart. */
  readonly #repetitive = new WeakSet<Partition>();
  readonly #lastStored = new WeakMap<Partition, number>();
  #count = 0;

  get all(): Resend[] {
    return [...this.#open.values()].flatMap((own) => [...own.values()].filter(({ attempts }) => attempts.length > 1));
  }

  begin(attempt: Attempt, client: SeenClient): void {
    const { partition, batch, connection } = attempt;
    if (batch.fingerprint === undefined) return;
    const known = this.#find(partition, batch);
    if (known) {
      const last = known.attempts.at(-1)!;
      const isRetry = last.connection !== connection || last.result === "timed-out" || last.isLate;
      if (isRetry && known.client === client && known.attempts.length < MAX_ATTEMPTS) known.attempts.push(attempt);
    } else if (this.#count === MAX_BATCHES) this.isFull = true;
    else if (!this.#open.get(partition)?.has(batch.fingerprint)) {
      this.#count++;
      this.#open.set(
        partition,
        (this.#open.get(partition) ?? new Map()).set(batch.fingerprint, {
          client,
          attempts: [attempt],
          offsets: new Map(),
        }),
      );
    }
  }

  end(attempt: Attempt, offset: number): void {
    const { partition, batch, result, isLate, exchange } = attempt;
    const known = this.#find(partition, batch);
    if (!known?.attempts.includes(attempt)) return;
    if (result === "stored") known.offsets.set(offset, exchange);
    const mayBeSentAgain = result === "timed-out" || result === "cut-off" || (result === "stored" && isLate);
    if (attempt !== known.attempts[0] || mayBeSentAgain) return;
    const own = this.#open.get(partition)!;
    own.delete(batch.fingerprint!);
    if (own.size === 0) this.#open.delete(partition);
    this.#count--;
    if (result !== "stored") return;
    if (this.#lastStored.get(partition) === batch.fingerprint) this.#repetitive.add(partition);
    this.#lastStored.set(partition, batch.fingerprint!);
  }

  /** Looks for such batches in a Fetch response. */
  addFetched(partition: Partition, records: Uint8Array, { number }: Exchange): void {
    if (!this.#open.has(partition)) return;
    for (let at = 0, batch = batchHeadAt(records); batch; at += batch.size, batch = batchHeadAt(records, at)) {
      const known = this.#find(partition, batch);
      const isSent = known?.attempts.some((attempt) => attempt.batch.baseTimestamp === batch!.baseTimestamp);
      if (known && isSent && known.offsets.size < MAX_ATTEMPTS) known.offsets.set(batch.baseOffset, number);
    }
  }

  #find(partition: Partition, { fingerprint, baseTimestamp }: BatchHead): Resend | undefined {
    const known = fingerprint === undefined ? undefined : this.#open.get(partition)?.get(fingerprint);
    // Some clients give a retry new timestamps.
    const isDistinct = this.#lastStored.has(partition) && !this.#repetitive.has(partition);
    return isDistinct || known?.attempts[0]?.batch.baseTimestamp === baseTimestamp ? known : undefined;
  }
}
