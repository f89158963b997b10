import type { BrokerCheck, CheckSeries, ResponseTo, Rows, SeriesState } from "../model/check.ts";
import * as to from "./bodies.ts";
import * as shared from "./shared-steps.ts";

function compareProducerId({ producerId }: ResponseTo<"InitProducerId">, series: SeriesState): Rows {
  return { "(has its own ID)": String(producerId !== series.producerId) };
}

function hasCommittedOffset({ groups, topics }: ResponseTo<"OffsetFetch">): boolean {
  return ((groups?.[0]?.topics ?? topics)?.[0]?.partitions[0]?.committedOffset ?? -1n) >= 0n;
}

// biome-ignore format: a table of checks
/** Idempotence and transactions. */
export const PRODUCERS: readonly CheckSeries<BrokerCheck>[] = [
  {
    id: "behaviour/idempotence", kind: "behaviour", topic: "needed", page: "guides/transactions/#sequence",
    steps: [
      shared.initIdempotence,
      { name: "another-producer", rule: "new-producer-id", api: "InitProducerId", body: shared.initIdempotence.body,
        versions: [0, 5], facts: compareProducerId,
        text: "Each producer gets its own ID." },
      shared.writeFirstBatch,
      shared.repeatFirstBatch,
      { name: "second-batch", rule: "check-sequence", api: "Produce",
        body: (series) => to.produceWithSequence(series, 2), stopsSeries: true,
        text: "Kafka stores the batch with the next sequence after the first one." },
      { ...shared.repeatFirstBatch, name: "retry-of-earlier-batch",
        text: "Kafka recognizes a repeat of any of the last five batches, and returns its offset." },
      { name: "stored-once", rule: "store-once", api: "Fetch", body: (series) => to.fetchFrom(series, 0),
        text: "The log has each record once, although two batches were repeated." },
      { name: "describe", rule: "describe-producers", api: "DescribeProducers",
        body: ({ name }) => ({ topics: [{ name, partitionIndexes: [0] }] }),
        text: "Kafka lists the producer with its epoch and last sequence." },
      { name: "gap-in-sequence", rule: "check-sequence", api: "Produce",
        body: (series) => to.produceWithSequence(series, 9), stopsSeries: true,
        text: "Kafka rejects a batch that skips sequence numbers." },
      { name: "new-epoch", rule: "check-sequence", api: "Produce",
        body: (series) => to.produceWithSequence(to.inNextEpoch(series), 0), stopsSeries: true,
        text: "With a higher epoch, the sequence starts at 0 again." },
      { name: "old-epoch", rule: "check-producer-epoch", api: "Produce",
        body: (series) => to.produceWithSequence(series, 4),
        text: "Kafka rejects a batch with an older epoch." },
    ],
  },
  {
    id: "behaviour/transaction-commit", kind: "behaviour", topic: "needed", page: "guides/transactions/#transaction",
    steps: [
      { name: "find-coordinator", rule: "one-coordinator", api: "FindCoordinator",
        body: (series) => to.findCoordinator(series, 1), versions: [1],
        text: "Kafka names the coordinator of a transactional ID." },
      ...shared.OPEN_TRANSACTION,
      { name: "hidden-while-open", rule: "last-stable-offset", api: "Fetch",
        body: (series) => to.fetchFrom(series, 0, to.READ_COMMITTED),
        text: "With read_committed, Kafka hides the records of an open transaction." },
      { name: "visible-uncommitted", rule: "last-stable-offset", api: "Fetch",
        body: (series) => to.fetchFrom(series, 0),
        text: "With read_uncommitted, Kafka returns the records of an open transaction." },
      { name: "stable-offset", rule: "latest-offset", api: "ListOffsets",
        body: (series) => to.listOffsets(series, -1, to.READ_COMMITTED), versions: [2],
        text: "With read_committed, the latest offset is the start of the open transaction." },
      { name: "describe", rule: "describe-transactions", api: "DescribeTransactions",
        body: (series) => ({ transactionalIds: [series.name] }),
        text: "Kafka describes an open transaction as Ongoing, with its partitions." },
      { name: "list", rule: "describe-transactions", api: "ListTransactions",
        body: (series) => ({ producerIdFilters: [series.producerId] }),
        text: "Kafka lists an open transaction as Ongoing." },
      shared.commitTransaction,
      shared.readAfterMarker,
    ],
  },
  {
    id: "behaviour/transaction-abort", kind: "behaviour", topic: "needed", page: "guides/transactions/#transaction",
    steps: [
      ...shared.OPEN_TRANSACTION,
      shared.abortTransaction,
      shared.readAfterMarker,
      shared.fenceProducer,
      { name: "old-producer-is-fenced", rule: "fence-old-producer", api: "AddPartitionsToTxn", body: to.addPartition,
        versions: [0, 3],
        text: "Kafka rejects the old epoch after another producer has taken over the transactional ID." },
    ],
  },
  {
    id: "behaviour/transaction-offsets", kind: "behaviour", topic: "needed", page: "guides/transactions/#transaction",
    steps: [
      ...shared.COMMIT_OFFSET,
      { name: "unstable-while-open", rule: "unstable-offsets", api: "OffsetFetch",
        body: (series) => to.fetchOffsets(series, { requireStable: true }), versions: [7],
        text: "With requireStable, an offset in an open transaction returns UNSTABLE_OFFSET_COMMIT." },
      shared.commitTransaction,
      { name: "offset-after-end", rule: "offsets-at-commit", api: "OffsetFetch", body: to.fetchOffsets,
        until: hasCommittedOffset,
        text: "After the commit, Kafka returns the transaction's offset." },
    ],
  },
  {
    id: "behaviour/transaction-v2", kind: "behaviour", topic: "needed", feature: ["transaction.version", 2],
    page: "guides/transactions/#transaction",
    steps: [
      shared.initTransactions,
      { ...shared.writeInTransaction, versions: [12] },
      { ...shared.commitTransaction, versions: [5] },
      shared.readAfterMarker,
    ],
  },
];
