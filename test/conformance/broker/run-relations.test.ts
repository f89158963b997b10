// Relations of APIs that the scripted cluster lacks, and of a cluster that changes.
import { expect, test } from "vitest";
import { Links } from "../../../src/conformance/broker/links.ts";
import { MessageField } from "../../../src/conformance/broker/relations/field.ts";
import { RunRelations } from "../../../src/conformance/broker/relations/run-relations.ts";
import { requestFrame } from "../../../src/conformance/broker/request-frame.ts";
import type { Body } from "../../../src/conformance/broker/scenario.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import type { ApiName } from "../../../src/core/messages/index.ts";
import { encodeFrame } from "../../../src/core/protocol/index.ts";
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
function group(member: Body, groupEpoch = 2): Turn {
  const members = [{ memberId: "m", memberEpoch: 2, clientId: "kwire", clientHost: "/a", ...member }];
  return ["ConsumerGroupDescribe", {}, { groups: [{ groupId: name, groupEpoch, assignmentEpoch: 2, members }] }];
}

// biome-ignore format: a bug is a line
test.each<[string, Turn, Turn, RegExp]>([
  ["a leaked endpoint", metadata(), ["Fetch", {}, { nodeEndpoints: [{ nodeId: 1, host: "a", port: 2 }] }], /^nodeEndpoints\[0\].port: /],
  ["more replicas than were created", create({}), metadata(), /replicaNodes: expected 1, got 2/],
  ["another replication factor", INIT, create({ replicationFactor: 2 }), /replicationFactor: expected 1, got 2/],
  ["another setting than was created", create({ configs: [{ name: "retention.ms", value: "1" }] }), ["DescribeConfigs", {}, { results: [{ resourceName: name, configs: [{ name: "retention.ms", value: "2" }] }] }], /value: expected "1", got "2"/],
  ["a group that is listed twice", INIT, ["ListGroups", {}, { groups: [{ groupId: "g" }, { groupId: "g" }] }], /^groups\[1\].groupId: /],
  ["null settings", INIT, create({ configs: null }), /configs: expected a list, got null/],
  ["another producer's transaction", INIT, transaction({ producerId: 6n }), /producerId: expected 5, got 6/],
  ["a transaction from 1970", INIT, transaction({ transactionState: "Ongoing" }), /transactionStartTimeMs: /],
  ["another client ID", JOIN, group({ clientId: "x" }), /clientId: expected "kwire", got "x"/],
  ["another member epoch", JOIN, group({ memberEpoch: 1 }), /memberEpoch: expected 2, got 1/],
  ["an assignment from the future", JOIN, group({}, 1), /assignmentEpoch: expected at most 1, got 2/],
])("%s is a contradiction", async (_bug, earlier, judged, expected) => {
  expect(await findContradiction(earlier, judged)).toMatch(expected);
});
