import { describe, expect, test } from "vitest";
import type { BrokerReply } from "../../../src/conformance/broker/connections/exchange.ts";
import { createByteFinder } from "../../../src/conformance/broker/model/byte-finder.ts";
import type { Body, Rows, SeriesState } from "../../../src/conformance/broker/model/check.ts";
import { errorCodesIn, observe, showRows } from "../../../src/conformance/broker/model/observe.ts";
import { listDifferences } from "../../../src/conformance/broker/results/judge.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { decodeFrame } from "../../../src/core/protocol/index.ts";
import { encodeBatch } from "../../../src/core/records/index.ts";
import { ZERO_UUID } from "../../../src/core/wire/index.ts";

const differenceOf = (...parameters: Parameters<typeof listDifferences>) => listDifferences(...parameters)[0];

const REPLY: BrokerReply = { bytes: undefined, frame: undefined, missing: undefined, fault: undefined };
const STATE = {
  name: "run-1",
  time: 1000,
  topicId: "ours",
  memberId: "me",
  secondTopic: { topicId: "second" },
} as SeriesState;

const seenIn = (api: string, version: number, body: Body, firstOffset?: bigint) =>
  observe(defaultCatalog().layout(`${api}Response`, version).struct, body, STATE, firstOffset);

test.each<[string, Rows, Rows[], string | undefined]>([
  [
    "each field can be from another release",
    { a: "1", b: "4" },
    [
      { a: "1", b: "2" },
      { a: "3", b: "4" },
    ],
    undefined,
  ],
  [
    "another value names all that are right",
    { a: "2" },
    [{ a: "1" }, { a: "3" }, { a: "1" }],
    "a: expected 1 or 3, got 2",
  ],
  ["a field that Kafka lacks is fine", { a: "1", b: "2" }, [{ a: "1" }], undefined],
  ["a field that all releases have is needed", {}, [{ a: "1" }], "a: expected 1, got no such field"],
  ["a field that one release lacks isn't needed", {}, [{ a: "1" }, {}], undefined],
  [
    "a length comes before a missing field",
    { "l.length": "0" },
    [{ a: "1", "l.length": "1" }],
    "l.length: expected a length of 1, got 0",
  ],
])("%s", (_, rows, expected, reason) => {
  expect(differenceOf(REPLY, { rows, paths: new Map() }, expected)?.reason).toBe(reason);
});

test.each([
  ["content", "errorCode", undefined],
  ["content", "offset", "content"],
  ["layout", "errorCode", "layout"],
] as const)("with a fault in %s and a wrong %s, the fault is %s", (kind, row, reported) => {
  const fault = { kind, reason: "broken", field: undefined, byteOffset: 9 };
  const difference = differenceOf({ ...REPLY, fault }, { rows: { [row]: "1" }, paths: new Map() }, [{ [row]: "2" }]);
  expect(difference).toMatchObject({ fault: reported });
});

test.each<[string, Rows, string]>([
  ["a field that clients depend on", { time: "1", offset: "1" }, "offset"],
  ["an error code", { offset: "1", errorCode: "1" }, "errorCode"],
  ["the first of equal fields", { time: "1", other: "1" }, "time"],
  ["a length, and no entry that it shifts", { "l.length": "1", "l[0].errorCode": "1", "l[0].offset": "1" }, "l.length"],
])("of several wrong rows, a difference names %s, and lists all", (_, rows, row) => {
  const kafka = Object.fromEntries(Object.keys(rows).map((key) => [key, "2"]));
  const isHarmful = (key: string): boolean => key.endsWith("offset");
  expect(differenceOf(REPLY, { rows, paths: new Map() }, [kafka], { isHarmful })).toMatchObject({
    row,
    differingRows: Object.keys(rows),
  });
});

test("null is compared as empty, and shown as null", () => {
  const seen = seenIn("JoinGroup", 7, { protocolType: null, protocolName: "", members: null });
  expect(showRows(seen)).toEqual({ protocolType: "null", protocolName: '""', "members.length": "null" });
  expect(differenceOf(REPLY, seen, [{ protocolType: '""', "members.length": "0" }])).toBeUndefined();
  expect(differenceOf(REPLY, seen, [{ protocolType: '"a"' }])?.reason).toBe('expected "a", got null');
});

describe("the rows of a response", () => {
  test("are sorted, keep their place, and have only the keys next to an error", () => {
    const topics = [
      { name: "run-1-b", errorCode: 3, isInternal: true },
      { name: "run-1-a", errorCode: 0, isInternal: false, partitions: null },
    ];
    const { rows, paths } = seenIn("Metadata", 9, { throttleTimeMs: 5, topics });
    expect(rows).toEqual({
      "topics.length": "2",
      "topics[0].errorCode": "NONE (0)",
      "topics[0].name": '"<name>-a"',
      "topics[0].isInternal": "false",
      "topics[0].partitions.length": "0",
      "topics[1].errorCode": "UNKNOWN_TOPIC_OR_PARTITION (3)",
      "topics[1].name": '"<name>-b"',
    });
    expect(paths.get("topics[0].name")).toBe("topics[1].name");
  });

  test.each<[string, number, Body, string]>([
    ["JoinGroup", 5, { generationId: 0 }, "<0 or more>"],
    ["JoinGroup", 5, { generationId: -1 }, "-1"],
    ["JoinGroup", 5, { leader: "me" }, "<our ID>"],
    ["JoinGroup", 5, { memberId: "you" }, "<another ID>"],
    ["JoinGroup", 7, { protocolName: null }, '""'],
    ["Metadata", 12, { topics: [{ topicId: "ours" }] }, "<the topic's ID>"],
    ["Metadata", 12, { topics: [{ topicId: "second" }] }, "<the second topic's ID>"],
    ["Metadata", 12, { topics: [{ name: "run-1-second.12" }] }, '"<name>-second"'],
    ["Metadata", 12, { topics: [{ name: "run-1-neighbour1.12" }] }, '"<name>-neighbour1"'],
    ["Metadata", 12, { topics: [{ name: "run-1-other.12" }] }, '"<name>-other.12"'],
    ["Metadata", 12, { topics: [{ topicId: "theirs" }] }, "<another ID>"],
    ["Metadata", 12, { topics: [{ topicId: ZERO_UUID }] }, '"AAAAAAAAAAAAAAAAAAAAAA"'],
    ["SyncGroup", 0, { assignment: Uint8Array.of(0, 255) }, "00ff"],
    ["SyncGroup", 0, { assignment: Buffer.from("a".repeat(80)) }, `"${"a".repeat(80)}"`],
    ["SyncGroup", 0, { assignment: Buffer.from("a".repeat(81)) }, `"${"a".repeat(80)}"… (81 bytes)`],
  ])("mask what varies in %s v%i: case %#", (api, version, body, text) => {
    expect(Object.values(seenIn(api, version, body).rows).at(-1)).toBe(text);
  });

  test.each([
    [-1n, "-1"],
    [999n, "<another time>"],
    [1000n, "<start + 0 ms>"],
    [10_999n, "<start + 9999 ms>"],
    [11_000n, "<another time>"],
  ])("have the timestamp %s as %s", (timestamp, text) => {
    const { rows } = seenIn("ListOffsets", 1, { topics: [{ partitions: [{ timestamp }] }] });
    expect(rows["topics[0].partitions[0].timestamp"]).toBe(text);
  });

  test("have the records from the offset that was fetched", () => {
    const record = { timestamp: 1001n, key: null, value: Buffer.from("v"), headers: [] };
    const records = encodeBatch({ records: [record, record] });
    const { rows } = seenIn("Fetch", 4, { responses: [{ partitions: [{ records }] }] }, 1n);
    const values = Object.values(rows).slice(2);
    expect(values).toEqual(["1", "1", "null", '"v"', '""', "<start + 1 ms>", '"none"', "false"]);
  });
});

test("error codes are found at any depth, except 0", () => {
  expect(errorCodesIn({ errorCode: 0, list: [{ partitionErrorCode: -1 }, { errorCode: 3 }], none: null })).toEqual([
    -1, 3,
  ]);
});

test.each([
  ["groups[0].groupId", 14],
  ["groups[0].missing[12].field", 14],
  ["missing", undefined],
])("the field %s of a ListGroups v0 response begins at byte %s", (field, byteOffset) => {
  // Size 4, correlation ID 4, error code 2, count 4, and two empty strings.
  const bytes = Buffer.from("0000000e0000000100000000000100000000", "hex");
  const frame = decodeFrame(defaultCatalog(), defaultCatalog().api("ListGroups"), "response", 0, bytes);
  expect(createByteFinder(frame)(field)).toBe(byteOffset);
});
