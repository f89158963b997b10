import { BoundedMap } from "../../core/collections/index.ts";
import { bodiesOf, type Exchange } from "../dissect/index.ts";
import { type BatchHead, isUnheard, type Ledger, type Partition, resultOf, startOf, timeOf } from "../ledger/index.ts";
import { type BatchScanner, batchesIn } from "./batch-scanner.ts";
import type { CarriedRecords } from "./carried-records.ts";
import type { CommitLog } from "./commit-log.ts";
import type { SentBatch, Sightings } from "./sightings.ts";

/** What the watchers of a search share. */
export interface Watch {
  ledger: Ledger;
  scanner: BatchScanner;
  sightings: Sightings;
  commits: CommitLog;
}

const MAX_PRODUCERS = 20_000;
const MAX_OPEN_BATCHES = 100_000;

/** Notes each try to write a record that matches, and how its transaction ends. */
export class ProduceWatcher {
  readonly #watch: Watch;
  /** The batches of open transactions, by producer ID. */
  readonly #open = new BoundedMap<number, SentBatch[]>(MAX_PRODUCERS);
  #openCount = 0;

  constructor(watch: Watch) {
    this.#watch = watch;
  }

  add(carried: CarriedRecords, partition: Partition, exchange: Exchange, isSelected: boolean): void {
    const { scanner, sightings, commits } = this.#watch;
    const { errorCode, baseOffset = -1n } = carried.result ?? {};
    let base = errorCode === 0 && baseOffset >= 0n ? Number(baseOffset) : undefined;
    for (const scanned of batchesIn(carried.bytes)) {
      let batch: SentBatch | undefined;
      scanner.scan(scanned, partition.topic, (record, index) => {
        batch ??= this.#batchOf(scanned.head, errorCode, partition, exchange, isSelected);
        const offset = base === undefined ? undefined : base + index;
        sightings.addSend(record, { batch, index, offset, timestamp: Number(record.timestamp) });
        commits.follow(partition, offset);
      });
      if (base !== undefined) base += scanned.head?.count ?? 0;
    }
  }

  /** Takes any exchange, and looks for the end of a transaction. */
  addEnd(exchange: Exchange): void {
    const { request, response } = bodiesOf(exchange, "EndTxn");
    const batches = request && response?.errorCode === 0 ? this.#open.get(Number(request.producerId)) : undefined;
    if (!request || !batches) return;
    const ending = { time: timeOf(exchange), exchange: exchange.number, isCommitted: request.committed };
    const { lastGap = -1 } = this.#watch.ledger;
    // After a gap or a new epoch, this may be the end of a later transaction.
    for (const batch of batches)
      if (batch.head!.producerEpoch === request.producerEpoch && lastGap < batch.sentAt) batch.ending = ending;
    this.#openCount -= batches.length;
    this.#open.delete(Number(request.producerId));
  }

  #batchOf(
    head: BatchHead | undefined,
    errorCode: number | undefined,
    partition: Partition,
    exchange: Exchange,
    isSelected: boolean,
  ): SentBatch {
    const { clients, catalog } = this.#watch.ledger;
    const { broker, outcome, injected } = exchange;
    const batch: SentBatch = {
      partition,
      client: clients.of(exchange, undefined),
      broker,
      connection: exchange.connection.id,
      exchange: exchange.number,
      sentAt: startOf(exchange),
      endedAt: timeOf(exchange),
      acks: bodiesOf(exchange, "Produce").request!.acks,
      outcome,
      injected,
      result: resultOf(exchange, errorCode),
      error: errorCode ? (catalog.findError(errorCode)?.name ?? `error ${errorCode}`) : undefined,
      isUnheard: isUnheard(exchange),
      head,
      ending: undefined,
      isSelected,
    };
    if (head?.isTransactional && this.#openCount < MAX_OPEN_BATCHES) {
      this.#open.at(head.producerId, () => []).push(batch);
      this.#openCount++;
    }
    return batch;
  }
}
