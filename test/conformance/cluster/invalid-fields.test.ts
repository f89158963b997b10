// `comparison.test.ts` compares the error codes with Kafka's. These tests are about the rule and the fact that a client is told.
import { expect } from "vitest";
import { errorCodes } from "../../../src/core/messages/index.ts";
import { type DirectClient, testCluster } from "./direct-client.ts";

const JOIN = { protocols: [{ name: "range" }] };
const BEAT = { memberId: "m", rebalanceTimeoutMs: 1000, subscribedTopicNames: ["a"], topicPartitions: [] };
const MAX = 2 ** 31 - 1;
const fetchUpTo = (partitionMaxBytes: number) => ({ topics: [{ topic: "a", partitions: [{ partitionMaxBytes }] }] });

function describeRefusal({ lastCall: { refusedField } }: DirectClient): string | undefined {
  return refusedField && `${refusedField.ruleId}: ${refusedField.fact}`;
}

// Each row has a valid request, a change that makes it invalid, and the reason.
for (const [api, version, valid, change, reason] of [
  [
    "FindCoordinator",
    3,
    { keyType: 1 },
    { keyType: 2 },
    "coordinator-key-type: `keyType` is 2, which isn't from 0 to 1",
  ],
  ["Fetch", 12, { replicaId: -1 }, { replicaId: 0 }, "consumer-replica-id: `replicaId` is 0 instead of -1"],
  ["Fetch", 15, {}, { replicaState: { replicaId: 1 } }, "consumer-replica-id: `replicaId` is 1 instead of -1"],
  ["Fetch", 12, { maxBytes: MAX }, { maxBytes: -1 }, `fetch-sizes: \`maxBytes\` is -1, which isn't from 0 to ${MAX}`],
  ["Fetch", 12, fetchUpTo(0), fetchUpTo(-1), `fetch-sizes: \`partitionMaxBytes\` is -1, which isn't from 0 to ${MAX}`],
  [
    "Metadata",
    12,
    { topics: [{ name: "a" }] },
    { topics: [{ name: "a" }, { name: null }] },
    "names-or-ids: a topic's `name` is null, and its `topicId` is zero",
  ],
  ["JoinGroup", 3, JOIN, { protocolType: "" }, "name-group-protocol: `protocolType` is empty"],
  [
    "SyncGroup",
    5,
    { memberId: "m", generationId: 1, protocolName: "range" },
    { protocolType: null },
    "repeat-group-protocol: `protocolType` is null",
  ],
  [
    "SyncGroup",
    5,
    { memberId: "m", generationId: 1, protocolName: "range" },
    { protocolName: null },
    "repeat-group-protocol: `protocolName` is null",
  ],
  ["Heartbeat", 4, {}, { groupId: "" }, "group-id-required: `groupId` is empty"],
  ["ConsumerGroupHeartbeat", 1, BEAT, { groupId: " " }, "group-id-required: `groupId` is empty"],
  [
    "ConsumerGroupHeartbeat",
    1,
    { ...BEAT, instanceId: "i" },
    { instanceId: " " },
    "null-instance-and-rack: `instanceId` is empty",
  ],
  ["ConsumerGroupHeartbeat", 1, { ...BEAT, rackId: "r" }, { rackId: " " }, "null-instance-and-rack: `rackId` is empty"],
  [
    "ConsumerGroupHeartbeat",
    1,
    { ...BEAT, serverAssignor: "range" },
    { serverAssignor: "" },
    "server-assignor: `serverAssignor` is empty",
  ],
  ["ConsumerGroupHeartbeat", 0, { ...BEAT, memberId: "" }, { memberEpoch: 1 }, "member-identity: `memberId` is empty"],
  ["ConsumerGroupHeartbeat", 0, { ...BEAT, memberId: "" }, { memberEpoch: -1 }, "member-identity: `memberId` is empty"],
  [
    "ConsumerGroupHeartbeat",
    1,
    { memberId: "m", memberEpoch: -2, instanceId: "i" },
    { memberEpoch: -3 },
    "leave-by-heartbeat: `memberEpoch` is -3",
  ],
  ["InitProducerId", 4, {}, { producerId: 5n }, "producer-id-with-epoch: `producerId` is 5, but `producerEpoch` is -1"],
  [
    "InitProducerId",
    4,
    {},
    { producerEpoch: 0 },
    "producer-id-with-epoch: `producerId` is -1, but `producerEpoch` is 0",
  ],
  [
    "InitProducerId",
    4,
    { transactionalId: null },
    { transactionalId: "" },
    "transactional-id-not-empty: `transactionalId` is empty",
  ],
  [
    "AddPartitionsToTxn",
    3,
    { v3AndBelowTransactionalId: "t" },
    { v3AndBelowTransactionalId: "" },
    "transactional-id-not-empty: `v3AndBelowTransactionalId` is empty",
  ],
  ["EndTxn", 3, {}, { transactionalId: "" }, "transactional-id-not-empty: `transactionalId` is empty"],
] as const)
  testCluster(`${api} v${version} is refused with ${reason}`, async (client) => {
    await client.askCoordinator(api, version, valid);
    expect(describeRefusal(client)).toBeUndefined();
    await client.askCoordinator(api, version, { ...valid, ...change });
    expect(describeRefusal(client)).toBe(reason);
  });

async function joinAndSync(client: DirectClient) {
  const { memberId, generationId } = await client.askCoordinator("JoinGroup", 3, JOIN);
  await client.askCoordinator("SyncGroup", 3, { memberId, generationId });
  return { memberId, generationId };
}

testCluster(
  "a blank generation is only a flaw once the member has joined, and while no rebalance is under way",
  async (client, cluster) => {
    const beatWithoutGeneration = async (memberId: string | undefined) => {
      await client.askCoordinator("Heartbeat", 3, { memberId, generationId: 0 });
      return describeRefusal(client);
    };
    expect(await beatWithoutGeneration("m")).toBeUndefined();
    const { memberId } = await joinAndSync(client);
    expect(await beatWithoutGeneration(memberId)).toBe(
      "member-identity: `generationId` is 0, which the coordinator never gives to a member",
    );
    await client.commit(10n, { memberId: "", generationIdOrMemberEpoch: 1 });
    expect(describeRefusal(client)).toBe("member-identity: `memberId` is empty, and `generationIdOrMemberEpoch` is 1");
    cluster.getGroup("g").startRebalance();
    expect(await beatWithoutGeneration(memberId)).toBeUndefined();
  },
);

testCluster("a member that got its ID without an instance ID can't join with one", async (client) => {
  const { memberId } = await client.askCoordinator("JoinGroup", 5, JOIN);
  await client.askCoordinator("JoinGroup", 5, { ...JOIN, memberId, groupInstanceId: "i" });
  expect(describeRefusal(client)).toBe(
    "member-identity: `groupInstanceId` is set, but it was null when the member got its ID",
  );
});

testCluster("a join that repeats the last one before SyncGroup starts no new generation", async (client) => {
  const { memberId } = await client.askCoordinator("JoinGroup", 3, JOIN);
  const joinWith = async (fields: object) =>
    (await client.askCoordinator("JoinGroup", 3, { ...fields, memberId })).generationId;
  expect([await joinWith(JOIN), await joinWith({ protocols: [{ name: "range" }, { name: "sticky" }] })]).toEqual([
    1, 2,
  ]);
});

testCluster("a member that leaves raises the group's epoch, and can't fetch offsets any more", async (client) => {
  const { memberEpoch } = await client.askCoordinator("ConsumerGroupHeartbeat", 1, BEAT);
  await client.askCoordinator("ConsumerGroupHeartbeat", 1, { memberId: "m", memberEpoch: -1 });
  const { groups } = await client.askCoordinator("OffsetFetch", 9, {
    groups: [{ groupId: "g", memberId: "m", memberEpoch }],
  });
  expect(groups![0]!.errorCode).toBe(errorCodes.UNKNOWN_MEMBER_ID);
  expect((await client.askCoordinator("ConsumerGroupHeartbeat", 1, BEAT)).memberEpoch).toBe(memberEpoch! + 2);
});
