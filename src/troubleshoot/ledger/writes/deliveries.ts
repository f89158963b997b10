import { ShortMap } from "../../../core/collections/index.ts";
import type { Exchange } from "../../../traffic/dissect/index.ts";
import { behaviourOf } from "../../advice/index.ts";
import { type BatchHead, fingerprintOf } from "../batch-head.ts";
import type { Partition } from "../partitions/partition.ts";
import { noteRebuilding, type RebuiltBatch } from "./rebuilt-batches.ts";
import { ReusedSequences } from "./reused-sequences.ts";
import { isIdempotent, isLate, LATE_RETRY_SECONDS, type WriteTry } from "./write-try.ts";

/** A batch, and all tries to write it. */
export interface Delivery extends RebuiltBatch {
  /** Where the partition ended before the first try. */
  endBefore: number | undefined;
  /** The offsets at which it was seen, each with the exchange that shows it. Undefined until it was seen. */
  offsets: Map<number, number> | undefined;
  /** The first batch of the same producer that was sent after it, and stored while it wasn't. */
  overtaker: { write: WriteTry; offset: number } | undefined;
}

/** The deliveries to a partition. */
interface Lane {
  /** Those whose first try waits for its response, by identity. */
  waiting: ShortMap<number, Delivery>;
  /** Those whose first try has failed or is in doubt, and those that were sent again. */
  troubled: Delivery[];
  lastStored: number | undefined;
  /** Whether it gets the same record again and again on purpose. Only the timestamp tells those apart. */
  isRepetitive: boolean;
}

const MAX_BATCHES = 10_000;
/** Each new batch is compared with this many troubled ones at most. */
const MAX_TROUBLED = 200;
const MAX_TRIES = 5;

/**
 * Follows each batch until it is stored at the first try. Keeps the others, which may be lost, repeated or out of order.
 * It only compares headers and first records, so that `diagnose` needn't decompress batches. `joinRetries` does the same for records.
 */
export class Deliveries {
  /** Whether batches were left out. */
  isFull = false;
  readonly reusedSequences: ReusedSequences = new ReusedSequences();
  readonly #lanes = new Map<Partition, Lane>();
  readonly #keepsTroubled: boolean;
  #count = 0;

  /** @param keepsTroubled pass false if the caller follows the records of troubled batches itself */
  constructor(keepsTroubled: boolean) {
    this.#keepsTroubled = keepsTroubled;
  }

  /** The batches that weren't simply stored. */
  get troubled(): Delivery[] {
    return [...this.#lanes.values()].flatMap(({ troubled, isRepetitive }) =>
      troubled.filter(({ tries }) => !isRepetitive || tries.every((one) => hasSameTime(one, tries[0]))),
    );
  }

  /** Takes a try, while its bytes are valid. */
  begin(write: WriteTry, batch: Uint8Array): void {
    if (this.#keepsTroubled) this.reusedSequences.add(write, batch);
    const { partition, identity } = write;
    const lane = this.#lanes.get(partition) ?? this.#addLane(partition);
    const isOriginal = (delivery: Delivery | undefined): boolean => !!delivery && isRetry(delivery, write, lane);
    const waiting = lane.waiting.get(identity);
    const original = isOriginal(waiting) ? waiting : lane.troubled.findLast(isOriginal);
    if (original) {
      // The last try says how it ended.
      original.tries[Math.min(original.tries.length, MAX_TRIES - 1)] = write;
      if (original === waiting) this.#keep(lane, original);
    } else if (this.#count === MAX_BATCHES) this.isFull ||= this.#keepsTroubled;
    else if (!waiting) {
      this.#count++;
      const endBefore = partition.end.last;
      lane.waiting.add(identity, {
        tries: [write],
        endBefore,
        offsets: undefined,
        overtaker: undefined,
        rebuilding: undefined,
      });
    }
  }

  /** Takes a try that has its result. */
  end(write: WriteTry): void {
    const { partition, identity, heard, fate, offset, exchange } = write;
    const isStored = fate === "stored";
    const isUnknown = heard === "unknown" || heard === "waiting";
    const lane = this.#lanes.get(partition);
    if (!lane) return;
    const first = lane.waiting.get(identity)?.tries[0] === write ? lane.waiting.get(identity) : undefined;
    const delivery = first ?? lane.troubled.findLast(({ tries }) => tries.includes(write));
    noteRebuilding(write, delivery, lane.troubled);
    if (offset !== undefined) for (const other of lane.troubled) noteOvertaking(other, delivery, write, offset);
    if (first && (isUnknown || (isStored && (!isLate(write) || isIdempotent(write))))) {
      lane.waiting.delete(identity);
      this.#count--;
      lane.isRepetitive ||= isStored && lane.lastStored === identity && !isIdempotent(write);
      if (isStored) lane.lastStored = identity;
      return;
    }
    if (delivery && offset !== undefined) addOffset(delivery, offset, exchange);
    if (first) this.#keep(lane, first);
    else if (delivery && isStored && isIdempotent(write)) this.#forget(lane, delivery);
  }

  /** Whether a partition has batches that {@link addFetched} looks for. */
  isOpen(partition: Partition): boolean {
    const lane = this.#lanes.get(partition);
    return (
      lane !== undefined && (lane.waiting.size + lane.troubled.length > 0 || this.reusedSequences.isOpen(partition))
    );
  }

  /** Looks whether a batch in a Fetch response is one whose fate is open. Returns when it was first sent, if so. */
  addFetched(partition: Partition, bytes: Uint8Array, batch: BatchHead, { number }: Exchange): number | undefined {
    const { waiting, troubled } = this.#lanes.get(partition)!;
    const identity = identityOf(bytes, batch);
    this.reusedSequences.addFetched(partition, bytes, batch);
    const isSame = (delivery: Delivery | undefined): boolean =>
      !!delivery?.tries.some((own) => own.identity === identity && own.head.baseTimestamp === batch.baseTimestamp);
    const delivery = isSame(waiting.get(identity)) ? waiting.get(identity) : troubled.find(isSame);
    if (delivery) addOffset(delivery, batch.baseOffset, number);
    return delivery?.tries[0].sentAt;
  }

  #addLane(partition: Partition): Lane {
    const lane: Lane = { waiting: new ShortMap(), troubled: [], lastStored: undefined, isRepetitive: false };
    // The ledger doesn't keep the partitions beyond its limit.
    if (this.#lanes.size < 2 * MAX_BATCHES) this.#lanes.set(partition, lane);
    else this.isFull ||= this.#keepsTroubled;
    return lane;
  }

  #keep(lane: Lane, delivery: Delivery): void {
    lane.waiting.delete(delivery.tries[0].identity);
    lane.troubled.push(delivery);
    if (!this.#keepsTroubled) return this.#forget(lane, delivery);
    if (lane.troubled.length <= MAX_TROUBLED) return;
    const harmless = lane.troubled.find(({ tries }) => tries.length === 1 && tries[0].fate === "stored");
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

function isRetry({ tries }: Delivery, write: WriteTry, { isRepetitive }: Lane): boolean {
  const last = tries.at(-1)!;
  if (last.client !== write.client) return false;
  // A client can split a batch that failed, add records to it, or give it a new sequence number. Its first record stays.
  const isRebuilt = last.fate === "not-stored" || (isIdempotent(last) && last.heard !== "waiting");
  // Other records can have the same millisecond. Without compression, the identity tells them apart.
  const mayBeReshaped = isIdempotent(last) || (last.head.isCompressed && last.head.count !== write.head.count);
  if (isRebuilt && hasSameTime(last, write) && (mayBeReshaped || last.identity === write.identity)) return true;
  if (last.identity !== write.identity) return false;
  if (isIdempotent(write)) return true;
  const hasFailed = last.fate === "not-stored" || last.heard === "error" || last.heard === "nothing" || isLate(last);
  const isSettled = last.fate === "stored" && (!isLate(last) || write.sentAt - last.endedAt > LATE_RETRY_SECONDS);
  // Some clients give a retry new timestamps.
  const isSame = hasSameTime(last, write) || (!isRepetitive && !behaviourOf(write.client).keepsTimestamps);
  return isSame && !isSettled && (hasFailed || last.connection !== write.connection);
}

function hasSameTime(one: WriteTry, other: WriteTry): boolean {
  return one.head.baseTimestamp === other.head.baseTimestamp;
}

function addOffset(delivery: Delivery, offset: number, exchange: number): void {
  delivery.offsets ??= new Map();
  if (delivery.offsets.size < MAX_TRIES) delivery.offsets.set(offset, exchange);
}

function noteOvertaking(other: Delivery, own: Delivery | undefined, write: WriteTry, offset: number): void {
  const [first] = other.tries;
  if (other === own || other.offsets || first.client !== write.client) return;
  if ((own?.tries[0] ?? write).sentAt > first.sentAt) other.overtaker ??= { write, offset };
}
