// The model that judges an application's calls. Each log has the offsets 0 to 8 from its start, unless the case says otherwise.
import { expect, test } from "vitest";
import { toCheck } from "../../../src/conformance/client/fault-cases/case-check.ts";
import { type CaseSpec, completeCase } from "../../../src/conformance/client/fault-cases/fault-case.ts";
import {
  connect,
  deliver,
  exit,
  fetchFrom,
  print,
  runHistory,
  type Step,
  testHistories,
  wait,
} from "./made-up-client.ts";

const makeCheck = (calls: string, spec: Partial<CaseSpec> = {}) =>
  toCheck(completeCase({ id: calls, workload: "classic", calls: calls.split(", "), ...spec }));

const done = print({ event: "returned" });
const refused = print({ event: "returned", error: "oops" });
const returned = (offset: string | null) => print({ event: "returned", offset });
const move = (event: string, partition = 0) => print({ event, partitions: [{ topic: "a", partition }] });
const poll = (...offsets: number[]): Step[] => [deliver(offsets), done];
const store =
  (offset: number): Step =>
  ({ cluster }) =>
    cluster.getGroup("g").offsets.set(cluster.getPartition("a-0"), { committedOffset: BigInt(offset) });
const START = [connect, done];
/** Without automatic commits, a close needn't commit. */
const MANUAL = { features: ["commit"] } as const;
const HEALTHY = 'the call failed on a healthy cluster. The library says: "oops"';

testHistories(makeCheck("assign a-0, poll limit=2, close"), [
  ["two records", [...START, ...poll(0, 1), store(2), done], "pass"],
  [
    "three records",
    [...START, ...poll(0, 1, 2)],
    "fail poll-limit: In call 2 (`poll limit=2`), offset 2 of partition `a-0` was delivered after the poll's limit of 2.",
  ],
  [
    "a gap",
    [...START, ...poll(0, 2)],
    "fail deliver-in-order: In call 2 (`poll limit=2`), offset 2 of partition `a-0` was delivered, but offset 1 was next.",
  ],
  [
    "a record twice",
    [...START, ...poll(0, 0)],
    "fail deliver-in-order: In call 2 (`poll limit=2`), offset 0 of partition `a-0` was delivered, but offset 1 was next.",
  ],
  [
    "a changed record",
    [...START, deliver([0], { value: null })],
    'fail opaque-bytes: In call 2 (`poll limit=2`), offset 0 of partition `a-0` was delivered with the value null instead of "v0".',
  ],
  [
    "another partition",
    [...START, deliver([1000], {}, "b-0")],
    "fail read-assigned: In call 2 (`poll limit=2`), offset 1000 of partition `b-0` was delivered, but the consumer doesn't have that partition.",
  ],
  [
    "a commit of what it has only fetched",
    [...START, ...poll(0, 1), store(3), done],
    "fail commit-next-offset: After the close, the consumer has committed offset 3 of partition `a-0`, but it never delivered offset 2.",
  ],
  [
    "a close that commits nothing",
    [...START, ...poll(0, 1), done],
    "note clean-close: After the close, the coordinator has no commit for partition `a-0`, but the consumer commits automatically, and delivered offset 1.",
  ],
  ["a close that fails", [...START, ...poll(0, 1), refused], `note: In call 3 (\`close\`), ${HEALTHY}`],
  [
    "a call that never returns",
    [...START, ...poll(0)],
    "timeout: The client made no progress for 2 s while kwire waited for call 3 (`close`) to return.",
  ],
  [
    "an exit",
    [...START, exit],
    "fail: The adapter exited with code 1 while kwire waited for call 2 (`poll limit=2`) to return.",
  ],
  ["a record in close", [...START, done, deliver([0])], 'adapter: expected "returned" for the call close'],
  ["a result after close", [...START, done, done, done], "adapter: expected no result after close"],
]);

testHistories(makeCheck("assign a-1, poll, close", MANUAL), [
  ["a start at the commit", [...START, deliver([102], {}, "a-1"), done, done], "pass"],
  [
    "a start before it",
    [...START, deliver([100], {}, "a-1")],
    "fail deliver-in-order: In call 2 (`poll`), offset 100 of partition `a-1` was delivered, but offset 102 was next.",
  ],
]);

testHistories(makeCheck("assign a-0, poll, position a-0, close", { log: "aborted", ...MANUAL }), [
  ["a position and a commit after the marker", [...START, ...poll(0), returned("4"), store(4), done], "pass"],
  ["no position", [...START, ...poll(0), returned("-1001"), done], "pass"],
  ["any position before the first record", [...START, ...poll(), returned("7"), done], "pass"],
  ...["0", "5"].map((position): Parameters<typeof testHistories>[1][number] => [
    `the position ${position}`,
    [...START, ...poll(0), returned(position)],
    `fail report-position: In call 3 (\`position a-0\`), the position of partition \`a-0\` is ${position}, but offset 1 follows its last record.`,
  ]),
  [
    "an aborted record",
    [...START, ...poll(0, 1)],
    "fail deliver-in-order: In call 2 (`poll`), offset 1 of partition `a-0` was delivered, but the log has no committed record there.",
  ],
]);

testHistories(makeCheck("assign a-0, poll, commit, committed a-0, close", MANUAL), [
  ["the next offset", [...START, ...poll(0, 1), store(2), done, returned("2"), done], "pass"],
  [
    "a failed commit",
    [...START, ...poll(0, 1), refused, returned(null), done],
    `note: In call 3 (\`commit\`), ${HEALTHY}`,
  ],
  ["a refused commit without new records", [...START, ...poll(), refused, returned(null), done], "pass"],
  [
    "a failed lookup",
    [...START, ...poll(0, 1), store(2), done, refused, done],
    `note: In call 4 (\`committed a-0\`), ${HEALTHY}`,
  ],
  ...[1, 3].map((offset): Parameters<typeof testHistories>[1][number] => [
    `a commit of ${offset}`,
    [...START, ...poll(0, 1), store(offset), done],
    `fail commit-next-offset: In call 3 (\`commit\`), the commit succeeded, but the coordinator has offset ${offset} for partition \`a-0\`, instead of offset 2.`,
  ]),
  [
    "an older commit",
    [...START, ...poll(0, 1), store(2), done, returned("-1001")],
    "fail read-back-commit: In call 4 (`committed a-0`), the library returned no commit for partition `a-0`, but the coordinator had offset 2.",
  ],
]);

testHistories(makeCheck("assign a-0, poll, seek a-0 +5, poll, close", MANUAL), [
  ["a seek", [...START, ...poll(0), done, ...poll(5, 6), store(7), done], "pass"],
  ["a refused seek before the first record", [...START, ...poll(), refused, ...poll(0), done], "pass"],
  [
    "a refused seek after it",
    [...START, ...poll(0), refused],
    `fail seek-position: In call 3 (\`seek a-0 +5\`), ${HEALTHY}`,
  ],
  [
    "a record from before it",
    [...START, ...poll(0), done, ...poll(1)],
    "fail seek-position: In call 4 (`poll`), offset 1 of partition `a-0` was delivered, but after the seek, offset 5 was next.",
  ],
]);

testHistories(makeCheck("assign a-0, poll, seek-to-start a-0, poll, seek-to-end a-0"), [
  ["an end that is looked up late", [...START, ...poll(0), done, ...poll(0), done, wait(600), ...poll(10)], "pass"],
  [
    "a record before the end",
    [...START, ...poll(0), done, ...poll(0), done, ...poll(8)],
    "fail seek-position: In a poll after the calls, offset 8 of partition `a-0` was delivered, but after the seek, offset 9 was next.",
  ],
  [
    "no new record",
    [...START, ...poll(0), done, ...poll(0), done, refused],
    'timeout: The client made no progress for 2 s while kwire waited for a new record of partition `a-0`. The last poll failed with "oops".',
  ],
]);

const JOINED = [...START, move("assigned"), ...poll(0), ...poll(1)];
const BUFFERED =
  "In call 5 (`poll`), offset 2 of partition `a-0` was delivered during a pause. The library had already fetched it.";
const PAUSED = "In call 5 (`poll`), offset 2 of partition `a-0` was delivered, but the partition is paused.";

testHistories(makeCheck("subscribe a, poll, poll, pause a-0, poll, resume a-0, poll, close", MANUAL), [
  ["a pause", [...JOINED, done, ...poll(), done, ...poll(2), done], "pass"],
  [
    "a record that was fetched before the pause",
    [fetchFrom(4n), fetchFrom(4n), fetchFrom(0n), ...JOINED, done, ...poll(2), done, ...poll(3), done],
    `note pause-partition: ${BUFFERED}`,
  ],
  [
    "a Fetch that was on its way",
    [...JOINED, done, fetchFrom(2n), ...poll(2), done, ...poll(3), done],
    `note pause-partition: ${BUFFERED}`,
  ],
  [
    "a second Fetch in the pause",
    [...JOINED, done, fetchFrom(4n), fetchFrom(2n), ...poll(2)],
    `fail pause-partition: ${PAUSED}`,
  ],
  ["a record in the pause", [...JOINED, done, ...poll(2)], `fail pause-partition: ${PAUSED}`],
  [
    "a pause that a rebalance makes fail",
    [...JOINED, move("revoked"), refused, move("assigned"), ...poll(2), done, ...poll(3), done],
    "pass",
  ],
  [
    "a rebalance that ends the pause, and goes back to the commit",
    [...JOINED, store(1), done, move("revoked"), move("assigned"), ...poll(1), done, ...poll(2), done],
    "pass",
  ],
  [
    "a rebalance that goes on at a commit after its records",
    [...JOINED, store(4), done, move("revoked"), move("assigned"), ...poll(4)],
    "fail deliver-in-order: In call 5 (`poll`), offset 4 of partition `a-0` was delivered, but offset 0 or 2 was next.",
  ],
  [
    "a record after its partition was revoked",
    [...JOINED, done, move("revoked"), ...poll(), done, ...poll(2)],
    "fail read-assigned: In call 7 (`poll`), offset 2 of partition `a-0` was delivered, but the consumer doesn't have that partition.",
  ],
]);

testHistories(makeCheck("assign a-0, poll, assign b-0, poll, close"), [
  [
    "a refused assignment",
    [...START, ...poll(0), refused, ...poll(1), done],
    `note: In call 3 (\`assign b-0\`), ${HEALTHY}`,
  ],
]);

const SWITCHED = [
  ...START,
  move("assigned"),
  done,
  print({ event: "assigned", partitions: [0, 1].map((partition) => ({ topic: "b", partition })) }),
];
const readAll =
  (name: string, first: number): Step =>
  (client) => {
    const length = Number(client.cluster.getPartition(name).endOffset) - first;
    client.deliver(
      Array.from({ length }, (_, index) => first + index),
      {},
      name,
    );
  };
const READ_B = [...SWITCHED, wait(), readAll("b-0", 1000), readAll("b-1", 1102), done];
const KEEP_READING_A = Array.from({ length: 8 }, (_, offset) => [wait(400), ...poll(offset)]).flat();

testHistories(makeCheck("subscribe a, subscribe b"), [
  ["the former topic for a while", [...READ_B, ...poll(0)], "pass"],
  [
    "the former topic for good",
    [...READ_B, ...KEEP_READING_A],
    "timeout: The client made no progress for 2 s while kwire waited for the consumer to stop reading partition `a-0`.",
  ],
]);

testHistories(makeCheck("assign a-0, pause a-0"), [["no record of a paused partition", [...START, done], "pass"]]);

testHistories(toCheck(completeCase({ id: "close", workload: "classic", log: "aborted", closeAfter: 1 })), [
  ["a commit after the marker", [connect, deliver([0]), store(4), print({ event: "closed" })], "pass"],
  [
    "a commit after the next record",
    [connect, deliver([0]), store(5), print({ event: "closed" })],
    "fail commit-next-offset: The closed consumer has committed offset 5 of partition `a-0`, but it never delivered offset 4.",
  ],
]);

testHistories(makeCheck("subscribe a, close"), [["a close before any request", [done, done], "pass"]]);

testHistories(makeCheck("assign a-0", { faults: ["Metadata times=1 delay=2s"] }), [
  [
    "an exit while its first request is delayed",
    [(client) => void connect(client), wait(100), exit],
    "fail: The adapter exited with code 1 while kwire waited for call 1 (`assign a-0`) to return.",
  ],
]);

test.each([
  [1, "other"],
  [4, "lost"],
])("if offset 0 or 2 may be next, offset %i has the harm %s", async (offset, harm) => {
  const check = makeCheck("subscribe a, poll, poll, pause a-0, poll", MANUAL);
  const rebalance = [store(4), done, move("revoked"), move("assigned")];
  const result = await runHistory(check, [...JOINED, ...rebalance, ...poll(offset)]);
  expect(result).toMatchObject({ reason: expect.stringContaining("offset 0 or 2 was next"), harm });
});

test("only a log with aborted records needs read_committed", () => {
  expect(makeCheck("assign a-0", { log: "aborted" }).needs).toContain("read-committed");
  expect(makeCheck("assign a-0", { log: "committed" }).needs).not.toContain("read-committed");
});

test("a missing commit after a refusal is a note", async () => {
  const check = makeCheck("assign a-0, poll, committed a-0, close");
  const steps = [...START, ...poll(0, 1), refused];
  expect(await runHistory(check, [...steps, done])).toMatchObject({ result: "note" });
});
