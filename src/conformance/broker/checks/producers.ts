import type { BrokerCheck, CheckSeries, RequestTo, ResponseTo, SeriesState } from "../check.ts";
import * as to from "./bodies.ts";

const vital = true;
const keep = ({ producerId, producerEpoch }: ResponseTo<"InitProducerId">) => ({ producerId, producerEpoch });

/** A Produce request with two records of the series' producer. */
export function numbered(
  s: SeriesState,
  baseSequence: number,
  { newer = 0, transactional = false }: { newer?: number; transactional?: boolean } = {},
): RequestTo<"Produce"> {
  const producer = { producerId: s.producerId, producerEpoch: s.producerEpoch + newer, baseSequence, transactional };
  const batch = to.batchOf(s, [`record ${baseSequence}`, `record ${baseSequence + 1}`], producer);
  return to.produce(s, batch, { transactionalId: transactional ? s.name : null });
}

const withoutId = () => ({ transactionalId: null, transactionTimeoutMs: 60_000 });
/** Gets a producer ID without a transactional ID. */
export const initIdempotence: BrokerCheck<"InitProducerId"> = {
  name: "init",
  rule: "new-producer-id",
  api: "InitProducerId",
  body: withoutId,
  vital,
  keep,
  versions: [0, 5],
  text: "A new producer gets an ID and epoch 0.",
};

// The later versions of these APIs belong to the second transaction protocol.
/** Gets the producer ID of the transactional ID. */
export const init: BrokerCheck<"InitProducerId"> = {
  name: "init",
  rule: "fence-old-producer",
  api: "InitProducerId",
  body: to.initTransactions,
  vital,
  keep,
  versions: [0, 5],
  text: "A new transactional ID gets a producer ID and epoch 0.",
};
/** Adds partition 0 to the transaction. */
export const add: BrokerCheck<"AddPartitionsToTxn"> = {
  name: "add-partition",
  rule: "write-markers",
  api: "AddPartitionsToTxn",
  body: to.addPartition,
  vital,
  versions: [0, 3],
  text: "Kafka adds a partition to the transaction.",
};
/** Writes two records in the transaction. */
export const write: BrokerCheck<"Produce"> = {
  name: "produce",
  rule: "write-markers",
  api: "Produce",
  body: (s) => numbered(s, 0, { transactional: true }),
  vital,
  versions: [3, 11],
  text: "Kafka accepts a transactional batch.",
};
/** Commits the transaction. */
export const commit: BrokerCheck<"EndTxn"> = {
  name: "commit",
  rule: "write-markers",
  api: "EndTxn",
  body: (s) => ({ ...to.producerOf(s), committed: true }),
  vital,
  versions: [0, 4],
  text: "Kafka commits an open transaction.",
};
/** Aborts the transaction. */
export const abort: BrokerCheck<"EndTxn"> = {
  ...commit,
  name: "abort",
  rule: "write-markers",
  body: (s) => ({ ...to.producerOf(s), committed: false }),
  text: "Kafka aborts an open transaction.",
};
/** Reads the log once the marker is there. */
export const readEnded: BrokerCheck<"Fetch"> = {
  name: "fetch-after-end",
  rule: "list-aborted",
  api: "Fetch",
  body: (s) => to.fetchFrom(s, 0, to.READ_COMMITTED),
  until: (response) => to.fetched(response)?.lastStableOffset > 2n,
  text: "After a transaction, Kafka returns its records and its marker, and lists it if it was aborted.",
};

// biome-ignore format: a table of checks
/** Opens a transaction that has offset 7 of the group. */
export const COMMIT_OFFSET: readonly BrokerCheck[] = [
  init,
  { name: "add-offsets", rule: "write-markers", api: "AddOffsetsToTxn",
    body: (s) => ({ ...to.producerOf(s), groupId: s.name }), vital,
    text: "Kafka adds a group's offsets to the transaction." },
  { name: "commit-offset", rule: "offsets-at-commit", api: "TxnOffsetCommit",
    body: (s) => ({ ...to.commit(s, 7), ...to.producerOf(s) }), vital, versions: [0, 4],
    text: "Kafka accepts an offset inside a transaction." },
];

// biome-ignore format: a table of checks
/** Idempotence and transactions. */
export const PRODUCERS: readonly CheckSeries<BrokerCheck>[] = [
  {
    id: "behaviour/idempotence", topic: "needed", page: "guides/transactions/#sequence",
    steps: [
      initIdempotence,
      { name: "another-producer", rule: "new-producer-id", api: "InitProducerId", body: withoutId, versions: [0, 5],
        facts: ({ producerId }, s) => ({ "(has its own ID)": String(producerId !== s.producerId) }),
        text: "Each producer gets its own ID." },
      { name: "first-batch", rule: "check-sequence", api: "Produce", body: (s) => numbered(s, 0), vital,
        text: "Kafka accepts a producer's first batch, with sequence 0." },
      { name: "retry", rule: "store-once", api: "Produce", body: (s) => numbered(s, 0), vital,
        text: "Kafka doesn't store a repeated batch again, and returns the offset that it already has." },
      { name: "second-batch", rule: "check-sequence", api: "Produce", body: (s) => numbered(s, 2), vital,
        text: "Kafka stores the batch with the next sequence after the first one." },
      { name: "retry-of-earlier-batch", rule: "store-once", api: "Produce", body: (s) => numbered(s, 0), vital,
        text: "Kafka recognizes a repeat of any of the last five batches, and returns its offset." },
      { name: "stored-once", rule: "store-once", api: "Fetch", body: (s) => to.fetchFrom(s, 0),
        text: "The log has each record once, although two batches were repeated." },
      { name: "describe", rule: "describe-producers", api: "DescribeProducers",
        body: ({ name }) => ({ topics: [{ name, partitionIndexes: [0] }] }),
        text: "Kafka lists the producer with its epoch and last sequence." },
      { name: "gap-in-sequence", rule: "check-sequence", api: "Produce", body: (s) => numbered(s, 9), vital,
        text: "Kafka rejects a batch that skips sequence numbers." },
      { name: "new-epoch", rule: "check-sequence", api: "Produce", body: (s) => numbered(s, 0, { newer: 1 }), vital,
        text: "With a higher epoch, the sequence starts at 0 again." },
      { name: "old-epoch", rule: "check-producer-epoch", api: "Produce", body: (s) => numbered(s, 4),
        text: "Kafka rejects a batch with an older epoch." },
    ],
  },
  {
    id: "behaviour/transaction-commit", topic: "needed", page: "guides/transactions/#transaction",
    steps: [
      { name: "find-coordinator", rule: "one-coordinator", api: "FindCoordinator",
        body: (s) => to.findCoordinator(s, 1), versions: [1],
        text: "Kafka names the coordinator of a transactional ID." },
      init,
      add,
      write,
      { name: "hidden-while-open", rule: "last-stable-offset", api: "Fetch",
        body: (s) => to.fetchFrom(s, 0, to.READ_COMMITTED),
        text: "With read_committed, Kafka hides the records of an open transaction." },
      { name: "visible-uncommitted", rule: "last-stable-offset", api: "Fetch", body: (s) => to.fetchFrom(s, 0),
        text: "With read_uncommitted, Kafka returns the records of an open transaction." },
      { name: "stable-offset", rule: "latest-offset", api: "ListOffsets",
        body: (s) => to.listOffsets(s, -1, to.READ_COMMITTED), versions: [2],
        text: "With read_committed, the latest offset is the start of the open transaction." },
      { name: "describe", rule: "describe-transactions", api: "DescribeTransactions",
        body: (s) => ({ transactionalIds: [s.name] }),
        text: "Kafka describes an open transaction as Ongoing, with its partitions." },
      { name: "list", rule: "describe-transactions", api: "ListTransactions",
        body: (s) => ({ producerIdFilters: [s.producerId] }),
        text: "Kafka lists an open transaction as Ongoing." },
      commit,
      readEnded,
    ],
  },
  {
    id: "behaviour/transaction-abort", topic: "needed", page: "guides/transactions/#transaction",
    steps: [
      init,
      add,
      write,
      abort,
      readEnded,
      { name: "init-again", rule: "fence-old-producer", api: "InitProducerId", body: to.initTransactions, vital,
        versions: [0, 5],
        text: "A known transactional ID gets a higher epoch." },
      { name: "old-producer-is-fenced", rule: "fence-old-producer", api: "AddPartitionsToTxn", body: to.addPartition,
        versions: [0, 3],
        text: "Kafka rejects the old epoch after another producer has taken over the transactional ID." },
    ],
  },
  {
    id: "behaviour/transaction-offsets", topic: "needed", page: "guides/transactions/#transaction",
    steps: [
      ...COMMIT_OFFSET,
      { name: "unstable-while-open", rule: "unstable-offsets", api: "OffsetFetch",
        body: (s) => to.fetchOffsets(s, { requireStable: true }), versions: [7],
        text: "With requireStable, an offset in an open transaction returns UNSTABLE_OFFSET_COMMIT." },
      commit,
      { name: "offset-after-end", rule: "offsets-at-commit", api: "OffsetFetch", body: to.fetchOffsets,
        until: ({ groups, topics }) =>
          ((groups?.[0]?.topics ?? topics)?.[0]?.partitions[0]?.committedOffset ?? -1n) >= 0n,
        text: "After the commit, Kafka returns the transaction's offset." },
    ],
  },
  {
    id: "behaviour/transaction-v2", topic: "needed", feature: ["transaction.version", 2],
    page: "guides/transactions/#transaction",
    steps: [init, { ...write, versions: [12] }, { ...commit, versions: [5] }, readEnded],
  },
];
