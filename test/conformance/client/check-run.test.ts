import { expect, test } from "vitest";
import { defineConsumerChecks } from "../../../src/conformance/client/consumer-check.ts";
import { defineProducerChecks, round } from "../../../src/conformance/client/producer-check.ts";
import { encodeRequest, makeBatch } from "../cluster/direct-client.ts";
import {
  confirm,
  confirmAll,
  connect,
  deliver,
  exit,
  fail,
  fetchFrom,
  print,
  repeat,
  reportError,
  runHistory,
  type Step,
  testHistories,
  wait,
  write,
} from "./made-up-client.ts";

const PRODUCER = "producer/records/null-header";
const WAITING = "while kwire waited for the result of record 0.";
const ERROR = ' The library says: "oops"';
const lack = (feature: string) => print({ event: "absent", feature });
const misdirect = write([0], { nodeId: 3 });
const sendUnoffered: Step = (client) => client.sendBytes(encodeRequest("ListGroups", 0));
const meetTrouble = [write([0]), write([1], { nodeId: 1 })];

testHistories(PRODUCER, [
  ["an exit after the results", [write([0]), confirmAll, exit], "pass"],
  ["an early exit", [connect, reportError, exit], `fail: The adapter exited with code 1 ${WAITING}${ERROR}`],
  [
    "a long error",
    [connect, print({ event: "error", message: "x".repeat(301) }), exit],
    `fail: The adapter exited with code 1 ${WAITING} The library says: "${"x".repeat(300)}"`,
  ],
  ["a hang", [connect, reportError], `timeout: The client made no progress for 2 s ${WAITING}${ERROR}`],
  ["the first request is progress", [wait(1500), connect, wait(1500), write([0]), confirmAll], "pass"],
  [
    "later requests are no progress",
    [connect, wait(1500), connect, wait(1500), write([0]), confirmAll],
    `timeout: The client made no progress for 2 s ${WAITING}`,
  ],
  [
    "a flood",
    [connect, ...repeat(3001, (client) => client.onCall(client.lastCall))],
    `timeout: The client made no progress in 3000 requests ${WAITING}`,
  ],
  [
    "almost a flood",
    [connect, ...repeat(2998, (client) => client.onCall(client.lastCall)), wait(), write([0]), confirmAll],
    "pass",
  ],
  ["a missing feature", [lack("null-headers")], "absent: The adapter lacks `null-headers`."],
  ["a feature that isn't needed", [lack("zstd")], 'adapter: "feature": expected one that the job needs'],
  ["a missing feature after a result", [confirm(0), lack("produce")], 'adapter: expected "absent" before any result'],
  [
    "an exit without a request",
    [reportError, exit],
    `adapter: the adapter exited with code 1 without sending a request.${ERROR}`,
  ],
  ["a hang without a request", [], "adapter: the adapter hung without sending a request."],
  ["results without a request", [confirmAll], "adapter: the adapter printed results without sending a request."],
  ["too many lines", repeat(20_001, reportError), "adapter: expected at most 20000 lines in one check"],
  ["as many lines as allowed", [...repeat(19_999, reportError), write([0]), confirmAll], "pass"],
  [
    "wrong acks",
    [(client) => client.produce(makeBatch(), { acks: 1 })],
    "adapter: expected a producer with acks=all (-1), got acks=1",
  ],
  [
    "an exit after an unknown API",
    [sendUnoffered, exit],
    "skipped: The client sent ListGroups v0, which the simulated cluster doesn't offer.",
  ],
  [
    "an error after an unknown API",
    [sendUnoffered, fail(0)],
    "skipped: The client sent ListGroups v0, which the simulated cluster doesn't offer.",
  ],
  [
    "a lost record after an unknown API",
    [sendUnoffered, confirmAll],
    "fail confirm-only-stored: Record 0 was confirmed for partition `a-0`, but it isn't in the log.",
  ],
  [
    "a refused request",
    [(client) => client.send("Fetch", 3)],
    "fail common-version: Fetch v3: the broker only accepts v4 to v18, because Kafka 4.0 removed the older versions.",
  ],
  [
    "an unknown event",
    [print({})],
    'adapter: "event": expected one of absent, confirmed, failed, transaction, record, error, lacks, committed, returned, assigned, revoked, seeked, closed, library',
  ],
]);

testHistories(
  PRODUCER,
  [
    ["a slow start", [], `timeout: The client made no progress for 14 s ${WAITING}`],
    [
      "a loop of 12 s",
      [connect, ...repeat(5, wait(1), misdirect, wait(2999))],
      `fail: The client sent the same Produce request 5 times ${WAITING}`,
    ],
    ["a shorter loop", [connect, ...repeat(20, wait(600), misdirect), wait(), write([0]), confirmAll], "pass"],
    ["periodic requests", repeat(22, wait(650), connect), `timeout: The client made no progress for 14 s ${WAITING}`],
  ],
  { hasWorked: true, timeoutMs: 14_000 },
);

const refetch = (count: number) => [connect, ...repeat(count, wait(40), fetchFrom(0n))];
const UNREAD = "while kwire waited for offset 0 of partition `a-0`.";
testHistories("consumer/records/plain", [
  ["the same batches without end", refetch(30), `fail: The client sent the same Fetch request 20 times ${UNREAD}`],
  ["the same batches five times", refetch(5), `fail: The client sent the same Fetch request 5 times ${UNREAD}`],
  ["the same batches four times", refetch(4), `timeout: The client made no progress for 2 s ${UNREAD}`],
]);

testHistories("consumer/fetch/topic-recreated", [
  ["a loop", refetch(5), `note: The client sent the same Fetch request 5 times ${UNREAD}`],
  ["an exit with an error", [connect, reportError, exit], `note: The adapter exited with code 1 ${UNREAD}${ERROR}`],
  ["a hang with an error", [connect, reportError], `note: The client made no progress for 2 s ${UNREAD}${ERROR}`],
  ["a silent hang", [connect], `timeout: The client made no progress for 2 s ${UNREAD}`],
  [
    "a hang after a recovery",
    [connect, reportError, deliver([0])],
    `timeout: The client made no progress for 2 s while kwire waited for offset 1 of partition \`a-0\`.${ERROR}`,
  ],
]);

testHistories("producer/routing/leader-moves", [
  [
    "an exit with an error",
    [...meetTrouble, reportError, exit],
    `note: The adapter exited with code 1 ${WAITING}${ERROR}`,
  ],
  ["a silent exit", [...meetTrouble, exit], `fail: The adapter exited with code 1 ${WAITING}`],
  [
    "an exit before the trouble",
    [connect, reportError, exit],
    `fail: The adapter exited with code 1 ${WAITING}${ERROR}`,
  ],
  [
    "an exit at a wrong node",
    [...repeat(3, misdirect), reportError, exit],
    `fail: The adapter exited with code 1 ${WAITING}${ERROR}`,
  ],
  [
    "no trouble",
    [write([0, 1, 2]), confirmAll],
    "absent: The client didn't send the request that this check changes (Produce).",
  ],
]);

const RECORD = {
  event: "record",
  topic: "a",
  partition: 0,
  offset: "-1",
  timestamp: 0,
  key: null,
  value: "",
  headers: [],
};
test.each<[object, string, unknown[], string]>([
  [RECORD, "topic", [1], "a string"],
  [RECORD, "timestamp", [0.5, "1"], "an integer"],
  [RECORD, "offset", [1, "1x", "x1", null], "a decimal string"],
  [RECORD, "key", ["a", "zz", [], undefined], "hex or null"],
  [
    RECORD,
    "headers",
    [null, [null], [{ key: "h", value: "" }, { key: "h" }]],
    'a list of {"key": text, "value": hex or null}',
  ],
  [{ event: "confirmed", id: 0 }, "offset", [1], "a decimal string or null"],
  [{ event: "transaction", round: 0 }, "committed", [1], "true or false"],
  [{ event: "failed", id: 0 }, "message", [null], "a string"],
  [{ event: "error" }, "message", [null], "a string"],
  [{ event: "absent" }, "feature", [null], "a string"],
])("a line with a wrong type breaks the contract (%#)", async (line, key, values, type) => {
  for (const value of values)
    await expect(runHistory(PRODUCER, [print({ ...line, [key]: value })])).rejects.toThrow(
      `"${key}": expected ${type}`,
    );
});

test.each([
  [
    PRODUCER,
    {
      contract: 1,
      action: "produce",
      needs: ["produce", "null-headers"],
      sasl: null,
      idempotent: false,
      transactionalId: null,
      compression: "none",
      rounds: [{ pauseMs: 0, end: "wait" }],
    },
  ],
  ["producer/records/gzip", { compression: "gzip" }],
  ["producer/connection/login", { sasl: { username: "kwire", password: "conformance" } }],
  [
    "consumer/records/plain",
    { action: "consume", needs: ["consume"], topics: ["a"], group: "g", groupProtocol: "classic" },
  ],
  ["consumer/consumer-protocol/join", { topics: ["a", "b"], groupProtocol: "consumer" }],
])("the job of %s has its settings", async (id, expected) => {
  await runHistory(id, [({ job }) => expect(job).toMatchObject(expected), connect, exit]);
});

test("a flaw that Kafka tolerates is a remark, except in a check of its own rule", async () => {
  const joins = [0, 1, 2, 3, 4, 5].map(
    (version): Step =>
      (client) =>
        client.send("JoinGroup", version, { protocols: [{}] }),
  );
  const remarks = [0, 1, 2, 3, 4].map(
    (version) => `JoinGroup v${version}: a ConsumerProtocolSubscription doesn't start with a version.`,
  );
  expect(await runHistory(PRODUCER, [...joins, write([0]), confirmAll])).toMatchObject({ result: "pass", remarks });
  expect(await runHistory("consumer/mixed-group/own-subscription", joins)).toMatchObject({
    result: "fail",
    reason: remarks[0],
  });
});

test("a failure shows the errors and the exchanges of its partition", async () => {
  const steps: Step[] = [
    connect,
    misdirect,
    misdirect,
    write([0], { index: 1 }),
    (client) => client.send("Heartbeat", 0),
    write([0]),
    confirm(0, "9"),
  ];
  // The copy in another partition is the first failure, and the wrong offset the second.
  expect((await runHistory(PRODUCER, steps)).others![0]).toMatchObject({
    exchanges: [
      "Produce v12 to node 3: a-0 1 record → NOT_LEADER_OR_FOLLOWER (2 times)",
      "Heartbeat v0 to node 1 → NOT_COORDINATOR",
      "Produce v12 to node 1: a-0 1 record → offset 0",
    ],
    stderr: [],
  });
});

test("a stop shows the last exchanges of any kind, and the adapter's log", async () => {
  const stderr = ["a log line"];
  expect(
    await runHistory(
      PRODUCER,
      repeat(9, (client) => client.send("ApiVersions", 0)),
    ),
  ).toMatchObject({ exchanges: new Array(8).fill("ApiVersions v0 to node 1"), stderr });
  const metadata = ["a", "b"].map((topic) => `Metadata v1 to node 1: topic ${topic} → leaders 1, 2, 3`);
  expect(await runHistory(PRODUCER, [...repeat(5, connect), exit])).toMatchObject({
    exchanges: new Array(4).fill(metadata).flat(),
    stderr,
  });
});

test("a bug in a story ends the run", async () => {
  const [check] = defineConsumerChecks(
    "made-up",
    [],
    [{ id: "bug", rule: "keep-position", story: "", run: () => Promise.reject(new Error("a bug")) }],
  );
  await expect(runHistory(check!, [connect])).rejects.toThrow("a bug");
});

test("of two loops, the reason names the one with the commonest error", async () => {
  const heartbeat: Step = (client) => client.send("Heartbeat", 0);
  const steps = [connect, ...repeat(5, wait(1), heartbeat, heartbeat, misdirect, wait(2999))];
  const [check] = defineProducerChecks(
    "made-up",
    ["headers"],
    [{ id: "loops", rule: "record-offset", story: "", rounds: [round("a-0 a-1")] }],
  );
  expect(await runHistory(check!, steps, { timeoutMs: 13_000 })).toMatchObject({
    check: { id: "producer/made-up/loops", action: "produce", needs: ["produce", "headers"] },
    reason: `The client sent the same Heartbeat request 10 times ${WAITING}`,
  });
});

test("the signal ends the run", async () => {
  await expect(runHistory(PRODUCER, [connect], { signal: AbortSignal.abort(new Error("stop")) })).rejects.toThrow(
    "stop",
  );
});
