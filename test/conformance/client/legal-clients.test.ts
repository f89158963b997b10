// Choices that the protocol allows, each next to a similar fault.
import { expect, test } from "vitest";
import { CLIENT_CHECKS } from "../../../src/conformance/client/index.ts";
import {
  confirm,
  confirmAll,
  connect,
  deliver,
  exit,
  fail,
  print,
  runHistory,
  type Step,
  testHistories,
  write,
} from "./made-up-client.ts";

const lack = (feature: string) => print({ event: "lacks", feature });
const stamp =
  (readTime: () => number): Step =>
  (client) => {
    for (const record of client.records) record.timestamp = readTime();
  };
const useClock = stamp(() => Date.now());
const numbered = (baseSequence: number) => ({ producerId: 0, producerEpoch: 0, baseSequence });
const FOUR_RECORDS = "producer/records/null-and-empty";
const READING = "consumer/records/plain";

testHistories(FOUR_RECORDS, [
  ["the library's clock", [useClock, write([0, 1, 2, 3]), confirmAll], "pass"],
  ["no timestamps", [stamp(() => -1), write([0, 1, 2, 3]), confirmAll], "pass"],
  [
    "seconds",
    [stamp(() => 1_700_000_000), write([0, 1, 2, 3]), confirmAll],
    "fail record-timestamp: Record 0 of partition `a-0` is stored with the timestamp 1700000000 instead of 1700000000000.",
  ],
  ["an unknown lack", [lack("zstd")], 'adapter: "feature": expected timestamps or partitioner'],
  ["a late lack", [write([0]), confirm(0), lack("timestamps")], 'adapter: expected "lacks" before any result'],
]);

testHistories("producer/records/earlier-timestamp", [
  [
    "no timestamps",
    [lack("timestamps"), useClock, write([0, 1, 2]), confirmAll],
    "absent: The adapter lacks `timestamps`.",
  ],
  [
    "ignored timestamps",
    [useClock, write([0, 1, 2]), confirmAll],
    "fail: The library replaced a record's timestamp. If it takes none, let the adapter print `lacks`.",
  ],
]);

testHistories("producer/records/partition-of-key", [
  ["no partitioner", [lack("partitioner")], "absent: The adapter lacks `partitioner`."],
]);

testHistories(READING, [
  ["no timestamps", [lack("timestamps"), connect, deliver([0, 1, 2, 3, 4, 5], { timestamp: -1 })], "pass"],
  [
    "lost timestamps",
    [connect, deliver([0], { timestamp: -1 })],
    "fail record-timestamp: Offset 0 of partition `a-0` was delivered with the timestamp -1 instead of 1700000000000.",
  ],
]);

const rejection = [write([0], numbered(0)), confirm(0), write([1], numbered(1)), fail(1)];
testHistories("producer/idempotence/after-rejection", [
  [
    "a stop",
    [...rejection, fail(2)],
    'note: Record 2 failed, because the producer sends nothing after a rejected batch. The library says: "oops"',
  ],
  [
    "a stop that swallows one result",
    [...rejection.slice(0, -1), fail(2), exit],
    'note: Record 2 failed, because the producer sends nothing after a rejected batch. The library says: "oops"',
  ],
  [
    "a stop without a rejection",
    [write([0], numbered(0)), confirm(0), fail(1), fail(2)],
    `fail: Record 2 failed, and wasn't sent to its partition. The library says: "oops"`,
  ],
]);

test.each([
  ["lost", FOUR_RECORDS, [write([0, 1, 2]), confirmAll]],
  ["duplicated", FOUR_RECORDS, [write([0, 1, 2, 3, 3]), confirmAll]],
  ["reordered", FOUR_RECORDS, [write([1, 0, 2, 3]), confirmAll]],
  ["other", FOUR_RECORDS, [write([0, 1, 2, 3]), confirm(0, "7"), exit]],
  ["lost", READING, [connect, deliver([1])]],
  ["duplicated", READING, [connect, deliver([0, 0])]],
  ["stalled", "producer/idempotence/after-rejection", [...rejection.slice(0, -1), fail(2)]],
  ["stalled", READING, [connect]],
])("the harm is %s in %s", async (harm, id, steps) => {
  expect((await runHistory(id, steps)).harm).toBe(harm);
});

test("a refused ApiVersions request fails each check of connections, and breaks no script", async () => {
  const greet: Step = (client) =>
    client.send("ApiVersions", 3, { clientSoftwareName: "a b", clientSoftwareVersion: "1" });
  const checks = CLIENT_CHECKS.filter(({ id, cluster }) => id.includes("/connection/") && !cluster?.maxVersions);
  for (const check of checks) expect((await runHistory(check, [greet])).ruleId, check.id).toBe("client-software");
});
