// A complete, valid request for each API that changes something, with its set-up and a way to read what it changes.
import { writeFileSync } from "node:fs";
import { basename } from "node:path";
import { type ApiName, type FrameCodec, type Input, requests } from "../../../src/core/messages/index.ts";
import { encodeBatch } from "../../../src/public/records.ts";
import { ask, dial } from "../../troubleshoot/tap/sockets.ts";
import { Cluster, until } from "./cluster.ts";

type Codec<Request, Response> = FrameCodec<Request> & { response: FrameCodec<Response> };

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
  /** The state without a field that kwire should insist on, but doesn't. */
  faults?: Record<string, unknown>;
}

export interface Change extends Expectations {
  api: ApiName;
  version: number;
  /** Sets up a topic, group or ID with this name. */
  prepare(name: string): Promise<Fixture>;
  /** Returns the request with every field of its version. */
  fillIn(request: object): unknown;
}

const TOPIC = 2;
const BROKER = 4;
const READ_COMMITTED = 1;
const PARTITIONS = [0, 1];
const HOUR_MS = 3_600_000;
const HEADER = { correlationId: 1, clientId: "test" };
const RECORDS = encodeBatch({ records: [{ value: Buffer.from("7"), timestamp: Date.now() }] });
const timeoutMs = 20_000;

export const cluster = new Cluster();
let markerCount = 0;

/** Node 2 only exists so that a reassignment and an election have something to change. */
export async function startCluster(): Promise<void> {
  const tokenKey = "delegation.token.secret.key=test";
  writeFileSync(`${cluster.directory}/password`, "alice-secret");
  await cluster.start(1, [
    tokenKey,
    "super.users=User:alice;User:ANONYMOUS",
    "controller.quorum.append.linger.ms=0",
    "auto.leader.rebalance.enable=false",
    `log.dirs=${cluster.directory}/1/data,${cluster.directory}/1/spare`,
  ]);
  // The internal topics must be on node 1, which gets all requests.
  await succeed(requests.FindCoordinator(3), { key: "group", keyType: 0 });
  await succeed(requests.FindCoordinator(3), { key: "transaction", keyType: 1 });
  await succeed(requests.FindCoordinator(6), { coordinatorKeys: ["group:AAAAAAAAAAAAAAAAAAAAAQ:0"], keyType: 2 });
  await cluster.start(2, [tokenKey]);
}

function call<Request, Response>(codec: Codec<Request, Response>, body: NoInfer<Input<Request>>): Promise<Response> {
  return ask(cluster.address(), codec, body);
}

/** Repeats a request until its response has no error code, for example while a coordinator is loading. */
function succeed<Request, Response>(codec: Codec<Request, Response>, body: NoInfer<Input<Request>>): Promise<Response> {
  return until("a response without an error code", async () => {
    const response = await call(codec, body);
    const text = JSON.stringify(response, (_, value) => (typeof value === "bigint" ? `${value}` : value));
    return !/"errorCode":[^0]/.test(text) && response;
  });
}

/** Kafka only serves tokens after a login. */
async function callAsAlice<Request, Response>(
  codec: Codec<Request, Response>,
  body: NoInfer<Input<Request>>,
): Promise<Response> {
  const frames = [
    requests.SaslHandshake(1).encodeFrame(HEADER, { mechanism: "PLAIN" }),
    requests.SaslAuthenticate(1).encodeFrame(HEADER, { authBytes: Buffer.from("\0alice\0alice-secret") }),
    codec.encodeFrame(HEADER, body),
  ];
  const socket = dial(cluster.address("sasl"));
  socket.write(frames.shift()!);
  let bytes = Buffer.alloc(0);
  for await (const chunk of socket) {
    bytes = Buffer.concat([bytes, chunk]);
    if (bytes.length < 4 || bytes.length < bytes.readInt32BE() + 4) continue;
    if (frames.length === 0) return codec.response.decodeFrame(bytes).body;
    socket.write(frames.shift()!);
    bytes = Buffer.alloc(0);
  }
  throw new Error("closed without a response");
}

/** Waits until node 1 has applied all metadata. It shows a marker before it has applied that batch, so it takes two. */
export async function settle(): Promise<void> {
  await awaitMarker();
  await awaitMarker();
}

async function awaitMarker(): Promise<void> {
  const marker = `marker-${++markerCount}`;
  await setQuota(marker, 1000);
  for (let tries = 0; tries < 10_000; tries++) {
    const quotas = await readQuotas(marker);
    if (quotas.producer_byte_rate) return;
  }
  throw new Error("timed out waiting for the metadata");
}

function setQuota(entityName: string, value: number) {
  const entity = [{ entityType: "user", entityName }];
  return succeed(requests.AlterClientQuotas(1), { entries: [{ entity, ops: [{ key: "producer_byte_rate", value }] }] });
}

/** A null name stands for the default of all users. */
async function readQuotas(match: string | null): Promise<Record<string, number>> {
  const components = [{ entityType: "user", matchType: match === null ? 1 : 0, match }];
  const { entries } = await call(requests.DescribeClientQuotas(1), { components });
  return Object.fromEntries(entries!.flatMap(({ values }) => values.map(({ key, value }) => [key, value])));
}

/** Creates a topic with two partitions and one setting, and returns its ID. */
async function createTopic(name: string, brokerIds = [1]) {
  const assignments = PARTITIONS.map((partitionIndex) => ({ partitionIndex, brokerIds }));
  const configs = [{ name: "retention.ms", value: "99000000" }];
  const topics = [{ name, numPartitions: -1, replicationFactor: -1, assignments, configs }];
  const response = await succeed(requests.CreateTopics(7), { topics, timeoutMs });
  await settle();
  return response.topics[0]!.topicId;
}

async function readPartitions(name: string) {
  const { topics } = await call(requests.Metadata(12), { topics: [{ name }], allowAutoTopicCreation: false });
  return topics[0]!.partitions.sort((a, b) => a.partitionIndex - b.partitionIndex);
}

async function readReplicas(name: string) {
  const partitions = await readPartitions(name);
  return partitions.map(({ replicaNodes }) => replicaNodes);
}

/** Returns the first (-2) or the next (-1) offset of each partition. */
async function readLogOffsets(name: string, timestamp: -1 | -2, isolationLevel = 0) {
  const partitions = PARTITIONS.map((partitionIndex) => ({ partitionIndex, timestamp }));
  const { topics } = await succeed(requests.ListOffsets(7), {
    replicaId: -1,
    isolationLevel,
    topics: [{ name, partitions }],
  });
  return PARTITIONS.map((index) => topics[0]!.partitions.find((each) => each.partitionIndex === index)!.offset);
}

/** Returns the settings that have been changed for a resource. */
async function readConfigs(resourceType: number, resourceName: string) {
  const resources = [{ resourceType, resourceName, configurationKeys: null }];
  const { results } = await call(requests.DescribeConfigs(4), { resources });
  const dynamicConfigs = results[0]!.configs.filter(({ configSource }) => [1, 2, 3].includes(configSource));
  const ownConfigs = dynamicConfigs.filter(({ name }) => name !== "min.insync.replicas");
  return Object.fromEntries(ownConfigs.map(({ name, value }) => [name, value]));
}

async function resetBrokerConfigs() {
  const configs = [{ name: "log.cleaner.backoff.ms", value: "16000" }];
  await succeed(requests.AlterConfigs(2), { resources: [{ resourceType: BROKER, resourceName: "1", configs }] });
}

async function readBrokerConfigs() {
  return { broker: await readConfigs(BROKER, "1"), defaults: await readConfigs(BROKER, "") };
}

/** Creates a topic and a group of the same name. The group is at offset 5 in both partitions. */
async function createOffsets(name: string) {
  const topicId = await createTopic(name);
  const partitions = PARTITIONS.map((partitionIndex) => ({ partitionIndex, committedOffset: 5 }));
  await succeed(requests.OffsetCommit(8), { groupId: name, topics: [{ name, partitions }] });
  return topicId;
}

/** Returns the offset, the leader epoch and the metadata of each partition. */
async function readCommits(name: string) {
  const topics = [{ name, partitionIndexes: PARTITIONS }];
  const response = await succeed(requests.OffsetFetch(7), { groupId: name, topics, requireStable: true });
  return response.topics[0]!.partitions.map((each) => [each.committedOffset, each.committedLeaderEpoch, each.metadata]);
}

const COMMIT = { partitionIndex: 1, committedOffset: 9, committedLeaderEpoch: 0, committedMetadata: "note" };
// biome-ignore format: a table
const NEUTRAL_COMMITS = {
  "topics[0].partitions[0].committedLeaderEpoch": [[5n, -1, ""], [9n, -1, "note"]],
  "topics[0].partitions[0].committedMetadata": [[5n, -1, ""], [9n, 0, ""]],
};

/** The rebalance has ended, and the member got nothing. */
const UNASSIGNED = { groupState: "Stable", members: [["host", []]] };
/** The coordinator aborts such a transaction after its timeout, and fences the producer. */
const OPEN_WITHOUT_PARTITIONS = {
  transactionState: "Ongoing",
  transactionTimeoutMs: 600_000,
  producerEpoch: 0,
  partitions: [],
};
const WITH_DEFAULT_TIMEOUT = {
  transactionState: "Empty",
  transactionTimeoutMs: 60_000,
  producerEpoch: 1,
  partitions: [],
};

function joinRequest(groupId: string) {
  const protocols = [{ name: "range", metadata: Uint8Array.of(1) }];
  const timeouts = { sessionTimeoutMs: 60_000, rebalanceTimeoutMs: 60_000 };
  return { groupId, ...timeouts, memberId: "", groupInstanceId: "host", protocolType: "demo", protocols, reason: "up" };
}

async function joinGroup(groupId: string) {
  const { memberId, generationId } = await succeed(requests.JoinGroup(9), joinRequest(groupId));
  return { groupId, generationId, memberId, groupInstanceId: "host" };
}

async function readGroup(groupId: string) {
  const { groups } = await succeed(requests.DescribeGroups(5), { groups: [groupId] });
  const { groupState, members } = groups[0]!;
  return { groupState, members: members.map((each) => [each.groupInstanceId, [...each.memberAssignment]]) };
}

async function initProducer(transactionalId: string) {
  const request = { transactionalId, transactionTimeoutMs: 600_000 };
  const { producerId, producerEpoch } = await succeed(requests.InitProducerId(4), request);
  return { transactionalId, producerId, producerEpoch };
}

function readTransaction(id: string) {
  return until("the end of a transaction", async () => {
    const { transactionStates } = await succeed(requests.DescribeTransactions(0), { transactionalIds: [id] });
    const { transactionState, transactionTimeoutMs, producerEpoch, topics } = transactionStates[0]!;
    const partitions = topics.map((topic) => topic.partitions);
    return (
      !transactionState.startsWith("Prepare") && { transactionState, transactionTimeoutMs, producerEpoch, partitions }
    );
  });
}

function aclOf(name: string) {
  const access = { principal: `User:${name}`, host: "127.0.0.1", operation: 3, permissionType: 3 };
  return { resourceType: TOPIC, resourceName: `acl-${name}-`, resourcePatternType: 4, ...access };
}

async function listAcls() {
  const names = { resourceNameFilter: null, principalFilter: null, hostFilter: null };
  const kinds = { resourceTypeFilter: 1, patternTypeFilter: 1, operation: 1, permissionType: 1 };
  const { resources } = await succeed(requests.DescribeAcls(3), { ...names, ...kinds });
  return resources.flatMap(({ resourceType, resourceName, patternType, acls }) =>
    acls.map((acl) => [resourceType, resourceName, patternType, acl.principal, acl.host, acl.operation].join(" ")),
  );
}

/** Returns a function that lists the ACLs that have been added or removed since now. */
async function watchAcls(name: string) {
  const oldAcls = await listAcls();
  return async () => {
    const acls = await listAcls();
    const added = acls.filter((acl) => !oldAcls.includes(acl)).map((acl) => `+ ${acl}`);
    const removed = oldAcls.filter((acl) => !acls.includes(acl)).map((acl) => `- ${acl}`);
    return [...added, ...removed].map((line) => line.replaceAll(name, "NAME"));
  };
}

async function listTokens() {
  const { tokens } = await callAsAlice(requests.DescribeDelegationToken(3), { owners: null });
  return tokens;
}

/** Creates a token, and reads in how many hours it expires. */
async function createToken() {
  const request = { ownerPrincipalType: null, ownerPrincipalName: null, maxLifetimeMs: 10 * HOUR_MS };
  const { hmac, tokenId } = await callAsAlice(requests.CreateDelegationToken(3), request);
  const read = async () => {
    const token = (await listTokens()).find((each) => each.tokenId === tokenId);
    return token && Math.round(Number(token.expiryTimestamp - token.issueTimestamp) / HOUR_MS);
  };
  return { hmac, read };
}

function credentialOf(name: string, mechanism: number) {
  return { name, mechanism, iterations: 5000, salt: Uint8Array.of(1, 2), saltedPassword: new Uint8Array(32).fill(3) };
}

async function readCredentials(name: string) {
  const { results } = await call(requests.DescribeUserScramCredentials(0), { users: [{ name }] });
  return results[0]!.credentialInfos.map(({ mechanism, iterations }) => [mechanism, iterations]).sort();
}

async function createShareOffsets(name: string) {
  await createTopic(name);
  const partitions = PARTITIONS.map((partitionIndex) => ({ partitionIndex, startOffset: 5 }));
  await succeed(requests.AlterShareGroupOffsets(0), { groupId: name, topics: [{ topicName: name, partitions }] });
}

async function readShareOffsets(name: string) {
  const groups = [{ groupId: name, topics: [{ topicName: name, partitions: PARTITIONS }] }];
  const response = await succeed(requests.DescribeShareGroupOffsets(0), { groups });
  const { partitions } = response.groups[0]!.topics[0]!;
  return PARTITIONS.map((index) => partitions.find((each) => each.partitionIndex === index)?.startOffset);
}

/** Returns the directory of each partition. For a partition that is moving, it returns the destination. */
async function readDirectories(topic: string) {
  return until("the directories of a topic", async () => {
    const { results } = await succeed(requests.DescribeLogDirs(4), { topics: [{ topic, partitions: PARTITIONS }] });
    const logs = results.flatMap(({ logDir, topics }) =>
      topics.flatMap(({ partitions }) => partitions.map((partition) => ({ ...partition, logDir }))),
    );
    logs.sort((a, b) => Number(b.isFutureKey) - Number(a.isFutureKey));
    const directories = PARTITIONS.map((index) => logs.find((log) => log.partitionIndex === index)?.logDir);
    return directories.every(Boolean) && directories.map((directory) => basename(directory!));
  });
}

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
  row("Produce", 13, { counts: [8, 4] }, async (name) => {
    const topicId = await createTopic(name);
    const topicData = [{ topicId, partitionData: [{ index: 1, records: RECORDS }] }];
    return { request: { transactionalId: null, acks: 1, timeoutMs, topicData }, read: () => readLogOffsets(name, -1) };
  }),
  row("DeleteRecords", 2, { counts: [6, 4] }, async (name) => {
    await createTopic(name);
    const topicData = [{ name, partitionData: PARTITIONS.map((index) => ({ index, records: RECORDS })) }];
    await succeed(requests.Produce(12), { acks: -1, timeoutMs, topicData });
    await succeed(requests.Produce(12), { acks: -1, timeoutMs, topicData });
    const topics = [{ name, partitions: [{ partitionIndex: 1, offset: 1 }] }];
    return { request: { topics, timeoutMs }, read: () => readLogOffsets(name, -2) };
  }),

  row("OffsetCommit", 10, { counts: [11, 5], neutral: NEUTRAL_COMMITS }, async (name) => {
    const topicId = await createOffsets(name);
    const member = { groupId: name, generationIdOrMemberEpoch: -1, memberId: "", groupInstanceId: null };
    return { request: { ...member, topics: [{ topicId, partitions: [COMMIT] }] }, read: () => readCommits(name) };
  }),
  row("OffsetDelete", 0, { counts: [5, 4] }, async (name) => {
    await createOffsets(name);
    const topics = [{ name, partitions: [{ partitionIndex: 1 }] }];
    return { request: { groupId: name, topics }, read: () => readCommits(name) };
  }),
  row("DeleteGroups", 2, { counts: [1, 0] }, async (name) => {
    await createOffsets(name);
    return { request: { groupsNames: [name] }, read: () => readCommits(name) };
  }),
  row("JoinGroup", 9, { counts: [10, 4] }, async (name) => {
    return { request: joinRequest(name), read: async () => (await readGroup(name)).members };
  }),
  row(
    "SyncGroup",
    5,
    { counts: [9, 3], faults: { assignments: UNASSIGNED, "assignments[0].memberId": UNASSIGNED } },
    async (name) => {
      const member = await joinGroup(name);
      const assignments = [{ memberId: member.memberId, assignment: Uint8Array.of(7) }];
      const request = { ...member, protocolType: "demo", protocolName: "range", assignments };
      return { request, read: () => readGroup(name) };
    },
  ),
  row("LeaveGroup", 5, { counts: [5, 1] }, async (name) => {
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
  row("AlterShareGroupOffsets", 0, { counts: [6, 5] }, async (name) => {
    await createShareOffsets(name);
    const topics = [{ topicName: name, partitions: [{ partitionIndex: 1, startOffset: 9 }] }];
    return { request: { groupId: name, topics }, read: () => readShareOffsets(name) };
  }),
  row("DeleteShareGroupOffsets", 0, { counts: [3, 2] }, async (name) => {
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
  row(
    "AddPartitionsToTxn",
    3,
    { counts: [6, 5], faults: { v3AndBelowTopics: OPEN_WITHOUT_PARTITIONS } },
    async (name) => {
      await createTopic(name);
      const { producerId, producerEpoch } = await initProducer(name);
      const request = {
        v3AndBelowTransactionalId: name,
        v3AndBelowProducerId: producerId,
        v3AndBelowProducerEpoch: producerEpoch,
        v3AndBelowTopics: [{ name, partitions: [1] }],
      };
      return { request, read: () => readTransaction(name) };
    },
  ),
  row("AddOffsetsToTxn", 4, { counts: [4, 4] }, async (name) => {
    const producer = await initProducer(name);
    return { request: { ...producer, groupId: "billing" }, read: () => readTransaction(name) };
  }),
  row("TxnOffsetCommit", 4, { counts: [14, 8], neutral: NEUTRAL_COMMITS }, async (name) => {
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
  row("WriteTxnMarkers", 1, { counts: [8, 6] }, async (name) => {
    await createTopic(name);
    const { producerId, producerEpoch } = await initProducer(name);
    const producer = { producerId, producerEpoch };
    const records = encodeBatch({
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
      counts: [10, 3],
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
    { subject: "with assignments", counts: [12, 3], neutral: { "topics[0].assignments": [1] } },
    async (name) => {
      const assignments = PARTITIONS.map((partitionIndex) => ({ partitionIndex, brokerIds: [1, 2] }));
      const topics = [{ name, numPartitions: -1, replicationFactor: -1, assignments, configs: [] }];
      const read = async () => (await readReplicas(name)).map(({ length }) => length);
      return { request: { topics, timeoutMs, validateOnly: false }, read };
    },
  ),
  row("DeleteTopics", 6, { counts: [4, 0] }, async (name) => {
    const topicId = await createTopic(name);
    return { request: { topics: [{ name: null, topicId }], timeoutMs }, read: () => readReplicas(name) };
  }),
  row("CreatePartitions", 3, { counts: [7, 2] }, async (name) => {
    await createTopic(name);
    const topics = [{ name, count: 3, assignments: [{ brokerIds: [1] }] }];
    return { request: { topics, timeoutMs, validateOnly: false }, read: async () => (await readReplicas(name)).length };
  }),
  row("AlterPartitionReassignments", 1, { counts: [7, 4] }, async (name) => {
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
  row("AlterReplicaLogDirs", 2, { counts: [5, 3] }, async (name) => {
    await createTopic(name);
    const oldDirectories = await readDirectories(name);
    const path = `${cluster.directory}/1/${oldDirectories[1] === "data" ? "spare" : "data"}`;
    const read = async () => (await readDirectories(name)).map((each, index) => each !== oldDirectories[index]);
    return { request: { dirs: [{ path, topics: [{ name, partitions: [1] }] }] }, read };
  }),

  row("AlterConfigs", 2, { subject: "of a topic", counts: [7, 5] }, async (name) => {
    await createTopic(name);
    const resources = [
      { resourceType: TOPIC, resourceName: name, configs: [{ name: "cleanup.policy", value: "compact" }] },
    ];
    return { request: { resources, validateOnly: false }, read: () => readConfigs(TOPIC, name) };
  }),
  row("AlterConfigs", 2, { subject: "of a broker", isExclusive: true, counts: [7, 5] }, async () => {
    await resetBrokerConfigs();
    const resources = [
      { resourceType: BROKER, resourceName: "1", configs: [{ name: "log.cleaner.backoff.ms", value: "17000" }] },
    ];
    return { request: { resources, validateOnly: false }, read: readBrokerConfigs };
  }),
  row("IncrementalAlterConfigs", 1, { subject: "of a topic", counts: [8, 5] }, async (name) => {
    await createTopic(name);
    const configs = [{ name: "cleanup.policy", configOperation: 2, value: "compact" }];
    const resources = [{ resourceType: TOPIC, resourceName: name, configs }];
    return { request: { resources, validateOnly: false }, read: () => readConfigs(TOPIC, name) };
  }),
  row("IncrementalAlterConfigs", 1, { subject: "of a broker", isExclusive: true, counts: [8, 4] }, async () => {
    await resetBrokerConfigs();
    const configs = [{ name: "log.cleaner.backoff.ms", configOperation: 1, value: null }];
    const resources = [{ resourceType: BROKER, resourceName: "1", configs }];
    return { request: { resources, validateOnly: false }, read: readBrokerConfigs };
  }),
  ...[false, true].map((remove) =>
    row(
      "AlterClientQuotas",
      1,
      { subject: remove ? "to remove" : "to set", counts: [9, remove ? 3 : 4] },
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
      counts: [8, 6],
      neutral: { "creations[0].resourcePatternType": ["+ 2 acl-NAME- 3 User:NAME 127.0.0.1 3"] },
    },
    async (name) => ({ request: { creations: [aclOf(name)] }, read: await watchAcls(name) }),
  ),
  row("DeleteAcls", 3, { isExclusive: true, counts: [8, 7] }, async (name) => {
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
      counts: [6, 3],
      neutral: { renewers: [{ owner: "bob", renewers: [], hours: 2 }] },
      faults: { ownerPrincipalName: [{ owner: "alice", renewers: ["carol"], hours: 2 }] },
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

  row("UpdateFeatures", 2, { isExclusive: true, counts: [6, 2] }, async () => {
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
