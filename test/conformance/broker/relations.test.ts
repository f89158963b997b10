import { expect, test } from "vitest";
import { type CheckResult, recordedExpectations, runConformance } from "../../../src/conformance/broker/index.ts";
import type { Body } from "../../../src/conformance/broker/model/check.ts";
import type { OfferedApi } from "../../../src/conformance/cluster/bodies.ts";
import { ScriptedCluster, serveCluster } from "../../../src/conformance/cluster/index.ts";
import { targetOf } from "../../../src/live/client/index.ts";
import { editBatches } from "./editing-proxy.ts";

type Edit = (body: Body, version: number) => unknown;

/** Runs the checks under an ID on three nodes that change each response of an API. */
async function runEdited(api: OfferedApi, edit: Edit, only: string): Promise<CheckResult[]> {
  const cluster = new ScriptedCluster({ createsTopics: true });
  cluster.script.after(api, "each", (body, { version }) => void edit(body, version));
  const bugs: Error[] = [];
  const server = await serveCluster(cluster, { onCall() {}, onError: (error) => bugs.push(error) });
  const options = {
    expectations: await recordedExpectations(),
    isWanted: (id: string) => `${id}/`.includes(`${only}/`),
  };
  const { checks } = await runConformance(targetOf({ to: server.bootstrap, write: true }), options).finally(
    server.close,
  );
  expect(bugs).toEqual([]);
  return checks.filter(({ result }) => result !== "absent");
}

const set =
  (values: Body) =>
  (struct: Body): Body =>
    Object.assign(struct, values);
const inPartition =
  (edit: (partition: Body) => unknown): Edit =>
  (body) => {
    for (const topic of body.responses ?? body.topics) (topic.partitions ?? topic.partitionResponses)?.forEach(edit);
  };
const inBatch = (edit: (batch: Body) => unknown): Edit => inPartition((partition) => editBatches(partition, edit));
const inMarker = (edit: (batch: Body) => unknown): Edit => inBatch((batch) => batch.control && edit(batch));
const inVersion =
  (wanted: number, edit: Edit): Edit =>
  (body, version) =>
    version === wanted && edit(body, version);
const inV10 = (values: Body): Edit => inVersion(10, inPartition(set(values)));

const ABORT = "transaction-abort/fetch-after-end";
const ALL = "records/fetch-all";
const V10 = "bytes/Metadata/v10";
const OTHER_ID = "b3RoZXItdG9waWMtaWQtMQ";

// biome-ignore format: a bug is a line
test.each<[bug: string, api: OfferedApi, edit: Edit, only: string, failure: RegExp]>([
  ["null records", "Fetch", inPartition(set({ records: null })), "records/fetch-empty", /records: expected empty records, got null/],
  ["null records with an error", "Fetch", inPartition(set({ records: null })), "records/fetch-after-end", /records: .* got null/],
  ["an empty marker", "Fetch", inMarker((batch) => set({ value: new Uint8Array(0) })(batch.records[0])), ABORT, /value: expected 6 bytes, got 0/],
  ["another producer's marker", "Fetch", inMarker(set({ producerId: 77n })), ABORT, /\[1\].producerId: .* got 77.* Produce v11 request/],
  ["another aborted producer", "Fetch", inPartition(set({ abortedTransactions: [{ producerId: 77n, firstOffset: 0n }] })), ABORT, /producerId: .* got 77/],
  ["a leaked port", "FindCoordinator", set({ port: 1 }), "bytes/FindCoordinator/v0", /^port: .* got 1\. .* Metadata v13 response, byte 0x\w+, brokers\[1\].port$/],
  ["a leaked host", "FindCoordinator", set({ host: "inner" }), "bytes/FindCoordinator/v0", /^host: .* got "inner"/],
  ["the record before a time", "ListOffsets", inPartition(set({ offset: 2n })), "records/offset-between-times", /offset: expected 3, got 2/],
  ["a second topic ID", "Metadata", inVersion(10, (body) => set({ topicId: OTHER_ID })(body.topics[0])), V10, /topicId: .* the ID of topic/],
  ["a leader that isn't listed", "Metadata", inV10({ leaderId: 77 }), V10, /leaderId: .* got 77/],
  ["another name for a host", "FindCoordinator", set({ host: "localhost" }), "bytes/FindCoordinator/v0", /^host: /],
  ["a coordinator that isn't listed", "FindCoordinator", set({ nodeId: 77 }), "bytes/FindCoordinator/v0", /^nodeId: /],
  ["a controller that isn't listed", "Metadata", set({ controllerId: 77 }), V10, /^controllerId: /],
  ["a broker that is listed twice", "Metadata", (body) => body.brokers.push(body.brokers[0]), V10, /^brokers\[3\].nodeId: /],
  ["a second cluster ID", "Metadata", inVersion(10, set({ clusterId: "x" })), V10, /^clusterId: /],
  ["an empty ISR", "Metadata", inV10({ isrNodes: [] }), V10, /isrNodes: expected a list with the leader/],
  ["a replica that isn't listed", "Metadata", inPartition((entry) => entry.replicaNodes.push(77)), V10, /replicaNodes\[3\]: /],
  ["a second leader epoch", "Metadata", inV10({ leaderEpoch: 77 }), V10, /leaderEpoch: /],
  ["operations that nobody asked for", "Metadata", set({ clusterAuthorizedOperations: 0 }), V10, /^clusterAuthorizedOperations: /],
  ["a negative throttle time", "Metadata", set({ throttleTimeMs: -1 }), V10, /^throttleTimeMs: /],
  ["an offset from a future epoch", "ListOffsets", inPartition(set({ leaderEpoch: 77 })), "records/latest-offset", /leaderEpoch: expected at most/],
  ["a batch from a future epoch", "Fetch", inBatch(set({ partitionLeaderEpoch: 77 })), ALL, /partitionLeaderEpoch: /],
  ["a wrong current leader", "Fetch", inPartition(set({ currentLeader: { leaderId: 77, leaderEpoch: 0 } })), ALL, /currentLeader.leaderId: /],
  ["an append time that no record has", "Produce", inPartition(set({ logAppendTimeMs: 5n })), "records/first-batch", /logAppendTimeMs: expected -1, got 5/],
  ["a changed sequence", "Fetch", inBatch(set({ baseSequence: 7 })), "idempotence/stored-once", /baseSequence: expected 0, got 7/],
  ["a wrong maximum timestamp", "Fetch", inBatch((batch) => batch.maxTimestamp++), ALL, /maxTimestamp: /],
  ["a wrong last offset", "Fetch", inBatch((batch) => batch.lastOffset++), ALL, /lastOffsetDelta: /],
  ["a marker outside its transaction", "Fetch", inMarker(set({ transactional: false })), ABORT, /attributes: /],
  ["a session that nobody asked for", "Fetch", set({ sessionId: 7 }), ALL, /^sessionId: expected 0, got 7/],
  ["an offset that is given twice", "Produce", inVersion(5, inPartition(set({ baseOffset: 0n }))), "bytes/Produce", /baseOffset: expected at least 2/],
  ["a wrong value in one version", "Fetch", inV10({ highWatermark: 7n }), "bytes/Fetch", /highWatermark: expected 0, got 7.* Fetch v4 /],
  ["another partition", "Produce", inV10({ index: 7 }), "bytes/Produce/v10", /index: expected 0, got 7/],
  ["a producer ID that is given twice", "InitProducerId", set({ producerId: 7n }), "bytes/InitProducerId", /^producerId: expected another value/],
  ["a new producer ID at a commit", "EndTxn", set({ producerId: 77n }), "transaction-v2/commit", /^producerId: .* InitProducerId/],
  ["an empty instance ID", "JoinGroup", (body) => body.members?.forEach(set({ groupInstanceId: "" })), "classic-group/join", /groupInstanceId: expected null, got ""/],
  ["no heartbeat interval", "ConsumerGroupHeartbeat", set({ heartbeatIntervalMs: 0 }), "consumer-group/join", /^heartbeatIntervalMs: /],
  ["a member with epoch 0", "ConsumerGroupHeartbeat", set({ memberEpoch: 0 }), "consumer-group/join", /^memberEpoch: /],
])("%s fails a check", async (_bug, api, edit, only, expected) => {
  const failure = (await runEdited(api, edit, only)).find(({ result }) => result === "fail")?.failure;
  expect(`${failure?.field}: ${failure?.reason}`).toMatch(expected);
  expect(failure?.byteOffset).toBeGreaterThan(7);
});

test("a broken relation skips no later step", async () => {
  const checks = await runEdited("Produce", set({ throttleTimeMs: -1 }), "records-oldest");
  expect(checks.map(({ result }) => result)).toEqual(["fail", "fail", "pass", "pass"]);
});

test("a batch needn't have a leader epoch", async () => {
  expect(await runEdited("Fetch", inBatch(set({ partitionLeaderEpoch: -1 })), ALL)).toMatchObject([{ result: "pass" }]);
});

test("a check doesn't pass after more values than a run can compare", async () => {
  const brokers = Array.from({ length: 25_001 }, (_, i) => ({ nodeId: 100 + i, host: "127.0.0.1", port: 0 }));
  const addOnce: Edit = (body) => set({ brokers: body.brokers.concat(brokers.splice(0)) })(body);
  expect(await runEdited("Metadata", addOnce, "manners/null-client-id")).toMatchObject([
    { result: "skipped", reason: "the broker sent too many values to compare" },
  ]);
});

const accept = inPartition(set({ errorCode: 0 }));

test.each<[string, OfferedApi, Edit, string]>([
  ["any node takes records", "Produce", accept, "wrong-leader/refuse/produce"],
  ["any node takes commits", "OffsetCommit", accept, "wrong-coordinator/refuse/heartbeat"],
])("a check is absent if %s", async (_case, api, edit, only) => {
  expect(await runEdited(api, () => {}, only)).toMatchObject([{ result: "pass" }]);
  expect(await runEdited(api, edit, only)).toEqual([]);
});
