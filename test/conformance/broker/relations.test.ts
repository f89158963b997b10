// Relations between the nodes, topics, producers and members of a whole run.
import { expect, test } from "vitest";
import type { OfferedApi } from "../../../src/conformance/cluster/bodies.ts";
import { type Edit, inBatch, inPartition, inV10, inVersion, runEdited, set, testBugs } from "./edited-cluster.ts";

const ALL = "records/fetch-all";
const V10 = "bytes/Metadata/v10";
const OTHER_ID = "b3RoZXItdG9waWMtaWQtMQ";

// biome-ignore format: a bug is a line
testBugs([
  ["a leaked port", 1, "FindCoordinator", set({ port: 1 }), "bytes/FindCoordinator/v0", /^port: .* got 1\. .* Metadata v13 response, byte 0x\w+, brokers\[1\].port$/],
  ["a leaked host", 1, "FindCoordinator", set({ host: "inner" }), "bytes/FindCoordinator/v0", /^host: .* got "inner"/],
  ["a second topic ID", 1, "Metadata", inVersion(10, (body) => set({ topicId: OTHER_ID })(body.topics[0])), V10, /topicId: .* the ID of topic/],
  ["a leader that isn't listed", 1, "Metadata", inV10({ leaderId: 77 }), V10, /leaderId: .* got 77/],
  ["another name for a host", 2, "FindCoordinator", set({ host: "localhost" }), "bytes/FindCoordinator/v0", /^host: /],
  ["a coordinator that isn't listed", 2, "FindCoordinator", set({ nodeId: 77 }), "bytes/FindCoordinator/v0", /^nodeId: /],
  ["a controller that isn't listed", 2, "Metadata", set({ controllerId: 77 }), V10, /^controllerId: /],
  ["a broker that is listed twice", 2, "Metadata", (body) => body.brokers.push(body.brokers[0]), V10, /^brokers\[3\].nodeId: /],
  ["a second cluster ID", 2, "Metadata", inVersion(10, set({ clusterId: "x" })), V10, /^clusterId: /],
  ["an empty ISR", 2, "Metadata", inV10({ isrNodes: [] }), V10, /isrNodes: expected a list with the leader/],
  ["a replica that isn't listed", 2, "Metadata", inPartition((entry) => entry.replicaNodes.push(77)), V10, /replicaNodes\[3\]: /],
  ["a second leader epoch", 2, "Metadata", inV10({ leaderEpoch: 77 }), V10, /leaderEpoch: /],
  ["operations that nobody asked for", 2, "Metadata", set({ clusterAuthorizedOperations: 0 }), V10, /^clusterAuthorizedOperations: /],
  ["a negative throttle time", 2, "Metadata", set({ throttleTimeMs: -1 }), V10, /^throttleTimeMs: /],
  ["a producer ID that is given twice", 2, "InitProducerId", set({ producerId: 7n }), "bytes/InitProducerId", /^producerId: expected another value/],
  ["a new producer ID at a commit", 2, "EndTxn", set({ producerId: 77n }), "transaction-v2/commit", /^producerId: .* InitProducerId/],
  ["an empty instance ID", 2, "JoinGroup", (body) => body.members?.forEach(set({ groupInstanceId: "" })), "classic-group/join", /groupInstanceId: expected null, got ""/],
  ["no heartbeat interval", 2, "ConsumerGroupHeartbeat", set({ heartbeatIntervalMs: 0 }), "consumer-group/join", /^heartbeatIntervalMs: /],
  ["a member with epoch 0", 2, "ConsumerGroupHeartbeat", set({ memberEpoch: 0 }), "consumer-group/join", /^memberEpoch: /],
]);

test("a broken relation skips no later step", async () => {
  const checks = await runEdited("Produce", set({ throttleTimeMs: -1 }), "records-oldest", 2);
  expect(checks.map(({ result }) => result)).toEqual(["fail", "fail", "pass", "pass"]);
});

test("a batch needn't have a leader epoch", async () => {
  expect(await runEdited("Fetch", inBatch(set({ partitionLeaderEpoch: -1 })), ALL, 2)).toMatchObject([
    { result: "pass" },
  ]);
});

const accept = inPartition(set({ errorCode: 0 }));

test.each<[string, OfferedApi, Edit, string]>([
  ["any node takes records", "Produce", accept, "wrong-leader/refuse/produce"],
  ["any node takes commits", "OffsetCommit", accept, "wrong-coordinator/refuse/heartbeat"],
])("a check is absent if %s", async (_case, api, edit, only) => {
  expect(await runEdited(api, () => {}, only, 2)).toMatchObject([{ result: "pass" }]);
  expect(await runEdited(api, edit, only, 2)).toEqual([]);
});
