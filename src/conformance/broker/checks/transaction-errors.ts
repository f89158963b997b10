import { type Body, type CheckStep, type Scenario, type ScenarioState, step } from "../scenario.ts";
import * as to from "./bodies.ts";
import { add, COMMIT_OFFSET, end, init, numbered, readEnded, write } from "./producers.ts";
import { hasNoError, inEachVersion } from "./shared-steps.ts";

const vital = true;

/** The same request at another moment. Later steps don't depend on it. */
const repeatAs = (name: string, check: CheckStep): CheckStep => ({ ...check, name, vital: false });
const addMissing = (s: ScenarioState): Body => ({
  ...to.addPartition(s),
  v3AndBelowTopics: [{ name: s.name, partitions: [0, to.NO_PARTITION] }],
});

/** Transactions that go wrong. */
export const TRANSACTION_ERRORS: readonly Scenario[] = [
  {
    id: "behaviour/transaction-errors",
    suite: 2,
    topic: "needed",
    steps: [
      step("invalid-timeout", "InitProducerId", (s) => ({ ...to.initTransactions(s), transactionTimeoutMs: 0 })),
      init,
      repeatAs("commit-nothing", end(true)),
      { ...repeatAs("wrong-producer-id", add), body: (s) => to.addPartition({ ...s, producerId: s.producerId + 1n }) },
      { ...repeatAs("add-unknown-partition", add), body: addMissing },
      add,
      write,
      step("time-while-open", "ListOffsets", (s) => to.listOffsets(s, s.time, to.READ_COMMITTED), { versions: [2] }),
      end(true),
      { ...readEnded, name: "marker" },
      repeatAs("commit-again", end(true)),
      repeatAs("abort-after-commit", end(false)),
    ],
  },
  {
    id: "behaviour/transaction-takeover",
    suite: 2,
    topic: "needed",
    steps: [
      init,
      add,
      write,
      { ...write, name: "produce-more", body: (s) => numbered(s, 2, { transactional: true }) },
      step("init-again", "InitProducerId", to.initTransactions, {
        vital,
        only: /^errorCode/,
        facts: ({ producerEpoch }, s) => ({ "(has a higher epoch)": String(producerEpoch > s.producerEpoch) }),
      }),
      ...inEachVersion(4, 18, {
        ...readEnded,
        name: "aborted-earlier",
        body: (s) => to.fetchFrom(s, 2, to.READ_COMMITTED),
      }),
      ...inEachVersion(0, 3, repeatAs("fenced/add-partition", add)),
      ...inEachVersion(0, 4, repeatAs("fenced/commit", end(true))),
      { ...repeatAs("old-producer-is-fenced", write), body: (s) => numbered(s, 4, { transactional: true }) },
    ],
  },
  {
    id: "behaviour/transaction-aborted-offsets",
    suite: 2,
    topic: "needed",
    steps: [
      ...COMMIT_OFFSET,
      step("offset-while-open", "OffsetFetch", (s) => to.fetchOffsets(s)),
      end(false),
      step("offset-after-abort", "OffsetFetch", (s) => to.fetchOffsets(s, { requireStable: true }), {
        versions: [7],
        until: hasNoError,
      }),
    ],
  },
];
