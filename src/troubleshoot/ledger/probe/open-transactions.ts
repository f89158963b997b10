import { BoundedMap } from "../../../core/collections/index.ts";
import { bodiesOf, type Exchange } from "../../../traffic/dissect/index.ts";
import { type Sighting, sightingOf } from "../measures/occurrences.ts";
import type { Partition } from "../partitions/partition.ts";
import type { Partitions } from "../partitions/partitions.ts";

/** The oldest open transaction of a partition, as its leader describes it. */
export interface OpenTransaction extends Sighting {
  producerId: bigint;
  startOffset: number;
  /** The timestamp of its last record, in seconds since 1970. The producer can choose it. */
  lastTimestamp: number;
  lastSequence: number;
  /** Whether its producer wrote to the partition between two samples. */
  isWriting: boolean;
}

/** A transactional ID, as its coordinator describes it. */
export interface CoordinatedTransaction extends Sighting {
  id: string;
  coordinator: number | undefined;
  /** Undefined until DescribeTransactions responds. */
  details: { state: string; timeoutMs: number; start: number; partitions: ReadonlySet<string> } | undefined;
}

const MAX_ENTRIES = 20_000;

/** The transactions that hold partitions back. */
export class OpenTransactions {
  readonly byPartition: BoundedMap<Partition, OpenTransaction> = new BoundedMap(MAX_ENTRIES);
  /** It lacks the transactional IDs that the user may not describe. */
  readonly byProducer: BoundedMap<bigint, CoordinatedTransaction> = new BoundedMap(MAX_ENTRIES);
  /** The brokers that have responded to ListTransactions without an error. */
  readonly listers: Set<number | undefined> = new Set();
  readonly #partitions: Partitions;

  constructor(partitions: Partitions) {
    this.#partitions = partitions;
  }

  /** Returns the transaction that holds a partition's last stable offset back. */
  holding(partition: Partition): OpenTransaction | undefined {
    const transaction = this.byPartition.get(partition);
    return partition.held && transaction?.startOffset === partition.held.offset ? transaction : undefined;
  }

  add(exchange: Exchange, nodeId: number | undefined): void {
    const sighting = sightingOf(exchange);
    this.#addProducers(exchange);
    const list = bodiesOf(exchange, "ListTransactions").response;
    if (list?.errorCode === 0) this.listers.add(nodeId);
    for (const state of list?.transactionStates ?? [])
      this.byProducer.at(state.producerId, () => ({
        ...sighting,
        id: state.transactionalId,
        coordinator: nodeId,
        details: undefined,
      }));
    for (const state of bodiesOf(exchange, "DescribeTransactions").response?.transactionStates ?? []) {
      const known = state.errorCode === 0 ? this.byProducer.get(state.producerId) : undefined;
      const names = state.topics.flatMap(({ topic, partitions }) => partitions.map((index) => `${topic}-${index}`));
      const details = {
        state: state.transactionState,
        timeoutMs: state.transactionTimeoutMs,
        start: Number(state.transactionStartTimeMs) / 1000,
        partitions: new Set(names),
      };
      if (known) Object.assign(known, sighting, { details });
    }
  }

  #addProducers(exchange: Exchange): void {
    for (const topic of bodiesOf(exchange, "DescribeProducers").response?.topics ?? [])
      for (const { partitionIndex, activeProducers } of topic.partitions) {
        const partition = this.#partitions.at(topic, partitionIndex);
        const [oldest] = activeProducers
          .filter(({ currentTxnStartOffset }) => currentTxnStartOffset >= 0n)
          .sort((a, b) => Number(a.currentTxnStartOffset - b.currentTxnStartOffset));
        if (!oldest) continue;
        const { producerId, lastSequence } = oldest;
        const startOffset = Number(oldest.currentTxnStartOffset);
        const before = this.byPartition.get(partition);
        this.byPartition.delete(partition);
        this.byPartition.at(partition, () => ({
          ...sightingOf(exchange),
          producerId,
          startOffset,
          lastTimestamp: Number(oldest.lastTimestamp) / 1000,
          lastSequence,
          isWriting: before?.startOffset === startOffset && (before.isWriting || before.lastSequence !== lastSequence),
        }));
      }
  }
}
