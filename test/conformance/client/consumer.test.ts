import { expect } from "vitest";
import { batch, marker, transactional } from "../../../src/conformance/client/batch-spec.ts";
import { type ConsumerCase, defineConsumerChecks } from "../../../src/conformance/client/consumer-check.ts";
import {
  confirm,
  connect,
  deliver,
  fetchFrom,
  reconnect,
  repeat,
  reportError,
  type Step,
  testHistories,
  wait,
} from "./made-up-client.ts";

/** By default, the log has the offsets 0, 1 and 2. */
const define = (id: string, facts: Partial<ConsumerCase> = {}) =>
  defineConsumerChecks("made-up", [], [{ id, rule: "keep-position", story: "", log: [batch([0, 1])], ...facts }])[0]!;
const delivered = (offset: number, fact: string, result = "fail") =>
  `${result}: Offset ${offset} of partition \`a-0\` was delivered${fact}.`;
const assign: Step = ({ cluster }) => cluster.getGroup("g").assignmentCount++;
const commit =
  (offset: bigint): Step =>
  (client) =>
    client.commit(offset);
const readAll = [connect, deliver([0, 1, 2])];
const STALLED = "timeout: The client made no progress for 2 s while kwire waited for";

testHistories(define("plain"), [
  ["all records", readAll, "pass"],
  ["slow progress", [connect, deliver([0]), wait(1500), deliver([1]), wait(1500), deliver([2])], "pass"],
  ["hex in capitals", [connect, deliver([0, 1, 2], { key: "612D302F35" })], "pass"],
  ["a skipped record", [connect, deliver([0, 2])], delivered(2, ", but offset 1 was skipped")],
  ["a late repeat", [...readAll, wait(60), deliver([2])], delivered(2, " again, without a rebalance")],
  ["a repeat after a rebalance", [connect, assign, assign, deliver([0, 1, 0, 1, 2])], "pass"],
  ["a jump forward to where it was", [connect, assign, assign, deliver([0, 1, 0, 2])], "pass"],
  [
    "two repeats after one rebalance",
    [connect, assign, assign, deliver([0, 0, 0])],
    delivered(0, " again, without a rebalance"),
  ],
  [
    "an invented offset",
    [connect, deliver([0], { offset: "3" })],
    delivered(0, " with the offset 3", "fail offset-gaps"),
  ],
  [
    "a wrong offset that covers a loss",
    [connect, deliver([1], { offset: "0" })],
    delivered(1, ", but offset 0 was skipped"),
  ],
  [
    "an invented record",
    [connect, deliver([0], { offset: "3", value: "00" })],
    delivered(3, ", but the log has no record there"),
  ],
  [
    "another topic",
    [connect, deliver([0], { topic: "b" })],
    "fail: Offset 0 of partition `b-0` was delivered, but the consumer doesn't have that partition.",
  ],
  [
    "a wrong timestamp",
    [connect, deliver([0], { timestamp: 1_700_000_000_001 })],
    delivered(0, " with the timestamp 1700000000001 instead of 1700000000000", "fail record-timestamp"),
  ],
  [
    "a wrong key",
    [connect, deliver([0], { key: "FF" })],
    delivered(0, ' with the key 0xff instead of "a-0/5"', "fail opaque-bytes"),
  ],
  [
    "a wrong value",
    [connect, deliver([0], { value: "78".repeat(59) })],
    delivered(0, ` with the value "${"x".repeat(59)}… instead of "v0"`, "fail opaque-bytes"),
  ],
  [
    "20 fetches after a missing record",
    [deliver([0]), ...repeat(20, fetchFrom(3n))],
    "fail: Offset 1 of partition `a-0` wasn't delivered, although the consumer fetched after it 20 times.",
  ],
  [
    "19 fetches after a missing record",
    [deliver([0]), ...repeat(19, fetchFrom(3n))],
    `${STALLED} offset 1 of partition \`a-0\`.`,
  ],
  ["output that may not be flushed", repeat(20, fetchFrom(3n)), `${STALLED} offset 0 of partition \`a-0\`.`],
  [
    "an error and a second fetch",
    [fetchFrom(0n), reportError, fetchFrom(2n), ...readAll],
    'fail: The consumer reported an error for valid batches, and fetched offset 2 of partition `a-0` again. The library says: "oops"',
  ],
  ["an error and a new connection", [fetchFrom(0n), reportError, reconnect, fetchFrom(0n), ...readAll], "pass"],
  ["an error before any batch", [reportError, fetchFrom(0n), fetchFrom(0n), ...readAll], "pass"],
  ["a confirmation", [confirm(0)], "adapter: expected a record, because the job's action is consume"],
]);

testHistories(
  define("headers", {
    log: [
      batch([
        {
          offset: 0,
          headers: [
            ["h", ""],
            ["h", null],
          ],
        },
      ]),
    ],
  }),
  [
    ["both", [connect, deliver([0, 1])], "pass"],
    [
      "only the last",
      [connect, deliver([0], { headers: [{ key: "h", value: null }] })],
      delivered(0, ' with the headers ["h": null] instead of ["h": "", "h": null]', "fail record-headers"),
    ],
  ],
);

testHistories(define("aborted", { log: [transactional(1, [0]), marker(1, 1, "abort")] }), [
  ["only the plain record", [connect, deliver([2])], "pass"],
  [
    "the aborted record",
    [connect, deliver([0])],
    delivered(0, ", but its transaction isn't committed", "fail skip-aborted"),
  ],
  ["the marker", [connect, deliver([1])], delivered(1, ", but it is a transaction's marker", "fail control-batch")],
]);

testHistories(define("resume", { run: (consumer) => consumer.commitEarlier(1) }), [
  [
    "from the commit",
    [
      connect,
      ({ cluster }) => expect([...cluster.getGroup("g").offsets.values()]).toEqual([{ committedOffset: 1n }]),
      deliver([1, 2]),
    ],
    "pass",
  ],
  ["from the start", readAll, delivered(0, ", but the consumer must begin at offset 1, the group's commit")],
  ["an error in a story", [fetchFrom(1n), reportError, fetchFrom(1n), deliver([1, 2])], "pass"],
]);

testHistories(define("commit", { run: (consumer) => consumer.committed() }), [
  ["no commit", readAll, `${STALLED} a commit of offset 3 for partition \`a-0\`.`],
  ["the next offset", [...readAll, commit(3n)], "pass"],
  [
    "one too high",
    [...readAll, commit(4n)],
    "fail commit-next-offset: The consumer committed offset 4 of partition `a-0`, which is after the end of the log.",
  ],
  [
    "one too low",
    [...readAll, commit(2n), ...repeat(20, fetchFrom(3n))],
    "fail commit-next-offset: The consumer delivered partition `a-0` up to offset 2, but its commit stays at 2.",
  ],
  [
    "too few fetches to tell",
    [...readAll, commit(2n), ...repeat(19, fetchFrom(3n))],
    `${STALLED} a commit of offset 3 for partition \`a-0\`.`,
  ],
]);

const beforeTruncation = [connect, deliver([0, 1, 2, 3, 4]), wait()];
testHistories("consumer/fetch/log-truncated", [
  ["from the new end", [...beforeTruncation, deliver([2, 3, 4, 5, 6])], "pass"],
  ["from the start", [...beforeTruncation, deliver([0, 1, 2, 3, 4, 5, 6])], "pass"],
  [
    "a commit that goes back with the log",
    [...beforeTruncation, commit(5n), commit(3n), deliver([2, 3, 4, 5, 6])],
    "pass",
  ],
  ["from the old end", [...beforeTruncation, deliver([5])], delivered(5, ", but offset 2 was skipped", "note")],
  [
    "wrong data",
    [connect, deliver([0], { value: null })],
    delivered(0, ' with the value null instead of "v0"', "fail opaque-bytes"),
  ],
]);

testHistories("consumer/fetch/topic-recreated", [
  ["a commit that starts again", [...beforeTruncation, commit(5n), commit(1n), deliver([0, 1])], "pass"],
]);

testHistories("consumer/records/plain", [
  [
    "a commit that goes back",
    [connect, commit(3n), commit(2n)],
    "fail commit-in-order: The commit of partition `a-0` went back from offset 3 to 2, without a seek or a rebalance.",
  ],
]);

const rejoin = define("rejoin", {
  async run(consumer) {
    consumer.script.after("Metadata", 2, () => consumer.write());
    await consumer.waitForFaults();
    await consumer.reassigned();
  },
});
testHistories(rejoin, [
  ["all steps", [...readAll, connect, wait(), assign, deliver([3, 4])], "pass"],
  ["no second request", readAll, `${STALLED} a request (Metadata).`],
  ["no join", [...readAll, connect], `${STALLED} the consumer to join again.`],
]);
