import { type ApiName, type FrameCodec, requests } from "../../../src/core/messages/index.ts";
import { encodeBatch } from "../../../src/public/records.ts";
import {
  aclOf,
  BROKER,
  COMMIT,
  call,
  cluster,
  createOffsets,
  createShareOffsets,
  createToken,
  createTopic,
  credentialOf,
  HEADER,
  HOUR_MS,
  initProducer,
  joinGroup,
  joinRequest,
  listTokens,
  PARTITIONS,
  READ_COMMITTED,
  RECORDS,
  readBrokerConfigs,
  readCommits,
  readConfigs,
  readCredentials,
  readDirectories,
  readGroup,
  readLogOffsets,
  readPartitions,
  readQuotas,
  readReplicas,
  readShareOffsets,
  readTransaction,
  resetBrokerConfigs,
  setQuota,
  settle,
  succeed,
  TOPIC,
  timeoutMs,
  watchAcls,
} from "./cluster-state.ts";

export interface Fixture<Request = object> {
  request: Request;
  /** Returns the state that the request changes. It doesn't depend on the fixture's name. */
  read(): Promise<unknown>;
  /** Makes the effect of a sent request visible. */
  finish?(): Promise<unknown>;
}

interface Expectations {
  /** How many fields the request has, and without how many of them kwire refuses it. */
  counts: [omitted: number, refused: number];
  /** Whether its state belongs to the whole cluster, so that no other row may run at the same time. */
  isExclusive?: boolean;
  /** Tells the rows of one API apart. */
  subject?: string;
  /** The state without a field whose absence has a documented, harmless meaning. */
  neutral?: Record<string, unknown>;
}

export interface Change extends Expectations {
  api: ApiName;
  version: number;
  /** Sets up a topic, group or ID with this name. */
  prepare(name: string): Promise<Fixture>;
  /** Returns the request with every field of its version. */
  fillIn(request: object): unknown;
}

// biome-ignore format: a table
const NEUTRAL_COMMITS = {
  "topics[0].partitions[0].committedLeaderEpoch": [[5n, -1, ""], [9n, -1, "note"]],
  "topics[0].partitions[0].committedMetadata": [[5n, -1, ""], [9n, 0, ""]],
};

const WITH_DEFAULT_TIMEOUT = {
  transactionState: "Empty",
  transactionTimeoutMs: 60_000,
  producerEpoch: 1,
  partitions: [],
};

function row(
  api: ApiName,
  version: number,
  expectations: Expectations,
  prepare: (name: string) => Promise<Fixture>,
): Change {
  const codec = (requests[api] as unknown as (version: number) => FrameCodec<object>)(version);
  const fillIn = (request: object) => codec.decodeFrame(codec.encodeFrame(HEADER, request)).body;
  return { api, version, subject: "", ...expectations, prepare, fillIn };
}

export const CHANGES: readonly Change[] = [
  row("Produce", 13, { counts: [8, 5] }, async (name) => {
    const topicId = await createTopic(name);
    const topicData = [{ topicId, partitionData: [{ index: 1, records: RECORDS }] }];
    return { request: { transactionalId: null, acks: 1, timeoutMs, topicData }, read: () => readLogOffsets(name, -1) };
  }),
  row("DeleteRecords", 2, { counts: [6, 5] }, async (name) => {
    await createTopic(name);
    const topicData = [{ name, partitionData: PARTITIONS.map((index) => ({ index, records: RECORDS })) }];
    await succeed(requests.Produce(12), { acks: -1, timeoutMs, topicData });
    await succeed(requests.Produce(12), { acks: -1, timeoutMs, topicData });
    const topics = [{ name, partitions: [{ partitionIndex: 1, offset: 1 }] }];
    return { request: { topics, timeoutMs }, read: () => readLogOffsets(name, -2) };
  }),

  row("OffsetCommit", 10, { counts: [11, 6], neutral: NEUTRAL_COMMITS }, async (name) => {
    const topicId = await createOffsets(name);
    const member = { groupId: name, generationIdOrMemberEpoch: -1, memberId: "", groupInstanceId: null };
    return { request: { ...member, topics: [{ topicId, partitions: [COMMIT] }] }, read: () => readCommits(name) };
  }),
  row("OffsetDelete", 0, { counts: [5, 5] }, async (name) => {
    await createOffsets(name);
    const topics = [{ name, partitions: [{ partitionIndex: 1 }] }];
    return { request: { groupId: name, topics }, read: () => readCommits(name) };
  }),
  row("DeleteGroups", 2, { counts: [1, 1] }, async (name) => {
    await createOffsets(name);
    return { request: { groupsNames: [name] }, read: () => readCommits(name) };
  }),
  row("JoinGroup", 9, { counts: [10, 6] }, async (name) => {
    return { request: joinRequest(name), read: async () => (await readGroup(name)).members };
  }),
  row("SyncGroup", 5, { counts: [9, 5] }, async (name) => {
    const member = await joinGroup(name);
    const assignments = [{ memberId: member.memberId, assignment: Uint8Array.of(7) }];
    const request = { ...member, protocolType: "demo", protocolName: "range", assignments };
    return { request, read: () => readGroup(name) };
  }),
  row("LeaveGroup", 5, { counts: [5, 2] }, async (name) => {
    const { memberId, groupInstanceId } = await joinGroup(name);
    const members = [{ memberId, groupInstanceId, reason: "down" }];
    return { request: { groupId: name, members }, read: () => readGroup(name) };
  }),
  row(
    "ConsumerGroupHeartbeat",
    1,
    {
      counts: [10, 2],
      neutral: {
        instanceId: [[null, "east", ["news"], "logs-.*"]],
        rackId: [["host", null, ["news"], "logs-.*"]],
        subscribedTopicNames: [["host", "east", [], "logs-.*"]],
        subscribedTopicRegex: [["host", "east", ["news"], ""]],
      },
    },
    async (groupId) => {
      const member = { groupId, memberId: "member", memberEpoch: 0, instanceId: "host", rackId: "east" };
      const subscription = { subscribedTopicNames: ["news"], subscribedTopicRegex: "logs-.*" };
      const assignment = { rebalanceTimeoutMs: 60_000, serverAssignor: "range", topicPartitions: [] };
      const read = async () => {
        const { groups } = await call(requests.ConsumerGroupDescribe(1), { groupIds: [groupId] });
        const { members } = groups[0]!;
        return members.map((each) => [
          each.instanceId,
          each.rackId,
          each.subscribedTopicNames,
          each.subscribedTopicRegex,
        ]);
      };
      return { request: { ...member, ...subscription, ...assignment }, read };
    },
  ),

  row(
    "ShareGroupHeartbeat",
    1,
    { counts: [5, 2], neutral: { rackId: [["member", null, ["news"]]] } },
    async (groupId) => {
      const request = { groupId, memberId: "member", memberEpoch: 0, rackId: "east", subscribedTopicNames: ["news"] };
      const read = async () => {
        const { groups } = await call(requests.ShareGroupDescribe(1), { groupIds: [groupId] });
        return groups[0]!.members.map((each) => [each.memberId, each.rackId, each.subscribedTopicNames]);
      };
      return { request, read };
    },
  ),
  row("AlterShareGroupOffsets", 0, { counts: [6, 6] }, async (name) => {
    await createShareOffsets(name);
    const topics = [{ topicName: name, partitions: [{ partitionIndex: 1, startOffset: 9 }] }];
    return { request: { groupId: name, topics }, read: () => readShareOffsets(name) };
  }),
  row("DeleteShareGroupOffsets", 0, { counts: [3, 3] }, async (name) => {
    await createShareOffsets(name);
    return { request: { groupId: name, topics: [{ topicName: name }] }, read: () => readShareOffsets(name) };
  }),

  row(
    "InitProducerId",
    5,
    { counts: [4, 0], neutral: { transactionTimeoutMs: WITH_DEFAULT_TIMEOUT } },
    async (name) => {
      const producer = await initProducer(name);
      return { request: { ...producer, transactionTimeoutMs: 300_000 }, read: () => readTransaction(name) };
    },
  ),
  row("AddPartitionsToTxn", 3, { counts: [6, 6] }, async (name) => {
    await createTopic(name);
    const { producerId, producerEpoch } = await initProducer(name);
    const request = {
      v3AndBelowTransactionalId: name,
      v3AndBelowProducerId: producerId,
      v3AndBelowProducerEpoch: producerEpoch,
      v3AndBelowTopics: [{ name, partitions: [1] }],
    };
    return { request, read: () => readTransaction(name) };
  }),
  row("AddOffsetsToTxn", 4, { counts: [4, 4] }, async (name) => {
    const producer = await initProducer(name);
    return { request: { ...producer, groupId: "billing" }, read: () => readTransaction(name) };
  }),
  row("TxnOffsetCommit", 4, { counts: [14, 9], neutral: NEUTRAL_COMMITS }, async (name) => {
    await createOffsets(name);
    const producer = await initProducer(name);
    await succeed(requests.AddOffsetsToTxn(3), { ...producer, groupId: name });
    const member = { groupId: name, generationIdOrMemberEpoch: -1, memberId: "", groupInstanceId: null };
    return {
      request: { ...producer, ...member, topics: [{ name, partitions: [COMMIT] }] },
      finish: () => succeed(requests.EndTxn(3), { ...producer, committed: true }),
      read: () => readCommits(name),
    };
  }),
  row("EndTxn", 5, { counts: [4, 4] }, async (name) => {
    const producer = await initProducer(name);
    await succeed(requests.AddOffsetsToTxn(3), { ...producer, groupId: name });
    return { request: { ...producer, committed: true }, read: () => readTransaction(name) };
  }),
  row("WriteTxnMarkers", 1, { counts: [8, 7] }, async (name) => {
    await createTopic(name);
    const { producerId, producerEpoch } = await initProducer(name);
    const producer = { producerId, producerEpoch };
    const records = encodeBatch({
      baseTimestamp: -1,
      ...producer,
      baseSequence: 0,
      transactional: true,
      records: [{ value: Buffer.from("7") }],
    });
    const topicData = [{ name, partitionData: PARTITIONS.map((index) => ({ index, records })) }];
    await succeed(requests.Produce(12), { transactionalId: name, acks: -1, timeoutMs, topicData });
    const topics = [{ name, partitionIndexes: [1] }];
    const markers = [{ ...producer, transactionResult: true, topics, coordinatorEpoch: 0 }];
    return { request: { markers }, read: () => readLogOffsets(name, -1, READ_COMMITTED) };
  }),

  row(
    "CreateTopics",
    7,
    {
      counts: [10, 4],
      neutral: {
        "topics[0].numPartitions": { replicaCounts: [2], configs: { "retention.ms": "5000000" } },
        "topics[0].replicationFactor": { replicaCounts: [1, 1], configs: { "retention.ms": "5000000" } },
        "topics[0].configs": { replicaCounts: [2, 2], configs: {} },
      },
    },
    async (name) => {
      const configs = [{ name: "retention.ms", value: "5000000" }];
      const topics = [{ name, numPartitions: 2, replicationFactor: 2, assignments: [], configs }];
      const read = async () => {
        const replicas = await readReplicas(name);
        return { replicaCounts: replicas.map(({ length }) => length), configs: await readConfigs(TOPIC, name) };
      };
      return { request: { topics, timeoutMs, validateOnly: false }, read };
    },
  ),
  row(
    "CreateTopics",
    7,
    { subject: "with assignments", counts: [12, 4], neutral: { "topics[0].assignments": [1] } },
    async (name) => {
      const assignments = PARTITIONS.map((partitionIndex) => ({ partitionIndex, brokerIds: [1, 2] }));
      const topics = [{ name, numPartitions: -1, replicationFactor: -1, assignments, configs: [] }];
      const read = async () => (await readReplicas(name)).map(({ length }) => length);
      return { request: { topics, timeoutMs, validateOnly: false }, read };
    },
  ),
  row("DeleteTopics", 6, { counts: [4, 1] }, async (name) => {
    const topicId = await createTopic(name);
    return { request: { topics: [{ name: null, topicId }], timeoutMs }, read: () => readReplicas(name) };
  }),
  row("CreatePartitions", 3, { counts: [7, 3] }, async (name) => {
    await createTopic(name);
    const topics = [{ name, count: 3, assignments: [{ brokerIds: [1] }] }];
    return { request: { topics, timeoutMs, validateOnly: false }, read: async () => (await readReplicas(name)).length };
  }),
  row("AlterPartitionReassignments", 1, { counts: [7, 5] }, async (name) => {
    await createTopic(name, [1, 2]);
    const topics = [{ name, partitions: [{ partitionIndex: 1, replicas: [2, 1] }] }];
    return { request: { timeoutMs, allowReplicationFactorChange: false, topics }, read: () => readReplicas(name) };
  }),
  row("ElectLeaders", 2, { counts: [5, 4] }, async (name) => {
    await createTopic(name, [1, 2]);
    const partitions = PARTITIONS.map((partitionIndex) => ({ partitionIndex, replicas: [2, 1] }));
    await succeed(requests.AlterPartitionReassignments(0), { topics: [{ name, partitions }] });
    const read = async () => (await readPartitions(name)).map(({ leaderId }) => leaderId);
    return { request: { electionType: 0, topicPartitions: [{ topic: name, partitions: [1] }], timeoutMs }, read };
  }),
  row("AlterReplicaLogDirs", 2, { counts: [5, 5] }, async (name) => {
    await createTopic(name);
    const oldDirectories = await readDirectories(name);
    const path = `${cluster.directory}/1/${oldDirectories[1] === "data" ? "spare" : "data"}`;
    const read = async () => (await readDirectories(name)).map((each, index) => each !== oldDirectories[index]);
    return { request: { dirs: [{ path, topics: [{ name, partitions: [1] }] }] }, read };
  }),

  row("AlterConfigs", 2, { subject: "of a topic", counts: [7, 6] }, async (name) => {
    await createTopic(name);
    const resources = [
      { resourceType: TOPIC, resourceName: name, configs: [{ name: "retention.ms", value: "98000000" }] },
    ];
    return { request: { resources, validateOnly: false }, read: () => readConfigs(TOPIC, name) };
  }),
  row("AlterConfigs", 2, { subject: "of a broker", isExclusive: true, counts: [7, 6] }, async () => {
    await resetBrokerConfigs();
    const resources = [
      { resourceType: BROKER, resourceName: "1", configs: [{ name: "log.cleaner.backoff.ms", value: "17000" }] },
    ];
    return { request: { resources, validateOnly: false }, read: readBrokerConfigs };
  }),
  row("IncrementalAlterConfigs", 1, { subject: "of a topic", counts: [8, 7] }, async (name) => {
    await createTopic(name);
    const configs = [{ name: "cleanup.policy", configOperation: 2, value: "compact" }];
    const resources = [{ resourceType: TOPIC, resourceName: name, configs }];
    return { request: { resources, validateOnly: false }, read: () => readConfigs(TOPIC, name) };
  }),
  row("IncrementalAlterConfigs", 1, { subject: "of a broker", isExclusive: true, counts: [8, 6] }, async () => {
    await resetBrokerConfigs();
    const configs = [{ name: "log.cleaner.backoff.ms", configOperation: 1, value: null }];
    const resources = [{ resourceType: BROKER, resourceName: "1", configs }];
    return { request: { resources, validateOnly: false }, read: readBrokerConfigs };
  }),
  ...[false, true].map((remove) =>
    row(
      "AlterClientQuotas",
      1,
      { subject: remove ? "to remove" : "to set", counts: [9, remove ? 5 : 6] },
      async (name) => {
        await setQuota(name, 5000);
        const entity = [{ entityType: "user", entityName: name }];
        const ops = [{ key: "producer_byte_rate", value: remove ? 0 : 9000, remove }];
        const read = async () => ({ user: await readQuotas(name), defaults: await readQuotas(null) });
        return { request: { entries: [{ entity, ops }], validateOnly: false }, read };
      },
    ),
  ),

  row(
    "CreateAcls",
    3,
    {
      isExclusive: true,
      counts: [8, 7],
      neutral: { "creations[0].resourcePatternType": ["+ 2 acl-NAME- 3 User:NAME 127.0.0.1 3"] },
    },
    async (name) => ({ request: { creations: [aclOf(name)] }, read: await watchAcls(name) }),
  ),
  row("DeleteAcls", 3, { isExclusive: true, counts: [8, 8] }, async (name) => {
    const acl = aclOf(name);
    const differences = [
      { resourcePatternType: 3 },
      { resourceName: `acl-${name}-2` },
      { principal: "User:bob" },
      { host: "*" },
    ];
    const neighbors = differences.map((difference) => ({ ...acl, ...difference }));
    await succeed(requests.CreateAcls(3), { creations: [acl, ...neighbors] });
    await settle();
    const resource = { resourceTypeFilter: TOPIC, resourceNameFilter: acl.resourceName, patternTypeFilter: 4 };
    const access = { principalFilter: acl.principal, hostFilter: acl.host, operation: 3, permissionType: 3 };
    return { request: { filters: [{ ...resource, ...access }] }, read: await watchAcls(name) };
  }),
  row(
    "AlterUserScramCredentials",
    0,
    { counts: [9, 7], neutral: { deletions: [[[1, 5000]], [[1, 5000]]], upsertions: [[], []] } },
    async (name) => {
      const newName = `new-${name}`;
      await succeed(requests.AlterUserScramCredentials(0), { upsertions: [credentialOf(name, 1)] });
      const request = { deletions: [{ name, mechanism: 1 }], upsertions: [credentialOf(newName, 1)] };
      return { request, read: async () => [await readCredentials(name), await readCredentials(newName)] };
    },
  ),
  row(
    "CreateDelegationToken",
    3,
    {
      isExclusive: true,
      counts: [6, 4],
      neutral: { renewers: [{ owner: "bob", renewers: [], hours: 2 }] },
    },
    async () => {
      const oldIds = (await listTokens()).map(({ tokenId }) => tokenId);
      const renewers = [{ principalType: "User", principalName: "carol" }];
      const read = async () => {
        const newTokens = (await listTokens()).filter(({ tokenId }) => !oldIds.includes(tokenId));
        return newTokens.map((token) => ({
          owner: token.principalName,
          renewers: token.renewers.map(({ principalName }) => principalName),
          hours: Number(token.maxTimestamp - token.issueTimestamp) / HOUR_MS,
        }));
      };
      return {
        request: { ownerPrincipalType: "User", ownerPrincipalName: "bob", renewers, maxLifetimeMs: 2 * HOUR_MS },
        read,
      };
    },
  ),
  row("RenewDelegationToken", 2, { counts: [2, 2] }, async () => {
    const { hmac, read } = await createToken();
    return { request: { hmac, renewPeriodMs: 2 * HOUR_MS }, read };
  }),
  row("ExpireDelegationToken", 2, { counts: [2, 2] }, async () => {
    const { hmac, read } = await createToken();
    return { request: { hmac, expiryTimePeriodMs: 2 * HOUR_MS }, read };
  }),

  row("UpdateFeatures", 2, { isExclusive: true, counts: [6, 3] }, async () => {
    const feature = "streams.version";
    await succeed(requests.UpdateFeatures(2), { featureUpdates: [{ feature, maxVersionLevel: 1, upgradeType: 1 }] });
    const featureUpdates = [{ feature, maxVersionLevel: 0, upgradeType: 2 }];
    const read = async () => {
      const response = await call(requests.ApiVersions(3), { clientSoftwareName: "test", clientSoftwareVersion: "1" });
      return Object.fromEntries(response.finalizedFeatures.map(({ name, maxVersionLevel }) => [name, maxVersionLevel]));
    };
    return { request: { timeoutMs, featureUpdates, validateOnly: false }, read };
  }),
];

// biome-ignore format: a table
/** The APIs that can change something and have no row, by reason. */
export const LEFT_OUT: Readonly<Record<string, readonly ApiName[]>> = {
  "only brokers and controllers send it": [
    "AllocateProducerIds", "AlterPartition", "AssignReplicasToDirs", "BeginQuorumEpoch", "BrokerHeartbeat",
    "BrokerRegistration", "ControllerRegistration", "EndQuorumEpoch", "Envelope", "FetchSnapshot", "UpdateRaftVoter", "Vote",
    "InitializeShareGroupState", "ReadShareGroupState", "WriteShareGroupState", "DeleteShareGroupState",
  ],
  "it is the former name of another API": ["AlterIsr", "ElectPreferredLeaders", "ListClientMetricsResources", "ListOffset"],
  "it was removed in 4.0": ["ControlledShutdown", "LeaderAndIsr", "StopReplica", "UpdateMetadata"],
  "it adds or removes a node": ["AddRaftVoter", "RemoveRaftVoter", "UnregisterBroker", "UnregisterController"],
  "it needs a share session, which ends with the connection": ["ShareAcknowledge", "ShareFetch"],
  "it only resets a timer, registers a client or creates an internal topic": [
    "Heartbeat", "GetTelemetrySubscriptions", "PushTelemetry", "FindCoordinator", "DescribeShareGroupOffsets",
  ],
  "it needs a Streams topology, which has no set-up here": ["StreamsGroupHeartbeat", "StreamsGroupTopologyDescriptionUpdate"],
};
