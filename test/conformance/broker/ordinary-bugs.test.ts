// Bugs that real clients notice. Each is planted in the scripted cluster.
import { expect, test } from "vitest";
import { recordedExpectations, runConformance } from "../../../src/conformance/broker/index.ts";
import type { Body } from "../../../src/conformance/broker/model/check.ts";
import type { OfferedApi } from "../../../src/conformance/cluster/bodies.ts";
import { type ClusterTraits, ScriptedCluster, serveCluster } from "../../../src/conformance/cluster/index.ts";
import { compilePatterns } from "../../../src/conformance/shared/index.ts";
import { errorCodes } from "../../../src/core/messages/index.ts";
import { targetOf } from "../../../src/live/client/index.ts";

type Plant = (cluster: ScriptedCluster) => void;

const expectations = await recordedExpectations();

/** Returns the results of the checks under an ID, by their IDs without `behaviour/`. */
async function runChecks(id: string, plant?: Plant, traits: ClusterTraits = {}) {
  const cluster = new ScriptedCluster({ createsTopics: true, hasCreateTopics: true, ...traits });
  plant?.(cluster);
  const server = await serveCluster(cluster, { onCall() {}, onError: (error) => expect.unreachable(error.stack) });
  const { checks } = await runConformance(targetOf({ to: server.bootstrap, write: true, timeoutMs: 30_000 }), {
    expectations,
    keep: true,
    isWanted: compilePatterns([`behaviour/${id}`]),
  }).finally(server.close);
  return Object.fromEntries(checks.map(({ id, result }) => [id.replace("behaviour/", ""), result]));
}

function changeRequest(api: OfferedApi, change: (request: Body, cluster: ScriptedCluster) => unknown): Plant {
  return (cluster) => cluster.script.before(api, "each", (request) => change(request, cluster));
}

function changeResponse(api: OfferedApi, change: (response: Body, request: Body, version: number) => unknown): Plant {
  return ({ script }) =>
    script.after(api, "each", (response, call) => change(response, call.decoded!.body, call.version));
}

/** Changes the first partition of each Fetch response, with what its log knows. */
function changeFetched(change: (partition: Body, log: ScriptedCluster["logs"][number]) => unknown): Plant {
  return (cluster) =>
    changeResponse("Fetch", ({ responses }) => change(responses[0].partitions[0], cluster.logs[0]!))(cluster);
}

function failInVersion(api: OfferedApi, failing: number): Plant {
  return changeResponse(api, (response, _, version) => {
    if (version === failing) response.errorCode = errorCodes.UNKNOWN_SERVER_ERROR;
  });
}

/** Makes a member join with the subscription that it already has, if `keeps` says so. */
function keepSubscription(keeps: (isLeader: boolean) => boolean): Plant {
  return changeRequest("JoinGroup", (request, cluster) => {
    const group = cluster.getGroup(request.groupId);
    const known = group.members.get(request.memberId);
    if (known && keeps(request.memberId === group.leader)) request.protocols = known.protocols;
  });
}

const shareOneLog = changeRequest("Produce", (request, cluster) => {
  const { partitions } = cluster.findTopic(request.topicData[0])!;
  for (const log of partitions) log.batches = partitions[0]!.batches;
});

const refuseCommitInRebalance: Plant = (cluster) =>
  changeResponse("OffsetCommit", ({ topics }, { groupId }) => {
    if (cluster.getGroup(groupId).state === "joining")
      topics[0].partitions[0].errorCode = errorCodes.REBALANCE_IN_PROGRESS;
  })(cluster);

// biome-ignore format: a table
const BUGS: [check: string, bug: string, Plant][] = [
  ["two-transactions/after-aborted", "Fetch lists every aborted transaction",
    changeFetched((partition, { aborted }) => { partition.abortedTransactions = aborted; })],
  ["two-transactions/both-open", "the last stable offset follows the newest open transaction",
    changeFetched((partition, { batches }) => { partition.lastStableOffset = batches.at(-1)!.baseOffset; })],
  ["own-logs/fetch", "a new topic's partitions share one log", shareOneLog],
  ["commit-in-rebalance/commit", "a commit is refused while members join", refuseCommitInRebalance],
  ["new-subscription/leader-changes", "the leader keeps its old subscription", keepSubscription((isLeader) => isLeader)],
  ["default-topic/create", "CreateTopics rejects -1 partitions",
    changeRequest("CreateTopics", ({ topics: [topic] }) => { topic.numPartitions = Math.max(0, topic.numPartitions); })],
  ["default-topic/controller", "Metadata has controller -1",
    changeResponse("Metadata", (response) => { response.controllerId = -1; })],
  ["two-producers/same-sequence", "all producers get the same state",
    changeResponse("Produce", ({ responses }) => { responses[0].partitionResponses[0].baseOffset = 0n; })],
  ["new-epoch/renew-again", "a retry raises the epoch again",
    changeRequest("InitProducerId", (request) => Object.assign(request, { producerId: -1n, producerEpoch: -1 }))],
  ["seeking/without-wait", "Fetch returns nothing without a wait",
    changeResponse("Fetch", (response, { maxWaitMs }) => { if (maxWaitMs === 0) response.responses = []; })],
  ["commit-versions/committed/after-v5", "a commit without a leader epoch gets one",
    changeRequest("OffsetCommit", ({ topics }) => { topics[0].partitions[0].committedLeaderEpoch ??= 0; })],
  ["valid-requests/InitProducerId/v1", "one version fails", failInVersion("InitProducerId", 1)],
  ["transaction-versions/commit/v1", "one version fails", failInVersion("EndTxn", 1)],
  ["leave-v1/leave", "one version fails", failInVersion("LeaveGroup", 1)],
  ["join-v2/join", "one version fails", failInVersion("JoinGroup", 2)],
];

test.concurrent.each(BUGS)("%s fails if %s", async (check, _bug, plant) => {
  const [healthy, planted] = await Promise.all([runChecks(check), runChecks(check, plant)]);
  expect([healthy[check], planted[check]]).toEqual(["pass", "fail"]);
});

test.concurrent("only one check sends a Fetch request that doesn't wait", async () => {
  const plant = BUGS.find(([check]) => check === "seeking/without-wait")![2];
  const check = "records/fetch-all";
  expect(await runChecks(check, plant)).toEqual({ [check]: "pass" });
});

test.concurrent("a broker without CreatePartitions gets several partitions from CreateTopics", async () => {
  const writeToFirst = changeRequest("Produce", ({ topicData }) => {
    for (const partition of topicData[0].partitionData) if (partition.index === 1) partition.index = 0;
  });
  expect(await runChecks("partitions")).toMatchObject({
    "partitions/find-leader": "pass",
    "partitions/add": "absent",
    "partitions/produce-to-each": "pass",
    "partitions/committed-of-each": "pass",
  });
  expect(await runChecks("partitions", writeToFirst)).toMatchObject({ "partitions/produce-to-each": "fail" });
});

test.concurrent("checks of several partitions are absent if the broker spreads them, or has no CreateTopics", async () => {
  const ignoreAssignments = changeRequest("CreateTopics", ({ topics: [topic] }) =>
    Object.assign(topic, { numPartitions: topic.assignments.length, assignments: [] }),
  );
  const absent = { "own-logs/produce": "absent" };
  expect(await runChecks("own-logs/produce", ignoreAssignments)).toEqual(absent);
  expect(await runChecks("own-logs/produce", undefined, { hasCreateTopics: false })).toEqual(absent);
});

test.concurrent("a missing API only hides the steps after it", async () => {
  expect(await runChecks("offset-details")).toMatchObject({
    "offset-details/long-metadata": "pass",
    "offset-details/delete": "absent",
    "offset-details/deleted": "absent",
  });
});

test.concurrent("a broker without transactions isn't sent a transactional ID", async () => {
  const results = await runChecks("new-epoch", undefined, { maxVersions: { EndTxn: -1 } });
  expect(new Set(Object.values(results))).toEqual(new Set(["absent"]));
});
