// Differences from Kafka that stop no client. Kafka's side is from the real recordings.
import { expect, test } from "vitest";
import { listCauses } from "../../../src/conformance/broker/causes/causes.ts";
import { MEMBER_CHANGES } from "../../../src/conformance/broker/checks/member-changes.ts";
import { PRODUCER_CHANGES } from "../../../src/conformance/broker/checks/producer-changes.ts";
import { recordedExpectations, runConformance } from "../../../src/conformance/broker/index.ts";
import type { Body, CheckStep } from "../../../src/conformance/broker/model/check.ts";
import { findHarmlessDifference } from "../../../src/conformance/broker/series/harmless.ts";
import { errorCodes } from "../../../src/core/messages/index.ts";
import { targetOf } from "../../../src/live/client/index.ts";
import { ADDRESS, MadeUpBroker, withoutWaiting } from "./made-up-broker.ts";

const { NONE, ILLEGAL_GENERATION, UNKNOWN_MEMBER_ID, GROUP_ID_NOT_FOUND, INVALID_REQUEST } = errorCodes;
const GENERATION = 1;
const recorded = await recordedExpectations();

/** Runs the checks with these IDs. In the steps that lead up to them, Kafka responds like the broker. */
async function runChecks(...ids: string[]) {
  const { checks } = await withoutWaiting(() =>
    runConformance(targetOf({ to: ADDRESS, write: true }), {
      expectations: (id, version, rows) =>
        ids.includes(id) ? recorded(id, version, rows) : [{ release: "4.4", rows }],
      isWanted: (id) => ids.includes(id),
    }),
  );
  return checks;
}

/** Returns a broker whose groups have one member. */
function startCoordinator(syncResponse: Body = {}): MadeUpBroker {
  const broker = new MadeUpBroker("Metadata FindCoordinator JoinGroup:0-3 SyncGroup:5-5 Heartbeat");
  broker.replies.JoinGroup = () => ({ memberId: "me", leader: "me", generationId: GENERATION });
  broker.replies.SyncGroup = ({ body }) => ({ assignment: body.assignments[0]?.assignment, ...syncResponse });
  return broker;
}

const SYNC = "behaviour/session-timeout/sync";
const REMOVED = "behaviour/session-timeout/removed";

test.each<[string, Body, RegExp]>([
  ["both values", { protocolType: "consumer", protocolName: "range" }, /^pass: undefined$/],
  ["two nulls", { protocolType: null, protocolName: null }, /^note: SyncGroup returns null/],
  ["a null name", { protocolType: "consumer", protocolName: null }, /^note: SyncGroup returns null/],
  ["an empty name", { protocolType: null, protocolName: "" }, /^fail: expected "range", got ""$/],
  ["no assignment", { protocolType: null, protocolName: null, assignment: new Uint8Array(0) }, /^fail: expected 0/],
])("SyncGroup with %s for its protocol has its result", async (_, response, pattern) => {
  startCoordinator(response);
  const { result, reason } = (await runChecks(SYNC)).at(-1)!;
  expect(`${result}: ${reason}`).toMatch(pattern);
});

test("a series goes on after a note", async () => {
  startCoordinator({ protocolType: null, protocolName: null }).replies.Heartbeat = () => ({
    errorCode: UNKNOWN_MEMBER_ID,
  });
  expect(await runChecks(SYNC, REMOVED)).toMatchObject([{ result: "note" }, { result: "pass" }]);
});

test.each<[ownGenerationError: number, RegExp]>([
  [UNKNOWN_MEMBER_ID, /^note: Heartbeat checks the generation before the member ID/],
  [ILLEGAL_GENERATION, /^note: Heartbeat checks the generation before the member ID/],
  [NONE, /^fail: Heartbeat shows that a silent member stays/],
  [GROUP_ID_NOT_FOUND, /^fail: Heartbeat returns GROUP_ID_NOT_FOUND instead of UNKNOWN_MEMBER_ID/],
])("after ILLEGAL_GENERATION, the error %i for the own generation decides", async (error, pattern) => {
  const broker = startCoordinator();
  broker.replies.Heartbeat = ({ body }) => ({
    errorCode: body.generationId === GENERATION ? error : ILLEGAL_GENERATION,
  });
  const checks = await runChecks(REMOVED);
  const { result, reason } = checks.at(-1)!;
  expect(`${result}: ${result === "fail" ? listCauses(checks, checks)[0]!.summary : reason}`).toMatch(pattern);
  // An earlier one would extend the session.
  const generations = broker.list("Heartbeat").map(({ body }) => body.generationId);
  expect(generations.indexOf(GENERATION)).toBe(generations.length - 1);
});

test("a broker that responds like Kafka gets no second heartbeat", async () => {
  const broker = startCoordinator();
  broker.replies.Heartbeat = () => ({ errorCode: UNKNOWN_MEMBER_ID });
  expect(await runChecks(REMOVED)).toMatchObject([{ result: "pass" }]);
  expect(broker.list("Heartbeat")).toHaveLength(1);
});

test.each([
  [[INVALID_REQUEST], "pass"],
  [[INVALID_REQUEST, INVALID_REQUEST], "note"],
  [[INVALID_REQUEST, NONE], "fail"],
  [[NONE, NONE], "fail"],
])("the errors %j for a repeated partition are a %s", async (errors, result) => {
  new MadeUpBroker("Metadata CreateTopics DeleteTopics Produce:3-9 ListOffsets:11-11").replies.ListOffsets = ({
    body,
  }) => ({ topics: [{ name: body.topics[0].name, partitions: errors.map((errorCode) => ({ errorCode })) }] });
  expect(await runChecks("behaviour/lookups/repeated-partition")).toMatchObject([{ result }]);
});

test("a failure has the earlier steps that changed something", async () => {
  startCoordinator().replies.Heartbeat = () => ({ errorCode: NONE });
  const [{ failure } = {}] = await runChecks(REMOVED);
  expect(failure!.earlierSteps).toEqual([
    { name: "join", api: "JoinGroup", version: 3, sent: "JoinGroup v3" },
    { name: "sync", api: "SyncGroup", version: 5, sent: "SyncGroup v5" },
  ]);
});

test.each([
  [NONE, "note"],
  [UNKNOWN_MEMBER_ID, "fail"],
])("after MEMBER_ID_REQUIRED, a static member's second join with the error %i is a %s", async (errorCode, result) => {
  const broker = new MadeUpBroker("Metadata FindCoordinator JoinGroup:5-5 SyncGroup Heartbeat");
  broker.replies.JoinGroup = ({ body: { memberId, groupInstanceId, protocols } }) => {
    if (!memberId) return { errorCode: errorCodes.MEMBER_ID_REQUIRED, memberId: "me" };
    const members = [{ memberId, groupInstanceId, metadata: protocols[0].metadata }];
    return { errorCode, memberId, leader: memberId, generationId: GENERATION, protocolName: "range", members };
  };
  expect(await runChecks("behaviour/classic-group-static/join")).toMatchObject([{ result }]);
});

test("a member syncs in the generation of its last join", async () => {
  const broker = startCoordinator();
  let generationId = 0;
  broker.replies.JoinGroup = () => ({ memberId: "me", leader: "me", generationId: ++generationId });
  await runChecks("behaviour/classic-group-versions/sync");
  expect(broker.list("SyncGroup").map(({ body }) => body.generationId)).toEqual([generationId]);
  expect(generationId).toBeGreaterThan(1);
});

test.each([
  ["behaviour/fenced-commit/old-commit", { errorCode: "INVALID_PRODUCER_EPOCH (47)" }, true],
  ["behaviour/fenced-commit/old-commit", { errorCode: "NONE (0)" }, false],
  ["commit-after-leave", { "topics[0].partitions[0].errorCode": "ILLEGAL_GENERATION (22)" }, true],
  ["commit-after-leave", { "topics[0].partitions[0].errorCode": "NONE (0)" }, false],
])("in %s, %j is harmless: %s", (id, rows, isHarmless) => {
  const step = [...PRODUCER_CHANGES, ...MEMBER_CHANGES]
    .flatMap(({ steps }) => steps)
    .find(({ name }) => name === id.split("/").at(-1));
  expect(findHarmlessDifference(step as CheckStep, rows, Object.keys(rows)) !== undefined).toBe(isHarmless);
});

test.each([
  ["Metadata Produce:3-9", "pass"],
  ["Metadata Produce:3-9 CreateTopics", "fail"],
])("with %s, a topic with a second partition gives the result %s", async (apis, result) => {
  const broker = new MadeUpBroker(apis);
  const partitions = [1, 0].map((partitionIndex) => ({
    partitionIndex,
    leaderId: 1,
    replicaNodes: [1],
    isrNodes: [1],
  }));
  broker.replies.Metadata = ({ body }) => ({
    topics: (body.topics ?? []).map(({ name }: Body) => ({ name, partitions })),
  });
  broker.replies.Produce = ({ body }) => ({ responses: [{ name: body.topicData[0].name, partitionResponses: [{}] }] });
  expect((await runChecks("behaviour/read-versions/metadata/v0")).at(-1)).toMatchObject({ result });
});
