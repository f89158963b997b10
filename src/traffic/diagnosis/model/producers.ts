import { errorCodes } from "../../../core/messages/index.ts";
import { BoundedMap } from "../../analysis/index.ts";
import { bodiesOf, type Exchange } from "../../dissect/index.ts";
import { batchHeadAt } from "./batch-head.ts";
import type { SeenClient } from "./clients.ts";
import { Occurrences, timeOf } from "./occurrences.ts";
import { addEnd, type Partition, type Partitions } from "./partitions.ts";
import { type Attempt, Resends } from "./resends.ts";

/** What a client has written. */
export interface Producer {
  client: SeenClient;
  /** The requests without an error. */
  requests: Occurrences;
  records: number;
  bytes: number;
  timeoutMs: number;
  /** The batches that were too large, unless the client then split them with success. */
  tooLarge: Attempt[];
}

/** The clients that use a transactional ID. */
export interface Transaction {
  id: string;
  /** The latest InitProducerId requests of new producers. */
  starts: { client: SeenClient; time: number; exchange: number }[];
  timeoutMs: number | undefined;
  /** How many of its transactions have ended. */
  ended: number;
}

/** The first batch of a transaction in a partition. */
export interface TransactionStart {
  transaction: Transaction;
  /** Equal to the transaction's `ended` while it is open. */
  number: number;
  client: SeenClient;
  partition: Partition;
  offset: number;
  exchange: number;
}

const MAX_ENTRIES = 20_000;
const MAX_TOO_LARGE = 10;
/** No common client gives up on a request sooner. */
const MIN_TIMEOUT_MS = 1000;

/** The batches and transactions of producers. */
export class Producers {
  readonly all: BoundedMap<string, Producer> = new BoundedMap(MAX_ENTRIES);
  readonly transactions: BoundedMap<string, Transaction> = new BoundedMap(MAX_ENTRIES);
  readonly transactionStarts: BoundedMap<string, TransactionStart> = new BoundedMap(MAX_ENTRIES);
  readonly resends: Resends = new Resends();
  readonly #partitions: Partitions;
  /** The batches of the requests that wait, by connection and correlation ID. */
  readonly #waiting = new Map<number, Attempt[]>();

  constructor(partitions: Partitions) {
    this.#partitions = partitions;
  }

  /** Reads the batches of a Produce request, while its bytes are valid. */
  request(exchange: Exchange, client: SeenClient): void {
    const attempts: Attempt[] = [];
    for (const topic of bodiesOf(exchange, "Produce").request?.topicData ?? [])
      for (const { index, records } of topic.partitionData) {
        const batch = batchHeadAt(records);
        if (batch)
          attempts.push({
            partition: this.#partitions.at(topic, index),
            batch,
            connection: exchange.connection.id,
            time: timeOf(exchange),
            exchange: 0,
            result: "unknown",
            isLate: false,
          });
      }
    for (const attempt of attempts) this.resends.begin(attempt, client);
    this.#waiting.set(keyOf(exchange), attempts);
  }

  addProduce(exchange: Exchange, client: SeenClient): void {
    const { request, response } = bodiesOf(exchange, "Produce");
    const attempts = this.#waiting.get(keyOf(exchange));
    this.#waiting.delete(keyOf(exchange));
    if (!request || !attempts?.length) return;
    const producer = this.all.at(client.key, () => ({
      client,
      requests: new Occurrences(),
      records: 0,
      bytes: 0,
      timeoutMs: request.timeoutMs,
      tooLarge: [],
    }));
    if (exchange.errors.length === 0) producer.requests.add(exchange);
    const results = new Map<string, { errorCode: number; baseOffset: bigint }>();
    for (const topic of response?.responses ?? [])
      for (const result of topic.partitionResponses) results.set(this.#partitions.at(topic, result.index).name, result);
    for (const attempt of attempts) {
      const { errorCode, baseOffset = -1 } = results.get(attempt.partition.name) ?? {};
      attempt.exchange = exchange.number;
      attempt.result = resultOf(exchange, errorCode);
      attempt.isLate = (exchange.latencyMs ?? 0) >= MIN_TIMEOUT_MS;
      this.resends.end(attempt, Number(baseOffset));
      addBatch(producer, attempt, errorCode);
      if (errorCode !== 0 || baseOffset < 0) continue;
      addEnd(attempt.partition, Number(baseOffset) + attempt.batch.count, exchange);
      if (request.transactionalId) this.#addStart(request.transactionalId, client, attempt, Number(baseOffset));
    }
  }

  /** Takes InitProducerId and EndTxn. Both end the open transaction. */
  addTransaction(exchange: Exchange, client: SeenClient): void {
    const init = bodiesOf(exchange, "InitProducerId").request;
    const id = (init ?? bodiesOf(exchange, "EndTxn").request)?.transactionalId;
    if (!id) return;
    const transaction = this.#transaction(id);
    if (exchange.errors.length === 0) transaction.ended++;
    // With a producer ID, a running producer only asks for a new epoch.
    if (!init || (init.producerId ?? -1n) >= 0n) return;
    transaction.timeoutMs = init.transactionTimeoutMs;
    transaction.starts = [
      ...transaction.starts.slice(-9),
      { client, time: exchange.time / 1e6, exchange: exchange.number },
    ];
  }

  #addStart(id: string, client: SeenClient, { partition, exchange }: Attempt, offset: number): void {
    const transaction = this.#transaction(id);
    const start = { transaction, number: transaction.ended, client, partition, offset, exchange };
    const known = this.transactionStarts.at(`${partition.name} ${id}`, () => start);
    if (known.number !== start.number) Object.assign(known, start);
  }

  #transaction(id: string): Transaction {
    return this.transactions.at(id, () => ({ id, starts: [], timeoutMs: undefined, ended: 0 }));
  }
}

function keyOf({ connection, correlationId }: Exchange): number {
  return connection.id * 2 ** 20 + (correlationId & 0xf_ffff);
}

function resultOf({ outcome }: Exchange, errorCode: number | undefined): Attempt["result"] {
  if (errorCode === errorCodes.REQUEST_TIMED_OUT || errorCode === errorCodes.NOT_ENOUGH_REPLICAS_AFTER_APPEND)
    return "timed-out";
  if (errorCode !== undefined) return errorCode === 0 ? "stored" : "rejected";
  if (outcome === "closed-by-client" || outcome === "no-response") return "timed-out";
  return outcome === "closed-by-broker" ? "cut-off" : "unknown";
}

function addBatch(producer: Producer, attempt: Attempt, errorCode: number | undefined): void {
  const { batch, partition } = attempt;
  const isTooLarge = errorCode === errorCodes.MESSAGE_TOO_LARGE || errorCode === errorCodes.RECORD_LIST_TOO_LARGE;
  if (producer.tooLarge.length > 0 && (errorCode === 0 || isTooLarge)) {
    // The first part of a split batch begins with the same record.
    const isSplit = ({ batch: whole, partition: own }: Attempt): boolean =>
      own === partition && whole.baseTimestamp === batch.baseTimestamp && batch.count < whole.count;
    producer.tooLarge = producer.tooLarge.filter((earlier) => !isSplit(earlier));
  }
  if (isTooLarge && producer.tooLarge.length < MAX_TOO_LARGE) producer.tooLarge.push(attempt);
  if (errorCode) return;
  producer.records += batch.count;
  producer.bytes += batch.size;
}
