import { type Body, type CheckStep, type Scenario, type ScenarioState, step } from "../scenario.ts";
import * as to from "./bodies.ts";

const vital = true;
const keep = ({ producerId, producerEpoch }: Body): Partial<ScenarioState> => ({ producerId, producerEpoch });

/** A Produce request with two records of the scenario's producer. */
export function numbered(
  s: ScenarioState,
  baseSequence: number,
  { newer = 0, transactional = false }: Body = {},
): Body {
  const producer = { producerId: s.producerId, producerEpoch: s.producerEpoch + newer, baseSequence, transactional };
  const batch = to.batchOf(s, [`record ${baseSequence}`, `record ${baseSequence + 1}`], producer);
  return to.produce(s, batch, { transactionalId: transactional ? s.name : null });
}

const withoutId = (): Body => ({ transactionalId: null, transactionTimeoutMs: 60_000 });
/** Gets a producer ID without a transactional ID. */
export const initIdempotence: CheckStep = step("init", "InitProducerId", withoutId, { vital, keep, versions: [0, 5] });

// The later versions of these APIs belong to the second transaction protocol.
/** Gets the producer ID of the transactional ID. */
export const init: CheckStep = step("init", "InitProducerId", to.initTransactions, { vital, keep, versions: [0, 5] });
/** Adds partition 0 to the transaction. */
export const add: CheckStep = step("add-partition", "AddPartitionsToTxn", to.addPartition, { vital, versions: [0, 3] });
/** Writes two records in the transaction. */
export const write: CheckStep = step("produce", "Produce", (s) => numbered(s, 0, { transactional: true }), {
  vital,
  versions: [3, 11],
});
/** Commits or aborts the transaction. */
export const end = (committed: boolean): CheckStep =>
  step(committed ? "commit" : "abort", "EndTxn", (s) => ({ ...to.producerOf(s), committed }), {
    vital,
    versions: [0, 4],
  });
/** Reads the log once the marker is there. */
export const readEnded: CheckStep = step("fetch-after-end", "Fetch", (s) => to.fetchFrom(s, 0, to.READ_COMMITTED), {
  until: (response) => to.fetched(response)?.lastStableOffset > 2n,
});

/** Opens a transaction that has offset 7 of the group. */
export const COMMIT_OFFSET: readonly CheckStep[] = [
  init,
  step("add-offsets", "AddOffsetsToTxn", (s) => ({ ...to.producerOf(s), groupId: s.name }), { vital }),
  step("commit-offset", "TxnOffsetCommit", (s) => ({ ...to.commit(s, 7), ...to.producerOf(s) }), {
    vital,
    versions: [0, 4],
  }),
];

/** Idempotence and transactions. */
export const PRODUCERS: readonly Scenario[] = [
  {
    id: "behaviour/idempotence",
    topic: "needed",
    steps: [
      initIdempotence,
      step("another-producer", "InitProducerId", withoutId, {
        versions: [0, 5],
        facts: ({ producerId }, s) => ({ "(has its own ID)": String(producerId !== s.producerId) }),
      }),
      step("first-batch", "Produce", (s) => numbered(s, 0), { vital }),
      step("retry", "Produce", (s) => numbered(s, 0), { vital }),
      step("second-batch", "Produce", (s) => numbered(s, 2), { vital }),
      step("retry-of-earlier-batch", "Produce", (s) => numbered(s, 0), { vital }),
      step("stored-once", "Fetch", (s) => to.fetchFrom(s, 0)),
      step("describe", "DescribeProducers", ({ name }) => ({ topics: [{ name, partitionIndexes: [0] }] })),
      step("gap-in-sequence", "Produce", (s) => numbered(s, 9), { vital }),
      step("new-epoch", "Produce", (s) => numbered(s, 0, { newer: 1 }), { vital }),
      step("old-epoch", "Produce", (s) => numbered(s, 4)),
    ],
  },
  {
    id: "behaviour/transaction-commit",
    topic: "needed",
    steps: [
      step("find-coordinator", "FindCoordinator", (s) => to.findCoordinator(s, 1), { versions: [1] }),
      init,
      add,
      write,
      step("hidden-while-open", "Fetch", (s) => to.fetchFrom(s, 0, to.READ_COMMITTED)),
      step("visible-uncommitted", "Fetch", (s) => to.fetchFrom(s, 0)),
      step("stable-offset", "ListOffsets", (s) => to.listOffsets(s, -1, to.READ_COMMITTED), { versions: [2] }),
      step("describe", "DescribeTransactions", (s) => ({ transactionalIds: [s.name] })),
      step("list", "ListTransactions", (s) => ({ producerIdFilters: [s.producerId] })),
      end(true),
      readEnded,
    ],
  },
  {
    id: "behaviour/transaction-abort",
    topic: "needed",
    steps: [
      init,
      add,
      write,
      end(false),
      readEnded,
      step("init-again", "InitProducerId", to.initTransactions, { vital, versions: [0, 5] }),
      step("old-producer-is-fenced", "AddPartitionsToTxn", to.addPartition, { versions: [0, 3] }),
    ],
  },
  {
    id: "behaviour/transaction-offsets",
    topic: "needed",
    steps: [
      ...COMMIT_OFFSET,
      step("unstable-while-open", "OffsetFetch", (s) => to.fetchOffsets(s, { requireStable: true }), { versions: [7] }),
      end(true),
      step("offset-after-end", "OffsetFetch", (s) => to.fetchOffsets(s), {
        until: (response) => (response.groups?.[0] ?? response).topics?.[0]?.partitions[0]?.committedOffset >= 0n,
      }),
    ],
  },
  {
    id: "behaviour/transaction-v2",
    topic: "needed",
    feature: ["transaction.version", 2],
    steps: [init, { ...write, versions: [12] }, { ...end(true), versions: [5] }, readEnded],
  },
];
