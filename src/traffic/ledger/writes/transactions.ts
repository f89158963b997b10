import { BoundedMap } from "../../../core/collections/index.ts";
import { bodiesOf, type Exchange } from "../../dissect/index.ts";
import type { SeenClient } from "../connections/clients.ts";
import { transactionalIdIn } from "../connections/error-context.ts";
import { Occurrences, type Sighting, startOf } from "../measures/occurrences.ts";
import type { Partition } from "../partitions/partition.ts";
import type { Attempt } from "./deliveries.ts";

/** The clients that use a transactional ID. */
export interface Transaction {
  id: string;
  /** The last client that wrote with it. */
  client: SeenClient | undefined;
  /** The latest InitProducerId requests of new producers. */
  starts: (Sighting & { client: SeenClient })[];
  timeoutMs: number | undefined;
  /** How many of its transactions have ended. */
  ended: number;
  /** The first write of the transaction that is open, and how many records it has. */
  open: (Sighting & { records: number; topic: string }) | undefined;
  /** How long the first transaction that failed after its timeout had been open. */
  overdueSeconds: number | undefined;
  committed: Occurrences;
  aborted: Occurrences;
  abortedRecords: number;
  /** A topic of the last aborted transaction. */
  abortedTopic: string | undefined;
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

/** When transactions begin, and how they end. */
export class ProducerTransactions {
  readonly all: BoundedMap<string, Transaction> = new BoundedMap(MAX_ENTRIES);
  readonly starts: BoundedMap<string, TransactionStart> = new BoundedMap(MAX_ENTRIES);

  /** Takes InitProducerId and EndTxn. Both end the open transaction. */
  add(exchange: Exchange, client: SeenClient): void {
    const init = bodiesOf(exchange, "InitProducerId").request;
    const end = bodiesOf(exchange, "EndTxn").request;
    const id = (init ?? end)?.transactionalId;
    if (!id) return;
    const transaction = this.#at(id);
    if (exchange.errors.length === 0) {
      if (end && exchange.received) addEnd(transaction, end.committed, exchange);
      transaction.ended++;
      transaction.open = undefined;
    }
    // With a producer ID, a running producer only asks for a new epoch.
    if (!init || (init.producerId ?? -1n) >= 0n) return;
    transaction.timeoutMs = init.transactionTimeoutMs;
    transaction.starts = [
      ...transaction.starts.slice(-9),
      { client, time: startOf(exchange), exchange: exchange.number },
    ];
  }

  /** Takes any exchange with an error. */
  addFailure(exchange: Exchange): void {
    const transaction = this.all.get(transactionalIdIn(exchange) ?? "");
    if (!transaction?.open || transaction.timeoutMs === undefined) return;
    const seconds = startOf(exchange) - transaction.open.time;
    if (1000 * seconds > transaction.timeoutMs) transaction.overdueSeconds ??= seconds;
  }

  /** Takes a batch that was stored in a transaction. */
  addBatch(id: string, { client, partition, exchange, time, batch }: Attempt, offset: number): void {
    const transaction = this.#at(id);
    const start = { transaction, number: transaction.ended, client, partition, offset, exchange };
    const known = this.starts.at(`${partition.name} ${id}`, () => start);
    if (known.number !== start.number) Object.assign(known, start);
    transaction.client = client;
    transaction.open ??= { time, exchange, records: 0, topic: partition.topic };
    transaction.open.records += batch.count;
  }

  #at(id: string): Transaction {
    return this.all.at(id, () => ({
      id,
      client: undefined,
      starts: [],
      timeoutMs: undefined,
      ended: 0,
      open: undefined,
      overdueSeconds: undefined,
      committed: new Occurrences(),
      aborted: new Occurrences(),
      abortedRecords: 0,
      abortedTopic: undefined,
    }));
  }
}

function addEnd(transaction: Transaction, isCommitted: boolean, exchange: Exchange): void {
  if (isCommitted) return transaction.committed.add(exchange);
  transaction.aborted.add(exchange);
  transaction.abortedRecords += transaction.open?.records ?? 0;
  transaction.abortedTopic = transaction.open?.topic ?? transaction.abortedTopic;
}
