import { BoundedMap } from "../../../core/collections/index.ts";
import { errorCodes } from "../../../core/messages/index.ts";
import { bodiesOf, type Exchange } from "../../dissect/index.ts";
import { batchHeadAt } from "../batch-head.ts";
import type { SeenClient } from "../connections/clients.ts";
import { isTooLate, isUnheard, Occurrences, startOf, timeOf } from "../measures/occurrences.ts";
import { Sample } from "../measures/sample.ts";
import type { Partition } from "../partitions/partition.ts";
import type { Partitions } from "../partitions/partitions.ts";
import { type Attempt, Deliveries, identityOf } from "./deliveries.ts";
import { Keys } from "./keys.ts";
import { ProducerTransactions } from "./transactions.ts";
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
  /** How old the first record of a request was when it was sent, in ms. The producer's clock made that timestamp. */
  ages: Sample;
  /** The lowest such age of the last record in a batch. Near 0, it shows that the timestamps and both clocks agree. */
  freshestMs: number;
  /** The batches that were too large, unless the client then split them with success. */
  tooLarge: Attempt[];
}

const MAX_ENTRIES = 20_000;
const MAX_TOO_LARGE = 10;
/** No common client gives up on a request sooner. */
const MIN_TIMEOUT_MS = 1000;

/** Reads Produce requests and their responses. */
export class Producers {
  readonly all: BoundedMap<string, Producer> = new BoundedMap(MAX_ENTRIES);
  readonly writes: Writes;
  readonly deliveries: Deliveries = new Deliveries();
  readonly transactions: ProducerTransactions = new ProducerTransactions();
  readonly keys: Keys = new Keys();
  readonly #partitions: Partitions;
  /** The batches of the requests that wait, by connection. An exchange can't be the key: a file can be read twice. */
  readonly #waiting = new Map<number, { correlationId: number; attempts: Attempt[] }[]>();

  constructor(partitions: Partitions) {
    this.#partitions = partitions;
    this.writes = new Writes(partitions);
  }

  /** Reads the batches of a Produce request, while its bytes are valid. */
  request(exchange: Exchange, client: SeenClient): void {
    const { request } = bodiesOf(exchange, "Produce");
    const attempts: Attempt[] = [];
    for (const topic of request?.topicData ?? [])
      for (const { index, records } of topic.partitionData) {
        const partition = this.#partitions.at(topic, index);
        const batch = batchHeadAt(records);
        if (records?.length && batch?.size !== records.length) this.writes.of(partition, client).isExact = false;
        if (!records || !batch?.count) continue;
        const attempt: Attempt = {
          client,
          partition,
          batch,
          identity: identityOf(records, batch),
          connection: exchange.connection.id,
          time: startOf(exchange),
          endedAt: 0,
          exchange: 0,
          result: "waiting",
          errorCode: 0,
          isLate: false,
        };
        attempts.push(attempt);
        this.keys.add(attempt, records);
        if (request!.acks !== 0) this.deliveries.begin(attempt);
      }
    const { connection, correlationId } = exchange;
    const waiting = this.#waiting.get(connection.id) ?? [];
    waiting.push({ correlationId, attempts });
    this.#waiting.set(connection.id, waiting);
  }

  addProduce(exchange: Exchange, client: SeenClient): void {
    const { request, response } = bodiesOf(exchange, "Produce");
    const attempts = this.#takeWaiting(exchange);
    if (!request || !attempts?.length) return;
    const producer = this.all.at(client.key, () => newProducer(client, request.timeoutMs));
    addRequest(producer, attempts[0]!, request.acks, exchange);
    const results = new Map<Partition, { errorCode: number; baseOffset: bigint; logStartOffset?: bigint }>();
    for (const topic of response?.responses ?? [])
      for (const result of topic.partitionResponses) results.set(this.#partitions.at(topic, result.index), result);
    for (const attempt of attempts) {
      // The topic may have been created again while the request waited.
      const { topic, index, isFormer } = attempt.partition;
      const partition =
        (isFormer && !results.has(attempt.partition) && this.#partitions.find(topic, index)) || attempt.partition;
      const { errorCode, baseOffset = -1, logStartOffset = -1 } = results.get(partition) ?? {};
      const offset = Number(baseOffset);
      attempt.exchange = exchange.number;
      attempt.endedAt = timeOf(exchange);
      attempt.result = resultOf(exchange, errorCode);
      attempt.errorCode = errorCode ?? 0;
      attempt.isLate = (exchange.latencyMs ?? 0) >= MIN_TIMEOUT_MS || isUnheard(exchange);
      this.writes.send(attempt, request.acks, exchange);
      this.deliveries.end(attempt, offset);
      addBatch(producer, attempt);
      if (errorCode !== 0 || offset < 0) continue;
      // A number can't hold such an offset.
      if (!Number.isSafeInteger(offset + attempt.batch.count)) {
        this.writes.of(partition, client).isExact = false;
        continue;
      }
      if (logStartOffset >= 0) partition.start = Number(logStartOffset);
      this.writes.store(attempt, offset, request.acks, exchange);
      if (request.transactionalId) this.transactions.addBatch(request.transactionalId, attempt, offset);
    }
  }

  #takeWaiting({ connection, correlationId }: Exchange): Attempt[] | undefined {
    const waiting = this.#waiting.get(connection.id) ?? [];
    const at = waiting.findIndex((request) => request.correlationId === correlationId);
    const [request] = at < 0 ? [] : waiting.splice(at, 1);
    if (waiting.length === 0) this.#waiting.delete(connection.id);
    return request?.attempts;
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
    ages: new Sample(),
    freshestMs: Number.POSITIVE_INFINITY,
    tooLarge: [],
  };
}

/** Says what a Produce exchange means for a batch, from the error code of its partition. */
export function resultOf(exchange: Exchange, errorCode: number | undefined): Attempt["result"] {
  const { outcome } = exchange;
  if (isTooLate(exchange)) return "rejected";
  if (errorCode === errorCodes.REQUEST_TIMED_OUT || errorCode === errorCodes.NOT_ENOUGH_REPLICAS_AFTER_APPEND)
    return "timed-out";
  if (errorCode !== undefined) return errorCode === 0 ? "stored" : "rejected";
  if (outcome === "closed-by-client" || outcome === "no-response") return "timed-out";
  return outcome === "closed-by-broker" ? "cut-off" : "unknown";
}

function addRequest(producer: Producer, { batch, partition, time }: Attempt, acks: number, exchange: Exchange): void {
  producer.acks = acks;
  producer.topic = partition.topic;
  if (exchange.errors.length > 0) return;
  producer.requests.add(exchange);
  producer.busySeconds += Math.max(timeOf(exchange) - Math.max(time, producer.busyUntil), 0);
  producer.busyUntil = Math.max(producer.busyUntil, timeOf(exchange));
  producer.ages.add(time, 1000 * time - batch.baseTimestamp, exchange.number);
  producer.freshestMs = Math.min(producer.freshestMs, 1000 * time - batch.maxTimestamp);
}

function addBatch(producer: Producer, attempt: Attempt): void {
  const { batch, partition, errorCode, result } = attempt;
  const isTooLarge = errorCode === errorCodes.MESSAGE_TOO_LARGE || errorCode === errorCodes.RECORD_LIST_TOO_LARGE;
  if (producer.tooLarge.length > 0 && (result === "stored" || isTooLarge)) {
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
