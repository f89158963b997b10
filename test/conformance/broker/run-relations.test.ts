// Relations in made-up histories of two exchanges.
import { describe, expect, test } from "vitest";
import { Links } from "../../../src/conformance/broker/connections/links.ts";
import type { Body } from "../../../src/conformance/broker/model/check.ts";
import { requestFrame } from "../../../src/conformance/broker/model/request-frame.ts";
import { MessageField } from "../../../src/conformance/broker/relations/field.ts";
import { RunRelations } from "../../../src/conformance/broker/relations/run-relations.ts";
import { ValueSightings } from "../../../src/conformance/broker/relations/sightings.ts";
import type { Difference } from "../../../src/conformance/broker/results/judge.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import type { ApiName } from "../../../src/core/messages/index.ts";
import { encodeBatch, type NewBatch } from "../../../src/core/records/index.ts";
import { ZERO_UUID } from "../../../src/core/wire/index.ts";
import { outgoingOf, targetOf } from "../../../src/live/client/index.ts";
import { ADDRESS, MadeUpBroker, type MadeUpReply } from "./made-up-broker.ts";

type Turn = [api: ApiName, request: Body, response: Body];

const name = "kwire-conformance-1";
const catalog = defaultCatalog();

/** Learns from exchanges, and judges another. From then on, the broker responds like `later`, or with a broken frame. */
async function findDifference(history: Turn[], later: Turn | null = history[0]!): Promise<Difference | undefined> {
  const turns = [...history];
  const reply = (): MadeUpReply => {
    const turn = turns.shift() ?? later;
    return turn ? { brokers: [], topics: [], responses: [], controllerId: -1, ...turn[2] } : new Uint8Array(1);
  };
  new MadeUpBroker("Metadata").replies = Object.fromEntries([...history, ["Metadata"]].map(([api]) => [api, reply]));
  const links = new Links(targetOf({ to: ADDRESS, write: true }));
  links.advertised.apiKeys = catalog.apis.map(({ apiKey }) => ({ apiKey, minVersion: 0, maxVersion: 99 }));
  const relations = new RunRelations(links);
  for (const [api, body] of history.slice(0, -1)) await links.ask(api, body);
  const [api, body] = history.at(-1)!;
  const request = outgoingOf(requestFrame(api, links.versionsOf(api).at(-1)!, links.nextHeader(), body));
  const { frame } = await links.send(links.target.endpoint, [request]);
  return (await relations.check(links.target.endpoint, request, frame!))[0];
}

async function findContradiction(...args: Parameters<typeof findDifference>): Promise<string | undefined> {
  const difference = await findDifference(...args);
  return difference && `${difference.field}: ${difference.reason}`;
}

function metadata({ port = 1, leaderId = 1, leaderEpoch = 0 } = {}): Turn {
  const brokers = [
    { nodeId: 1, host: "a", port },
    { nodeId: 2, host: "b", port },
  ];
  const partitions = [{ leaderId, leaderEpoch, replicaNodes: [1, 2], isrNodes: [1, 2] }];
  return ["Metadata", { topics: [{ name }] }, { brokers, topics: [{ name, partitions }] }];
}

const LEAK: Turn = ["DescribeCluster", {}, { brokers: [{ brokerId: 1, host: "a", port: 2 }] }];

test("an address that DescribeCluster leaks is shown with Metadata's", async () => {
  // Size 4, correlation ID 4, tags 1, throttle time 4, count 1, node ID 4, host 2.
  expect(await findContradiction([metadata(), LEAK])).toBe(
    "brokers[0].port: expected 1, got 2. Compare the port of node 1 in the Metadata v13 response, byte 0x14, brokers[0].port",
  );
});

describe("an address in an otherwise right DescribeCluster response", () => {
  const withPort = (port: number): Turn => {
    const [api, request, response] = metadata({ port });
    return [api, request, { ...response, clusterId: "one" }];
  };
  const brokers = [
    { brokerId: 1, host: "a", port: 2 },
    { brokerId: 2, host: "b", port: 1 },
  ];
  const history: Turn[] = [withPort(1), ["DescribeCluster", {}, { clusterId: "one", brokers }]];

  test("is only right if the same node's Metadata has it now", async () => {
    expect(await findContradiction(history, withPort(2))).toBeUndefined();
    expect(await findContradiction(history, withPort(1))).toMatch(/port: expected 1, got 2/);
  });

  test("isn't judged if Metadata can't be read", async () => {
    expect(await findContradiction(history, null)).toBeUndefined();
  });

  test("isn't judged if the node has a new one in each response", async () => {
    expect(await findContradiction(history, withPort(3))).toBeUndefined();
  });
});

test("an address in Metadata is wrong if the next response has the old one again", async () => {
  expect(await findContradiction([metadata(), metadata({ port: 2 })])).toMatch(/port: expected 1, got 2/);
});

test("a leader must be among the brokers of its own response", async () => {
  const findWithOnly = (broker: Body) => {
    const [api, request, response] = metadata({ leaderId: 1 });
    const shrunk: Turn = [api, request, { ...response, brokers: [broker] }];
    return findContradiction([metadata(), shrunk], shrunk);
  };
  expect(await findWithOnly({ nodeId: 1, host: "a", port: 1 })).toBeUndefined();
  expect(await findWithOnly({ nodeId: 2, host: "b", port: 1 })).toMatch(/leaderId: .* got 1/);
});

test.each([
  ["LocalHost", true],
  ["::1", true],
  ["localhost.inner", false],
])("the host %s instead of 127.0.0.1 only differs in its spelling: %s", async (host, isCosmetic) => {
  const described: Turn = ["DescribeCluster", {}, { brokers: [{ brokerId: 1, host, port: 1 }] }];
  const { field, relation } = (await findDifference([node({ host: "127.0.0.1" }), described]))!;
  expect([field, Boolean(relation!.isCosmetic)]).toEqual(["brokers[0].host", isCosmetic]);
});

test("a topic with the ID zero in some responses breaks another relation than one with two IDs", async () => {
  const findRule = async (...ids: string[]) => {
    const history = ids.map((id) => cluster({ topics: [{ name, topicId: id }] }));
    return (await findDifference(history))?.relation?.text;
  };
  expect(await findRule(topicId, ZERO_UUID)).toContain("in every version that has the field");
  expect(await findRule(ZERO_UUID, topicId)).toContain("in every version that has the field");
  expect(await findRule(OTHER_ID, topicId)).toContain("the same ID in every response");
});

test("a deleted topic has its own ID or the ID zero, and its offsets begin again", async () => {
  const deleted = (id: string): Turn => ["DeleteTopics", {}, { responses: [{ name, topicId: id }] }];
  expect(await findContradiction([LED_TOPIC, deleted(OTHER_ID)])).toMatch(/topicId: /);
  expect(await findContradiction([LED_TOPIC, deleted(ZERO_UUID)])).toBeUndefined();
  expect(await findContradiction([LED_TOPIC, produce(0), produce(0)])).toMatch(/baseOffset: /);
  expect(await findContradiction([LED_TOPIC, produce(0), deleted(topicId), produce(0)])).toBeUndefined();
});

test("a run only keeps 100,000 values, and then compares none", () => {
  const seen = new ValueSightings();
  const add = (value: number): void => seen.brokerId.add({ value, text: `${value}`, place: "" });
  for (let value = 0; value < 100_000; value++) add(value);
  expect([seen.isFull, seen.brokerId.list().length, seen.brokerId.has("99999")]).toEqual([false, 100_000, true]);
  add(-1);
  expect([seen.isFull, seen.brokerId.list().length, seen.brokerId.has("-1")]).toEqual([true, 0, false]);
});

test.each([
  [[1, 2], "[1, 2]"],
  ["a".repeat(255), `"${"a".repeat(255)}"`],
  [new Uint8Array(80), "00".repeat(80)],
  [new Uint8Array(81), expect.stringMatching(/^0{160}… \(81 bytes\) with SHA-256 \w{16}…$/)],
])("only a value that doesn't fit has a hash in its text: case %#", (value, text) => {
  expect(new MessageField(value).text).toEqual(text);
});

test("long values that differ in their last element have different texts", () => {
  for (const convert of [String, (text: string) => Buffer.from(text), (text: string) => [...text]]) {
    const texts = ["a", "a", "b"].map((end) => new MessageField(convert("x".repeat(300) + end)).text);
    expect(texts.map((text) => text === texts[0])).toEqual([true, true, false]);
  }
});

test("a leader may move, if it stays there", async () => {
  const moved = metadata({ leaderId: 2, leaderEpoch: 1 });
  expect(await findContradiction([metadata(), moved], moved)).toBeUndefined();
  expect(await findContradiction([metadata(), moved])).toMatch(/leaderId: expected 1, got 2/);
});

const create = (topic: Body): Turn => [
  "CreateTopics",
  { topics: [{ name, numPartitions: 1, replicationFactor: 1 }] },
  { topics: [{ name, numPartitions: 1, replicationFactor: 1, ...topic }] },
];
const INIT: Turn = ["InitProducerId", { transactionalId: name }, { producerId: 5n }];
const transaction = (state: Body): Turn => [
  "DescribeTransactions",
  {},
  { transactionStates: [{ transactionalId: name, producerId: 5n, ...state }] },
];
const JOIN: Turn = ["ConsumerGroupHeartbeat", { groupId: name, memberId: "m" }, { memberEpoch: 2 }];
function group(member: Body, more: Body = {}): Turn {
  const members = [{ memberId: "m", memberEpoch: 2, clientId: "kwire", clientHost: "/a", ...member }];
  return [
    "ConsumerGroupDescribe",
    {},
    { groups: [{ groupId: name, groupEpoch: 2, assignmentEpoch: 2, assignorName: "range", members, ...more }] },
  ];
}

const heartbeat = (response: Body): Turn => [
  "ConsumerGroupHeartbeat",
  { groupId: name, memberId: "m", memberEpoch: 10 },
  { memberEpoch: 10, heartbeatIntervalMs: 1, ...response },
];
const joinClassic = (response: Body): Turn => [
  "JoinGroup",
  { groupId: name, memberId: "m" },
  { memberId: "m", ...response },
];
const settings = (value: string, setting = "retention.ms"): Body => ({ configs: [{ name: setting, value }] });
const describeSetting = (value: string): Turn => [
  "DescribeConfigs",
  {},
  { results: [{ resourceName: name, ...settings(value) }] },
];

const [topicId, OTHER_ID] = ["AAAAAAAAAAAAAAAAAAAAAQ", "AAAAAAAAAAAAAAAAAAAAAg"];
const BROKERS: Body[] = metadata()[2].brokers;
const cluster = (response: Body): Turn => ["Metadata", { topics: [{ name }] }, { brokers: BROKERS, ...response }];
const node = (broker: Body): Turn => cluster({ brokers: [{ ...BROKERS[0], ...broker }] });
const ledTopic = (values: Body): Body => ({
  topics: [{ name, partitions: [{ ...metadata()[2].topics[0].partitions[0], ...values }] }],
});
const partition = (values: Body): Turn => cluster(ledTopic(values));
const LED_TOPIC = cluster({ topics: [{ ...ledTopic({}).topics[0], topicId }] });
const NODE_0 = { nodeId: 0, host: "a", port: 1 };
const listOffset = (leaderEpoch: number): Turn => [
  "ListOffsets",
  {},
  { topics: [{ name, partitions: [{ leaderEpoch }] }] },
];
const withRequest = ([api, request, response]: Turn, more: Body): Turn => [api, { ...request, ...more }, response];
/** The broker is consistent, so only the value itself can be wrong. */
const twice = (turn: Turn): [Turn, Turn] => [turn, turn];

const PRODUCER = { producerId: 5n, producerEpoch: 10, baseSequence: 0, transactional: true };
const EMPTY = new Uint8Array(0);
const RECORD = { key: new Uint8Array(4), value: new Uint8Array(6), timestamp: 1 };
const batch = (values: Partial<NewBatch>): Uint8Array => encodeBatch({ records: [RECORD], ...values });
const produce = (baseOffset: number, values: Partial<NewBatch> = {}): Turn => [
  "Produce",
  { acks: -1, topicData: [{ topicId, partitionData: [{ records: batch(values) }] }] },
  { responses: [{ topicId, partitionResponses: [{ baseOffset }] }] },
];
const fetched = (values: Partial<NewBatch>, fetchOffset = 0): Turn => [
  "Fetch",
  { topics: [{ topicId, partitions: [{ fetchOffset }] }] },
  { responses: [{ topicId, partitions: [{ records: batch(values) }] }] },
];
const IDEMPOTENT = { ...PRODUCER, transactional: false };
const appendAt = (logAppendTimeMs: number): Turn => [
  "Produce",
  produce(0, IDEMPOTENT)[1],
  { responses: [{ topicId, partitionResponses: [{ logAppendTimeMs }] }] },
];
const HOUR_MS = 3_600_000;
const startedIn = (hours: number): Turn =>
  transaction({ transactionState: "Ongoing", transactionStartTimeMs: Date.now() + hours * HOUR_MS });
const describePartition = (values: Body): Turn => [
  "DescribeTopicPartitions",
  { topics: [{ name }] },
  ledTopic({ eligibleLeaderReplicas: [], lastKnownElr: [], ...values }),
];
const describeAs = (parts: Body): [Turn, Turn] => [
  create(settings("1")),
  ["DescribeConfigs", {}, { results: [{ resourceName: name, configs: [{ ...settings("1").configs[0], ...parts }] }] }],
];
const readBack = (record: Body): [Turn, Turn] => [produce(0), fetched({ records: [{ ...RECORD, ...record }] })];

// biome-ignore format: a bug is a line
const BUGS: [bug: string, history: (value: Body[string]) => Turn[], right: unknown, wrong: unknown, failure: RegExp][] = [
  ["a leaked endpoint", (port) => [metadata(), ["Fetch", {}, { nodeEndpoints: [{ nodeId: 1, host: "a", port }] }]], 1, 2, /^nodeEndpoints\[0\].port: /],
  ["a negative node ID", (nodeId) => twice(node({ nodeId })), 0, -1, /nodeId: expected 0 or more/],
  ["an empty host", (host) => twice(node({ host })), "a", "", /host: expected a host/],
  ["a wildcard host", (host) => twice(node({ host })), "a", "0.0.0.0", /host: expected a host/],
  ["port 0", (port) => twice(node({ port })), 1, 0, /port: expected 1 to 65535/],
  ["a port above 16 bits", (port) => twice(node({ port })), 65535, 65536, /port: expected 1 to 65535/],
  ["another host", (host) => [metadata(), ["Fetch", {}, { nodeEndpoints: [{ nodeId: 1, host, port: 1 }] }]], "a", "A", /Compare the host of node 1 in/],
  ["an unlisted coordinator", (nodeId) => [metadata(), ["FindCoordinator", {}, { coordinators: [{ errorCode: 15, nodeId: -1 }, { ...BROKERS[1], nodeId }] }]], 2, 3, /expected 1 or 2, got 3. Compare a broker's ID in/],
  ["an unlisted controller", (controllerId) => twice(cluster({ controllerId })), -1, 3, /^controllerId: expected 1 or 2, got 3/],
  ["a node that is listed twice", (nodeId) => twice(cluster({ brokers: [BROKERS[0], { ...BROKERS[0], nodeId }] })), 2, 1, /nodeId: expected another value than 1/],
  ["a second cluster ID", (clusterId) => [cluster({ clusterId: "a" }), cluster({ clusterId })], "a", "b", /Compare the cluster's ID in/],
  ["a negative throttle time", (throttleTimeMs) => [INIT, ["Heartbeat", {}, { throttleTimeMs }]], 0, -1, /^throttleTimeMs: expected 0 or more/],
  ["operations that nobody asked for", (includeAuthorizedOperations) => [INIT, ["DescribeGroups", { includeAuthorizedOperations }, { groups: [{ authorizedOperations: 8 }] }]], true, false, /authorizedOperations: expected -2147483648, got 8/],
  ["another group", (groupId) => [INIT, ["DeleteGroups", { groupsNames: ["a", "b"] }, { results: [{ groupId }] }]], "b", "c", /groupId: expected "a", got "c". Compare the DeleteGroups v\d request, byte 0x\w+, groupsNames\[0\]$/],
  ["another topic", (asked) => [INIT, ["DeleteRecords", { topics: [{ name: asked }] }, { topics: [{ name: "a" }] }]], "", "b", /name: expected "b", got "a"/],
  ["another partition", (partitionIndex) => [INIT, ["OffsetCommit", { topics: [{ partitions: [{}] }] }, { topics: [{ partitions: [{ partitionIndex }] }] }]], 0, 1, /partitionIndex: expected 0, got 1/],
  ["another topic ID outside a session", (sessionId) => [INIT, ["Fetch", { sessionId, topics: [{ topicId }] }, { responses: [{ topicId: OTHER_ID }] }]], 5, 0, /^responses\[0\].topicId: /],
  ["a second rack", (rack) => [node({ rack: "a" }), node({ rack })], "a", "b", /rack: expected "a", got "b"/],
  ["a cluster without brokers", (count) => twice(cluster({ brokers: BROKERS.slice(0, count) })), 1, 0, /at least 1 broker/],
  ["a missing broker", (count) => [metadata(), cluster({ brokers: BROKERS.slice(0, count) })], 2, 1, /^brokers: expected 2, got 1/],
  ["an extra broker that isn't fenced", (isFenced) => [cluster({ brokers: [BROKERS[0]], clusterId: "" }), ["DescribeCluster", {}, { brokers: [{ brokerId: 1, host: "a", port: 1 }, { brokerId: 3, host: "c", port: 1, isFenced }] }]], true, false, /brokerId: expected 1, got 3/],
  ["another address that isn't a controller's", (endpointType) => [metadata(), withRequest(LEAK, { endpointType })], 2, 1, /^brokers\[0\].port: expected 1, got 2/],
  ["a missing controller", (controllerId) => [cluster({ controllerId: 1 }), cluster({ controllerId })], 2, -1, /^controllerId: expected "known"/],
  ["another endpoint type", (endpointType) => [cluster({ ...node({ port: 2 })[2], clusterId: "" }), ["DescribeCluster", {}, { ...LEAK[2], endpointType }]], 1, 2, /^endpointType: expected 1, got 2/],

  ["one ID for two topics", (id) => [cluster({ topics: [{ name: "b", topicId }] }), cluster({ topics: [{ name, topicId: id }] })], OTHER_ID, topicId, /name: .* the name of topic/],
  ["two IDs for one topic", (id) => [create({ topicId }), cluster({ topics: [{ name, topicId: id }] })], topicId, OTHER_ID, /Compare the ID of topic kwire-conformance-1 in the CreateTopics/],
  ["another ID of a deleted topic", (id) => [create({ topicId }), ["DeleteTopics", {}, { responses: [{ name, topicId: id }] }]], ZERO_UUID, OTHER_ID, /topicId: .* the ID of topic/],
  ["another ID after a creation", (validateOnly) => [withRequest(create({ topicId }), { validateOnly }), cluster({ topics: [{ name, topicId: OTHER_ID }] })], true, false, /topicId: /],
  ["more replicas after a creation", (validateOnly) => [withRequest(create({}), { validateOnly }), metadata()], true, false, /Compare the number of replicas of kwire/],
  ["another setting after a creation", (validateOnly) => [withRequest(create(settings("1")), { validateOnly }), describeSetting("2")], true, false, /Compare the value of retention.ms of kwire/],
  ["another size with the permission to see it", (topicConfigErrorCode) => [INIT, create({ topicConfigErrorCode, numPartitions: 2 })], 29, 0, /numPartitions: /],
  ["a size that isn't unknown", (numPartitions) => [INIT, create({ numPartitions, configs: null })], -1, 1, /configs: /],
  ["another size than was chosen", (numPartitions) => [INIT, withRequest(create({ numPartitions: 2 }), { topics: [{ name: "b", numPartitions: 2 }, { name, numPartitions }] })], -1, 1, /numPartitions: /],
  ["a leader that its response doesn't list", (leaderId) => twice(partition({ leaderId })), -1, 0, /leaderId: expected one of this response's brokers/],
  ["a leader that isn't in sync", (id) => twice(partition({ isrNodes: [id] })), 1, 2, /isrNodes: expected a list with the leader 1/],
  ["a replica that is neither listed nor offline", (offlineReplicas) => twice(partition({ replicaNodes: [1, 2, 3], offlineReplicas })), [3], [], /replicaNodes\[2\]: expected 1 or 2, got 3/],
  ["a hint at another leader", (leaderId) => [LED_TOPIC, ["Fetch", {}, { responses: [{ topicId, partitions: [{ errorCode: 6, records: EMPTY, currentLeader: { leaderId, leaderEpoch: 0 } }] }] }]], -1, 2, /Compare the leader of kwire-conformance-1-0 in/],
  ["a leader epoch that isn't unknown", (epoch) => [metadata({ leaderEpoch: 1 }), listOffset(epoch)], -1, 0, /Compare the leader epoch of kwire-conformance-1-0 in/],
  ["a leader epoch after a known one", (leaderEpoch) => [metadata({ leaderEpoch }), listOffset(2)], -1, 1, /leaderEpoch: /],
  ["an unknown leader", (leaderId) => [cluster({}), ["DescribeTopicPartitions", { topics: [{ name }] }, ledTopic({ leaderId, eligibleLeaderReplicas: [], lastKnownElr: [] })]], 2, 3, /leaderId: expected 1 or 2, got 3/],
  ["a replica that is listed twice", (id) => twice(partition({ isrNodes: [1, id] })), 2, 1, /isrNodes\[1\]: expected another value/],
  ["a node in sync that is no replica", (id) => twice(partition({ isrNodes: [1, id] })), 2, 3, /isrNodes\[1\]: expected one of replicaNodes/],
  ["an offline leader", (id) => twice(partition({ offlineReplicas: [id] })), 2, 1, /offlineReplicas: expected a list without the leader/],
  ["a leader that is no replica", (id) => twice(partition({ replicaNodes: [id], isrNodes: [id] })), 1, 2, /replicaNodes: expected a list with the leader 1/],
  ["a leader among the eligible replicas", (id) => [cluster({}), describePartition({ eligibleLeaderReplicas: [id] })], 2, 1, /eligibleLeaderReplicas: expected a list without the leader 1/],
  ["a null list of replicas", (lastKnownElr) => [cluster({}), describePartition({ lastKnownElr })], [], null, /lastKnownElr: expected a list without the leader 1, got null/],
  ["a past leader epoch", (epoch) => [metadata({ leaderEpoch: 10 }), listOffset(epoch)], 10, 9, /expected at least 10, got 9/],
  ["a future leader epoch", (epoch) => [metadata({ leaderEpoch: 9 }), listOffset(epoch)], 9, 10, /expected at most 9, got 10/],
  ["more replicas than were created", (replicationFactor) => [create({ replicationFactor }), metadata()], 2, 1, /replicaNodes: expected 1, got 2/],
  ["another replication factor", (replicationFactor) => [INIT, create({ replicationFactor })], 1, 2, /replicationFactor: expected 1, got 2/],
  ["another number of partitions", (numPartitions) => [INIT, create({ numPartitions })], 1, 2, /numPartitions: expected 1, got 2/],
  ["null settings", (configs) => [INIT, create({ configs })], [], null, /configs: expected a list, got null/],
  ["a setting that is listed twice", (second) => [INIT, create({ configs: [{ name: "a" }, { name: second }] })], "b", "a", /configs\[1\].name: /],
  ["another setting than was created", (value) => [create(settings("1")), describeSetting(value)], "1", "2", /value: expected "1", got "2"/],
  ["a setting that has become read-only", (readOnly) => describeAs({ readOnly }), false, true, /readOnly: expected false, got true/],
  ["a setting from another source", (configSource) => describeAs({ configSource }), -1, 5, /configSource: expected -1, got 5/],
  ["a setting that has become sensitive", (isSensitive) => describeAs({ isSensitive }), false, true, /isSensitive: expected false, got true/],
  ["a setting that wasn't created", (setting) => [create(settings("1", setting)), describeSetting("1")], "retention.ms", "a", /name: expected "a"/],

  ["an offset that is given twice", (offset) => [produce(9), produce(offset)], 10, 9, /baseOffset: expected at least 10, got 9/],
  ["a batch before the fetch offset", (baseOffset) => [INIT, fetched({ baseOffset }, 10)], 10, 9, /lastOffsetDelta: expected at least 10, got 9/],
  ["null records", (records) => [INIT, ["Fetch", {}, { responses: [{ partitions: [{ errorCode: 1, records }] }] }]], new Uint8Array(0), null, /records: expected empty records, got null/],
  ["a session that nobody asked for", (sessionEpoch) => [INIT, ["Fetch", { sessionEpoch }, { sessionId: 7 }]], 0, -1, /^sessionId: expected 0, got 7/],
  ["a session with another ID", (sessionId) => [INIT, ["Fetch", { sessionId: 5, sessionEpoch: 1 }, { sessionId }]], 0, 7, /^sessionId: expected 5, got 7/],
  ["a session that doesn't keep its ID", (sessionId) => [INIT, ["Fetch", { sessionId: 5, sessionEpoch: 1 }, { sessionId }]], 5, 6, /^sessionId: expected 5, got 6/],
  ["a wrong last offset", (lastOffset) => [INIT, fetched({ lastOffset })], 0, 1, /lastOffsetDelta: expected the last offset 0, got 1/],
  ["a wrong maximum timestamp", (maxTimestamp) => [INIT, fetched({ maxTimestamp })], 1, 2, /maxTimestamp: expected 1, got 2/],
  ["a short marker", (size) => [INIT, fetched({ ...PRODUCER, control: true, records: [{ ...RECORD, value: new Uint8Array(size) }] })], 6, 5, /value: expected 6 bytes, got 5/],
  ["a control record that is a short marker", (type) => [INIT, fetched({ ...PRODUCER, control: true, records: [{ ...RECORD, key: Uint8Array.of(0, 0, 0, type), value: EMPTY }] })], 99, 1, /value: expected 6 bytes, got 0/],
  ["a marker outside its transaction", (transactional) => [INIT, fetched({ ...PRODUCER, control: true, transactional })], true, false, /attributes: expected the transactional bit/],
  ["a transaction of another producer", (transactional) => [produce(0, PRODUCER), fetched({ ...PRODUCER, baseOffset: 1, producerId: 6n, transactional })], false, true, /Compare a producer of \w+-0 in the Produce v\d+ request/],
  ["another aborted producer", (producerId) => [produce(0, PRODUCER), ["Fetch", {}, { responses: [{ topicId, partitions: [{ records: EMPTY, abortedTransactions: [{ producerId }] }] }] }]], 5, 6, /producerId: expected 5, got 6/],
  ["an old offset without a sequence", (producer) => [produce(9), produce(9, producer)], { ...PRODUCER, producerId: 0n }, {}, /Compare the next offset of \w+-0 in/],
  ["a changed sequence", (baseSequence) => [produce(0, PRODUCER), fetched({ ...PRODUCER, baseSequence })], 0, 1, /Compare the sequence at offset 0 of/],
  ["a changed timestamp type", (timestampType) => [produce(0), fetched({ timestampType })], "CreateTime", "LogAppendTime", /Compare the timestamp type at offset 0 of/],
  ["a producer ID that is given twice", (producerId) => [INIT, ["InitProducerId", { transactionalId: null }, { producerId }]], 6, 5, /Compare the ID of the earlier producer 5 in/],
  ["a new ID for a transactional ID", (producerId) => [INIT, ["InitProducerId", { transactionalId: name }, { producerId }]], 5, 6, /Compare the producer ID of kwire-conformance-1 in/],
  ["a changed key", (key) => readBack({ key }), RECORD.key, null, /key: .* got null/],
  ["a changed value", (value) => readBack({ value }), RECORD.value, null, /value: .* got null/],
  ["an added header", (headers) => readBack({ headers }), [], [{ key: "a", value: null }], /headers: expected ""/],
  ["a changed timestamp", (timestamp) => readBack({ timestamp }), 1, 2, /timestampDelta: expected 1, got 2/],
  ["a changed producer epoch", (producerEpoch) => [produce(0, PRODUCER), fetched({ ...PRODUCER, producerEpoch })], 10, 11, /producerEpoch: expected 10, got 11/],
  ["a marker from a past epoch", (producerEpoch) => [produce(0, PRODUCER), fetched({ ...PRODUCER, baseOffset: 1, control: true, producerEpoch })], 10, 9, /producerEpoch: expected at least 10, got 9/],
  ["a negative producer ID", (producerId) => [INIT, ["InitProducerId", { transactionalId: null }, { producerId }]], 0, -1, /^producerId: expected 0 or more/],
  ["a producer that never wrote", (producerId) => [produce(0, PRODUCER), ["DescribeProducers", {}, { topics: [{ name: topicId, partitions: [{ activeProducers: [{ producerId }] }] }] }]], 5, 6, /producerId: expected 5, got 6/],
  ["another producer's transaction", (producerId) => [INIT, transaction({ producerId })], 5, 6, /producerId: expected 5, got 6/],
  ["a transaction from 1970", (transactionStartTimeMs) => [INIT, transaction({ transactionState: "Ongoing", transactionStartTimeMs })], Date.now(), 0, /transactionStartTimeMs: /],
  ["a transaction from over a day ago", (hours) => [INIT, startedIn(hours)], -23.9, -24.1, /transactionStartTimeMs: expected a time within a day of now/],
  ["a transaction from over a day ahead", (hours) => [INIT, startedIn(hours)], 23.9, 24.1, /transactionStartTimeMs: expected a time within a day of now/],

  ["a group that is listed twice", (groupId) => [INIT, ["ListGroups", {}, { groups: [{ groupId: "g" }, { groupId }] }]], "h", "g", /^groups\[1\].groupId: /],
  ["a new member ID at a join", (memberId) => [INIT, joinClassic({ memberId })], "m", "x", /^memberId: expected "m"/],
  ["a member that never joined", (memberId) => [INIT, joinClassic({ members: [{ memberId }] })], "m", "x", /^members\[0\].memberId: expected "m"/],
  ["a new member ID at a heartbeat", (memberId) => [JOIN, heartbeat({ memberId })], null, "x", /^memberId: expected "m"/],
  ["a falling member epoch", (memberEpoch) => [JOIN, heartbeat({ memberEpoch })], 10, 9, /^memberEpoch: expected at least 10, got 9/],
  ["a member without an epoch", (memberEpoch) => [INIT, withRequest(heartbeat({ memberEpoch }), { memberEpoch: 0 })], 1, 0, /^memberEpoch: expected 1 or more/],
  ["no heartbeat interval", (memberEpoch) => [INIT, withRequest(heartbeat({ heartbeatIntervalMs: 0 }), { memberEpoch })], -1, 0, /^heartbeatIntervalMs: expected 1 or more/],
  ["a new member ID in a join that isn't refused", (errorCode) => [INIT, joinClassic({ errorCode, memberId: "x" })], 25, 79, /^memberId: expected "m"/],
  ["an unknown member that isn't static", (groupInstanceId) => [INIT, joinClassic({ members: [{ memberId: "x", groupInstanceId }] })], "i", null, /Compare a member of kwire-conformance-1 in/],
  ["an empty instance ID", (groupInstanceId) => [joinClassic({}), ["LeaveGroup", { groupId: name }, { members: [{ memberId: "m", groupInstanceId }] }]], null, "", /Compare the instance ID of member m of kwire/],
  ["an empty rack", (rackId) => [JOIN, group({ rackId })], null, "", /Compare the rack of member m of kwire/],
  ["another client ID", (clientId) => [JOIN, group({ clientId })], "kwire", "x", /clientId: expected "kwire", got "x"/],
  ["a member without a host", (clientHost) => [JOIN, group({ clientHost })], "/a", "", /clientHost: expected a host/],
  ["another member epoch", (memberEpoch) => [JOIN, group({ memberEpoch })], 2, 1, /memberEpoch: expected 2, got 1/],
  ["a member ahead of its assignment", (assignmentEpoch) => [JOIN, group({}, { assignmentEpoch })], 2, 1, /memberEpoch: expected at most 1, got 2/],
  ["an assignment from the future", (groupEpoch) => [JOIN, group({}, { groupEpoch })], 2, 1, /assignmentEpoch: expected at most 1, got 2/],
  ["a stable group with an old assignment", (groupState) => [JOIN, group({}, { groupEpoch: 3, groupState })], "Assigning", "Stable", /assignmentEpoch: expected 3, got 2/],
  ["a group without an assignor", (assignorName) => [JOIN, group({}, { assignorName })], "range", "", /assignorName: expected a name/],

  ["a controller that is lost", (controllerId) => [cluster({ brokers: [NODE_0], controllerId: 0 }), cluster({ brokers: [NODE_0], controllerId })], 0, -1, /Compare the state of the controller in/],
  ["a wrong epoch in a hint", (leaderEpoch) => [LED_TOPIC, ["Fetch", {}, { responses: [{ topicId, partitions: [{ records: EMPTY, currentLeader: { leaderId: 1, leaderEpoch } }] }] }]], 0, 1, /currentLeader.leaderEpoch: expected at most 0/],
  ["a zero ID", (id) => [create({ topicId }), cluster({ topics: [{ name, topicId: id }] })], topicId, ZERO_UUID, /topicId: /],
  ["a fault in a topic that was asked for", (topics) => twice(withRequest(partition({ isrNodes: [] }), { topics })), null, [{ name }], /isrNodes: /],
  ["more replicas without a reassignment", (replicas) => [create({}), ["AlterPartitionReassignments", { topics: [{ name, partitions: [{ replicas }] }] }, {}], metadata()], [1, 2], null, /replicaNodes: /],
  ["another setting without a change", (resourceName) => [create(settings("1")), ["IncrementalAlterConfigs", { resources: [{ resourceName }] }, {}], describeSetting("2")], name, "b", /value: /],
  ["a record without its append time", (logAppendTimeMs) => [appendAt(logAppendTimeMs), fetched({ ...IDEMPOTENT, timestampType: "LogAppendTime", maxTimestamp: 5 })], 5, 6, /expected 6, got 5.*logAppendTimeMs$/],
  ["the append time of a repeated batch", (timestamp) => [appendAt(5), appendAt(1), fetched({ ...IDEMPOTENT, timestampType: "LogAppendTime", maxTimestamp: timestamp })], 5, 1, /expected 5, got 1/],
  ["a changed producer ID", (producerId) => [produce(0, IDEMPOTENT), fetched({ ...IDEMPOTENT, producerId })], 5n, 6n, /Compare the producer ID at offset 0 of/],
  ["a batch from a future epoch", (partitionLeaderEpoch) => [LED_TOPIC, fetched({ partitionLeaderEpoch })], 0, 1, /partitionLeaderEpoch: /],
  ["another client ID in a classic group", (clientId) => [joinClassic({}), ["DescribeGroups", {}, { groups: [{ groupId: name, members: [{ memberId: "m", clientId, clientHost: "/a" }] }] }]], "kwire", "x", /Compare the client ID of member m of/],
];

test("each relation has its rule and its text", async () => {
  const lines = new Set<string>();
  for (const [, history, , wrong] of BUGS) {
    const { ruleId = "-", isUnreadable, text } = (await findDifference(history(wrong)))!.relation!;
    lines.add(`${ruleId}${isUnreadable ? " (unreadable)" : ""}: ${text}`);
  }
  expect([...lines].sort().join("\n")).toMatchInlineSnapshot(`
    "-: A group with a member has a heartbeat interval and an assignor.
    -: A leader is in sync, each node in sync is a replica, and each replica is a listed broker or offline.
    -: A member keeps the ID with which it joined.
    -: A member's epoch is positive, only rises, and never passes that of its group's assignment.
    -: A throttle time is never negative.
    -: Kafka gives a partition the same leader and leader epoch everywhere, until the leader changes.
    -: Kafka gives a producer the same ID in every response.
    -: Kafka gives a topic the same ID in every response.
    -: Kafka gives each topic its own ID, in every version that has the field.
    -: Kafka gives the same cluster ID in every response.
    -: Kafka gives the start of a transaction in milliseconds since 1970.
    -: Kafka lists each group once.
    -: Kafka names the same brokers, with the same racks, in every response.
    -: Kafka only gives the authorized operations if the request asks for them.
    -: Kafka only starts a fetch session if the request has epoch 0, and keeps its ID.
    -: Kafka reports a member as it joined. An instance ID or a rack that was null stays null.
    -: Kafka reports a new topic as it was created, with its settings.
    -: Kafka reports the host from which a member joined.
    -: Kafka responds about the topics, partitions and groups that the request names.
    -: Kafka returns a record as it was produced. If Produce returned an append time, that is its timestamp.
    -: Until you change it, a topic has the retention.ms that CreateTopics returned.
    assign-offsets: Kafka gives each offset to one record.
    describe-partitions: A partition's leader is one of the brokers that Metadata lists.
    list-aborted: A transaction's batches, its marker and its entry in the aborted list have the producer's ID.
    listener-address: Kafka gives a node the same address in every response. A proxy must rewrite each one.
    listener-address: Kafka lists each broker once, with an address that a client can use.
    marker-value (unreadable): The value of a marker has a version and the coordinator's epoch. sarama fails without them.
    new-producer-id: Each producer gets its own ID.
    records-not-null (unreadable): librdkafka rejects null records, also with an error. Send empty records, as Kafka does here.
    whole-batches: A batch's header describes its records, and no batch ends before the fetch offset.
    write-markers: A marker is transactional, and has at least its producer's epoch."
  `);
});

test.each(BUGS)("%s is a contradiction", async (_bug, history, right, wrong, expected) => {
  expect(await findContradiction(history(right))).toBeUndefined();
  expect(await findContradiction(history(wrong))).toMatch(expected);
});

test.each<[Body, string | undefined]>([
  [{ name: "other" }, "leaves out settings of the new topic"],
  [{ value: null }, "returns the wrong `value`"],
  [{ value: "" }, "returns the wrong `value`"],
  [{ readOnly: true }, "returns the wrong `readOnly`"],
  [{ isSensitive: true }, "returns the wrong `isSensitive`"],
  [{ configSource: -1 }, "returns the wrong `configSource`"],
  [{ configSource: 0 }, "returns the wrong `configSource`"],
  [{ configSource: 5 }, undefined],
  [{ value: "2" }, undefined],
])("if only one response has retention.ms with %j, the blame for CreateTopics is: %s", async (parts, text) => {
  const usual = { name: "retention.ms", value: "1", configSource: 1 };
  const compare = (created: Body, described: Body) =>
    findDifference([create({ configs: [created] }), describeAs(described)[1]]);
  expect(await compare({ ...usual, ...parts }, usual)).toMatchObject({
    culprit: text && { api: "CreateTopics", text },
  });
  expect((await compare(usual, { ...usual, ...parts }))?.culprit).toBeUndefined();
});
