import { message } from "../../../core/messages/index.ts";
import { encodeBatch, type NewBatch } from "../../../core/records/index.ts";
import { encodeUtf8 } from "../../../core/wire/index.ts";
import type { Body, RequestTo, SeriesState } from "../model/check.ts";
import { describeAddedPartition } from "../model/request-frame.ts";

/** No topic of a run has this partition. */
export const NO_PARTITION = 9999;
/** How long a broker may work on a request. */
export const timeoutMs = 10_000;
/** The resource type of a topic, in configurations and ACLs. */
export const TOPIC = 2;
/** The timestamp that asks for the end of the log. */
export const LATEST = -1;
/** The timestamp that asks for the start of the log. */
export const EARLIEST = -2;
/** The timestamp that asks for the record with the highest one. */
export const MAX_TIMESTAMP = -3;
/** The field that hides open transactions. */
export const READ_COMMITTED = { isolationLevel: 1 };

/** The ID with which a member joins a consumer group. */
export const NEW_MEMBER = "a3dpcmUtbmV3LW1lbWJlcg";

/** Real clients let a Fetch request wait, most of them for 500 ms. That would make a run much longer. */
const FETCH_WAIT_MS = 50;

type Heartbeat = RequestTo<"ConsumerGroupHeartbeat">;

/** The same series, but as its second member. */
export const asSecondMember = (series: SeriesState): SeriesState => ({ ...series, memberId: series.secondMemberId });
/** The same series, but as a client that hasn't joined. */
export const asOutsider = (series: SeriesState): SeriesState => ({ ...series, memberId: "", generation: -1 });
/** The same series, but in a generation that its group hasn't reached. */
export const inWrongGeneration = (series: SeriesState): SeriesState => ({
  ...series,
  generation: series.generation + 5,
});
/** The same series, but in its producer's next epoch. */
export const inNextEpoch = (series: SeriesState): SeriesState => ({
  ...series,
  producerEpoch: series.producerEpoch + 1,
});

/** A topic by its name and its ID. A version has one of them. */
export function topicOf({ name, topicId }: SeriesState): Body {
  return { name, topicId };
}

/** The same series, but about a topic and a group that don't exist. */
export function missingOf(series: SeriesState): SeriesState {
  return { ...series, name: series.missing, topicId: "bWlzc2luZy10b3BpYy1pZA" };
}

/** A batch with a record for each value. They are 10 ms apart. */
export function batchOf(
  { time }: SeriesState,
  values: readonly string[],
  more: Partial<NewBatch> = {},
  afterMs = 0,
): Uint8Array {
  const records = values.map((value, i) => ({
    key: null,
    value: encodeUtf8(value),
    timestamp: time + afterMs + 10 * i,
  }));
  return encodeBatch({ records, ...more });
}

/** Returns the first versions of Produce and Fetch that can have a batch with this compression type. */
export function findVersionsWith(compression: string): Record<"produce" | "fetch", [first: number]> {
  return compression === "zstd" ? { produce: [7], fetch: [10] } : { produce: [3], fetch: [4] };
}

/** A Produce request. */
export function produce(
  series: SeriesState,
  records: Uint8Array,
  more: RequestTo<"Produce"> = {},
  index = 0,
): RequestTo<"Produce"> {
  return { acks: -1, timeoutMs, topicData: [{ ...topicOf(series), partitionData: [{ index, records }] }], ...more };
}

/** A Produce request with a record for each value. */
export function produceValues(
  series: SeriesState,
  values: readonly string[],
  more?: Partial<NewBatch>,
): RequestTo<"Produce"> {
  return produce(series, batchOf(series, values, more));
}

/** The fields of a batch of the series' producer. */
export function sequenceOf({ producerId, producerEpoch }: SeriesState, baseSequence: number): Partial<NewBatch> {
  return { producerId, producerEpoch, baseSequence };
}

/** A Produce request with two records of the series' producer. */
export function produceWithSequence(series: SeriesState, first: number, transactional = false): RequestTo<"Produce"> {
  const values = [`record ${first}`, `record ${first + 1}`];
  const batch = batchOf(series, values, { ...sequenceOf(series, first), transactional });
  return produce(series, batch, { transactionalId: transactional ? series.name : null });
}

/** Like {@link produceWithSequence}, inside the series' transaction. */
export function produceInTransaction(series: SeriesState, baseSequence: number): RequestTo<"Produce"> {
  return produceWithSequence(series, baseSequence, true);
}

/** A Fetch request for partition 0. */
export function fetchFrom(
  { name, topicId }: SeriesState,
  fetchOffset: number,
  more: RequestTo<"Fetch"> = {},
  partition: Body = {},
): RequestTo<"Fetch"> {
  const partitions = [{ partition: 0, fetchOffset, partitionMaxBytes: 1 << 20, ...partition }];
  const topics = [{ topic: name, topicId, partitions }];
  return { maxWaitMs: FETCH_WAIT_MS, minBytes: 1, maxBytes: 1 << 20, topics, ...more };
}

/** A ListOffsets request. */
export function listOffsets(
  { name }: SeriesState,
  timestamp: number,
  more: RequestTo<"ListOffsets"> = {},
  partitionIndex = 0,
): RequestTo<"ListOffsets"> {
  return { replicaId: -1, timeoutMs, topics: [{ name, partitions: [{ partitionIndex, timestamp }] }], ...more };
}

/** Repeats the partition of a Fetch, ListOffsets or OffsetCommit request with each of these indexes. */
export function forPartitions(request: Body, indexes: readonly number[]): Body {
  const [topic] = request.topics;
  const partitions = indexes.map((index) => ({ ...topic.partitions[0], partition: index, partitionIndex: index }));
  return { ...request, topics: [{ ...topic, partitions }] };
}

/** A Metadata request that creates no topic. It needs v4 or later. */
export function metadataOf(names: string[]): RequestTo<"Metadata"> {
  return { topics: names.map((name) => ({ name })), allowAutoTopicCreation: false };
}

/** A Metadata request that creates a missing topic. */
export function autoCreate(name: string): RequestTo<"Metadata"> {
  return { topics: [{ name }], allowAutoTopicCreation: true };
}

/** A request like {@link metadataOf} for the series' topic. */
export const describeTopic = ({ name }: SeriesState): RequestTo<"Metadata"> => metadataOf([name]);

/** Such a request for the ID of the series' topic. */
export function describeTopicById({ topicId }: SeriesState, name: string | null = null): RequestTo<"Metadata"> {
  return { topics: [{ topicId, name }], allowAutoTopicCreation: false };
}

/** A CreateTopics request. */
export function createTopic(
  name: string,
  topic: Body = {},
  more: RequestTo<"CreateTopics"> = {},
): RequestTo<"CreateTopics"> {
  return { topics: [{ name, numPartitions: 1, replicationFactor: 1, ...topic }], timeoutMs, ...more };
}

/** A CreatePartitions request. The new partitions get the leader of partition 0, so one request can name them all. */
export function growOnLeader({ name, partition }: SeriesState, added: number): RequestTo<"CreatePartitions"> {
  const brokerIds = [...new Set([partition!.leaderId, ...partition!.replicaNodes])];
  return { topics: [{ name, count: 1 + added, assignments: Array(added).fill({ brokerIds }) }], timeoutMs };
}

/** A CreatePartitions request that leaves the choice of brokers to the cluster. */
export function growTo(name: string, count: number): RequestTo<"CreatePartitions"> {
  return { topics: [{ name, count, assignments: null }], timeoutMs };
}

/** A DeleteTopics request. */
export function deleteTopics(topicNames: string[]): RequestTo<"DeleteTopics"> {
  return { topicNames, topics: topicNames.map((name) => ({ name })), timeoutMs };
}

/** A DeleteRecords request for partition 0. */
export function deleteRecords({ name }: SeriesState, offset: number): RequestTo<"DeleteRecords"> {
  return { topics: [{ name, partitions: [{ offset }] }], timeoutMs };
}

/** An OffsetDelete request for partition 0. */
export function deleteOffset({ name }: SeriesState): RequestTo<"OffsetDelete"> {
  return { groupId: name, topics: [{ name, partitions: [{}] }] };
}

/** A FindCoordinator request. */
export function findCoordinator({ name }: SeriesState, keyType = 0): RequestTo<"FindCoordinator"> {
  return { key: name, coordinatorKeys: [name], keyType };
}

/** The fields that identify a member of a classic group. */
export function memberOf({ name, memberId, generation }: SeriesState): RequestTo<"Heartbeat"> {
  return { groupId: name, memberId, generationId: generation };
}

/** A JoinGroup request. Its subscription doesn't have the series' name, so that its bytes are always the same. */
export function joinGroup({ name, memberId }: SeriesState, more: RequestTo<"JoinGroup"> = {}): RequestTo<"JoinGroup"> {
  const metadata = message("ConsumerProtocolSubscription", 0).encode({ topics: ["kwire-conformance"] });
  const timeouts = { sessionTimeoutMs: 30_000, rebalanceTimeoutMs: 30_000 };
  return {
    groupId: name,
    memberId,
    protocolType: "consumer",
    protocols: [{ name: "range", metadata }],
    ...timeouts,
    ...more,
  };
}

/** A SyncGroup request that gives a partition to each of these members. */
export function syncGroup(series: SeriesState, memberIds: readonly string[] = []): RequestTo<"SyncGroup"> {
  const assignedPartitions = [{ topic: "kwire-conformance", partitions: [0] }];
  const assignment = message("ConsumerProtocolAssignment", 0).encode({ assignedPartitions });
  const assignments = memberIds.map((memberId) => ({ memberId, assignment }));
  return { ...memberOf(series), protocolType: "consumer", protocolName: "range", assignments };
}

/** A LeaveGroup request. */
export function leaveGroup({ name, memberId }: SeriesState): RequestTo<"LeaveGroup"> {
  return { groupId: name, memberId, members: [{ memberId }] };
}

/** A ConsumerGroupHeartbeat request that joins. */
export function subscribe({ name }: SeriesState): Heartbeat {
  const member = { groupId: name, memberId: NEW_MEMBER, memberEpoch: 0 };
  return { ...member, rebalanceTimeoutMs: 30_000, subscribedTopicNames: [name], topicPartitions: [] };
}

/** A ConsumerGroupHeartbeat request of the member. */
export function heartbeat({ name, memberId, generation }: SeriesState, more: Heartbeat = {}): Heartbeat {
  return { groupId: name, memberId, memberEpoch: generation, ...more };
}

/** A heartbeat with all fields. Its response has the assignment, even if that is the same. */
export const askAssignment = (series: SeriesState): Heartbeat => ({ ...subscribe(series), ...heartbeat(series) });

/** A heartbeat that lists partition 0 as the member's. */
export function confirmPartition(series: SeriesState): Heartbeat {
  return heartbeat(series, { topicPartitions: [{ topicId: series.topicId, partitions: [0] }] });
}

/** An OffsetCommit or TxnOffsetCommit request. */
export function commit(series: SeriesState, committedOffset: number, partition: Body = {}): RequestTo<"OffsetCommit"> {
  const { name, memberId, generation } = series;
  const topics = [{ ...topicOf(series), partitions: [{ partitionIndex: 0, committedOffset, ...partition }] }];
  return { groupId: name, memberId, generationIdOrMemberEpoch: generation, topics };
}

/** An OffsetFetch request for partition 0, or with `all` for every topic. */
export function fetchOffsets(
  series: SeriesState,
  { all, requireStable }: { all?: true; requireStable?: true } = {},
): RequestTo<"OffsetFetch"> {
  const groupId = series.name;
  const topics = all ? null : [{ ...topicOf(series), partitionIndexes: [0] }];
  return { groupId, topics, groups: [{ groupId, topics }], requireStable };
}

/** Such a request for partition 0, with the ID and epoch of a consumer group's member. */
export function fetchOffsetsAsMember(series: SeriesState): RequestTo<"OffsetFetch"> {
  const [group] = fetchOffsets(series).groups!;
  return { groups: [{ ...group, memberId: series.memberId, memberEpoch: series.generation }] };
}

/** An InitProducerId request without a transactional ID. */
export function initIdempotence(transactionTimeoutMs: number): RequestTo<"InitProducerId"> {
  return { transactionalId: null, transactionTimeoutMs };
}

/** An InitProducerId request with a transactional ID. */
export function initTransactions({ name }: SeriesState, transactionTimeoutMs = 60_000): RequestTo<"InitProducerId"> {
  return { transactionalId: name, transactionTimeoutMs };
}

/** The fields that identify a transactional producer. */
export function producerOf({ name, producerId, producerEpoch }: SeriesState): RequestTo<"EndTxn"> {
  return { transactionalId: name, producerId, producerEpoch };
}

/** An AddPartitionsToTxn request. From v4 on, only brokers send it. */
export function addPartition(series: SeriesState): RequestTo<"AddPartitionsToTxn"> {
  const ofClient = describeAddedPartition(producerOf(series), series.name);
  return {
    transactions: [{ ...producerOf(series), verifyOnly: true, topics: ofClient.v3AndBelowTopics }],
    ...ofClient,
  };
}

/** A request that changes or describes the settings of a topic. */
export function settingsOf(resourceName: string, fields: Body): Body {
  return { resources: [{ resourceType: TOPIC, resourceName, ...fields }] };
}

/** A request that changes or describes the topic's `retention.ms`. */
export function retention({ name }: SeriesState, value?: string): Body {
  const key = "retention.ms";
  return settingsOf(name, value === undefined ? { configurationKeys: [key] } : { configs: [{ name: key, value }] });
}

/** Matches the ACLs of the topic that doesn't exist, and no others. */
export function aclFilter({ missing }: Pick<SeriesState, "missing">): RequestTo<"DescribeAcls"> {
  const anyone = { principalFilter: null, hostFilter: null, operation: 1, permissionType: 1 };
  return { resourceTypeFilter: TOPIC, resourceNameFilter: missing, patternTypeFilter: 3, ...anyone };
}

/** Matches exactly one entry of a CreateAcls request. */
export function matchAcl(acl: Body): RequestTo<"DescribeAcls"> {
  return {
    resourceTypeFilter: acl.resourceType,
    resourceNameFilter: acl.resourceName,
    patternTypeFilter: acl.resourcePatternType,
    principalFilter: acl.principal,
    hostFilter: acl.host,
    operation: acl.operation,
    permissionType: acl.permissionType,
  };
}
