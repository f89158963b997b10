import { MemoryPool } from "../../core/conversation/index.ts";
import { BoundedMap } from "../../traffic/analysis/index.ts";
import {
  bodiesOf,
  type ClientConnection,
  type Closing,
  type Exchange,
  type TrafficEvent,
} from "../../traffic/dissect/index.ts";
import { batchHeadAt, type Ledger, type SeenClient, startOf, timeOf } from "../../traffic/ledger/index.ts";
import type { BatchTry, SeenTransaction, Sender } from "./batch-try.ts";
import { ConnectionWrites, placeOf, type Write } from "./connection-writes.ts";
import { RecordTable } from "./record-table.ts";
import type { Tally } from "./tally.ts";
import { WRITE_APIS, type WriteObserver } from "./write-observer.ts";

/** Trouble reaches the batches that are this close to it. */
const NEAR_SECONDS = 1;
/** No common client gives up on a request sooner. */
const LATE_MS = 1000;
const MAX_RECENT = 500;
const MAX_RECENT_BYTES = 1 << 22;
const MAX_TRANSACTIONS = 20_000;

/**
 * Follows each batch on both sides of the tap. While nothing goes wrong, it only counts. From the first trouble on, it
 * reads the records too, because a client may put them into other batches when it sends them again.
 */
export class WriteLog {
  /** Whether it has missed or forgotten something. */
  hasGaps = false;
  /** The clients with acks=0 whose connection was closed. They may have written more into it. */
  readonly cutOff: Set<SeenClient> = new Set();
  readonly #ledger: Ledger;
  readonly #table = new RecordTable();
  readonly #connections = new Map<number, ConnectionWrites>();
  readonly #senders = new WeakMap<SeenClient, Sender>();
  readonly #transactions = new BoundedMap<string, { latest: SeenTransaction | undefined }>(MAX_TRANSACTIONS);
  /** The batches that have just ended without trouble, the oldest first. */
  readonly #recent: BatchTry[] = [];
  readonly #copies = new MemoryPool();
  #recentBytes = 0;
  #count = 0;
  #troubleUntil = Number.NEGATIVE_INFINITY;
  #readsRecords = false;
  #hasUnreadable = false;

  /** @param ledger must get each event first */
  constructor(ledger: Ledger) {
    this.#ledger = ledger;
  }

  /** Whether a client is still connected, or one of its writes is on its way. */
  get isBusy(): boolean {
    return [...this.#connections.values()].some(({ isBusy }) => isBusy);
  }

  /** Whether anything has gone wrong. */
  get hadTrouble(): boolean {
    return this.#readsRecords;
  }

  get hasUnreadable(): boolean {
    return this.#hasUnreadable || this.#table.hasUnreadable;
  }

  /** Says what has become of the records so far. */
  tally(): Tally {
    for (const batch of this.#openBatches()) this.#readCopy(batch);
    this.hasGaps ||= this.#table.isFull || this.#transactions.isFull;
    return this.#table.tally();
  }

  /** Returns the observer of a new connection. */
  watch({ id }: ClientConnection): WriteObserver {
    const writes = new ConnectionWrites(
      (write) => this.#settle(write),
      () => this.#connections.delete(id),
    );
    this.#connections.set(id, writes);
    return writes;
  }

  add(event: TrafficEvent): void {
    if (event.kind === "request") this.#addRequest(event.exchange);
    else if (event.kind === "exchange") this.#addExchange(event.exchange);
    else if (event.kind === "refused") this.addOutage(event.time / 1e6);
    else if (event.kind === "closed") this.#addClosing(event, this.#connections.get(event.connection.id)!);
  }

  #addClosing({ by, time }: Closing, writes: ConnectionWrites): void {
    writes.clientEnded();
    if (by !== "broker") return;
    if (writes.unasked) this.cutOff.add(writes.unasked.client);
    this.addOutage(time / 1e6);
  }

  /** Notes that a broker can't be reached at a time. */
  addOutage(time: number): void {
    this.#addTrouble(time, time);
  }

  #addRequest(exchange: Exchange): void {
    if (!WRITE_APIS.has(exchange.apiKey)) return;
    if (!exchange.sent.isComplete || exchange.sent.isTooLarge) this.hasGaps = true;
    const { connection, correlationId, apiName } = exchange;
    const writes = this.#connections.get(connection.id)!;
    if (apiName === "Produce") return writes.begin({ correlationId, batches: this.#batchesOf(exchange, writes) });
    // A new producer with the same transactional ID aborts the open transaction.
    const { transactionalId, committed } = exchange.sent.value;
    const transaction = this.#transactions.get(transactionalId as string)?.latest;
    const state = committed ? "committed" : "aborted";
    if (transaction) writes.begin({ correlationId, batches: new Map(), ending: { transaction, state } });
  }

  #batchesOf(exchange: Exchange, writes: ConnectionWrites): Write["batches"] {
    const { clients, connections, partitions } = this.#ledger;
    const { request } = bodiesOf(exchange, "Produce");
    const client = clients.of(exchange, connections.open.get(exchange.connection.id)?.client);
    const sender = this.#senderOf(client, exchange.broker, writes);
    const isUnasked = request?.acks === 0;
    const batches: Write["batches"] = new Map();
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
          isUnasked,
          transaction: head.isTransactional ? this.#transactionOf(request!.transactionalId ?? "") : undefined,
          sentAt: startOf(exchange),
          endedAt: Number.POSITIVE_INFINITY,
          exchange: 0,
          fate: "not-stored",
          offset: undefined,
          isConfirmed: isUnasked,
          errorCode: 0,
          hasFailedSibling: false,
          isNearTrouble: false,
        };
        // An abort can undo a batch at any later time.
        if (this.#readsRecords || batch.transaction) this.#table.read(batch, records);
        else batch.bytes = this.#copies.copy(records);
        if (isUnasked) writes.unasked = batch;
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

  #transactionOf(id: string): SeenTransaction {
    const slot = this.#transactions.at(id, () => ({ latest: undefined }));
    if (slot.latest?.state !== "open") slot.latest = { state: "open", isConfirmed: false, hadTrouble: false };
    return slot.latest;
  }

  #addExchange(exchange: Exchange): void {
    const { apiKey, outcome, injected, errors, latencyMs } = exchange;
    if (outcome === "not-captured") this.hasGaps = true;
    const isWrite = WRITE_APIS.has(apiKey);
    const isSlow = isWrite && (latencyMs ?? 0) >= LATE_MS;
    const isFailedEnd = exchange.apiName === "EndTxn" && errors.length > 0;
    if (injected !== undefined || isSlow || isFailedEnd) this.#addTrouble(startOf(exchange), timeOf(exchange));
    if (isWrite) this.#connections.get(exchange.connection.id)?.heard(exchange);
  }

  #settle({ batches }: Write): void {
    for (const batch of batches.values()) {
      if (!batch.isConfirmed || batch.fate !== "stored") this.#addTrouble(batch.sentAt, this.#ledger.end);
      batch.isNearTrouble ||= batch.sentAt <= this.#troubleUntil;
      if (this.#readsRecords) this.#readCopy(batch);
      else if (batch.bytes) this.#table.countUnread(batch.head.count);
      if (!batch.isNearTrouble) this.#keep(batch);
    }
  }

  #keep(batch: BatchTry): void {
    this.#recent.push(batch);
    this.#recentBytes += batch.head.size;
    while (this.#recent.length > MAX_RECENT || this.#recentBytes > MAX_RECENT_BYTES) {
      const oldest = this.#recent.shift()!;
      this.#recentBytes -= oldest.head.size;
      this.#freeCopy(oldest);
    }
  }

  #readCopy(batch: BatchTry): void {
    if (batch.bytes) this.#table.read(batch, batch.bytes);
    this.#freeCopy(batch);
  }

  #freeCopy(batch: BatchTry): void {
    if (batch.bytes) this.#copies.giveBack(batch.bytes);
    batch.bytes = undefined;
  }

  #addTrouble(since: number, until: number): void {
    this.#troubleUntil = Math.max(this.#troubleUntil, until + NEAR_SECONDS);
    if (!this.#readsRecords)
      for (const batch of this.#recent) {
        if (batch.bytes) this.#table.countUnread(-batch.head.count);
        this.#readCopy(batch);
      }
    this.#readsRecords = true;
    while (this.#recent.length > 0 && this.#recent.at(-1)!.endedAt >= since - NEAR_SECONDS) {
      const batch = this.#recent.pop()!;
      this.#recentBytes -= batch.head.size;
      batch.isNearTrouble = true;
    }
    for (const { latest } of this.#transactions.values()) if (latest?.state === "open") latest.hadTrouble = true;
  }

  #openBatches(): BatchTry[] {
    return [...this.#connections.values()].flatMap(({ open }) => open.flatMap(({ batches }) => [...batches.values()]));
  }
}
