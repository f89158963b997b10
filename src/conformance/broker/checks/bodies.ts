import { message } from "../../../core/messages/index.ts";
import { encodeBatch, type NewBatch } from "../../../core/records/index.ts";
import { encodeUtf8 } from "../../../core/wire/index.ts";
import type { Body, ScenarioState } from "../scenario.ts";

/** No topic of a run has this partition. */
export const NO_PARTITION = 9999;
/** How long a broker may work on a request. */
export const timeoutMs = 10_000;
/** The resource type of a topic, in configurations and ACLs. */
export const TOPIC = 2;
/** The timestamp that asks for the end of the log. */
export const LATEST = -1;
/** The timestamp that asks for the record with the highest one. */
export const MAX_TIMESTAMP = -3;
/** The field that hides open transactions. */
export const READ_COMMITTED: Body = { isolationLevel: 1 };

/** A topic by its name and its ID. A version has one of them. */
export function topicOf({ name, topicId }: ScenarioState): Body {
  return { name, topicId };
}

/** The same scenario, but about a topic and a group that don't exist. */
export function missingOf(state: ScenarioState): ScenarioState {
  return { ...state, name: state.missing, topicId: "bWlzc2luZy10b3BpYy1pZA" };
}

/** A batch with a record for each value. They are 10 ms apart. */
export function batchOf(
  { time }: ScenarioState,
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

/** A Produce request. */
export function produce(state: ScenarioState, records: Uint8Array, more: Body = {}, index = 0): Body {
  return { acks: -1, timeoutMs, topicData: [{ ...topicOf(state), partitionData: [{ index, records }] }], ...more };
}

/** A Fetch request that doesn't wait. */
export function fetchFrom(
  { name, topicId }: ScenarioState,
  fetchOffset: number,
  more: Body = {},
  partition: Body = {},
): Body {
  const partitions = [{ partition: 0, fetchOffset, partitionMaxBytes: 1 << 20, ...partition }];
  return { maxWaitMs: 0, minBytes: 1, maxBytes: 1 << 20, topics: [{ topic: name, topicId, partitions }], ...more };
}

/** The partition in a Fetch response. */
export function fetched(response: Body): Body | undefined {
  return response.responses[0]?.partitions[0];
}

/** A ListOffsets request. */
export function listOffsets({ name }: ScenarioState, timestamp: number, more: Body = {}, partitionIndex = 0): Body {
  return { replicaId: -1, timeoutMs, topics: [{ name, partitions: [{ partitionIndex, timestamp }] }], ...more };
}

/** Repeats the partition of a Fetch, ListOffsets or OffsetCommit request with each of these indexes. */
export function forPartitions(request: Body, indexes: readonly number[]): Body {
  const [topic] = request.topics;
  const partitions = indexes.map((index) => ({ ...topic.partitions[0], partition: index, partitionIndex: index }));
  return { ...request, topics: [{ ...topic, partitions }] };
}

/** A Metadata request that creates no topic. It needs v4 or later. */
export function metadataOf(name: string): Body {
  return { topics: [{ name }], allowAutoTopicCreation: false };
}

/** A CreateTopics request. */
export function createTopic(name: string, topic: Body = {}, more: Body = {}): Body {
  return { topics: [{ name, numPartitions: 1, replicationFactor: 1, ...topic }], timeoutMs, ...more };
}

/** A CreatePartitions request. The new partitions get the leader of partition 0, so one request can name them all. */
export function growOnLeader({ name, partition }: ScenarioState, added: number): Body {
  const brokerIds = [...new Set([partition!.leaderId, ...partition!.replicaNodes])];
  return { topics: [{ name, count: 1 + added, assignments: Array(added).fill({ brokerIds }) }], timeoutMs };
}

/** A DeleteTopics request. */
export function deleteTopic(name: string): Body {
  return { topicNames: [name], topics: [{ name }], timeoutMs };
}

/** A FindCoordinator request. */
export function findCoordinator({ name }: ScenarioState, keyType = 0): Body {
  return { key: name, coordinatorKeys: [name], keyType };
}

/** The fields that identify a member of a classic group. */
export function memberOf({ name, memberId, generation }: ScenarioState): Body {
  return { groupId: name, memberId, generationId: generation };
}

/** A JoinGroup request. Its subscription doesn't have the scenario's name, so that its bytes are always the same. */
export function joinGroup({ name, memberId }: ScenarioState, more: Body = {}): Body {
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

/** The assignment for the subscription of `joinGroup`. */
export function encodeAssignment(): Uint8Array {
  const assignedPartitions = [{ topic: "kwire-conformance", partitions: [0] }];
  return message("ConsumerProtocolAssignment", 0).encode({ assignedPartitions });
}

/** A LeaveGroup request. */
export function leaveGroup({ name, memberId }: ScenarioState): Body {
  return { groupId: name, memberId, members: [{ memberId }] };
}

/** An OffsetCommit or TxnOffsetCommit request. */
export function commit(state: ScenarioState, committedOffset: number, partition: Body = {}): Body {
  const { name, memberId, generation } = state;
  const topics = [{ ...topicOf(state), partitions: [{ partitionIndex: 0, committedOffset, ...partition }] }];
  return { groupId: name, memberId, generationIdOrMemberEpoch: generation, topics };
}

/** An OffsetFetch request for partition 0, or with `all` for every topic. */
export function fetchOffsets(
  state: ScenarioState,
  { all, requireStable }: { all?: true; requireStable?: true } = {},
): Body {
  const groupId = state.name;
  const topics = all ? null : [{ ...topicOf(state), partitionIndexes: [0] }];
  return { groupId, topics, groups: [{ groupId, topics }], requireStable };
}

/** An InitProducerId request with a transactional ID. */
export function initTransactions({ name }: ScenarioState): Body {
  return { transactionalId: name, transactionTimeoutMs: 60_000 };
}

/** The fields that identify a transactional producer. */
export function producerOf({ name, producerId, producerEpoch }: ScenarioState): Body {
  return { transactionalId: name, producerId, producerEpoch };
}

/** An AddPartitionsToTxn request. From v4 on, only brokers send it. */
export function addPartition(state: ScenarioState): Body {
  const topics = [{ name: state.name, partitions: [0] }];
  return {
    transactions: [{ ...producerOf(state), verifyOnly: true, topics }],
    v3AndBelowTransactionalId: state.name,
    v3AndBelowProducerId: state.producerId,
    v3AndBelowProducerEpoch: state.producerEpoch,
    v3AndBelowTopics: topics,
  };
}

/** A request that changes or describes the topic's `retention.ms`. */
export function retention({ name }: ScenarioState, value?: string): Body {
  const setting =
    value === undefined ? { configurationKeys: ["retention.ms"] } : { configs: [{ name: "retention.ms", value }] };
  return { resources: [{ resourceType: TOPIC, resourceName: name, ...setting }] };
}

/** Matches the ACLs of the topic that doesn't exist, and no others. */
export function aclFilter({ missing }: ScenarioState): Body {
  const anyone = { principalFilter: null, hostFilter: null, operation: 1, permissionType: 1 };
  return { resourceTypeFilter: TOPIC, resourceNameFilter: missing, patternTypeFilter: 3, ...anyone };
}
