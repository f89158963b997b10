// Relations in made-up histories of two exchanges.
import { expect, test } from "vitest";
import type { Body } from "../../../src/conformance/broker/check.ts";
import { Links } from "../../../src/conformance/broker/links.ts";
import { MessageField } from "../../../src/conformance/broker/relations/field.ts";
import { RunRelations } from "../../../src/conformance/broker/relations/run-relations.ts";
import { requestFrame } from "../../../src/conformance/broker/request-frame.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import type { ApiName } from "../../../src/core/messages/index.ts";
import { encodeFrame } from "../../../src/core/protocol/index.ts";
import { encodeBatch, type NewBatch } from "../../../src/core/records/index.ts";
import { outgoingOf, targetOf } from "../../../src/live/client/index.ts";
import { startScripted } from "../../live/client/brokers.ts";

type Turn = [api: ApiName, request: Body, response: Body];

const name = "kwire-conformance-1";
const catalog = defaultCatalog();

/** Learns from one exchange, and judges another. From then on, the broker responds like `later`, or with no header. */
async function findContradiction(
  earlier: Turn,
  judged: Turn,
  suite = 2,
  later: Turn | null = earlier,
): Promise<string | undefined> {
  const turns = [earlier, judged];
  using broker = await startScripted(({ apiVersion: version, correlationId }) => {
    const turn = turns.shift() ?? later;
    if (!turn) return new Uint8Array(4);
    const [api, , body] = turn;
    return encodeFrame(catalog, {
      api: catalog.api(api),
      direction: "response",
      version,
      header: { correlationId },
      body,
    });
  });
  const links = new Links(targetOf({ to: broker.to, write: true }));
  links.advertised.apiKeys = catalog.apis.map(({ apiKey }) => ({ apiKey, minVersion: 0, maxVersion: 99 }));
  const relations = new RunRelations(links, suite);
  await links.ask(earlier[0], earlier[1]);
  const [api, body] = judged;
  const request = outgoingOf(requestFrame(api, links.versionsOf(api).at(-1)!, links.nextHeader(), body));
  const { frame } = await links.send(links.target.endpoint, [request]);
  const difference = await relations.check(links.target.endpoint, request, frame!);
  links.close();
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
  expect(await findContradiction(metadata(), LEAK, 1)).toBe(
    "brokers[0].port: expected 1, got 2. Compare the port of node 1 in the Metadata v13 response, byte 0x14, brokers[0].port",
  );
});

test("an address is right if the same node's Metadata has it now", async () => {
  expect(await findContradiction(metadata(), LEAK, 1, metadata({ port: 2 }))).toBeUndefined();
});

test("an address isn't judged if Metadata can't be read", async () => {
  expect(await findContradiction(metadata(), LEAK, 1, null)).toBeUndefined();
});

test("a node may have a new address in each response", async () => {
  expect(await findContradiction(metadata(), LEAK, 1, metadata({ port: 3 }))).toBeUndefined();
  expect(await findContradiction(metadata(), metadata({ port: 2 }), 1)).toBeUndefined();
  expect(await findContradiction(metadata(), metadata({ port: 2 }), 2)).toMatch(/port: expected 1, got 2/);
});

test("a leader must be among the brokers of its own response", async () => {
  const listOnlyNode7 = (leaderId: number): Turn => {
    const [api, request, response] = metadata({ leaderId });
    return [api, request, { ...response, brokers: [{ nodeId: 7, host: "c", port: 1 }] }];
  };
  expect(await findContradiction(metadata(), listOnlyNode7(7), 1)).toBeUndefined();
  expect(await findContradiction(metadata(), listOnlyNode7(1), 1)).toMatch(/leaderId: .* got 1/);
});

test("long values that differ in their last element have different texts", () => {
  for (const convert of [String, (text: string) => Buffer.from(text), (text: string) => [...text]]) {
    const texts = ["a", "a", "b"].map((end) => new MessageField(convert("x".repeat(300) + end)).text);
    expect(texts.map((text) => text === texts[0])).toEqual([true, true, false]);
  }
});

test("a leader may move, if it stays there", async () => {
  const moved = metadata({ leaderId: 2, leaderEpoch: 1 });
  expect(await findContradiction(metadata(), moved, 2, moved)).toBeUndefined();
  expect(await findContradiction(metadata(), moved)).toMatch(/leaderId: expected 1, got 2/);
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
const listOffset = (leaderEpoch: number): Turn => [
  "ListOffsets",
  {},
  { topics: [{ name, partitions: [{ leaderEpoch }] }] },
];
/** The broker is consistent, so only the value itself can be wrong. */
const twice = (turn: Turn): [Turn, Turn] => [turn, turn];

const PRODUCER = { producerId: 5n, producerEpoch: 10, baseSequence: 0, transactional: true };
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
const readBack = (record: Body): [Turn, Turn] => [produce(0), fetched({ records: [{ ...RECORD, ...record }] })];

// biome-ignore format: a bug is a line
test.each<[bug: string, history: (value: Body[string]) => [Turn, Turn], right: unknown, wrong: unknown, failure: RegExp]>([
  ["a leaked endpoint", (port) => [metadata(), ["Fetch", {}, { nodeEndpoints: [{ nodeId: 1, host: "a", port }] }]], 1, 2, /^nodeEndpoints\[0\].port: /],
  ["a negative node ID", (nodeId) => twice(node({ nodeId })), 0, -1, /nodeId: expected 0 or more/],
  ["an empty host", (host) => twice(node({ host })), "a", "", /host: expected a host/],
  ["a wildcard host", (host) => twice(node({ host })), "a", "0.0.0.0", /host: expected a host/],
  ["port 0", (port) => twice(node({ port })), 1, 0, /port: expected 1 to 65535/],
  ["a port above 16 bits", (port) => twice(node({ port })), 65535, 65536, /port: expected 1 to 65535/],
  ["a second rack", (rack) => [node({ rack: "a" }), node({ rack })], "a", "b", /rack: expected "a", got "b"/],
  ["a cluster without brokers", (count) => twice(cluster({ brokers: BROKERS.slice(0, count) })), 1, 0, /at least 1 broker/],
  ["a missing broker", (count) => [metadata(), cluster({ brokers: BROKERS.slice(0, count) })], 2, 1, /^brokers: expected 2, got 1/],
  ["a missing controller", (controllerId) => [cluster({ controllerId: 1 }), cluster({ controllerId })], 2, -1, /^controllerId: expected "known"/],
  ["another endpoint type", (endpointType) => [cluster({ ...node({ port: 2 })[2], clusterId: "" }), ["DescribeCluster", {}, { ...LEAK[2], endpointType }]], 1, 2, /^endpointType: expected 1, got 2/],

  ["one ID for two topics", (id) => [cluster({ topics: [{ name: "b", topicId }] }), cluster({ topics: [{ name, topicId: id }] })], OTHER_ID, topicId, /name: .* the name of topic/],
  ["an unknown leader", (leaderId) => [cluster({}), ["DescribeTopicPartitions", { topics: [{ name }] }, ledTopic({ leaderId, eligibleLeaderReplicas: [], lastKnownElr: [] })]], 2, 3, /leaderId: expected 1 or 2, got 3/],
  ["a replica that is listed twice", (id) => twice(partition({ isrNodes: [1, id] })), 2, 1, /isrNodes\[1\]: expected another value/],
  ["a node in sync that is no replica", (id) => twice(partition({ isrNodes: [1, id] })), 2, 3, /isrNodes\[1\]: expected one of replicaNodes/],
  ["an offline leader", (id) => twice(partition({ offlineReplicas: [id] })), 2, 1, /offlineReplicas: expected a list without the leader/],
  ["a past leader epoch", (epoch) => [metadata({ leaderEpoch: 10 }), listOffset(epoch)], 10, 9, /expected at least 10, got 9/],
  ["a future leader epoch", (epoch) => [metadata({ leaderEpoch: 9 }), listOffset(epoch)], 9, 10, /expected at most 9, got 10/],
  ["more replicas than were created", (replicationFactor) => [create({ replicationFactor }), metadata()], 2, 1, /replicaNodes: expected 1, got 2/],
  ["another replication factor", (replicationFactor) => [INIT, create({ replicationFactor })], 1, 2, /replicationFactor: expected 1, got 2/],
  ["another number of partitions", (numPartitions) => [INIT, create({ numPartitions })], 1, 2, /numPartitions: expected 1, got 2/],
  ["null settings", (configs) => [INIT, create({ configs })], [], null, /configs: expected a list, got null/],
  ["a setting that is listed twice", (second) => [INIT, create({ configs: [{ name: "a" }, { name: second }] })], "b", "a", /configs\[1\].name: /],
  ["another setting than was created", (value) => [create(settings("1")), describeSetting(value)], "1", "2", /value: expected "1", got "2"/],
  ["a setting that wasn't created", (setting) => [create(settings("1", setting)), describeSetting("1")], "retention.ms", "a", /name: expected "a"/],

  ["an offset that is given twice", (offset) => [produce(9), produce(offset)], 10, 9, /baseOffset: expected at least 10, got 9/],
  ["a batch before the fetch offset", (baseOffset) => [INIT, fetched({ baseOffset }, 10)], 10, 9, /lastOffsetDelta: expected at least 10, got 9/],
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

  ["a group that is listed twice", (groupId) => [INIT, ["ListGroups", {}, { groups: [{ groupId: "g" }, { groupId }] }]], "h", "g", /^groups\[1\].groupId: /],
  ["a new member ID at a join", (memberId) => [INIT, joinClassic({ memberId })], "m", "x", /^memberId: expected "m"/],
  ["a member that never joined", (memberId) => [INIT, joinClassic({ members: [{ memberId }] })], "m", "x", /^members\[0\].memberId: expected "m"/],
  ["a new member ID at a heartbeat", (memberId) => [JOIN, heartbeat({ memberId })], null, "x", /^memberId: expected "m"/],
  ["a falling member epoch", (memberEpoch) => [JOIN, heartbeat({ memberEpoch })], 10, 9, /^memberEpoch: expected at least 10, got 9/],
  ["another client ID", (clientId) => [JOIN, group({ clientId })], "kwire", "x", /clientId: expected "kwire", got "x"/],
  ["a member without a host", (clientHost) => [JOIN, group({ clientHost })], "/a", "", /clientHost: expected a host/],
  ["another member epoch", (memberEpoch) => [JOIN, group({ memberEpoch })], 2, 1, /memberEpoch: expected 2, got 1/],
  ["a member ahead of its assignment", (assignmentEpoch) => [JOIN, group({}, { assignmentEpoch })], 2, 1, /memberEpoch: expected at most 1, got 2/],
  ["an assignment from the future", (groupEpoch) => [JOIN, group({}, { groupEpoch })], 2, 1, /assignmentEpoch: expected at most 1, got 2/],
  ["a stable group with an old assignment", (groupState) => [JOIN, group({}, { groupEpoch: 3, groupState })], "Assigning", "Stable", /assignmentEpoch: expected 3, got 2/],
  ["a group without an assignor", (assignorName) => [JOIN, group({}, { assignorName })], "range", "", /assignorName: expected a name/],
])("%s is a contradiction", async (_bug, history, right, wrong, expected) => {
  expect(await findContradiction(...history(right))).toBeUndefined();
  expect(await findContradiction(...history(wrong))).toMatch(expected);
});
