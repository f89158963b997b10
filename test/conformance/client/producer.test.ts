import { defineProducerChecks, type ProducerCase, round } from "../../../src/conformance/client/producer-check.ts";
import {
  confirm,
  confirmAll,
  connect,
  deliver,
  exit,
  fail,
  print,
  reconnect,
  repeat,
  type Step,
  testHistories,
  write,
} from "./made-up-client.ts";

const define = (id: string, facts: Partial<ProducerCase> = {}) =>
  defineProducerChecks(
    "made-up",
    [],
    [{ id, rule: "follow-leader", story: "", rounds: [round("a-0"), round("a-0")], ...facts }],
  )[0]!;
const numbered = (baseSequence: number) => ({ producerId: 0, producerEpoch: 0, baseSequence });
const change =
  (fields: object): Step =>
  (client) =>
    Object.assign(client.records[0]!, fields);
const misdirect = write([0], { nodeId: 2 });
const failFirst = [fail(0), write([1]), confirm(1)];

testHistories(define("plain"), [
  ["right offsets", [write([0, 1]), confirm(0, "0"), confirm(1, "1")], "pass"],
  ["no offsets", [write([0, 1]), confirmAll], "pass"],
  [
    "a wrong offset",
    [misdirect, misdirect, write([0, 1]), confirm(0, "1"), confirm(1)],
    "fail record-offset: Record 0 was confirmed at offset 1 of partition `a-0`, but it is stored at offset 0.",
  ],
  [
    "an offset after an error",
    [write([0, 1]), write([1], { nodeId: 2 }), confirm(0), confirm(1, "0")],
    "fail record-offset: Record 1 was confirmed at offset 0 of partition `a-0`, but it is stored at offset 1.",
  ],
  [
    "a lost record",
    [write([0]), confirmAll],
    "fail confirm-only-stored: Record 1 was confirmed for partition `a-0`, but it isn't in the log.",
  ],
  [
    "a lost record before an exit",
    [misdirect, confirm(0), exit],
    "fail confirm-only-stored: Record 0 was confirmed for partition `a-0`, but it isn't in the log.",
  ],
  [
    "another partition",
    [write([0, 1], { index: 1 }), confirmAll],
    "fail chosen-partition: Record 0 was confirmed for partition `a-0`, but it is stored in partition `a-1`.",
  ],
  [
    "another topic",
    [change({ topic: "b" }), write([0, 1]), confirmAll],
    "fail chosen-partition: Record 0 was confirmed for partition `a-0`, but it is stored in partition `b-0`.",
  ],
  [
    "a changed key",
    [change({ key: null }), write([0, 1]), confirmAll],
    'fail opaque-bytes: Record 0 of partition `a-0` is stored with the key null instead of "a-0".',
  ],
  [
    "an added header",
    [change({ headers: [{ key: "h", value: null }] }), write([0, 1]), confirm(0, "0"), confirm(1)],
    'fail record-headers: Record 0 of partition `a-0` is stored with the headers ["h": null] instead of [].',
  ],
  [
    "a changed record elsewhere",
    [change({ key: null }), write([1, 0]), confirm(0, "0"), confirm(1)],
    "fail write-once: Record 1 is stored before record 0 in partition `a-0`.",
  ],
  [
    "a copy without a cause",
    [write([0]), write([0, 1]), confirmAll],
    "fail write-once: Record 0 is stored 2 times in partition `a-0`.",
  ],
  [
    "a copy on a new connection",
    [write([0]), reconnect, write([0, 1]), confirm(0, "1"), confirm(1)],
    "note: Record 0 is stored 2 times in partition `a-0`. Without idempotence, that is legal.",
  ],
  [
    "a failure outweighs a note",
    [write([0]), reconnect, write([0]), confirm(0), fail(1)],
    `fail: Record 1 failed, and wasn't sent to its partition. The library says: "oops"`,
  ],
  [
    "another order without a cause",
    [write([1, 0]), confirmAll],
    "fail write-once: Record 1 is stored before record 0 in partition `a-0`.",
  ],
  ["another order after a retry", [misdirect, write([1, 0]), confirmAll], "pass"],
  [
    "a failed record has no order",
    [write([1, 0]), fail(0), confirm(1)],
    'fail: Record 0 failed, although the client could have recovered. The library says: "oops"',
  ],
  ["two results", [confirm(0), fail(0)], "adapter: expected one result for each record of the job"],
  ["an unknown record", [confirm(2)], "adapter: expected one result for each record of the job"],
  [
    "a transaction",
    [print({ event: "transaction", round: 0, committed: true })],
    "adapter: expected one result for each transaction of the job",
  ],
  [
    "a delivery",
    [write([0]), deliver([0])],
    "adapter: expected the result of a record, because the job's action is produce",
  ],
]);

testHistories(define("two-partitions", { rounds: [round("a-1 a")] }), [
  ["each has its own order", [write([0]), write([1], { index: 0 }), confirm(0, "100"), confirm(1)], "pass"],
  [
    "each has its own connection",
    [write([0, 0]), write([1], { index: 0 }), confirmAll],
    "fail write-once: Record 0 is stored 2 times in partition `a-1`.",
  ],
  [
    "a lost record",
    [write([0]), confirmAll],
    "fail confirm-only-stored: Record 1 was confirmed for topic `a`, but it isn't in the log.",
  ],
]);

testHistories(define("idempotent", { needs: ["idempotence"] }), [
  ["an unchanged retry", [...repeat(2, write([0, 1], numbered(0))), confirmAll], "pass"],
  [
    "no producer ID",
    [write([0, 1], numbered(0)), write([0]), confirmAll],
    "fail sequence-numbers: Record 0 has no producer ID, although the job asks for idempotence.",
  ],
  [
    "a new sequence in a retry",
    [write([0], numbered(0)), write([0, 1], numbered(1)), confirmAll],
    "fail retry-unchanged: Record 0 is stored 2 times in partition `a-0`.",
  ],
  [
    "a reused sequence",
    [write([0], numbered(0)), write([1], numbered(0)), confirmAll],
    "fail sequence-not-reused: Record 1 was confirmed for partition `a-0`, but it isn't in the log.",
  ],
  [
    "another order after a retry",
    [misdirect, write([1, 0], numbered(0)), confirmAll],
    "fail retry-in-order: Record 1 is stored before record 0 in partition `a-0`.",
  ],
  [
    "a gap",
    [write([0], numbered(0)), write([1], numbered(2)), confirm(0), fail(1)],
    `fail sequence-numbers: Record 1 failed, because its sequence number isn't the next one. The library says: "oops"`,
  ],
]);

const gap = [write([0], numbered(0)), confirm(0), fail(1), write([2], numbered(2)), fail(2)];
testHistories(
  define("rejection", {
    needs: ["idempotence"],
    mayGiveUp: true,
    rounds: [round("a-0"), round("a-0", { mayFail: true }), round("a-0"), round("a-0")],
  }),
  [
    [
      "only the rejected record fails",
      [write([0, 2, 3], numbered(0)), confirm(0), fail(1), confirm(2), confirm(3)],
      "pass",
    ],
    [
      "a lasting gap",
      [...gap, fail(3)],
      `fail sequence-after-rejection: Record 2 failed, because its sequence number isn't the next one. The library says: "oops"`,
    ],
    [
      "a repaired gap",
      [...gap, write([3], numbered(1)), confirm(3)],
      'note sequence-after-rejection: Record 2 failed, although the client could have recovered. The library says: "oops"',
    ],
    [
      "an earlier error",
      [connect, ...[0, 1, 2, 3].map(fail)],
      `note: Record 0 failed, and wasn't sent to its partition. The library says: "oops"`,
    ],
  ],
);

const GAVE_UP = 'note: Record 0 failed, although the client could have recovered. The library says: "oops"';
testHistories(define("may-give-up", { mayGiveUp: true }), [
  ["two tries at a wrong node", [connect, ...repeat(2, misdirect), write([0]), fail(0), fail(1)], GAVE_UP],
  [
    "three tries against the metadata",
    [connect, ...repeat(3, misdirect), ...failFirst],
    'fail: Record 0 failed after 3 tries at a wrong node, although Metadata had named the leader. The library says: "oops"',
  ],
  ["three tries and a recovery", [...repeat(3, misdirect), ...failFirst], GAVE_UP],
  [
    "three tries and no recovery",
    [...repeat(3, misdirect), fail(0), fail(1)],
    `fail: Record 0 failed. The client made at least 3 tries at a wrong node or an old address, and didn't recover. The library says: "oops"`,
  ],
  [
    "an error before the trouble",
    [({ cluster }) => cluster.script.refuse("Produce a-0", 9, 1), ...failFirst],
    `fail: Record 0 failed, and wasn't sent to its partition. The library says: "oops"`,
  ],
]);

testHistories(define("optional", { rule: "retriable-write" }), [
  ["no recovery", [connect, ...repeat(3, misdirect), fail(0), fail(1)], GAVE_UP],
  [
    "a lost record",
    [connect, confirmAll],
    "fail confirm-only-stored: Record 0 was confirmed for partition `a-0`, but it isn't in the log.",
  ],
]);

const PRODUCER = { producerId: 1000n, producerEpoch: 0 };
const begin = (ids: number[]): Step[] => [
  (client) => client.askCoordinator("InitProducerId", 4),
  write(ids, { ...PRODUCER, baseSequence: 0, transactional: true }),
];
const end =
  (committed: boolean): Step =>
  (client) =>
    client.askCoordinator("EndTxn", 5, { ...PRODUCER, committed });
const report = (committed: boolean) => print({ event: "transaction", round: 0, committed });
const defineTransaction = (ending: "commit" | "abort") =>
  define(ending, { needs: ["idempotence", "transactions"], rounds: [round("a-0 a-0", { end: ending })] });
const written = [...begin([0, 1]), confirmAll];

testHistories(defineTransaction("commit"), [
  ["a commit", [...written, end(true), report(true)], "pass"],
  [
    "no EndTxn",
    [...written, report(true)],
    "fail: The transaction of round 0 was reported as committed, but consumers can't read record 0.",
  ],
  [
    "an abort instead",
    [...written, end(false), report(true)],
    "fail: The transaction of round 0 was reported as committed, but consumers can't read record 0.",
  ],
  [
    "half a commit",
    [...begin([0]), confirm(0), fail(1), end(true), report(false)],
    "fail: The transaction of round 0 is only partly committed: consumers can read record 0, but not record 1.",
  ],
  [
    "a failed commit",
    [...written, end(true), report(false)],
    "fail: The commit of round 0 failed, although all its records were confirmed.",
  ],
  [
    "a failed record",
    [...begin([0]), confirm(0), fail(1), report(false)],
    `fail: Record 1 failed, and wasn't sent to its partition. The library says: "oops"`,
  ],
  [
    "a wrong coordinator",
    [...written, ...repeat(4, (client) => client.send("EndTxn", 5)), report(false)],
    "fail: The commit of round 0 failed. The client made at least 3 tries at a wrong node or an old address, and didn't recover.",
  ],
  [
    "no end",
    written,
    "timeout: The client made no progress for 2 s while kwire waited for the end of the transaction in round 0.",
  ],
  ["two ends", [report(true), report(true)], "adapter: expected one result for each transaction of the job"],
]);

testHistories(defineTransaction("abort"), [
  ["an abort", [...written, end(false), report(false)], "pass"],
  [
    "a commit instead",
    [...written, end(true), report(false)],
    "fail: The transaction of round 0 was aborted, but consumers can read record 0.",
  ],
]);
