// The judges of a case, with transactions and at their limits. `fault-cases.test.ts` has the common histories.
import { toCheck } from "../../../src/conformance/client/fault-cases/case-check.ts";
import { type CaseSpec, completeCase } from "../../../src/conformance/client/fault-cases/fault-case.ts";
import {
  confirm,
  exit,
  fail,
  print,
  repeat,
  reportError,
  type Step,
  testHistories,
  wait,
  write,
} from "./made-up-client.ts";

const makeCheck = (id: string, spec: CaseSpec) => toCheck(completeCase({ id, ...spec }));

/** Writes a round as one transaction. */
const transact =
  (round: number, committed: boolean): Step =>
  async (client) => {
    const { producerId, producerEpoch } = await client.askCoordinator("InitProducerId", 4);
    const producer = { producerId: producerId!, producerEpoch: producerEpoch! };
    for (const { id } of client.job.rounds[round]!.records) {
      await client.write([id], { ...producer, baseSequence: 0, transactional: true });
      confirm(id)(client);
    }
    await client.askCoordinator("EndTxn", 5, { ...producer, committed });
    print({ event: "transaction", round, committed })(client);
  };
const RECOVERED = "note retriable-write: The producer gave up a write, and then recovered. A commit failed.";

testHistories(makeCheck("transactions", { workload: "transactions", rounds: ["a-0", "a-0 abort"] }), [
  ["a commit, and an abort on purpose", [transact(0, true), transact(1, false), transact(2, true)], "pass"],
  ["a failed commit", [transact(0, false), transact(1, false), transact(2, true)], RECOVERED],
  [
    "a commit in the last round",
    [0, 1, 2, 3, 4, 5].map((round) => transact(round, round === 0 || round === 5)),
    RECOVERED,
  ],
  [
    "no commit after the faults",
    [0, 1, 2, 3, 4, 5].map((round) => transact(round, round === 0)),
    "fail: The producer didn't recover in 4 rounds after the last fault. A commit failed.",
  ],
]);

const store = (...ids: number[]) => ids.flatMap((id) => [write([id]), confirm(id)]);
const EXITED = 'The adapter exited with code 1 while kwire waited for the result of record 1. The library says: "oops"';

testHistories(
  makeCheck("an early move", { workload: "plain", rounds: ["a-0 a-1"], faults: ["Produce times=1 move-leader"] }),
  [
    ["a stop before any record is confirmed", [write([0]), fail(0), reportError, exit], `note: ${EXITED}`],
    ["a stop after one is confirmed", [write([0]), ...store(0), reportError, exit], `fail: ${EXITED}`],
  ],
);

const lateFault = {
  workload: "plain",
  rounds: ["a-0"],
  faults: ["Produce skip=1 times=1 disconnect optional"],
} as const;
testHistories(makeCheck("a fault after the last round", lateFault), [
  ["no hit", [...store(0), wait(), ...store(1, 2, 3, 4)], "pass"],
]);

const STALLED = "timeout: The client made no progress for 2 s while kwire waited for the result of record 1.";
testHistories(makeCheck("a pause", { workload: "plain", rounds: ["a-0", "pause=3s a-0"] }), [
  ["a wait of the pause and almost the timeout", [...store(0), wait(4900), ...store(1, 2, 3, 4, 5)], "pass"],
  ["a longer wait", [...store(0), wait(5100), ...store(1, 2, 3, 4, 5)], STALLED],
]);

const writeNumbered = (id: number, baseSequence: number) =>
  write([id], { producerId: 1, producerEpoch: 0, baseSequence });
const overtake = [writeNumbered(0, 0), confirm(0), writeNumbered(1, 0), writeNumbered(2, 1)];
testHistories("producer/found/idempotent/first-batch-overtaken", [
  ["two hopeless retries", [...overtake, ...repeat(2, writeNumbered(1, 0))], STALLED],
  ["three tries after a gap", [...overtake, ...repeat(3, writeNumbered(1, 5))], STALLED],
]);

testHistories("producer/found/idempotent/first-batch-overtaken", [
  [
    "retries after a batch of another producer",
    [({ cluster }) => cluster.logs[0]!.appendMarker(2n, 1, true), ...overtake, ...repeat(3, writeNumbered(1, 0))],
    "note retry-in-order: A later batch overtook the first one for partition `a-0`. The producer keeps retrying the first, which can't be stored any more.",
  ],
]);
