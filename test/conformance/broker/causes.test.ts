import { describe, expect, test } from "vitest";
import type { BrokerCause } from "../../../src/conformance/broker/causes/cause.ts";
import { listCauses } from "../../../src/conformance/broker/causes/causes.ts";
import { listSenders } from "../../../src/conformance/broker/census/senders.ts";
import { sendFrames } from "../../../src/conformance/broker/checks/connections.ts";
import type { Body, CheckStep } from "../../../src/conformance/broker/model/check.ts";
import { requestFrame } from "../../../src/conformance/broker/model/request-frame.ts";
import { describeEffect } from "../../../src/conformance/broker/results/effects.ts";
import { FACT_TEXTS } from "../../../src/conformance/broker/results/fact-texts.ts";
import {
  type CheckFailure,
  type CheckResult,
  CRASHED,
  HAS_SETTING,
  LISTS_API,
  MISSING_VERSIONS,
  OUTCOME,
  RESPONDED,
  SERVED,
} from "../../../src/conformance/broker/results/judge.ts";
import { findObstacleSymptom } from "../../../src/conformance/broker/results/symptom.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { groupsByKey } from "../../../src/core/collections/index.ts";
import type { ApiName } from "../../../src/core/messages/index.ts";
import { decodeRequest } from "../../../src/core/protocol/index.ts";

type WrongRow = [row: string, expected: string, got: string];
type Details = Partial<Omit<CheckFailure, "step">> & { step?: Partial<CheckStep> };

const INVALID = { step: { rule: "reject-invalid-batch" } };
const IN_SERIES_C = { series: { id: "behaviour/c" } };
const REFUSED: WrongRow = ["errorCode", "NONE (0)", "CORRUPT_MESSAGE (2)"];
const ACCEPTED: WrongRow = ["errorCode", "MESSAGE_TOO_LARGE (10)", "NONE (0)"];
const OTHER_ERROR: WrongRow = ["errorCode", "NOT_COORDINATOR (16)", "GROUP_ID_NOT_FOUND (69)"];
const WRONG_OFFSET: WrongRow = ["topics[0].partitions[0].offset", "0", "2"];

/** Makes up a failure. By default, each has a rule of its own. */
function fail(name: string, api: ApiName, [row, expected, got]: WrongRow, details: Details = {}): CheckResult {
  const failure = {
    row,
    request: Buffer.concat(Array(2).fill(requestFrame("ApiVersions", 0, {}, {}))),
    isNull: got === "null",
    reason: `expected ${expected}, got ${got}`,
    rows: { [OUTCOME]: RESPONDED, [row]: got },
    kafka: { release: "4.4", rows: { [OUTCOME]: RESPONDED, [row]: expected } },
    hasDoneItsWork: row !== "errorCode",
    earlierSteps: [],
    series: { id: `behaviour/${name.split("/")[0]}` },
    rule: { ruleId: details.step?.rule ?? name },
    ...details,
    step: { api, rule: name, ...details.step },
  };
  return {
    id: `behaviour/${name}`,
    kind: "behaviour",
    result: "fail",
    api,
    failure: failure as unknown as CheckFailure,
  };
}

function findCauses(...checks: CheckResult[]): BrokerCause[] {
  return listCauses(
    checks.filter(({ result }) => result === "fail"),
    checks,
  );
}

function listGroups(...checks: CheckResult[]): string[] {
  return findCauses(...checks).map((cause) => cause.checks.map(({ id }) => id.replace("behaviour/", "")).join(" "));
}

const CLOSED = "a closed connection";
const AWAITED: Details = { step: { connection: { kind: "awaited" } } };
const NOT_NULL = { relation: { text: "", isUnreadable: true } };
const INNER_ERROR = {
  kafka: { release: "4.4", rows: { errorCode: "NONE (0)", "topics[0].errorCode": "INVALID_REQUEST (42)" } },
};

function withInnerErrors(...errors: string[]): Details {
  const rows = Object.fromEntries(errors.map((error, index) => [`topics[${index}].errorCode`, error]));
  return { kafka: { release: "4.4", rows: { errorCode: "NONE (0)", "topics.length": "2", ...rows } } };
}

// biome-ignore format: a table
test.each<[RegExp, ApiName, WrongRow, Details?]>([
  [/^crash: Produce was the last request before the broker stopped, in behaviour\/a\/b\./, "Produce", [OUTCOME, RESPONDED, CRASHED], INVALID],
  [/^open-access: .* Anyone/, "Metadata", [SERVED, "false", "true"]],
  [/^unreadable: .*bytes that don't decode/, "Produce", WRONG_OFFSET, { ...INVALID, fault: "layout" }],
  [/^unreadable: Fetch returns null for `records`/, "Fetch", ["records", "empty records", "null"], NOT_NULL],
  [/^refused: Produce returns CORRUPT_MESSAGE, in \S+ Programs that send it fail or stall\.$/, "Produce", REFUSED],
  [/^refused: Produce gets no response/, "Produce", [OUTCOME, RESPONDED, "silence"]],
  [/^wrong-data: .*`offset`.*misses records or never finishes/, "ListOffsets", WRONG_OFFSET],
  [/the wrong `memberEpoch`/, "ConsumerGroupHeartbeat", ["(has a higher epoch)", "true", "false"]],
  [/the wrong `producerEpoch`/, "InitProducerId", ["(has a higher epoch)", "true", "false"]],
  [/^wrong-data: .* late\./, "Fetch", ["(has waited)", "false", "true"]],
  [/^wrong-data: Fetch responds without waiting/, "Fetch", ["a.records.length", "3", "2"], AWAITED],
  [/^wrong-data: .*more requests/, "Fetch", ["(has waited)", "true", "false"]],
  [/^wrong-data: .*silent member stays/, "Heartbeat", ACCEPTED, { isOverdue: true, step: { rule: "expire-session" } }],
  [/^wrong-error: Heartbeat returns GROUP_ID_NOT_FOUND instead/, "Heartbeat", OTHER_ERROR, { isOverdue: true, step: { rule: "expire-session" } }],
  [/^refused: JoinGroup .* Clients have to join the group again\.$/, "JoinGroup", ["errorCode", "NONE (0)", "MEMBER_ID_REQUIRED (79)"]],
  [/^refused: SyncGroup .* Clients have to join the group again\.$/, "SyncGroup", ["errorCode", "NONE (0)", "ILLEGAL_GENERATION (22)"]],
  [/^wrong-error: Produce succeeds, where Kafka returns MESSAGE_TOO_LARGE, in \S+ $/, "Produce", ACCEPTED],
  [/^wrong-error: .*give up where they should retry/, "Heartbeat", OTHER_ERROR],
  [/^wrong-error: .*gives each INVALID_REQUEST.*retry what can't succeed/, "OffsetDelete", REFUSED, INNER_ERROR],
  [/^wrong-error: .*Without the closed connection/, "Produce", [OUTCOME, "a closed connection", "silence"]],
  [/^invalid-request: .*Consumers may get/, "Produce", ACCEPTED, INVALID],
  [/^invalid-request: .*only matters/, "ListOffsets", ["topics.length", "1", "2"], INVALID],
  [/^invalid-request: .*only matters/, "Produce", OTHER_ERROR, INVALID],
  [/^invalid-request: .*only matters/, "ListOffsets", ACCEPTED, INVALID],
  [/^invalid-request: Produce closes the connection.*only matters/, "Produce", [OUTCOME, RESPONDED, CLOSED], INVALID],
  [/^wrong-data: /, "Fetch", WRONG_OFFSET, { ...INVALID, relation: { text: "" } }],
  [/^crash: .* takes the broker away from all clients\.$/, "Fetch", [OUTCOME, RESPONDED, CRASHED]],
  [/^open-access: Fetch is served without a valid login,/, "Fetch", [SERVED, "false", "true"]],
  [/^unreadable: Fetch returns records that don't decode, in \S+ Programs that get this response fail\.$/, "Fetch", WRONG_OFFSET, { fault: "content" }],
  [/^unreadable: One of several requests on a connection gets the wrong correlation ID,/, "Fetch", WRONG_OFFSET, { fault: "order", sent: "two requests", step: { connection: sendFrames() } }],
  [/^refused: Fetch closes the connection,/, "Fetch", [OUTCOME, RESPONDED, CLOSED], { kafka: undefined }],
  [/^refused: Fetch closes the connection,/, "Fetch", [OUTCOME, RESPONDED, CLOSED], AWAITED],
  [/^refused: Fetch returns CORRUPT_MESSAGE,/, "Fetch", REFUSED, withInnerErrors("NONE (0)")],
  [/^refused: Fetch returns CORRUPT_MESSAGE,/, "Fetch", REFUSED, withInnerErrors("A (1)", "B (2)")],
  [/^refused: Fetch returns B,/, "Fetch", ["a.errorCode", "NONE (0)", "B (2)"], { kafka: { release: "4.4", rows: { "a.errorCode": "NONE (0)", "b.errorCode": "A (1)" } } }],
  [/^wrong-error: Fetch returns CORRUPT_MESSAGE for all entries at once, where Kafka gives each A,/, "Fetch", REFUSED, withInnerErrors("A (1)", "A (1)")],
  [/^wrong-error: Fetch leaves the connection open, where Kafka closes it,/, "Fetch", [OUTCOME, CLOSED, RESPONDED]],
  [/^wrong-error: Fetch returns unknown error \(999\) instead of INVALID_REQUEST, in \S+ $/, "Fetch", ["errorCode", "INVALID_REQUEST (42)", "unknown error (999)"]],
  [/^wrong-error: Fetch returns B instead of C,/, "Fetch", ["errorCode", "C (3)", "B (2)"], { kafka: { release: "4.4", rows: { errorCode: "C (3)", "a.errorCode": "A (1)" } } }],
  [/^wrong-data: Fetch returns the wrong `ids`,/, "Fetch", ["ids[10]", "1", "2"]],
  [/^wrong-error: Heartbeat succeeds/, "Heartbeat", ACCEPTED, { step: { rule: "expire-session" } }],
  [/^wrong-data: Fetch waits on after Kafka would respond.* Consumers get records or errors late\.$/, "Fetch", [OUTCOME, RESPONDED, "silence"], AWAITED],
  [/^wrong-data: .* A rebalance ends late, or never\.$/, "SyncGroup", [OUTCOME, RESPONDED, "silence"], AWAITED],
  [/^wrong-data: Fetch returns the wrong number of `records`,/, "Fetch", ["a.records.length", "3", "2"]],
  [/^wrong-data: Fetch returns the wrong number of `records`,/, "Fetch", ["a.records.length", "3", "4"], AWAITED],
  [/^wrong-data: Fetch returns the wrong number of `topics`,/, "Fetch", ["a[10].topics.length", "3", "2"], AWAITED],
  [/^wrong-data: Fetch returns the wrong `errorCode`,/, "Fetch", REFUSED, { kafka: undefined }],
  [/^wrong-data: Fetch returns the wrong `sessionId`, in \S+ $/, "Fetch", ["(session)", "false", "true"]],
  [/^wrong-data: .*still open after its timeout.* If a producer dies/, "Fetch", WRONG_OFFSET, { isOverdue: true, step: { rule: "abort-after-timeout" } }],
  [/^wrong-data: .*stays after the rebalance timeout.* its whole group stalls/, "Heartbeat", ACCEPTED, { isOverdue: true, step: { rule: "expire-rebalance" } }],
  [/^wrong-data: .*a reassignment hasn't finished.* An operator can't move/, "Metadata", ACCEPTED, { isOverdue: true, step: { rule: "move-leader" } }],
])("a failure reads %s", (pattern, api, row, details = {}) => {
  const { harm, summary, effect } = findCauses(fail("a/b", api, row, details))[0]!;
  expect(`${harm}: ${summary} ${effect}`).toMatch(pattern);
});

test("each API has its own activity", () => {
  const apis = groupsByKey(defaultCatalog().liveApis, ({ name }) =>
    describeEffect(name, findObstacleSymptom(name, { kind: "missing-api" }))
      .replace(` See \`kwire show ${name}\`.`, "")
      .replace(`use ${name}`, "use it"),
  );
  const lines = [...apis].map(([effect, group]) => `${effect} ${group.map(({ name }) => name).join(" ")}`);
  expect(lines.filter((line) => !line.includes("use it")).join("\n")).toMatchInlineSnapshot(`
    "Clients need it to write records. Produce
    Clients need it to read records. Fetch
    Clients need it to look up offsets. ListOffsets
    Clients need it to find topics and their leaders. Metadata
    Clients need it to commit offsets. OffsetCommit
    Clients need it to read committed offsets. OffsetFetch
    Clients need it to find their coordinator. FindCoordinator
    Clients need it to take part in a group. JoinGroup Heartbeat LeaveGroup SyncGroup ConsumerGroupHeartbeat ShareGroupHeartbeat StreamsGroupHeartbeat
    Clients need it to manage groups. DescribeGroups ListGroups DeleteGroups OffsetDelete ConsumerGroupDescribe ShareGroupDescribe InitializeShareGroupState ReadShareGroupState WriteShareGroupState DeleteShareGroupState ReadShareGroupStateSummary StreamsGroupDescribe DescribeShareGroupOffsets AlterShareGroupOffsets DeleteShareGroupOffsets StreamsGroupTopologyDescriptionUpdate
    Clients need it to authenticate. SaslHandshake SaslAuthenticate
    Clients need it to connect. ApiVersions
    Clients need it to manage topics. CreateTopics DeleteTopics DeleteRecords CreatePartitions ElectLeaders AlterPartitionReassignments ListPartitionReassignments AlterPartition DescribeTopicPartitions
    Clients need it to get a producer ID. InitProducerId
    Clients need it to detect a truncated log. OffsetForLeaderEpoch
    Clients need it to run a transaction. AddPartitionsToTxn AddOffsetsToTxn EndTxn WriteTxnMarkers TxnOffsetCommit
    Clients need it to manage ACLs. DescribeAcls CreateAcls DeleteAcls
    Clients need it to manage settings. DescribeConfigs AlterConfigs IncrementalAlterConfigs ListConfigResources
    Clients need it to inspect producers. DescribeProducers DescribeTransactions ListTransactions"
  `);
});

test.each<[ApiName, fields: string, effect: string]>([
  ["Metadata", "host port nodeId leaderId", "Clients may go to the wrong broker."],
  ["Produce", "baseOffset", "Producers report a wrong offset, or the log has other records than it should."],
  ["Fetch", "records", "Consumers get fewer or more records than from Kafka."],
  ["Fetch", "key value headers offset", "Consumers get changed records."],
  ["Fetch", "timestamp timestampDelta", "Consumers see wrong timestamps."],
  ["Fetch", "highWatermark lastStableOffset", "Consumers misjudge where the readable records end."],
  ["Fetch", "abortedTransactions firstOffset control", "Consumers may mix up aborted and committed records."],
  [
    "Fetch",
    "partitions responses",
    "Java ignores a full Fetch response unless it has exactly the requested partitions.",
  ],
  [
    "OffsetFetch",
    "committedOffset",
    "Consumers may start at the wrong offset. The fault can also be in the request that stored it.",
  ],
  ["SyncGroup", "assignment", "Members may read the wrong partitions."],
  ["ConsumerGroupHeartbeat", "topicPartitions partitions", "Members may read the wrong partitions."],
  ["OffsetFetch", "partitions offset timestamp", ""],
  ["ShareFetch", "records key responses firstOffset", ""],
])("in %s, a wrong %s that stops a use has the effect %j", (api, fields, effect) => {
  const effects = fields
    .split(" ")
    .map((field) => describeEffect(api, findObstacleSymptom(api, { kind: "value", field })));
  expect(new Set(effects)).toEqual(new Set([effect]));
});

test.each<[string, WrongRow, Details, Details, number]>([
  ["an error instead of none", REFUSED, {}, {}, 2],
  ["another error", OTHER_ERROR, {}, {}, 1],
  ["a missing refusal of two rules", ACCEPTED, {}, {}, 2],
  ["a missing refusal of one rule", ACCEPTED, { step: { rule: "same" } }, { step: { rule: "same" } }, 1],
  ["a wrong correlation ID", WRONG_OFFSET, { fault: "order" }, { fault: "order" }, 1],
])("%s in two APIs has its number of causes", (_, row, first, second, count) => {
  expect(listGroups(fail("a", "Fetch", row, first), fail("b", "Produce", row, second))).toHaveLength(count);
});

const AFTER_TRANSACTION: Details = { earlierSteps: [{ name: "add", api: "AddPartitionsToTxn", sent: "" }] };
const UNCHANGED: Details = { step: { rule: "null-is-unchanged" }, rows: { [OUTCOME]: RESPONDED } };

// biome-ignore format: a table
test.each<[string | undefined, ApiName, WrongRow, Details?]>([
  ["client-member-id", "ConsumerGroupHeartbeat", ["memberId", "<our ID>", "<another ID>"]],
  [undefined, "ConsumerGroupHeartbeat", ["memberId", "<our ID>", "null"]],
  ["coordinator-assigns", "ConsumerGroupHeartbeat", ["assignment.topicPartitions.length", "0", "1"]],
  [undefined, "ConsumerGroupHeartbeat", ["assignment", "null", ""], UNCHANGED],
  ["null-is-unchanged", "ConsumerGroupHeartbeat", ["assignment.topicPartitions.length", "0", ""], UNCHANGED],
  ["unstable-offsets", "OffsetFetch", ["errorCode", "UNSTABLE_OFFSET_COMMIT (88)", "NONE (0)"]],
  ["last-stable-offset", "Fetch", ["a.records.length", "0", "2"], { step: { rule: "last-stable-offset" } }],
  [undefined, "Fetch", ["a.records.length", "2", "1"], { step: { rule: "last-stable-offset" } }],
  [undefined, "Fetch", ["a.records.length", "5", "3"], { step: { rule: "whole-batches" } }],
  [undefined, "OffsetFetch", ["topics[0].partitions.length", "2", "1"]],
  [undefined, "OffsetFetch", ["a.committedOffset", "3", "2"], { step: { rule: "int64-exact" } }],
  ["keep-compression", "Fetch", ["a.records[0].compression", '"none"', '"snappy"']],
  [undefined, "Fetch", ["a.records[0].compression", '"snappy"', '"none"']],
  [undefined, "Fetch", ["a.highWatermark", "3", "2"], { ...AWAITED, rows: { "a.highWatermark": "2", "a.records.length": "0" }, kafka: { release: "4.4", rows: { "a.highWatermark": "3", "a.records.length": "1" } } }],
  ["null-is-unchanged", "ConsumerGroupHeartbeat", ["assignment.other", "0", ""], UNCHANGED],
  ["write-markers", "Fetch", ["a.records[2].control", "ABORT", "COMMIT"]],
  ["list-aborted", "Fetch", ["a.abortedTransactions[0].firstOffset", "0", "1"], AFTER_TRANSACTION],
  [undefined, "Fetch", ["a.highWatermark", "3", "4"], { ...AFTER_TRANSACTION, differingRows: ["a.highWatermark"] }],
  [undefined, "Produce", ["a.baseOffset", "0", "1"], AFTER_TRANSACTION],
  ["assign-offsets", "Produce", ["a.baseOffset", "0", "2"], AFTER_TRANSACTION],
  ["assign-offsets", "Produce", ["a.baseOffset", "1", "0"], AFTER_TRANSACTION],
  ["assign-offsets", "Produce", ["a.baseOffset", "0", "1"]],
  ["change-named-settings", "DescribeConfigs", ["results[0].configs[0].value", '"1"', '"2"'], { step: { rule: "change-named-settings" } }],
  ["remember-session", "Fetch", ["responses.length", "1", "0"], { step: { rule: "remember-session" } }],
  ["listener-address", "FindCoordinator", ["host", "a", "b"], { relation: { text: "" } }],
  [undefined, "FindCoordinator", ["host", "a", "b"], { relation: { text: "", isCosmetic: true } }],
  ["new-generation", "JoinGroup", [OUTCOME, RESPONDED, "silence"], { step: { ...AWAITED.step, rule: "new-generation" } }],
])("the rule %s is broken if %s has the row %j", (ruleId, api, row, details) => {
  expect(findCauses(fail("a", api, row, details))[0]!.brokenRule?.id).toBe(ruleId);
});

test("causes are ordered by harm, then by a known effect, then by how many clients use the API", () => {
  const checks = [
    fail("crash", "Fetch", [OUTCOME, RESPONDED, CRASHED]),
    fail("open", "Metadata", [SERVED, "false", "true"]),
    fail("bytes", "Fetch", WRONG_OFFSET, { fault: "layout" }),
    fail("common-api", "Produce", REFUSED),
    fail("known-effect", "ListOffsets", WRONG_OFFSET),
    fail("rare-api", "ElectLeaders", REFUSED),
    fail("other-value", "ListOffsets", ["timestamp", "1", "2"]),
    fail("accepted", "Produce", ACCEPTED),
    fail("other-error", "Produce", OTHER_ERROR),
    fail("invalid", "Produce", ACCEPTED, INVALID),
  ];
  expect(findCauses(...checks.toReversed()).map((cause) => cause.checks[0])).toEqual(checks);
});

test("values and positions don't split a cause, and its most harmful check comes first", () => {
  expect(
    listGroups(
      fail("a", "ListOffsets", WRONG_OFFSET, INVALID),
      fail("b", "ListOffsets", ["topics[1].partitions[3].offset", "5", "9"]),
      fail("c", "Fetch", WRONG_OFFSET),
    ),
  ).toEqual(["b a", "c"]);
});

describe("a later failure", () => {
  const EACH_ENTRY = { step: { rule: "each-entry" } };
  const read = fail("a/read", "ListOffsets", WRONG_OFFSET);

  test.each([
    ["a write that Kafka refuses", fail("a/first", "Produce", ACCEPTED)],
    ["a write that Kafka accepts", fail("a/first", "Produce", REFUSED)],
    ["a transaction that didn't end", fail("a/first", "EndTxn", REFUSED)],
    ["a read of the same rule", fail("a/first", "Fetch", ACCEPTED, { step: { rule: "a/read" } })],
    ["a wrong value that shows another state", fail("a/first", "Produce", WRONG_OFFSET, { hasDoneItsWork: false })],
  ])("follows from %s", (_, first) => expect(listGroups(first, read)).toEqual(["a/first a/read"]));

  test.each([
    ["a member's heartbeat, which changes no log", fail("a/first", "ConsumerGroupHeartbeat", ACCEPTED)],
    ["another series", fail("b/first", "Produce", ACCEPTED)],
    ["a read", fail("a/first", "Fetch", ACCEPTED)],
    ["a refusal with another error", fail("a/first", "Produce", OTHER_ERROR)],
    ["a write that has worked", fail("a/first", "Produce", WRONG_OFFSET)],
    ["a broken relation", fail("a/first", "Produce", ACCEPTED, NOT_NULL)],
    ["a read of the same rule that has worked", fail("a/first", "Fetch", WRONG_OFFSET, { step: { rule: "a/read" } })],
    ...(["DescribeGroups", "ListGroups", "OffsetFetch", "Metadata", "FindCoordinator", "Heartbeat"] as const).map(
      (api): [string, CheckResult] => [api, fail("a/first", api, ACCEPTED)],
    ),
    ["an invalid request, which ran later", fail("a/first", "Produce", ACCEPTED, INVALID)],
  ])("doesn't follow from %s", (_, first) => expect(listGroups(first, read)).toHaveLength(2));

  test.each<[string, number, WrongRow, Details, Details?]>([
    ["a refusal", 1, REFUSED, {}],
    ["another error", 2, OTHER_ERROR, {}],
    ["another error under the same rule", 1, OTHER_ERROR, { step: { rule: "a/write" } }],
    ["another error, when both are about each entry", 2, OTHER_ERROR, EACH_ENTRY, EACH_ENTRY],
    ["a broken relation", 2, WRONG_OFFSET, { relation: { text: "" } }],
    ["unreadable", 2, WRONG_OFFSET, { fault: "layout", step: { rule: "a/write" } }],
    ["an open access", 2, [SERVED, "false", "true"], { step: { rule: "a/write" } }],
    ["about an invalid request too", 1, WRONG_OFFSET, INVALID, INVALID],
  ])("that is %s makes %i causes with an accepted write", (_, count, row, details, writeDetails = {}) => {
    const write = fail("a/write", "Produce", ACCEPTED, writeDetails);
    expect(listGroups(write, fail("a/read", "Fetch", row, details))).toHaveLength(count);
  });

  test("has its own entry if it is a crash", () => {
    const sameRule = { step: { rule: "a/write" } };
    const crash = fail("a/read", "Fetch", [OUTCOME, RESPONDED, CRASHED], sameRule);
    expect(listGroups(fail("a/write", "Produce", ACCEPTED), crash)).toEqual(["a/read", "a/write"]);
  });

  test("joins the same symptom elsewhere, unless it reads back the write", () => {
    const elsewhere = fail("b/read", "ListOffsets", WRONG_OFFSET);
    expect(listGroups(fail("a/write", "Produce", REFUSED), read, elsewhere)).toEqual(["a/write", "b/read a/read"]);
    const write = fail("a/write", "Produce", REFUSED, { step: { rule: "a/read" } });
    expect(listGroups(write, read, elsewhere)).toEqual(["a/write a/read", "b/read"]);
  });

  test("stays a difference, although another series has its symptom and must be fixed", () => {
    const elsewhere = fail("b/read", "ListOffsets", WRONG_OFFSET);
    const causes = findCauses(fail("a/write", "Produce", ACCEPTED), read, elsewhere);
    expect(causes.map((cause) => [cause.class, cause.checks.length])).toEqual([
      ["must-fix", 1],
      ["difference", 2],
    ]);
  });

  test("of a member joins the deletion of its group", () => {
    const deletion = fail("a/delete", "DeleteGroups", ["errorCode", "NON_EMPTY_GROUP (68)", "NONE (0)"]);
    const leave = fail("a/leave", "LeaveGroup", ["errorCode", "NONE (0)", "UNKNOWN_MEMBER_ID (25)"]);
    expect(listGroups(deletion, leave)).toEqual(["a/delete a/leave"]);
  });
});

describe("the senders", () => {
  const STATIC = { groupInstanceId: "instance" };
  function makeJoin(version: number, body: Body): CheckResult["request"] {
    const fields = { groupId: "g", protocolType: "consumer", ...body };
    return decodeRequest(
      defaultCatalog(),
      requestFrame("JoinGroup", version, { correlationId: 1, clientId: "c" }, fields),
    );
  }
  const pass = (version: number, body: Body = {}, kind: CheckResult["kind"] = "behaviour"): CheckResult => ({
    id: `${kind}/b`,
    kind,
    result: "pass",
    request: makeJoin(version, body),
  });
  const failJoin = (row = REFUSED, details: Details = {}): CheckResult => ({
    ...fail("a", "JoinGroup", row, details),
    request: makeJoin(7, STATIC),
  });

  test.each([
    [5, ["librdkafka"]],
    [6, []],
    [9, ["Java", "franz-go"]],
  ])("are the clients that send what only the failed requests have, and their v%i", (version, senders) => {
    const failed = { ...failJoin(), request: makeJoin(version, STATIC) };
    const { shapes, clients } = findCauses(failed, pass(version), pass(version, STATIC, "bytes"))[0]!;
    expect(shapes).toEqual(["JoinGroup groupInstanceId is not empty"]);
    expect(clients).toEqual(senders);
  });

  test("must send both of two shapes", () => {
    const older = { ...failJoin(), request: makeJoin(5, STATIC) };
    const failed = {
      ...failJoin(REFUSED, IN_SERIES_C),
      id: "behaviour/c",
      request: makeJoin(9, { ...STATIC, reason: "why" }),
    };
    const { shapes, clients } = findCauses(older, failed, pass(9))[0]!;
    expect(shapes).toHaveLength(1);
    const both = findCauses(failed, pass(9))[0]!;
    expect(both.shapes).toEqual([...shapes, "JoinGroup reason is not empty"]);
    expect(both.clients).toEqual(clients.filter((client) => listSenders(both.shapes[1]!).includes(client)));
    expect(both.clients).not.toEqual(clients);
  });

  test("aren't named if only the partition differs", () => {
    const [first, second] = [0, 1].map((index) => {
      const body = { groupId: "g", topics: [{ name: "t", partitionIndexes: [index] }] };
      return decodeRequest(defaultCatalog(), requestFrame("OffsetFetch", 7, { correlationId: 1, clientId: "c" }, body));
    });
    const failed = { ...fail("a", "OffsetFetch", REFUSED), request: second };
    const passed: CheckResult = { id: "behaviour/b", kind: "behaviour", result: "pass", request: first };
    expect(findCauses(failed, passed)).toMatchObject([{ shapes: [], clients: [] }]);
  });

  test.each([
    ["the version may be the reason", [failJoin(), pass(6)]],
    ["the same request passes in another state", [failJoin(), pass(7, STATIC)]],
    ["nothing has passed", [failJoin()]],
    ["Kafka refuses it in that state", [failJoin(ACCEPTED), pass(7)]],
    ["a stored value is wrong", [failJoin(["leader", "a", "b"]), pass(7)]],
    ["stored entries are missing", [failJoin(["members.length", "2", "1"]), pass(7)]],
    ["it needs a pause", [failJoin(REFUSED, { step: { wait: { pauseMs: 1 } } }), pass(7)]],
    ["it has its own frames", [failJoin(REFUSED, { step: { connection: sendFrames() } }), pass(7)]],
    ["it goes to the wrong broker", [failJoin(REFUSED, { step: { sendTo: "wrong-broker" } }), pass(7)]],
    [
      "only one of the failed requests is valid",
      [failJoin(), { ...failJoin(REFUSED, { ...INVALID, ...IN_SERIES_C }), id: "behaviour/c" }, pass(7)],
    ],
    [
      "another failed request lacks the shape",
      [failJoin(), { ...failJoin(REFUSED, IN_SERIES_C), id: "behaviour/c", request: makeJoin(7, {}) }, pass(7)],
    ],
    ["three shapes differ", [failJoin(), pass(7, { groupId: "", protocolType: "" })]],
    ["the request is invalid", [failJoin(REFUSED, INVALID), pass(7)]],
  ])("aren't named if %s", (_, checks) => expect(findCauses(...checks)).toMatchObject([{ shapes: [], clients: [] }]));
});

test("each fact of a check has its own sentence", async () => {
  const { default: recordings } = await import("../../../src/conformance/broker/model/recorded.json", {
    with: { type: "json" },
  });
  const facts = new Set(recordings.flatMap(({ rows }) => Object.keys(rows).filter((row) => row.startsWith("("))));
  expect([...facts].sort()).toEqual(
    [...Object.keys(FACT_TEXTS), OUTCOME, HAS_SETTING, LISTS_API, MISSING_VERSIONS, SERVED, "(has waited)"].sort(),
  );
});

test("a use that gets no records joins a short log, but not null records", () => {
  const obstacle = { symptom: { kind: "value", field: "records" }, exchange: undefined } as const;
  const use: CheckResult = { id: "uses/a", kind: "uses", result: "fail", api: "Fetch", reason: "no records", obstacle };
  const nullRecords = fail("a/b", "Fetch", ["records", "empty records", "null"], NOT_NULL);
  const shortLog = fail("c/d", "Produce", ["baseOffset", "3", "1"], { surplusRecords: -2 });
  const causes = findCauses(use, nullRecords, shortLog);
  expect(causes.map(({ example, uses }) => [example.api, uses.length])).toEqual([
    ["Produce", 1],
    ["Fetch", 0],
  ]);
});

test.each([
  ["Produce", true],
  ["EndTxn", false],
] as const)("after %s, a short log means lost records: %s", (api, losesData) => {
  const details = { surplusRecords: -1, earlierSteps: [{ name: "earlier", api, sent: api }] };
  expect(findCauses(fail("a/b", "Produce", ["baseOffset", "3", "2"], details))).toMatchObject([{ losesData }]);
});

test("a bad entry has one cause, whether it is alone or follows a valid entry", () => {
  const [none, invalid] = ["NONE (0)", "INVALID_PARTITIONS (37)"];
  const alone = fail("alone", "CreateTopics", ["topics[0].errorCode", invalid, none], withInnerErrors(invalid));
  const second = fail("second", "CreateTopics", ["topics[1].errorCode", invalid, none], withInnerErrors(none, invalid));
  expect(listGroups(alone, second)).toEqual(["alone second"]);
});
