import { sumOf } from "../../core/collections/index.ts";
import {
  bodiesOf,
  type ClientConnection,
  type Closing,
  type Exchange,
  type TrafficEvent,
} from "../../traffic/dissect/index.ts";
import { batchHeadAt, type Ledger, type SeenClient, startOf } from "../../traffic/ledger/index.ts";
import { type BatchTry, type Sender, stepOf, TIMEOUT_SECONDS } from "./batch-try.ts";
import { ConnectionWrites, placeOf, type Write } from "./connection-writes.ts";
import { RESEND_SECONDS } from "./equal-records.ts";
import { RecentBatches } from "./recent-batches.ts";
import { RecordTable } from "./record-table.ts";
import type { Tally } from "./tally.ts";
import { LatestTransactions } from "./transactions.ts";
import { WRITE_APIS, type WriteObserver } from "./write-observer.ts";

/** Without a fault, a write counts as late after this time. */
const LATE_SECONDS = 1;

/** Follows each batch on both sides of the tap, and notes when something goes wrong. */
export class WriteLog {
  /** The clients with acks=0 whose connection was closed. They may have written more into it. */
  readonly cutOff: Set<SeenClient> = new Set();
  hasAcks0 = false;
  readonly table: RecordTable = new RecordTable();
  readonly #ledger: Ledger;
  readonly #recent = new RecentBatches(this.table);
  readonly #transactions = new LatestTransactions();
  readonly #connections = new Map<number, ConnectionWrites>();
  readonly #senders = new WeakMap<SeenClient, Sender>();
  #count = 0;
  #hasMissed = false;
  #hasUnreadable = false;

  /** @param ledger must get each event first */
  constructor(ledger: Ledger) {
    this.#ledger = ledger;
  }

  get hasClients(): boolean {
    return [...this.#connections.values()].some(({ hasClient }) => hasClient);
  }

  /** How many writes of clients that have left are still on their way. */
  get leftBehindCount(): number {
    return sumOf([...this.#connections.values()], (own) => (own.hasClient ? 0 : own.underwayCount));
  }

  /** Whether anything has gone wrong, or a rule has hit. */
  get hadTrouble(): boolean {
    return this.#recent.readsAll;
  }

  /** Whether it has missed or forgotten something. */
  get hasGaps(): boolean {
    return this.#hasMissed || this.table.isFull || this.#transactions.isFull;
  }

  get hasUnreadable(): boolean {
    return this.#hasUnreadable || this.table.hasUnreadable;
  }

  /** Says what has become of the records so far. */
  tally(): Tally {
    this.#readOpenBatches();
    return this.table.tally();
  }

  /** Returns the observer of a new connection. */
  watch({ id }: ClientConnection): WriteObserver {
    const writes = new ConnectionWrites({
      settle: (write) => this.#settle(write),
      abandon: ({ sentAt }) => this.#addFailure(sentAt),
      end: () => this.#connections.delete(id),
    });
    this.#connections.set(id, writes);
    return writes;
  }

  add(event: TrafficEvent): void {
    if (event.kind === "request") this.#addRequest(event.exchange);
    else if (event.kind === "exchange") this.#addExchange(event.exchange);
    else if (event.kind === "refused") this.addOutage(event.time / 1e6);
    else if (event.kind === "closed") this.#addClosing(event, this.#connections.get(event.connection.id)!);
  }

  /** Notes that a broker can't be reached at a time. */
  addOutage(time: number): void {
    this.#transactions.addHoldUp();
    this.#addFailure(time, time);
  }

  #addClosing({ by, how, time }: Closing, writes: ConnectionWrites): void {
    writes.clientEnded();
    // If only the tap's own end stops a write, it has no result.
    if (how !== "capture-ended") writes.dropHeld();
    if (by !== "broker") return;
    if (writes.acks0) this.cutOff.add(writes.acks0.client);
    this.addOutage(time / 1e6);
  }

  #addRequest(exchange: Exchange): void {
    const { connection, correlationId, apiKey, apiName, sent, injected } = exchange;
    if (injected !== undefined) this.#addTrouble();
    this.#transactions.addRequest(exchange);
    if (!WRITE_APIS.has(apiKey)) return;
    if (!sent.isComplete || sent.isTooLarge) this.#hasMissed = true;
    const writes = this.#connections.get(connection.id)!;
    const sentAt = startOf(exchange);
    // This may be the retry of a client that has timed out, and keeps its connection.
    if (sentAt - writes.waitsSince >= LATE_SECONDS) this.#addFailure(writes.waitsSince);
    if (apiName === "Produce")
      return writes.begin({ correlationId, sentAt, batches: this.#batchesOf(exchange, writes) });
    // A new producer with the same transactional ID aborts the open transaction.
    const transaction = this.#transactions.latestFor(exchange);
    const state = sent.value.committed ? "committed" : "aborted";
    if (transaction) writes.begin({ correlationId, sentAt, batches: new Map(), ending: { transaction, state } });
  }

  #batchesOf(exchange: Exchange, writes: ConnectionWrites): Write["batches"] {
    const { clients, connections, partitions } = this.#ledger;
    const { request } = bodiesOf(exchange, "Produce");
    const client = clients.of(exchange, connections.open.get(exchange.connection.id)?.client);
    const sender = this.#senderOf(client, exchange.broker, writes);
    const isAcks0 = request?.acks === 0;
    const batches: Write["batches"] = new Map();
    this.hasAcks0 ||= isAcks0;
    for (const topic of request?.topicData ?? [])
      for (const { index, records } of topic.partitionData) {
        const head = batchHeadAt(records);
        if (records?.length && head?.size !== records.length) this.#hasUnreadable = true;
        if (!records || !head) continue;
        const batch: BatchTry = {
          number: ++this.#count,
          client,
          sender,
          partition: partitions.at(topic, index),
          head,
          bytes: undefined,
          connection: exchange.connection.id,
          isAcks0,
          transaction: head.isTransactional ? this.#transactions.openFor(request!.transactionalId ?? "") : undefined,
          sentAt: startOf(exchange),
          endedAt: Number.POSITIVE_INFINITY,
          exchange: 0,
          fate: "maybe",
          offset: undefined,
          isConfirmed: isAcks0,
          errorCode: 0,
          isSettled: false,
          hasFailedSibling: false,
        };
        batch.transaction?.pending.add(stepOf(batch));
        if (isAcks0) writes.acks0 = batch;
        this.#recent.begin(batch, records);
        batches.set(placeOf(topic, index), batch);
      }
    return batches;
  }

  /** A producer writes to a broker through one connection at a time. */
  #senderOf(client: SeenClient, broker: string, writes: ConnectionWrites): Sender {
    const sender: Sender = this.#senders.get(client) ?? { isShared: false, connections: new Map() };
    const last = sender.connections.get(broker);
    if (last === writes) return sender;
    sender.isShared ||= last?.hasClient ?? false;
    sender.connections.set(broker, writes);
    this.#senders.set(client, sender);
    return sender;
  }

  #addExchange(exchange: Exchange): void {
    const { apiKey, outcome, injected } = exchange;
    if (outcome === "not-captured") this.#hasMissed = true;
    if (injected !== undefined) this.#addTrouble();
    if (isFailure(exchange)) this.#addFailedExchange(exchange);
    this.#transactions.addExchange(exchange);
    if (WRITE_APIS.has(apiKey)) this.#connections.get(exchange.connection.id)?.heard(exchange);
  }

  #addFailedExchange(exchange: Exchange): void {
    const { apiKey, errors, groups } = exchange;
    if (WRITE_APIS.has(apiKey) && errors.length === 0) this.#transactions.addHoldUp();
    // A consumer that has lost its partitions goes on for a while, and another one then repeats that work.
    this.#addFailure(startOf(exchange), this.#ledger.end + (groups.length > 0 ? RESEND_SECONDS : 0));
  }

  #settle({ batches }: Write): void {
    for (const batch of batches.values()) {
      if (!batch.isConfirmed || batch.fate !== "stored") this.#addFailure(batch.sentAt);
      this.#recent.settle(batch);
    }
  }

  /** Notes a time in which a client may have seen a failure. */
  #addFailure(since: number, until: number = this.#ledger.end): void {
    this.#addTrouble();
    this.table.failures.add(since, until);
  }

  #addTrouble(): void {
    if (this.#recent.readsAll) return;
    this.#recent.startReading();
    this.#readOpenBatches();
  }

  #readOpenBatches(): void {
    for (const { open } of this.#connections.values())
      for (const { batches } of open) for (const batch of batches.values()) this.#recent.read(batch);
  }
}

/** Whether a fault has made an exchange fail or late, or a write is late by itself. */
function isFailure({ apiKey, injected, outcome, errors, latencyMs, maxWaitMs }: Exchange): boolean {
  const seconds = ((latencyMs ?? 0) - maxWaitMs) / 1000;
  if (injected === undefined) return WRITE_APIS.has(apiKey) && seconds >= LATE_SECONDS;
  return errors.length > 0 || (outcome !== "response" && outcome !== "acks-0") || seconds >= TIMEOUT_SECONDS;
}
