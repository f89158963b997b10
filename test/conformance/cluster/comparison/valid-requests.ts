// Requests as a correct client sends them. Each body has the fields of all versions.
import { message } from "../../../../src/core/messages/index.ts";
import { encodeBatch, type NewBatch } from "../../../../src/core/records/index.ts";
import type { Conversation } from "./conversation.ts";

const TIMEOUT_MS = 60_000;
/** An old timestamp would let retention delete the record. */
const TIMESTAMP = Date.now();

function nameTopic({ topic: { name, topicId } }: Conversation): object {
  return { name, topic: name, topicId };
}

function nameMember({ key, member: { memberId, epoch } }: Conversation): object {
  return { groupId: key, memberId, generationId: epoch, memberEpoch: epoch, generationIdOrMemberEpoch: epoch };
}

/** Makes the body of each request. */
export const valid = {
  produce(conversation: Conversation, batch: Partial<NewBatch> = {}) {
    const records = encodeBatch({ records: [{ timestamp: TIMESTAMP, value: null }], ...batch });
    return {
      transactionalId: batch.transactional ? conversation.key : null,
      acks: -1,
      timeoutMs: TIMEOUT_MS,
      topicData: [{ ...nameTopic(conversation), partitionData: [{ index: 0, records }] }],
    };
  },
  fetch: (conversation: Conversation) => ({
    maxWaitMs: 10,
    minBytes: 1,
    isolationLevel: 1,
    topics: [{ ...nameTopic(conversation), partitions: [{ fetchOffset: 0n, partitionMaxBytes: 1 << 20 }] }],
  }),
  lookUp: (conversation: Conversation) => ({
    replicaId: -1,
    timeoutMs: TIMEOUT_MS,
    topics: [{ ...nameTopic(conversation), partitions: [{ timestamp: -2n, leaderEpoch: 0 }] }],
  }),
  commit: (conversation: Conversation, committedOffset = 1n) => ({
    ...nameMember(conversation),
    topics: [{ ...nameTopic(conversation), partitions: [{ committedOffset, committedMetadata: "m" }] }],
  }),
  fetchOffsets(conversation: Conversation) {
    const group = { ...nameMember(conversation), topics: [{ ...nameTopic(conversation), partitionIndexes: [0] }] };
    return { ...group, groups: [group] };
  },
  join: (conversation: Conversation) => ({
    ...nameMember(conversation),
    sessionTimeoutMs: TIMEOUT_MS,
    rebalanceTimeoutMs: TIMEOUT_MS,
    protocolType: "consumer",
    protocols: [{ name: "range", metadata: message("ConsumerProtocolSubscription", 0).encode({ topics: ["a"] }) }],
  }),
  sync: (conversation: Conversation) => ({
    ...nameMember(conversation),
    protocolType: "consumer",
    protocolName: "range",
    assignments: [{ ...nameMember(conversation), assignment: message("ConsumerProtocolAssignment", 0).encode({}) }],
  }),
  heartbeat: nameMember,
  leave: (conversation: Conversation) => ({ ...nameMember(conversation), members: [nameMember(conversation)] }),
  joinByHeartbeat: ({ key, topic }: Conversation) => ({
    groupId: key,
    memberId: "member",
    memberEpoch: 0,
    rebalanceTimeoutMs: TIMEOUT_MS,
    subscribedTopicNames: [topic.name],
    topicPartitions: [],
  }),
  acknowledge: (conversation: Conversation) => ({
    ...nameMember(conversation),
    topicPartitions: [{ ...nameTopic(conversation), partitions: [0] }],
  }),
  initProducer: ({ key, producer }: Conversation) => ({
    transactionalId: key,
    transactionTimeoutMs: TIMEOUT_MS,
    ...producer,
  }),
  addPartition: ({ key, producer, topic }: Conversation) => ({
    v3AndBelowTransactionalId: key,
    v3AndBelowProducerId: producer.producerId,
    v3AndBelowProducerEpoch: producer.producerEpoch,
    v3AndBelowTopics: [{ name: topic.name, partitions: [0] }],
  }),
  endTransaction: ({ key, producer }: Conversation, committed = true) => ({
    transactionalId: key,
    ...producer,
    committed,
  }),
};
