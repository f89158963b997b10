import { BoundedMap } from "../../../core/collections/index.ts";
import { bodiesOf, type Exchange } from "../../../traffic/dissect/index.ts";
import type { BatchHead } from "../batch-head.ts";
import type { SeenClient } from "../connections/clients.ts";
import { transactionalIdIn } from "../connections/error-context.ts";
import { isUnheard, Occurrences, type Sighting, startOf, timeOf } from "../measures/occurrences.ts";
import type { Partition } from "../partitions/partition.ts";
import {
  beginEnd,
  finishEnd,
  stateAfter,
  type Transaction,
  type TransactionEnd,
  type TransactionState,
} from "./transaction.ts";
import type { WriteTry } from "./write-try.ts";

/** The clients that use a transactional ID. */
export interface TransactionalProducer {
  id: string;
  /** The last client that wrote with it. */
  client: SeenClient | undefined;
  /** The latest InitProducerId requests of new producers. */
  starts: (Sighting & { client: SeenClient })[];
  timeoutMs: number | undefined;
  latest: Transaction | undefined;
  /** The last transaction of each recent producer ID and epoch. A fenced producer can go on, and two clusters can have one ID. */
  recent: Transaction[];
  /** The first transaction that failed after its timeout: who wrote it, when it failed, and how long it had been open. */
  overdue: { client: SeenClient | undefined; time: number; seconds: number } | undefined;
  committed: Occurrences;
  aborted: Occurrences;
  abortedRecords: number;
  /** A topic of the last aborted transaction. */
  abortedTopic: string | undefined;
}

/** The first batch of a transaction in a partition. */
export interface TransactionStart {
  producer: TransactionalProducer;
  transaction: Transaction;
  client: SeenClient;
  partition: Partition;
  offset: number;
  exchange: number;
}

/** An EndTxn or InitProducerId request. */
export interface EndRequest {
  id: string;
  end: TransactionEnd;
  /** Undefined if none of its batches were seen. */
  transaction: Transaction | undefined;
  /** Whether an earlier EndTxn had ended that one. This request then repeats it, or is about offsets alone. */
  wasOver: boolean;
}

const MAX_ENTRIES = 20_000;
const MAX_RECENT = 4;

/** Gives each try its transaction, and follows how that ends. */
export class ProducerTransactions {
  readonly all: BoundedMap<string, TransactionalProducer> = new BoundedMap(MAX_ENTRIES);
  readonly starts: BoundedMap<string, TransactionStart> = new BoundedMap(MAX_ENTRIES);
  /** Gets what each EndTxn and InitProducerId says about the transaction of an ID. */
  onEnd: ((id: string, state: TransactionState, exchange: Exchange) => void) | undefined;
  /** By connection and correlation ID. When the response comes, the producer may be in its next transaction. */
  readonly #waiting = new BoundedMap<string, EndRequest | undefined>(MAX_ENTRIES);
  readonly #seesBrokers: boolean;

  /** @param seesBrokers whether the caller sets the states, from the coordinator's own responses */
  constructor(seesBrokers: boolean) {
    this.#seesBrokers = seesBrokers;
  }

  /** Returns the transaction of a batch that is being sent, and begins one if necessary. */
  of(id: string, { producerId, producerEpoch }: BatchHead): Transaction {
    const producer = this.#at(id);
    const own = findRecent(producer, producerId, producerEpoch);
    if (own?.state === "open") return own;
    const facts = { openRequests: { committed: 0, aborted: 0 }, isConfirmed: false, ending: undefined, lastGap: -1 };
    const transaction: Transaction = { id, producerId, producerEpoch, state: "open", ...facts, stored: undefined };
    const { latest, recent } = producer;
    const isFenced = latest?.producerId === producerId && latest.producerEpoch > producerEpoch;
    if (!isFenced) producer.latest = transaction;
    producer.recent = [...recent.filter((other) => other !== own).slice(1 - MAX_RECENT), transaction];
    return transaction;
  }

  /** Says which transaction a request ends. A new producer with the same transactional ID aborts the open one. */
  endRequestOf(exchange: Exchange): EndRequest | undefined {
    const end = bodiesOf(exchange, "EndTxn").request;
    const id = (end ?? bodiesOf(exchange, "InitProducerId").request)?.transactionalId;
    if (!id) return undefined;
    const producer = this.all.get(id);
    const transaction = end ? findRecent(producer, Number(end.producerId), end.producerEpoch) : producer?.latest;
    return { id, end: end?.committed ? "committed" : "aborted", transaction, wasOver: !!transaction?.ending };
  }

  /** Takes the requests of InitProducerId and EndTxn. */
  request(exchange: Exchange): void {
    this.#waiting.at(keyOf(exchange), () => this.endRequestOf(exchange));
  }

  /** Call it when such an exchange has ended. */
  forget(exchange: Exchange): void {
    this.#waiting.delete(keyOf(exchange));
  }

  /** Takes InitProducerId and EndTxn. */
  add(exchange: Exchange, client: SeenClient, lastGap = -1): void {
    const request = this.#waiting.get(keyOf(exchange)) ?? this.endRequestOf(exchange);
    // A retry has overtaken it.
    if (!request || (request.transaction?.ending && !request.wasOver)) return;
    const { id, end, transaction } = request;
    const producer = this.#at(id);
    const errorCode = exchange.errors[0]?.code ?? (exchange.received?.isComplete ? 0 : undefined);
    if (transaction && !this.#seesBrokers) inferEnd(transaction, end, errorCode, exchange, lastGap);
    this.onEnd?.(id, stateAfter(end, errorCode), exchange);
    if (exchange.apiName === "InitProducerId") addStart(producer, exchange, client);
    else if (errorCode === 0) addEnd(producer, request, exchange);
  }

  /** Takes any exchange with an error. */
  addFailure(exchange: Exchange): void {
    const producer = this.all.get(transactionalIdIn(exchange) ?? "");
    const first = producer?.latest?.state === "open" ? producer.latest.stored : undefined;
    if (!first || producer?.timeoutMs === undefined) return;
    const time = startOf(exchange);
    const seconds = time - first.time;
    if (1000 * seconds > producer.timeoutMs) producer.overdue ??= { client: producer.client, time, seconds };
  }

  /** Takes a batch that was stored in a transaction. */
  addBatch(transaction: Transaction, { client, partition, exchange, sentAt, head }: WriteTry, offset: number): void {
    const producer = this.#at(transaction.id);
    const start = { producer, transaction, client, partition, offset, exchange };
    const known = this.starts.at(`${partition.name} ${transaction.id}`, () => start);
    if (known.transaction !== transaction) Object.assign(known, start);
    producer.client = client;
    transaction.stored ??= { time: sentAt, exchange, records: 0, topic: partition.topic };
    transaction.stored.records += head.count;
  }

  #at(id: string): TransactionalProducer {
    return this.all.at(id, () => ({
      id,
      client: undefined,
      starts: [],
      timeoutMs: undefined,
      latest: undefined,
      recent: [],
      overdue: undefined,
      committed: new Occurrences(),
      aborted: new Occurrences(),
      abortedRecords: 0,
      abortedTopic: undefined,
    }));
  }
}

function keyOf({ connection, correlationId }: Exchange): string {
  return `${connection.id} ${correlationId}`;
}

function findRecent(producer: TransactionalProducer | undefined, id: number, epoch: number): Transaction | undefined {
  return producer?.recent.find(({ producerId, producerEpoch }) => producerId === id && producerEpoch === epoch);
}

function inferEnd(
  transaction: Transaction,
  end: TransactionEnd,
  errorCode: number | undefined,
  exchange: Exchange,
  lastGap: number,
): void {
  if (transaction.state === "committed" || transaction.state === "aborted") return;
  beginEnd(transaction, end);
  if (errorCode !== undefined) finishEnd(transaction, end, errorCode);
  transaction.lastGap = lastGap;
  transaction.isConfirmed = end === "committed" && errorCode === 0 && !isUnheard(exchange);
}

function addStart(producer: TransactionalProducer, exchange: Exchange, client: SeenClient): void {
  const { producerId = -1n, transactionTimeoutMs } = bodiesOf(exchange, "InitProducerId").request!;
  // With a producer ID, a running producer only asks for a new epoch.
  if (producerId >= 0n) return;
  producer.timeoutMs = transactionTimeoutMs;
  producer.starts = [...producer.starts.slice(-9), { client, time: startOf(exchange), exchange: exchange.number }];
}

function addEnd(producer: TransactionalProducer, { end, transaction }: EndRequest, exchange: Exchange): void {
  producer[end].add(exchange);
  // The transaction of an older epoch is over too, but the capture doesn't show how it ended.
  if (!transaction) producer.latest = undefined;
  if (transaction?.state !== end || transaction.ending) return;
  transaction.ending = { time: timeOf(exchange), exchange: exchange.number };
  if (end === "committed" || !transaction.stored) return;
  producer.abortedRecords += transaction.stored.records;
  producer.abortedTopic = transaction.stored.topic;
}
