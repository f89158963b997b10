import type { Exchange } from "../../dissect/index.ts";
import { type BatchHead, fingerprintOf } from "../batch-head.ts";
import type { SeenClient } from "../connections/clients.ts";
import type { Partition } from "../partitions/partition.ts";

/** One try to write a batch. */
export interface Attempt {
  client: SeenClient;
  partition: Partition;
  batch: BatchHead;
  /** Equal for a batch and its retry. It comes from the sequence number, or else from the first record. */
  identity: number;
  connection: number;
  time: number;
  /** When its response came. */
  endedAt: number;
  exchange: number;
  /** `timed-out` and `cut-off` leave open whether the broker stored it. So does `unknown`, which is the capture's fault. */
  result: "waiting" | "stored" | "rejected" | "timed-out" | "cut-off" | "unknown";
  errorCode: number;
  /** Whether the response took so long that the client may have given up. */
  isLate: boolean;
}

/** A batch, and all tries to write it. */
export interface Delivery {
  attempts: [Attempt, ...Attempt[]];
  /** Where the partition ended before the first try. */
  endBefore: number | undefined;
  /** The offsets at which it was seen, each with the exchange that shows it. Undefined until it was seen. */
  offsets: Map<number, number> | undefined;
  /** The first batch of the same producer that was sent after it, and stored while it wasn't. */
  overtaker: { attempt: Attempt; offset: number } | undefined;
}

/** The deliveries to a partition. */
interface Lane {
  /** Those whose first try waits for its response, by identity. */
  waiting: Map<number, Delivery>;
  /** Those whose first try has failed or is in doubt, and those that were sent again. */
  troubled: Delivery[];
  lastStored: number | undefined;
  /** Whether it gets the same record again and again on purpose. Only the timestamp tells those apart. */
  isRepetitive: boolean;
}

const MAX_BATCHES = 10_000;
/** Each new batch is compared with this many troubled ones at most. */
const MAX_TROUBLED = 200;
const MAX_ATTEMPTS = 5;
/** A client that has given up on a late response sends the batch again within this time after it. */
const RETRY_SECONDS = 5;

/** Follows each batch until it is stored at the first try. Keeps the others, which may be lost, repeated or out of order. */
export class Deliveries {
  /** Whether batches were left out. */
  isFull = false;
  readonly #lanes = new Map<Partition, Lane>();
  #count = 0;

  /** The batches that weren't simply stored. */
  get troubled(): Delivery[] {
    return [...this.#lanes.values()].flatMap(({ troubled, isRepetitive }) =>
      troubled.filter(({ attempts }) => !isRepetitive || attempts.every((one) => hasSameTime(one, attempts[0]))),
    );
  }

  begin(attempt: Attempt): void {
    const { partition, identity } = attempt;
    const lane = this.#lanes.get(partition) ?? this.#addLane(partition);
    const isOriginal = (delivery: Delivery | undefined): boolean => !!delivery && isRetry(delivery, attempt, lane);
    const waiting = lane.waiting.get(identity);
    const original = isOriginal(waiting) ? waiting : lane.troubled.findLast(isOriginal);
    if (original) {
      // The last try says how it ended.
      original.attempts[Math.min(original.attempts.length, MAX_ATTEMPTS - 1)] = attempt;
      if (original === waiting) this.#keep(lane, original);
    } else if (this.#count === MAX_BATCHES) this.isFull = true;
    else if (!waiting) {
      this.#count++;
      const endBefore = partition.end.last;
      lane.waiting.set(identity, { attempts: [attempt], endBefore, offsets: undefined, overtaker: undefined });
    }
  }

  /** Takes an attempt that has its result. */
  end(attempt: Attempt, offset: number): void {
    const { partition, identity, result, isLate, exchange } = attempt;
    const lane = this.#lanes.get(partition);
    if (!lane) return;
    const first = lane.waiting.get(identity)?.attempts[0] === attempt ? lane.waiting.get(identity) : undefined;
    const delivery = first ?? lane.troubled.findLast(({ attempts }) => attempts.includes(attempt));
    if (result === "stored") for (const other of lane.troubled) noteOvertaking(other, delivery, attempt, offset);
    if (first && (result === "unknown" || (result === "stored" && (!isLate || isIdempotent(attempt))))) {
      lane.waiting.delete(identity);
      this.#count--;
      lane.isRepetitive ||= result === "stored" && lane.lastStored === identity && !isIdempotent(attempt);
      if (result === "stored") lane.lastStored = identity;
      return;
    }
    if (delivery && result === "stored") addOffset(delivery, offset, exchange);
    if (first) this.#keep(lane, first);
    else if (delivery && result === "stored" && isIdempotent(attempt)) this.#forget(lane, delivery);
  }

  /** Whether a partition has batches that {@link addFetched} looks for. */
  isOpen(partition: Partition): boolean {
    const lane = this.#lanes.get(partition);
    return lane !== undefined && lane.waiting.size + lane.troubled.length > 0;
  }

  /** Looks whether a batch in a Fetch response is one whose fate is open. Returns when it was first sent, if so. */
  addFetched(partition: Partition, bytes: Uint8Array, batch: BatchHead, { number }: Exchange): number | undefined {
    const { waiting, troubled } = this.#lanes.get(partition)!;
    const identity = identityOf(bytes, batch);
    const isSame = (delivery: Delivery | undefined): boolean =>
      !!delivery?.attempts.some((own) => own.identity === identity && own.batch.baseTimestamp === batch.baseTimestamp);
    const delivery = isSame(waiting.get(identity)) ? waiting.get(identity) : troubled.find(isSame);
    if (delivery) addOffset(delivery, batch.baseOffset, number);
    return delivery?.attempts[0].time;
  }

  #addLane(partition: Partition): Lane {
    const lane: Lane = { waiting: new Map(), troubled: [], lastStored: undefined, isRepetitive: false };
    // The ledger doesn't keep the partitions beyond its limit.
    if (this.#lanes.size < 2 * MAX_BATCHES) this.#lanes.set(partition, lane);
    else this.isFull = true;
    return lane;
  }

  #keep(lane: Lane, delivery: Delivery): void {
    lane.waiting.delete(delivery.attempts[0].identity);
    if (lane.troubled.push(delivery) <= MAX_TROUBLED) return;
    const harmless = lane.troubled.find(({ attempts }) => attempts.length === 1 && attempts[0].result === "stored");
    this.isFull ||= !harmless;
    this.#forget(lane, harmless ?? delivery);
  }

  #forget(lane: Lane, delivery: Delivery): void {
    lane.troubled.splice(lane.troubled.indexOf(delivery), 1);
    this.#count--;
  }
}

/** Returns the number that is equal for a batch and its retry. */
export function identityOf(bytes: Uint8Array, batch: BatchHead): number {
  const { producerId, producerEpoch, baseSequence } = batch;
  if (producerId < 0) return fingerprintOf(bytes, batch) >> 1;
  return (
    ((Math.imul(producerId % 2 ** 31, 0x9e37_79b1) + Math.imul(producerEpoch, 0x85eb_ca6b) + baseSequence) << 1) >> 1
  );
}

/** Whether the broker recognizes a retry of this batch. */
export function isIdempotent({ batch }: Attempt): boolean {
  return batch.producerId >= 0;
}

function isRetry({ attempts }: Delivery, attempt: Attempt, { isRepetitive }: Lane): boolean {
  const last = attempts.at(-1)!;
  if (last.client !== attempt.client) return false;
  // A client can split a batch that failed, add records to it, or give it a new sequence number. Its first record stays.
  const isRebuilt = last.result === "rejected" || (isIdempotent(last) && last.result !== "waiting");
  // Other records can have the same millisecond. Without compression, the identity tells them apart.
  const mayBeReshaped = isIdempotent(last) || (last.batch.isCompressed && last.batch.count !== attempt.batch.count);
  if (isRebuilt && hasSameTime(last, attempt) && (mayBeReshaped || last.identity === attempt.identity)) return true;
  if (last.identity !== attempt.identity) return false;
  if (isIdempotent(attempt)) return true;
  const hasFailed = last.result === "rejected" || last.result === "timed-out" || last.isLate;
  const isSettled = last.result === "stored" && (!last.isLate || attempt.time - last.endedAt > RETRY_SECONDS);
  // Some clients give a retry new timestamps.
  const isSame = !isRepetitive || hasSameTime(last, attempt);
  return isSame && !isSettled && (hasFailed || last.connection !== attempt.connection);
}

function hasSameTime(one: Attempt, other: Attempt): boolean {
  return one.batch.baseTimestamp === other.batch.baseTimestamp;
}

function addOffset(delivery: Delivery, offset: number, exchange: number): void {
  delivery.offsets ??= new Map();
  if (delivery.offsets.size < MAX_ATTEMPTS) delivery.offsets.set(offset, exchange);
}

function noteOvertaking(other: Delivery, own: Delivery | undefined, attempt: Attempt, offset: number): void {
  const [first] = other.attempts;
  if (other === own || other.offsets || first.client !== attempt.client) return;
  if ((own?.attempts[0] ?? attempt).time > first.time) other.overtaker ??= { attempt, offset };
}
