import { PairMap } from "../../../core/collections/index.ts";
import { errorCodes } from "../../../core/messages/index.ts";
import { bodiesOf, type Exchange, isDamaged } from "../../../traffic/dissect/index.ts";
import type { SeenClient } from "../connections/clients.ts";
import { Occurrences } from "../measures/occurrences.ts";
import type { Partition } from "../partitions/partition.ts";
import type { Partitions } from "../partitions/partitions.ts";
import type { SentWrite } from "../writes/open-writes.ts";
import type { WriteTry } from "../writes/write-try.ts";
import { BatchChecker, type DamagedBatch } from "./batch-checker.ts";

/** The messages with damaged batches that a client has sent to a partition, or has got from it. */
export interface SeenDamage extends DamagedBatch {
  direction: "request" | "response";
  partition: Partition;
  client: SeenClient;
  broker: string;
  messages: Occurrences;
  /** The first error code with which a broker refused such a write for its damage, or 0. */
  errorCode: number;
  /** Whether a broker has confirmed such a write. */
  isAccepted: boolean;
}

type Direction = SeenDamage["direction"];

const MAX_ENTRIES = 5000;
/** Any other error has another cause. */
const REFUSALS: readonly number[] = [
  errorCodes.CORRUPT_MESSAGE,
  errorCodes.INVALID_RECORD,
  errorCodes.INVALID_REQUEST,
  errorCodes.UNKNOWN_SERVER_ERROR,
  errorCodes.UNSUPPORTED_COMPRESSION_TYPE,
  errorCodes.UNSUPPORTED_FOR_MESSAGE_FORMAT,
];

/** Finds the damaged batches in Produce requests, and in the responses to Fetch and ShareFetch. */
export class DamagedBatches {
  readonly sent: PairMap<Partition, SeenClient, SeenDamage> = new PairMap(MAX_ENTRIES);
  readonly fetched: PairMap<Partition, SeenClient, SeenDamage> = new PairMap(MAX_ENTRIES);
  readonly checker: BatchChecker = new BatchChecker();
  readonly #waiting = new WeakMap<WriteTry, DamagedBatch>();
  /** A broker that doesn't check CRCs may have stored a batch that the tap has spoiled. */
  readonly #spoiled = new WeakSet<Partition>();
  readonly #partitions: Partitions;

  constructor(partitions: Partitions) {
    this.#partitions = partitions;
  }

  /** Takes the tries of a Produce request, while their bytes are valid. */
  addRequest(writes: readonly SentWrite[], exchange: Exchange): void {
    if (hasOtherFault(exchange, "request")) return;
    for (const [write, records] of writes) {
      const batch = this.checker.findDamage(records, true);
      if (batch) this.#waiting.set(write, batch);
    }
  }

  /** Takes the same tries when their exchange has ended. */
  addProduce(writes: readonly WriteTry[], exchange: Exchange): void {
    for (const write of writes) {
      if (isSpoiledByTap(exchange) && write.errorCode === 0) this.#spoiled.add(write.partition);
      const batch = this.#waiting.get(write);
      if (!batch || hasOtherFault(exchange, "request")) continue;
      const seen = this.#add(batch, "request", write.partition, write.client, exchange);
      if (REFUSALS.includes(write.errorCode) && !write.injected) seen.errorCode ||= write.errorCode;
      seen.isAccepted ||= write.heard === "success";
    }
  }

  addFetch(exchange: Exchange, client: SeenClient): void {
    const response = bodiesOf(exchange, "Fetch").response ?? bodiesOf(exchange, "ShareFetch").response;
    if (!response || hasOtherFault(exchange, "response")) return;
    for (const topic of response.responses)
      for (const { partitionIndex, records } of topic.partitions) {
        const batch = records?.length ? this.checker.findDamage(records, false) : undefined;
        if (!batch) continue;
        const partition = this.#partitions.at(topic, partitionIndex);
        const isInjected = batch.damage.kind === "crc" && this.#spoiled.has(partition);
        if (!isInjected) this.#add(batch, "response", partition, client, exchange);
      }
  }

  /** Whether a broker has confirmed a batch whose header doesn't say how many offsets it took. */
  hasWrongCount(partition: Partition): boolean {
    return this.sent
      .of(partition)
      .some(({ damage, isAccepted }) => isAccepted && (damage.kind === "count" || damage.kind === "records"));
  }

  #add(
    batch: DamagedBatch,
    direction: Direction,
    partition: Partition,
    client: SeenClient,
    exchange: Exchange,
  ): SeenDamage {
    const { broker } = exchange;
    const entries = direction === "request" ? this.sent : this.fetched;
    const seen = entries.at(partition, client, () => ({
      ...batch,
      direction,
      partition,
      client,
      broker,
      messages: new Occurrences(),
      errorCode: 0,
      isAccepted: false,
    }));
    seen.messages.add(exchange);
    return seen;
  }
}

/** Whether the tap has spoiled the batches, or a fault of the whole message explains them. */
function hasOtherFault(exchange: Exchange, direction: Direction): boolean {
  const { mistakes, sent, received } = exchange;
  if (isSpoiledByTap(exchange)) return true;
  if (isDamaged(direction === "request" ? sent : received!)) return true;
  return mistakes.some((mistake) => mistake.direction === direction && mistake.kind === "length-counts-itself");
}

function isSpoiledByTap({ injected }: Exchange): boolean {
  return injected?.split(" ").includes("wrong-crc") ?? false;
}
