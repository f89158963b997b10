import { BoundedMap } from "../../../core/collections/index.ts";
import { hasTrait } from "../../../core/error-traits/index.ts";
import { bodiesOf, type Exchange } from "../../../traffic/dissect/index.ts";
import type { SeenClient } from "../connections/clients.ts";
import { Occurrences, timeOf } from "../measures/occurrences.ts";
import { Sample } from "../measures/sample.ts";
import type { Partitions } from "../partitions/partitions.ts";
import { Deliveries } from "./deliveries.ts";
import { Keys } from "./keys.ts";
import { OddTimestamps } from "./odd-timestamps.ts";
import { OpenWrites, type SentWrite } from "./open-writes.ts";
import { ProducerTransactions } from "./transactions.ts";
import { inferFate, responseFinder, setHeard, type WriteResponse, type WriteTry } from "./write-try.ts";
import { Writes } from "./writers.ts";

/** What a client has written. */
export interface Producer {
  client: SeenClient;
  /** The requests without an error. */
  requests: Occurrences;
  records: number;
  bytes: number;
  acks: number;
  timeoutMs: number;
  /** The topic of its last batch. */
  topic: string;
  /** How long it had a request waiting, and until when. */
  busySeconds: number;
  busyUntil: number;
  /** The requests that it sent while another one was waiting. */
  overlaps: number;
  /** How old the first record of a request was when it was sent, in ms. The producer's clock made that timestamp. */
  ages: Sample;
  /** The lowest such age of the last record in a batch. Near 0, it shows that the timestamps and both clocks agree. */
  freshestMs: number;
  /** The batches that were too large, unless the client then split them with success. */
  tooLarge: WriteTry[];
  /** The error codes that it got for a batch that the broker may have stored. */
  unsureErrors: Set<number>;
}

const MAX_ENTRIES = 20_000;
const MAX_TOO_LARGE = 10;

/** Reads Produce requests and their responses. */
export class Producers {
  readonly all: BoundedMap<string, Producer> = new BoundedMap(MAX_ENTRIES);
  readonly writes: Writes;
  readonly deliveries: Deliveries;
  readonly transactions: ProducerTransactions;
  readonly keys: Keys = new Keys();
  readonly timestamps: OddTimestamps = new OddTimestamps();
  /** The tries of the last request that began, and of the last exchange that ended. Others can keep them. */
  lastSent: readonly SentWrite[] = [];
  lastEnded: readonly WriteTry[] = [];
  /** Whether the caller sets the fate of each try, and counts the harm to records itself. */
  readonly seesBrokers: boolean;
  readonly #partitions: Partitions;
  readonly #open: OpenWrites;

  constructor(partitions: Partitions, seesBrokers: boolean) {
    this.#partitions = partitions;
    this.seesBrokers = seesBrokers;
    this.writes = new Writes(partitions);
    this.deliveries = new Deliveries(!seesBrokers);
    this.transactions = new ProducerTransactions(seesBrokers);
    this.#open = new OpenWrites(partitions, this.transactions);
  }

  /** Reads the batches of a Produce request, while its bytes are valid. */
  request(exchange: Exchange, client: SeenClient): void {
    this.lastSent = this.#open.begin(exchange, client);
    for (const [write, records] of this.lastSent) {
      if (write.head.size !== records.length) this.writes.of(write.partition, client).isExact = false;
      if (write.head.count === 0) continue;
      this.keys.add(write, records);
      if (write.acks !== 0) this.deliveries.begin(write, records);
    }
  }

  addProduce(exchange: Exchange, client: SeenClient): void {
    const { request, response } = bodiesOf(exchange, "Produce");
    const responseTo = responseFinder(response);
    let producer: Producer | undefined;
    this.lastEnded = this.#open.take(exchange);
    for (const write of this.lastEnded) {
      const own = responseTo(write);
      setHeard(write, exchange, own);
      if (!this.seesBrokers) inferFate(write, exchange, own);
      if (!request || write.head.count === 0) continue;
      if (!producer) {
        producer = this.all.at(client.key, () => newProducer(client, request.timeoutMs));
        addRequest(producer, write, exchange);
      }
      addBatch(producer, write);
      this.deliveries.end(write);
      const isPlaced = own?.errorCode === 0 && own.baseOffset >= 0n;
      this.writes.send(write, isPlaced);
      // With LogAppendTime, the broker replaces the timestamps.
      if (!isPlaced || (own.logAppendTimeMs ?? -1n) < 0n)
        this.timestamps.add(write, isPlaced ? Number(own.baseOffset) : undefined);
      if (isPlaced) this.#store(write, own, exchange);
    }
  }

  #store(write: WriteTry, { baseOffset, logStartOffset = -1n }: WriteResponse, exchange: Exchange): void {
    const { topic, index, isFormer } = write.partition;
    const offset = Number(baseOffset);
    // The topic may have been created again while a request with its name waited.
    const partition = (isFormer && write.topicKey === topic && this.#partitions.find(topic, index)) || write.partition;
    // A number can't hold such an offset.
    if (!Number.isSafeInteger(offset + write.head.count)) {
      this.writes.of(partition, write.client).isExact = false;
      return;
    }
    if (logStartOffset >= 0n) partition.start = Number(logStartOffset);
    this.writes.store(write, offset, exchange);
    if (write.transaction) this.transactions.addBatch(write.transaction, write, offset);
  }
}

function newProducer(client: SeenClient, timeoutMs: number): Producer {
  return {
    client,
    requests: new Occurrences(),
    records: 0,
    bytes: 0,
    acks: 0,
    timeoutMs,
    topic: "",
    busySeconds: 0,
    busyUntil: 0,
    overlaps: 0,
    ages: new Sample(),
    freshestMs: Number.POSITIVE_INFINITY,
    tooLarge: [],
    unsureErrors: new Set(),
  };
}

function addRequest(producer: Producer, { head, partition, sentAt, acks }: WriteTry, exchange: Exchange): void {
  producer.acks = acks;
  producer.topic = partition.topic;
  if (exchange.errors.length > 0) return;
  producer.requests.add(exchange);
  if (sentAt < producer.busyUntil) producer.overlaps++;
  producer.busySeconds += Math.max(timeOf(exchange) - Math.max(sentAt, producer.busyUntil), 0);
  producer.busyUntil = Math.max(producer.busyUntil, timeOf(exchange));
  producer.ages.add(sentAt, 1000 * sentAt - head.baseTimestamp, exchange.number);
  producer.freshestMs = Math.min(producer.freshestMs, 1000 * sentAt - head.maxTimestamp);
}

function addBatch(producer: Producer, write: WriteTry): void {
  const { head, partition, errorCode, fate } = write;
  const isTooLarge = hasTrait(errorCode, "tooLarge");
  if (producer.tooLarge.length > 0 && (fate === "stored" || isTooLarge)) {
    // The first part of a split batch begins with the same record.
    const isSplit = ({ head: whole, partition: own }: WriteTry): boolean =>
      own === partition && whole.baseTimestamp === head.baseTimestamp && head.count < whole.count;
    producer.tooLarge = producer.tooLarge.filter((earlier) => !isSplit(earlier));
  }
  if (isTooLarge && producer.tooLarge.length < MAX_TOO_LARGE) producer.tooLarge.push(write);
  if (errorCode !== 0) {
    if (fate !== "not-stored") producer.unsureErrors.add(errorCode);
    return;
  }
  producer.records += head.count;
  producer.bytes += head.size;
}
