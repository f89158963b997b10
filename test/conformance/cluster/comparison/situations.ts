import type { OfferedApi } from "../../../../src/conformance/cluster/bodies.ts";
import type { Conversation } from "./conversation.ts";
import { valid } from "./valid-requests.ts";

type Preparation = (conversation: Conversation, version: number) => Promise<unknown>;

/** A valid request, and the steps that lead to it. */
export type Situation = [
  api: OfferedApi,
  name: string,
  steps: Preparation[],
  makeBody: (conversation: Conversation) => object,
];

const write: Preparation = (conversation) => conversation.send("Produce", 9, valid.produce(conversation));
const commit: Preparation = (conversation) => conversation.send("OffsetCommit", 9, valid.commit(conversation));
const sync: Preparation = (conversation) => conversation.send("SyncGroup", 5, valid.sync(conversation));
const addPartition: Preparation = (conversation) =>
  conversation.send("AddPartitionsToTxn", 3, valid.addPartition(conversation));

const join: Preparation = async (conversation) => {
  const { memberId, generationId } = await conversation.send("JoinGroup", 3, valid.join(conversation));
  conversation.member = { memberId: memberId!, epoch: generationId! };
};

const getMemberId: Preparation = async (conversation, version) => {
  if (version >= 4)
    conversation.member.memberId = (await conversation.send("JoinGroup", 4, valid.join(conversation))).memberId!;
};

const joinByHeartbeat: Preparation = async (conversation) => {
  const { memberId, memberEpoch } = await conversation.send(
    "ConsumerGroupHeartbeat",
    1,
    valid.joinByHeartbeat(conversation),
  );
  conversation.member = { memberId: memberId!, epoch: memberEpoch! };
};

/** Gets a producer ID, or its next epoch. */
export async function initProducer(conversation: Conversation): Promise<void> {
  const { producerId, producerEpoch } = await conversation.send("InitProducerId", 2, valid.initProducer(conversation));
  conversation.producer = { producerId: producerId!, producerEpoch: producerEpoch! };
}

/** With epoch 1, a zero is wrong. */
const SECOND_EPOCH = [initProducer, initProducer];

/** At least one for each offered API. */
export const SITUATIONS: readonly Situation[] = [
  ["ApiVersions", "first", [], () => ({ clientSoftwareName: "kwire", clientSoftwareVersion: "1" })],
  ["SaslHandshake", "plaintext", [], () => ({ mechanism: "PLAIN" })],
  ["SaslAuthenticate", "plaintext", [], () => ({ authBytes: Uint8Array.of(1) })],
  ["Metadata", "by-name", [], ({ topic }) => ({ topics: [{ name: topic.name }] })],
  ["FindCoordinator", "transaction", [], ({ key }) => ({ key, keyType: 1, coordinatorKeys: [key] })],
  ["Produce", "plain", [], valid.produce],
  [
    "Produce",
    "transaction",
    [initProducer, addPartition],
    (conversation) => valid.produce(conversation, { ...conversation.producer, baseSequence: 0, transactional: true }),
  ],
  ["Fetch", "full", [write, write], valid.fetch],
  ["ListOffsets", "earliest", [write], valid.lookUp],
  ["OffsetForLeaderEpoch", "current", [write], valid.lookUp],
  ["OffsetCommit", "alone", [], valid.commit],
  ["OffsetCommit", "classic", [join, sync], valid.commit],
  ["OffsetCommit", "consumer", [joinByHeartbeat], valid.commit],
  ["OffsetFetch", "classic", [join, sync, commit], valid.fetchOffsets],
  ["OffsetFetch", "consumer", [joinByHeartbeat, commit], valid.fetchOffsets],
  ["JoinGroup", "first", [getMemberId], valid.join],
  ["SyncGroup", "leader", [join], valid.sync],
  ["Heartbeat", "stable", [join, sync], valid.heartbeat],
  ["LeaveGroup", "stable", [join, sync], valid.leave],
  ["ConsumerGroupHeartbeat", "join", [], valid.joinByHeartbeat],
  ["ConsumerGroupHeartbeat", "acknowledge", [joinByHeartbeat], valid.acknowledge],
  ["InitProducerId", "idempotent", [], () => ({ transactionalId: null, transactionTimeoutMs: 1000 })],
  ["InitProducerId", "first", [], valid.initProducer],
  ["InitProducerId", "again", SECOND_EPOCH, valid.initProducer],
  ["AddPartitionsToTxn", "first", SECOND_EPOCH, valid.addPartition],
  ["EndTxn", "commit", [...SECOND_EPOCH, addPartition], valid.endTransaction],
];
