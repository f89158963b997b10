import { describe, expect, test } from "vitest";
import { type BrokerCause, listCauses } from "../../../src/conformance/broker/causes/causes.ts";
import type { Body, CheckStep } from "../../../src/conformance/broker/check.ts";
import {
  type CheckFailure,
  type CheckResult,
  CRASHED,
  OUTCOME,
  RESPONDED,
  SERVED,
} from "../../../src/conformance/broker/judge.ts";
import { requestFrame } from "../../../src/conformance/broker/request-frame.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import type { ApiName } from "../../../src/core/messages/index.ts";
import { decodeRequest } from "../../../src/core/protocol/index.ts";

type WrongRow = [row: string, expected: string, got: string];
type Details = Partial<Omit<CheckFailure, "step">> & { step?: Partial<CheckStep> };

const INVALID = { step: { rule: "reject-invalid-batch" } };
const REFUSED: WrongRow = ["errorCode", "NONE (0)", "CORRUPT_MESSAGE (2)"];
const ACCEPTED: WrongRow = ["errorCode", "MESSAGE_TOO_LARGE (10)", "NONE (0)"];
const OTHER_ERROR: WrongRow = ["errorCode", "NOT_COORDINATOR (16)", "GROUP_ID_NOT_FOUND (69)"];
const WRONG_OFFSET: WrongRow = ["topics[0].partitions[0].offset", "0", "2"];

/** Makes up a failure. By default, each has a rule of its own. */
function fail(name: string, api: ApiName, [row, expected, got]: WrongRow, details: Details = {}): CheckResult {
  const failure = {
    row,
    reason: `expected ${expected}, got ${got}`,
    rows: { [OUTCOME]: RESPONDED, [row]: got },
    kafka: { release: "4.4", rows: { [OUTCOME]: RESPONDED, [row]: expected } },
    hasDoneItsWork: row !== "errorCode",
    ...details,
    step: { api, rule: name, ...details.step },
  };
  return { id: `behaviour/${name}`, result: "fail", api, failure: failure as unknown as CheckFailure };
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

const NOT_NULL = { relation: { suite: 1, text: "", isUnreadable: true } };
const INNER_ERROR = {
  kafka: { release: "4.4", rows: { errorCode: "NONE (0)", "topics[0].errorCode": "INVALID_REQUEST (42)" } },
};

// biome-ignore format: a table
test.each<[RegExp, ApiName, WrongRow, Details?]>([
  [/^crash: Produce was the last request before the broker stopped, in behaviour\/a\/b\./, "Produce", [OUTCOME, RESPONDED, CRASHED], INVALID],
  [/^open-access: .* Anyone/, "Metadata", [SERVED, "false", "true"]],
  [/^unreadable: .*bytes that don't decode/, "Produce", WRONG_OFFSET, { ...INVALID, fault: "layout" }],
  [/^unreadable: Fetch returns null for `records`/, "Fetch", ["records", "empty records", "null"], NOT_NULL],
  [/^refused: Produce returns CORRUPT_MESSAGE.*can't write/, "Produce", REFUSED],
  [/^refused: Produce gets no response/, "Produce", [OUTCOME, RESPONDED, "silence"]],
  [/^wrong-data: .*`offset`.*may start at the wrong offset/, "ListOffsets", WRONG_OFFSET],
  [/^wrong-data: .* late\./, "Fetch", ["(has waited)", "false", "true"]],
  [/^wrong-data: Fetch responds without waiting/, "Fetch", ["a.records.length", "3", "2"], { step: { connection: { kind: "awaited" } } }],
  [/^wrong-data: .*more requests/, "Fetch", ["(has waited)", "true", "false"]],
  [/^wrong-data: .*silent member stays/, "Heartbeat", ACCEPTED, { isOverdue: true, step: { rule: "expire-session" } }],
  [/^wrong-error: Produce succeeds.*Clients go on/, "Produce", ACCEPTED],
  [/^wrong-error: .*give up where they should retry/, "Heartbeat", OTHER_ERROR],
  [/^wrong-error: .*gives each INVALID_REQUEST.*retry what can't succeed/, "OffsetDelete", REFUSED, INNER_ERROR],
  [/^wrong-error: .*Without the closed connection/, "Produce", [OUTCOME, "a closed connection", "silence"]],
  [/^invalid-request: .*Consumers may get/, "Produce", ACCEPTED, INVALID],
  [/^invalid-request: .*only matters/, "ListOffsets", ["topics.length", "1", "2"], INVALID],
])("a failure reads %s", (pattern, api, row, details = {}) => {
  const { harm, summary, effect } = findCauses(fail("a/b", api, row, details))[0]!;
  expect(`${harm}: ${summary} ${effect}`).toMatch(pattern);
});

test("causes are ordered by harm, then by a known effect, then by how many clients use the API", () => {
  const checks = [
    fail("crash", "Fetch", [OUTCOME, RESPONDED, CRASHED]),
    fail("open", "Metadata", [SERVED, "false", "true"]),
    fail("bytes", "Fetch", WRONG_OFFSET, { fault: "layout" }),
    fail("common-api", "Produce", REFUSED),
    fail("rare-api", "ElectLeaders", REFUSED),
    fail("known-effect", "ListOffsets", WRONG_OFFSET),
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
  const read = fail("a/read", "ListOffsets", WRONG_OFFSET);

  test.each([
    ["a write that Kafka refuses", fail("a/first", "Produce", ACCEPTED)],
    ["a wrong value that the series keeps", fail("a/first", "Produce", WRONG_OFFSET, { step: { keep: () => ({}) } })],
  ])("follows from %s", (_, first) => expect(listGroups(first, read)).toEqual(["a/first a/read"]));

  test.each([
    ["another series", fail("b/first", "Produce", ACCEPTED)],
    ["a read", fail("a/first", "Fetch", ACCEPTED)],
    ["a refusal with another error", fail("a/first", "Produce", OTHER_ERROR)],
    ["a write that has worked", fail("a/first", "Produce", WRONG_OFFSET)],
    ["an invalid request, which ran later", fail("a/first", "Produce", ACCEPTED, INVALID)],
  ])("doesn't follow from %s", (_, first) => expect(listGroups(first, read)).toHaveLength(2));

  test("has its own entry if it is a crash", () => {
    const sameRule = { step: { rule: "a/write" } };
    const crash = fail("a/read", "Fetch", [OUTCOME, RESPONDED, CRASHED], sameRule);
    expect(listGroups(fail("a/write", "Produce", ACCEPTED), crash)).toEqual(["a/read", "a/write"]);
  });

  test("joins the same symptom elsewhere, unless it reads back the write", () => {
    const elsewhere = fail("b/read", "ListOffsets", WRONG_OFFSET);
    expect(listGroups(fail("a/write", "Produce", ACCEPTED), read, elsewhere)).toEqual(["b/read a/read", "a/write"]);
    const write = fail("a/write", "Produce", ACCEPTED, { step: { rule: "a/read" } });
    expect(listGroups(write, read, elsewhere)).toEqual(["b/read", "a/write a/read"]);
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
  const pass = (version: number, body: Body = {}, id = "behaviour/b"): CheckResult => ({
    id,
    result: "pass",
    request: makeJoin(version, body),
  });
  const failJoin = (row = REFUSED, details: Details = {}): CheckResult => ({
    ...fail("a", "JoinGroup", row, details),
    request: makeJoin(7, STATIC),
  });

  test("are the clients that send what only the failed requests have", () => {
    const { shapes, clients } = findCauses(failJoin(), pass(7), pass(7, STATIC, "bytes/JoinGroup/v7"))[0]!;
    expect(shapes).toEqual(["JoinGroup groupInstanceId is not empty"]);
    expect(clients).toContain("Java");
    expect(clients).not.toContain("kafkajs");
  });

  test("aren't named if only the partition differs", () => {
    const [first, second] = [0, 1].map((index) => {
      const body = { groupId: "g", topics: [{ name: "t", partitionIndexes: [index] }] };
      return decodeRequest(defaultCatalog(), requestFrame("OffsetFetch", 7, { correlationId: 1, clientId: "c" }, body));
    });
    const failed = { ...fail("a", "OffsetFetch", REFUSED), request: second };
    const passed: CheckResult = { id: "behaviour/b", result: "pass", request: first };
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
    ["the request is invalid", [failJoin(REFUSED, INVALID), pass(7)]],
  ])("aren't named if %s", (_, checks) => expect(findCauses(...checks)).toMatchObject([{ shapes: [], clients: [] }]));
});
