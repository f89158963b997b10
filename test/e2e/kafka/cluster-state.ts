// Sets up topics, groups and other state on a Kafka cluster, and reads them back.
import { writeFileSync } from "node:fs";
import { basename } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { type FrameCodec, type Input, requests } from "../../../src/core/messages/index.ts";
import { encodeBatch } from "../../../src/public/records.ts";
import { ask, dial } from "../../troubleshoot/tap/sockets.ts";
import { Cluster, until } from "./cluster.ts";

export type Codec<Request, Response> = FrameCodec<Request> & { response: FrameCodec<Response> };

export const TOPIC = 2;
export const BROKER = 4;
export const READ_COMMITTED = 1;
export const PARTITIONS = [0, 1];
export const HOUR_MS = 3_600_000;
export const HEADER = { correlationId: 1, clientId: "test" };
export const RECORDS = encodeBatch({ records: [{ value: Buffer.from("7"), timestamp: Date.now() }] });
export const timeoutMs = 20_000;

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

export function call<Request, Response>(
  codec: Codec<Request, Response>,
  body: NoInfer<Input<Request>>,
): Promise<Response> {
  return ask(cluster.address(), codec, body);
}

/** Repeats a request until its response has no error code, for example while a coordinator is loading. */
export function succeed<Request, Response>(
  codec: Codec<Request, Response>,
  body: NoInfer<Input<Request>>,
): Promise<Response> {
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

export function setQuota(entityName: string, value: number) {
  const entity = [{ entityType: "user", entityName }];
  return succeed(requests.AlterClientQuotas(1), { entries: [{ entity, ops: [{ key: "producer_byte_rate", value }] }] });
}

/** A null name stands for the default of all users. */
export async function readQuotas(match: string | null): Promise<Record<string, number>> {
  const components = [{ entityType: "user", matchType: match === null ? 1 : 0, match }];
  const { entries } = await call(requests.DescribeClientQuotas(1), { components });
  return Object.fromEntries(entries!.flatMap(({ values }) => values.map(({ key, value }) => [key, value])));
}

/** Creates a topic with two partitions and one setting, and returns its ID. */
export async function createTopic(name: string, brokerIds = [1]) {
  const assignments = PARTITIONS.map((partitionIndex) => ({ partitionIndex, brokerIds }));
  const configs = [{ name: "retention.ms", value: "99000000" }];
  const topics = [{ name, numPartitions: -1, replicationFactor: -1, assignments, configs }];
  const response = await succeed(requests.CreateTopics(7), { topics, timeoutMs });
  await settle();
  return response.topics[0]!.topicId;
}

export async function readPartitions(name: string) {
  const { topics } = await call(requests.Metadata(12), { topics: [{ name }], allowAutoTopicCreation: false });
  return topics[0]!.partitions.sort((a, b) => a.partitionIndex - b.partitionIndex);
}

export async function readReplicas(name: string) {
  const partitions = await readPartitions(name);
  return partitions.map(({ replicaNodes }) => replicaNodes);
}

/** Returns the first (-2) or the next (-1) offset of each partition. */
export async function readLogOffsets(name: string, timestamp: -1 | -2, isolationLevel = 0) {
  const partitions = PARTITIONS.map((partitionIndex) => ({ partitionIndex, timestamp }));
  const { topics } = await succeed(requests.ListOffsets(7), {
    replicaId: -1,
    isolationLevel,
    topics: [{ name, partitions }],
  });
  return PARTITIONS.map((index) => topics[0]!.partitions.find((each) => each.partitionIndex === index)!.offset);
}

/** Returns the settings that have been changed for a resource. */
export async function readConfigs(resourceType: number, resourceName: string) {
  const resources = [{ resourceType, resourceName, configurationKeys: null }];
  const { results } = await call(requests.DescribeConfigs(4), { resources });
  const dynamicConfigs = results[0]!.configs.filter(({ configSource }) => [1, 2, 3].includes(configSource));
  const ownConfigs = dynamicConfigs.filter(({ name }) => name !== "min.insync.replicas");
  return Object.fromEntries(ownConfigs.map(({ name, value }) => [name, value]));
}

export async function resetBrokerConfigs() {
  const configs = [{ name: "log.cleaner.backoff.ms", value: "16000" }];
  await succeed(requests.AlterConfigs(2), { resources: [{ resourceType: BROKER, resourceName: "1", configs }] });
}

export async function readBrokerConfigs() {
  return { broker: await readConfigs(BROKER, "1"), defaults: await readConfigs(BROKER, "") };
}

/** Creates a topic and a group of the same name. The group is at offset 5 in both partitions. */
export async function createOffsets(name: string) {
  const topicId = await createTopic(name);
  const partitions = PARTITIONS.map((partitionIndex) => ({ partitionIndex, committedOffset: 5 }));
  await succeed(requests.OffsetCommit(8), { groupId: name, topics: [{ name, partitions }] });
  return topicId;
}

/** Returns the offset, the leader epoch and the metadata of each partition. */
export async function readCommits(name: string) {
  const topics = [{ name, partitionIndexes: PARTITIONS }];
  const response = await succeed(requests.OffsetFetch(7), { groupId: name, topics, requireStable: true });
  return response.topics[0]!.partitions.map((each) => [each.committedOffset, each.committedLeaderEpoch, each.metadata]);
}

export const COMMIT = { partitionIndex: 1, committedOffset: 9, committedLeaderEpoch: 0, committedMetadata: "note" };

export function joinRequest(groupId: string) {
  const protocols = [{ name: "range", metadata: Uint8Array.of(1) }];
  const timeouts = { sessionTimeoutMs: 60_000, rebalanceTimeoutMs: 60_000 };
  return { groupId, ...timeouts, memberId: "", groupInstanceId: "host", protocolType: "demo", protocols, reason: "up" };
}

export async function joinGroup(groupId: string) {
  const { memberId, generationId } = await succeed(requests.JoinGroup(9), joinRequest(groupId));
  return { groupId, generationId, memberId, groupInstanceId: "host" };
}

export async function readGroup(groupId: string) {
  const { groups } = await succeed(requests.DescribeGroups(5), { groups: [groupId] });
  const { groupState, members } = groups[0]!;
  return { groupState, members: members.map((each) => [each.groupInstanceId, [...each.memberAssignment]]) };
}

export async function initProducer(transactionalId: string) {
  const request = { transactionalId, transactionTimeoutMs: 600_000 };
  const { producerId, producerEpoch } = await succeed(requests.InitProducerId(4), request);
  return { transactionalId, producerId, producerEpoch };
}

export function readTransaction(id: string) {
  return until("the end of a transaction", async () => {
    const { transactionStates } = await succeed(requests.DescribeTransactions(0), { transactionalIds: [id] });
    const { transactionState, transactionTimeoutMs, producerEpoch, topics } = transactionStates[0]!;
    const partitions = topics.map((topic) => topic.partitions);
    return (
      !transactionState.startsWith("Prepare") && { transactionState, transactionTimeoutMs, producerEpoch, partitions }
    );
  });
}

export function aclOf(name: string) {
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
export async function watchAcls(name: string) {
  const oldAcls = await listAcls();
  return async () => {
    const acls = await listAcls();
    const added = acls.filter((acl) => !oldAcls.includes(acl)).map((acl) => `+ ${acl}`);
    const removed = oldAcls.filter((acl) => !acls.includes(acl)).map((acl) => `- ${acl}`);
    return [...added, ...removed].map((line) => line.replaceAll(name, "NAME"));
  };
}

export async function listTokens() {
  const { tokens } = await callAsAlice(requests.DescribeDelegationToken(3), { owners: null });
  return tokens;
}

/** Creates a token, and reads in how many hours it expires. */
export async function createToken() {
  const request = { ownerPrincipalType: null, ownerPrincipalName: null, maxLifetimeMs: 10 * HOUR_MS };
  const { hmac, tokenId } = await callAsAlice(requests.CreateDelegationToken(3), request);
  const read = async () => {
    const token = (await listTokens()).find((each) => each.tokenId === tokenId);
    return token && Math.round(Number(token.expiryTimestamp - token.issueTimestamp) / HOUR_MS);
  };
  return { hmac, read };
}

export function credentialOf(name: string, mechanism: number) {
  return { name, mechanism, iterations: 5000, salt: Uint8Array.of(1, 2), saltedPassword: new Uint8Array(32).fill(3) };
}

export async function readCredentials(name: string) {
  const { results } = await call(requests.DescribeUserScramCredentials(0), { users: [{ name }] });
  return results[0]!.credentialInfos.map(({ mechanism, iterations }) => [mechanism, iterations]).sort();
}

export async function createShareOffsets(name: string) {
  await createTopic(name);
  const partitions = PARTITIONS.map((partitionIndex) => ({ partitionIndex, startOffset: 5 }));
  await succeed(requests.AlterShareGroupOffsets(0), { groupId: name, topics: [{ topicName: name, partitions }] });
}

export async function readShareOffsets(name: string) {
  const groups = [{ groupId: name, topics: [{ topicName: name, partitions: PARTITIONS }] }];
  const response = await succeed(requests.DescribeShareGroupOffsets(0), { groups });
  const { partitions } = response.groups[0]!.topics[0]!;
  return PARTITIONS.map((index) => partitions.find((each) => each.partitionIndex === index)?.startOffset);
}

/** Returns the directory of each partition, or false while one of them has two logs or none. */
async function findDirectories(topic: string): Promise<string[] | false> {
  const { results } = await succeed(requests.DescribeLogDirs(4), { topics: [{ topic, partitions: PARTITIONS }] });
  const logs = results.flatMap(({ logDir, topics }) =>
    topics.flatMap(({ partitions }) => partitions.map(({ partitionIndex }) => ({ partitionIndex, logDir }))),
  );
  logs.sort((a, b) => a.partitionIndex - b.partitionIndex);
  const indexes = logs.map(({ partitionIndex }) => partitionIndex);
  return isDeepStrictEqual(indexes, PARTITIONS) && logs.map(({ logDir }) => basename(logDir));
}

/**
 * Returns the directory of each partition, once no move is under way.
 * Kafka ends a move in several steps, between which a response can show only the old log. So two responses must agree.
 */
export function readDirectories(topic: string): Promise<string[]> {
  return until("the directories of a topic", async () => {
    const directories = await findDirectories(topic);
    return isDeepStrictEqual(directories, await findDirectories(topic)) && directories;
  });
}
