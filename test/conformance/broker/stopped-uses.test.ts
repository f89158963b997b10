// When a use stops, and which request gets the blame. The time is virtual.
import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, test, vi } from "vitest";
import { Links } from "../../../src/conformance/broker/connections/links.ts";
import type { Body } from "../../../src/conformance/broker/model/check.ts";
import { type PlayedUses, playUses } from "../../../src/conformance/broker/uses/play-uses.ts";
import { USE_CHECKS } from "../../../src/conformance/broker/uses/uses.ts";
import { type ApiName, errorCodes } from "../../../src/core/messages/index.ts";
import { BATCH, encodeBatch } from "../../../src/core/records/index.ts";
import { ChannelError, targetOf } from "../../../src/live/client/index.ts";
import { ADDRESS, MadeUpBroker, type MadeUpReply, type MadeUpRequest, withoutWaiting } from "./made-up-broker.ts";

const APIS =
  "Metadata CreateTopics Produce:3-9 Fetch:4-12 ListOffsets FindCoordinator:0-3 JoinGroup SyncGroup Heartbeat LeaveGroup OffsetFetch:1-7 OffsetCommit:2-8";

type Fault = (broker: MadeUpBroker) => void;

/** Starts a broker with one log and one member, which is enough for one use. */
function startBroker(): MadeUpBroker {
  const broker = new MadeUpBroker(APIS);
  const batches: Buffer[] = [];
  let logEnd = 0n;
  const describePartition =
    (fields: Body) =>
    ({ body }: MadeUpRequest) => ({ topics: [{ name: body.topics[0].name, partitions: [fields] }] });
  broker.replies = {
    Produce: ({ body }) => {
      const [{ name, partitionData }] = body.topicData;
      const batch = Buffer.from(partitionData[0].records);
      batch.writeBigInt64BE(logEnd);
      logEnd += BigInt(batch.readInt32BE(BATCH.lastOffsetDelta.at) + 1);
      batches.push(batch);
      return { responses: [{ name, partitionResponses: [{ index: 0 }] }] };
    },
    Fetch: ({ body }) => ({
      responses: [
        { topic: body.topics[0].topic, partitions: [{ logStartOffset: 0n, records: Buffer.concat(batches) }] },
      ],
    }),
    JoinGroup: ({ body }) => {
      const [{ name, metadata }] = body.protocols;
      return {
        generationId: 1,
        protocolName: name,
        leader: "a",
        memberId: "a",
        members: [{ memberId: "a", metadata }],
      };
    },
    SyncGroup: ({ body }) => ({ assignment: body.assignments[0].assignment }),
    ListOffsets: describePartition({ offset: 0n }),
    OffsetFetch: describePartition({ committedOffset: -1n }),
    OffsetCommit: describePartition({}),
  };
  // A silence takes as long as the client waits.
  const open = vi.mocked(Links.prototype.open);
  const openAtOnce = open.getMockImplementation()!;
  open.mockImplementation(async (...args) => {
    const channel = await openAtOnce(...args);
    const { read } = channel;
    channel.read = (timeoutMs) =>
      read().catch(async (error) => {
        if (error instanceof ChannelError && error.kind === "silent") await sleep(timeoutMs);
        throw error;
      });
    return channel;
  });
  return broker;
}

/** `change` edits the usual response, or returns another one. */
function edit(api: ApiName, change: (usual: Body, request: MadeUpRequest, count: number) => MadeUpReply): Fault {
  return ({ replies }) => {
    const reply = replies[api];
    replies[api] = (request, count) => {
      const usual = (reply?.(request, count) ?? {}) as Body;
      return change(usual, request, count) ?? usual;
    };
  };
}

const respond = (api: ApiName, reply: MadeUpReply): Fault => edit(api, () => reply);
const setInPartition = (api: ApiName, fields: Body): Fault =>
  edit(api, ({ topics, responses = topics }) => void Object.assign(responses[0].partitions[0], fields));

function play(use: string, ...faults: Fault[]): Promise<PlayedUses> {
  const broker = startBroker();
  for (const fault of faults) fault(broker);
  return withoutWaiting(async () => {
    const links = new Links(targetOf({ to: ADDRESS, write: true }));
    await links.start();
    const checks = USE_CHECKS.filter(({ id }) => id === `uses/${use}`);
    return playUses({ links }, checks, { prefix: "t", allTraces: [] });
  });
}

/** Returns the result, with the API and the symptom that are to blame. */
async function judge(...args: Parameters<typeof play>): Promise<string> {
  const { result, api, obstacle } = (await play(...args)).results[0]!;
  return [result, ...(obstacle ? [api, ...Object.values(obstacle.symptom)] : [])].join(" ");
}

const busy: Fault = () => vi.mocked(Links.prototype.deathOf).mockImplementation(() => sleep(8000));
const noRecords = setInPartition("Fetch", { records: new Uint8Array() });
const committedZero = setInPartition("OffsetFetch", { committedOffset: 0n });
const readReplica = (nodeId: number): Fault => setInPartition("Fetch", { preferredReadReplica: nodeId });
const wrongCrc = edit("Fetch", ({ responses }) => {
  responses[0].partitions[0].records[BATCH.crc.at] ^= 1;
  return undefined;
});
const rebalances = respond("Heartbeat", { errorCode: errorCodes.REBALANCE_IN_PROGRESS });
const forgetsMembers: Fault = (broker) => {
  edit("JoinGroup", (_, { body }) =>
    body.memberId ? undefined : { errorCode: errorCodes.MEMBER_ID_REQUIRED, memberId: "a" },
  )(broker);
  respond("Heartbeat", { errorCode: errorCodes.UNKNOWN_MEMBER_ID })(broker);
};
const noLeader: Fault = (broker) => {
  edit("JoinGroup", (usual) => ({ ...usual, leader: "" }))(broker);
  broker.replies.SyncGroup = () => ({});
};
const otherValues = setInPartition("Fetch", {
  records: encodeBatch({ records: [{ key: null, value: Buffer.from("other"), timestamp: 1 }] }),
});
const refusedCommit = setInPartition("OffsetCommit", { errorCode: errorCodes.INVALID_COMMIT_OFFSET_SIZE });
const withSpareByte = (bytes: Uint8Array): Buffer => Buffer.concat([bytes, new Uint8Array(1)]);
// No error, then Produce v3 to v9, and Metadata v0 to v12.
const SHORT_VERSIONS = Buffer.from("0000 00000002 000000030009 00030000000c".replaceAll(" ", ""), "hex");
const shortVersions = (bytes: Buffer): Fault =>
  edit("ApiVersions", (_, { version }) => (version === 2 ? bytes : undefined));

// biome-ignore format: a table
test.each<[string, string, Fault, string]>([
  ["java/read-in-group", "no records", noRecords, "Fetch value records"],
  ["franz-go/read-in-group", "a read replica", readReplica(1), "Fetch value preferredReadReplica"],
  ["kafkajs/read-in-group", "an unknown read replica", readReplica(0), "Fetch value preferredReadReplica"],
  ["java/read-in-group", "a wrong CRC", wrongCrc, "Fetch unreadable content"],
  ["kafkajs/read-in-group", "an unknown coordinator", respond("FindCoordinator", { nodeId: 0 }), "FindCoordinator value nodeId"],
  ["java/read-in-group", "a coordinator without a port", respond("FindCoordinator", { port: 0 }), "FindCoordinator value port"],
  ["java/read-in-group", "endless rebalances", rebalances, "Heartbeat error REBALANCE_IN_PROGRESS"],
  ["java/read-in-group", "a forgotten member", forgetsMembers, "Heartbeat error UNKNOWN_MEMBER_ID"],
  ["java/read-in-group", "endless handshakes", respond("JoinGroup", { errorCode: errorCodes.MEMBER_ID_REQUIRED, memberId: "a" }), "JoinGroup error MEMBER_ID_REQUIRED"],
  ["java/read-in-group", "no leader", noLeader, "JoinGroup value leader"],
  ["java/read-in-group", "other values", otherValues, "Fetch value value"],
  ["java/read-in-group", "an empty assignment", respond("SyncGroup", {}), "SyncGroup value assignment"],
  ["java/read-in-group", "a truncated assignment", respond("SyncGroup", { assignment: new Uint8Array(3) }), "SyncGroup value assignment"],
  ["java/read-in-group", "an empty subscription", edit("JoinGroup", (usual) => ({ ...usual, members: [{ memberId: "a" }] })), "JoinGroup value metadata"],
  ["java/topics", "a topic that is never listed", edit("CreateTopics", (_, { body }) => ({ topics: [{ name: body.topics[0].name }] })), "Metadata value topics"],
  ["java/read-in-group", "a made-up commit", setInPartition("OffsetFetch", { committedOffset: 1n }), "OffsetFetch value committedOffset"],
  ["java/read-in-group", "no valid generation", setInPartition("OffsetCommit", { errorCode: 22 }), "OffsetCommit error ILLEGAL_GENERATION"],
  ["kafkajs/read-in-group", "no response to JoinGroup", respond("JoinGroup", "silent"), "JoinGroup silent"],
  ["java/write", "no result", respond("Produce", {}), "Produce value partitionResponses"],
  ["librdkafka/write", "a truncated response", respond("Produce", new Uint8Array([0, 1, 0])), "Produce unreadable layout"],
  ["librdkafka/write", "too high a count", respond("Produce", new Uint8Array([0, 99, 0])), "Produce unreadable layout"],
  ["franz-go/write", "no last tags", respond("Produce", new Uint8Array([0, 1, 0, 0, 0, 0])), "Produce unreadable layout"],
  ["kafkajs/write", "a part of the throttle", shortVersions(withSpareByte(SHORT_VERSIONS)), "ApiVersions unreadable layout"],
])("%s stops with %s", async (use, _what, fault, blamed) => {
  expect(await judge(use, fault)).toBe(`fail ${blamed}`);
});

// biome-ignore format: a table
describe.each<[string, string, Fault]>([
  ["java", "offset 0 without a commit", committedZero],
  ["franz-go", "a wrong address of its coordinator", respond("FindCoordinator", { port: 0 })],
  ["java", "a rewritten subscription", edit("JoinGroup", (usual) => ({ ...usual, members: [{ memberId: "a", metadata: withSpareByte(usual.members[0].metadata) }] }))],
  ["java", "a rewritten assignment", edit("SyncGroup", ({ assignment }) => ({ assignment: withSpareByte(assignment) }))],
  ["java", "a batch that is written twice", edit("Produce", (_, _request, count) => (count === 1 ? "closed" : undefined))],
])("%s with %s", (client, _what, fault) => {
  const use = `${client}/read-in-group`;

  test("reads and commits", async () => {
    expect(await judge(use, fault)).toBe("pass");
  });

  test("shows a later fault", async () => {
    expect(await judge(use, fault, refusedCommit)).toBe("fail OffsetCommit error INVALID_COMMIT_OFFSET_SIZE");
  });
});

// biome-ignore format: a table
test.each<[string, string, string, Fault[]]>([
  ["java/read-in-group", "an unknown read replica", "pass", [readReplica(0)]],
  ["kafkajs/read-in-group", "a read replica", "pass", [readReplica(1)]],
  ["franz-go/read-in-group", "a redirection", "note Fetch value preferredReadReplica", [readReplica(1), noRecords]],
  ["librdkafka/read-in-group", "an unknown coordinator", "pass", [respond("FindCoordinator", { nodeId: 0 })]],
  ["kafkajs/read-in-group", "a wrong CRC", "note Fetch unreadable content", [wrongCrc]],
  ["java/read-in-group", "a truncated heartbeat", "note Heartbeat unreadable layout", [respond("Heartbeat", new Uint8Array(2))]],
  ["java/read-in-group", "a commit without a result", "pass", [respond("OffsetCommit", {})]],
  ["java/read-in-group", "another partition's commit", "note OffsetCommit value partitions", [setInPartition("OffsetCommit", { partitionIndex: 1 })]],
  ["kafkajs/write", "another partition's result", "note Produce value partitionResponses", [edit("Produce", ({ responses }) => void Object.assign(responses[0].partitionResponses[0], { index: 1 }))]],
  ["kafkajs/write", "no result", "pass", [respond("Produce", {})]],
  ["librdkafka/write", "a null list", "note Produce unreadable layout", [respond("Produce", new Uint8Array(7))]],
  ["librdkafka/write", "no last tags", "note Produce unreadable layout", [respond("Produce", new Uint8Array([0, 1, 0, 0, 0, 0]))]],
  ["kafkajs/write", "no throttle in ApiVersions", "pass", [shortVersions(SHORT_VERSIONS)]],
  ["franz-go/idempotent-write", "no producer IDs", "note InitProducerId missing-api", []],
  ["java/idempotent-write", "no producer IDs", "fail InitProducerId missing-api", []],
  ["kafkajs/read-in-group", "a broker without a host", "fail Metadata value host", [edit("Metadata", (usual) => ({ ...usual, brokers: [{ nodeId: 1, host: "", port: 1 }] }))]],
  ["java/write", "a long throttle", "note Produce value throttleTimeMs", [respond("Produce", { throttleTimeMs: 30_001 })]],
  ["java/write", "an error for members in ApiVersions", "fail ApiVersions error UNKNOWN_MEMBER_ID", [edit("ApiVersions", (_, { version }) => ({ errorCode: version === 5 ? 25 : 0 }))]],
  ["java/read-in-group", "a cluster ID on only one node", "pass", [edit("Metadata", (_, { nodeId }) => ({ clusterId: nodeId === 1 ? "one" : null })), respond("FindCoordinator", { port: 2 })]],
  ["java/write", "no response", "fail Produce silent", [respond("Produce", "silent")]],
])("%s with %s is: %s", async (use, _what, result, faults) => {
  expect(await judge(use, ...faults)).toBe(result);
});

test.each<[string, Fault]>([
  ["a lack of records", noRecords],
  ["a silence", respond("Fetch", "silent")],
  ["a series of rebalances", rebalances],
])("if each round trip takes seconds, %s blames nothing", async (_what, fault) => {
  expect(await judge("java/read-in-group", fault, busy)).toBe("note");
});

test("a crash casts doubt on a closed connection, but not on an error that the broker has sent", async () => {
  const dead: Fault = (broker) => Object.assign(broker, { isDead: true });
  expect(await judge("java/write", dead, respond("Produce", "closed"))).toBe("note Produce crash Produce v9");
  expect(await judge("java/read-in-group", dead, refusedCommit)).toMatch(/^fail/);
});

describe("the preparation", () => {
  // The made-up broker creates the topics that the request still has.
  const refuseTopics = (errorCode: number, fromVersion = 0): Fault =>
    edit("CreateTopics", (_, { version, body }) =>
      version >= fromVersion ? { topics: [{ name: body.topics.pop().name, errorCode }] } : undefined,
    );
  const secondNodeControls: Fault = (broker) => {
    broker.nodeIds = [1, 2];
    broker.replies.Metadata = () => ({ controllerId: 2 });
    broker.replies.CreateTopics = ({ nodeId }) => (nodeId === 2 ? undefined : "closed");
  };
  const autoCreates: Fault = (broker) => {
    broker.replies.Metadata = ({ body }) => {
      if (body.allowAutoTopicCreation) for (const { name } of body.topics) broker.topics.add(name);
      return undefined;
    };
  };

  // biome-ignore format: a table
  test.each<[string, string, string, Fault[]]>([
    ["java/write", "only old versions create topics", "pass", [refuseTopics(errorCodes.TOPIC_ALREADY_EXISTS, 5)]],
    ["franz-go/write", "only Metadata creates topics", "pass", [refuseTopics(-1), autoCreates]],
    ["java/write", "only the controller creates topics", "pass", [secondNodeControls]],
    ["java/write", "CreateTopics hangs", "pass", [respond("CreateTopics", "silent"), autoCreates]],
    ["java/write", "Produce misses an auto-created topic", "fail Produce error UNKNOWN_TOPIC_OR_PARTITION", [refuseTopics(-1), autoCreates, edit("Produce", ({ responses }) => void Object.assign(responses[0].partitionResponses[0], { errorCode: 3 }))]],
    ["java/write", "nothing creates topics", "fail CreateTopics error UNKNOWN_SERVER_ERROR", [refuseTopics(-1)]],
    ["java/write", "a policy forbids the topic", "note CreateTopics error POLICY_VIOLATION", [refuseTopics(errorCodes.POLICY_VIOLATION)]],
    ["java/write", "a permission is missing", "skipped", [refuseTopics(errorCodes.TOPIC_AUTHORIZATION_FAILED), autoCreates]],
    ["java/two-members", "the topic gets one partition", "fail Metadata value partitions", []],
    ["java/read-in-group", "only old versions write", "pass", [edit("Produce", (_, { version }) => (version > 7 ? "silent" : undefined))]],
    ["java/read-in-group", "nothing writes", "fail Produce silent", [respond("Produce", "silent")]],
  ])("of %s, if %s, ends in: %s", async (use, _what, result, faults) => {
    expect(await judge(use, ...faults)).toBe(result);
  });

  test.each([
    ["kafkajs", [1], [3, 1]],
    ["kafkajs", [1, 2, 3, 4], [3, 3]],
    ["librdkafka", [1], [4, 1]],
    ["librdkafka", [1, 2], [4, -1]],
  ])("of %s on the nodes %j has the version and the replicas %j", async (client, nodeIds, expected) => {
    const { answered } = await play(`${client}/write`, (broker) => Object.assign(broker, { nodeIds }));
    const { version, body } = answered.find(({ api }) => api.name === "CreateTopics")!;
    expect([version, (body as Body).topics[0].replicationFactor]).toEqual(expected);
  });
});

describe("two members on an auto-created topic", () => {
  const ofTwo =
    (generationOfSecond: number): Fault =>
    (broker) => {
      broker.topics.add("t-java-two-members");
      respond("CreateTopics", "closed")(broker);
      edit("JoinGroup", (usual, _, count) =>
        count > 1 ? { ...usual, memberId: "b", members: [], generationId: generationOfSecond } : undefined,
      )(broker);
      // Java stops at an assignment of no bytes, so the follower gets one without topics.
      broker.replies.SyncGroup = ({ body }) => ({ assignment: body.assignments[0]?.assignment ?? new Uint8Array(10) });
    };

  test("blame CreateTopics for its single partition", async () => {
    expect(await judge("java/two-members", ofTwo(1))).toBe("fail CreateTopics closed");
  });

  test("blame Heartbeat if they stay in different generations", async () => {
    expect(await judge("java/two-members", ofTwo(2))).toBe("fail Heartbeat value errorCode");
  });
});

test("a client ignores other topics in Metadata", async () => {
  const own = { name: "t-librdkafka-write", partitions: [{ leaderId: 1, replicaNodes: [1], isrNodes: [1] }] };
  expect(await judge("librdkafka/write", respond("Metadata", { topics: [{ name: "", errorCode: 17 }, own] }))).toBe(
    "pass",
  );
});

test("a use without records blames its last Fetch, and keeps one request of each kind", async () => {
  const { results, answered } = await play("kafkajs/read-in-group", noRecords);
  const { request, obstacle } = results[0]!;
  const exchange = obstacle!.exchange!;
  const { correlationId } = request!.header;
  expect(correlationId).toBeGreaterThan(1);
  expect(Buffer.from(exchange.request).readInt32BE(8)).toBe(correlationId);
  expect(Buffer.from(exchange.response!).readInt32BE(4)).toBe(correlationId);
  expect(answered.filter(({ api }) => api.name === "Fetch")).toHaveLength(1);
});

test("an address of another cluster blames the response that has it", async () => {
  const twoClusters = edit("Metadata", (_, { nodeId }) => ({ clusterId: `${nodeId}` }));
  expect(await judge("java/read-in-group", twoClusters, respond("FindCoordinator", { port: 2 }))).toBe(
    "fail FindCoordinator unreachable",
  );
});

test("negative versions aren't shown as a range", async () => {
  const { results } = await play(
    "java/write",
    respond("ApiVersions", { apiKeys: [{ apiKey: 3, minVersion: -1, maxVersion: -1 }] }),
  );
  expect(results[0]!.reason).toBe("the broker advertises Metadata without a valid version");
});
