import type { BrokerCheck, CheckSeries, RequestTo, SeriesState } from "../check.ts";
import * as to from "./bodies.ts";
import { abort, add, COMMIT_OFFSET, commit, init, numbered, readEnded, write } from "./producers.ts";
import { hasNoError } from "./shared-steps.ts";

const vital = true;

const addMissing = (s: SeriesState): RequestTo<"AddPartitionsToTxn"> => ({
  ...to.addPartition(s),
  v3AndBelowTopics: [{ name: s.name, partitions: [0, to.NO_PARTITION] }],
});

// biome-ignore format: a table of checks
/** Transactions that go wrong. */
export const TRANSACTION_ERRORS: readonly CheckSeries<BrokerCheck>[] = [
  {
    id: "behaviour/transaction-errors", suite: 2, topic: "needed", page: "guides/transactions/#transaction",
    steps: [
      { name: "invalid-timeout", rule: "limit-transaction-timeout", api: "InitProducerId",
        body: (s) => ({ ...to.initTransactions(s), transactionTimeoutMs: 0 }),
        text: "Kafka rejects a transaction timeout of 0." },
      init,
      { ...commit, name: "commit-nothing", rule: "end-once", vital: false,
        text: "Kafka rejects a commit before a transaction has begun." },
      { ...add, name: "wrong-producer-id", rule: "check-producer-id", vital: false,
        body: (s) => to.addPartition({ ...s, producerId: s.producerId + 1n }),
        text: "Kafka rejects a producer ID that doesn't belong to the transactional ID." },
      { ...add, name: "add-unknown-partition", rule: "add-all-or-none", vital: false, body: addMissing,
        text: "If one partition doesn't exist, Kafka adds none." },
      add,
      write,
      { name: "time-while-open", rule: "offset-at-time", api: "ListOffsets",
        body: (s) => to.listOffsets(s, s.time, to.READ_COMMITTED), versions: [2],
        text: "With read_committed, a time doesn't return a record of an open transaction." },
      commit,
      { ...readEnded, name: "marker", rule: "marker-value",
        text: "A marker's value has six bytes: a version and the coordinator's epoch." },
      { ...commit, name: "commit-again", rule: "end-once", vital: false,
        text: "Kafka accepts a repeated commit." },
      { ...abort, name: "abort-after-commit", rule: "end-once", vital: false,
        text: "Kafka refuses to abort a committed transaction." },
    ],
  },
  {
    id: "behaviour/transaction-takeover", suite: 2, topic: "needed", page: "guides/transactions/#transaction",
    steps: [
      init,
      add,
      write,
      { ...write, name: "produce-more", rule: "write-markers", body: (s) => numbered(s, 2, { transactional: true }),
        text: "Kafka accepts a second batch in a transaction." },
      { name: "init-again", rule: "fence-old-producer", api: "InitProducerId", body: to.initTransactions, vital,
        only: /^errorCode/,
        facts: ({ producerEpoch }, s) => ({ "(has a higher epoch)": String(producerEpoch > s.producerEpoch) }),
        text: "A known transactional ID gets a higher epoch." },
      { ...readEnded, name: "aborted-earlier", rule: "list-aborted", body: (s) => to.fetchFrom(s, 2, to.READ_COMMITTED),
        eachVersion: [4, 18],
        text: "Kafka aborts a fenced producer's transaction, and lists it although it began before the fetch offset." },
      { ...add, name: "fenced/add-partition", rule: "fence-old-producer", vital: false, eachVersion: [0, 3],
        text: "A fenced producer gets INVALID_PRODUCER_EPOCH before v2, and PRODUCER_FENCED from then on." },
      { ...commit, name: "fenced/commit", rule: "fence-old-producer", vital: false, eachVersion: [0, 4],
        text: "A fenced producer gets INVALID_PRODUCER_EPOCH before v2, and PRODUCER_FENCED from then on." },
      { ...write, name: "old-producer-is-fenced", rule: "fence-old-producer", vital: false,
        body: (s) => numbered(s, 4, { transactional: true }),
        text: "Kafka rejects the old epoch after another producer has taken over the transactional ID." },
    ],
  },
  {
    id: "behaviour/transaction-aborted-offsets", suite: 2, topic: "needed", page: "guides/transactions/#transaction",
    steps: [
      ...COMMIT_OFFSET,
      { name: "offset-while-open", rule: "offsets-at-commit", api: "OffsetFetch", body: to.fetchOffsets,
        text: "Kafka doesn't return the offset of an open transaction." },
      abort,
      { name: "offset-after-abort", rule: "offsets-at-commit", api: "OffsetFetch",
        body: (s) => to.fetchOffsets(s, { requireStable: true }), versions: [7], until: hasNoError,
        text: "Kafka doesn't return the offset of an aborted transaction." },
    ],
  },
];
