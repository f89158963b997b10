import { loadCodecs } from "../../../src/core/compression/index.ts";
import { requests } from "../../../src/core/messages/index.ts";
import { crc32c } from "../../../src/core/wire/index.ts";
import { encodeBatch, encodeMessageSet } from "../../../src/public/records.ts";

await loadCodecs();

/** Returns requests for an existing topic, each with the one rule that it breaks. */
export function listBrokenRequests(name: string): [rule: string, frame: Uint8Array][] {
  const header = { correlationId: 1, clientId: "test" };
  const records = [{ timestamp: 1_700_000_000_000, key: Uint8Array.of(0, 0, 0, 1), value: new Uint8Array(6) }];
  const batch = encodeBatch({ records });
  const transaction = { records, transactional: true, producerId: 5, producerEpoch: 0, baseSequence: 0 };
  const write = (bytes: Uint8Array | null, acks = 1) => ({
    acks,
    timeoutMs: 5000,
    topicData: [{ name, partitionData: [{ records: bytes }] }],
  });
  const produce = (bytes: Uint8Array | null, acks?: number) =>
    requests.Produce(9).encodeFrame(header, write(bytes, acks));
  const lookUp = (timestamp: bigint) => ({ replicaId: -1, topics: [{ name, partitions: [{ timestamp }] }] });
  const member = { groupId: "g", memberId: "m", rebalanceTimeoutMs: 9000, subscribedTopicNames: [name] };
  const join = (change: object) =>
    requests.ConsumerGroupHeartbeat(1).encodeFrame(header, { ...member, topicPartitions: [], ...change });
  const joinShare = (change: object) =>
    requests
      .ShareGroupHeartbeat(1)
      .encodeFrame(header, { groupId: "s", memberId: "m", subscribedTopicNames: [name], ...change });
  const session = { groupId: "s", memberId: "m", shareSessionEpoch: 0 };
  const accepted = acknowledging("5L6g3nShT-eMCtK--X86sw", [[0, 3, 1]]);
  const vote = (change: object, topicName = "__cluster_metadata") =>
    requests.Vote(2).encodeFrame(header, {
      topics: [{ topicName, partitions: [{ replicaId: 2, replicaEpoch: 50, lastOffsetEpoch: 4, ...change }] }],
    });
  const topics = [{ partitions: [{}] }];
  const offsetTopics = [{ partitionIndexes: [0] }];
  const reassignment = { topics: [{ name, partitions: [{ replicas: [] }] }] };
  const newTopic = { name: "two words", numPartitions: 1, replicationFactor: 1 };
  const transactionalCommit = { transactionalId: "t", groupId: "g", topics };
  return [
    ["topic-ids", requests.Fetch(13).encodeFrame(header, { topics })],
    ["topic-ids", requests.OffsetCommit(10).encodeFrame(header, { groupId: "g", topics })],
    ["topic-ids", requests.TxnOffsetCommit(6).encodeFrame(header, transactionalCommit)],
    ["topic-ids", requests.OffsetFetch(10).encodeFrame(header, { groups: [{ groupId: "g", topics: offsetTopics }] })],
    [
      "topic-ids",
      requests.Produce(13).encodeFrame(header, { acks: 1, topicData: [{ partitionData: [{ records: batch }] }] }),
    ],
    [
      "metadata-by-name",
      requests.Metadata(11).encodeFrame(header, { topics: [{ name, topicId: "5L6g3nShT-eMCtK--X86sw" }] }),
    ],
    ["metadata-by-name", requests.Metadata(10).encodeFrame(header, { topics: [{ name: null }] })],
    ["special-timestamps", requests.ListOffsets(6).encodeFrame(header, lookUp(-3n))],
    ["special-timestamps", requests.ListOffsets(10).encodeFrame(header, lookUp(-6n))],
    ["special-timestamps", requests.ListOffsets(11).encodeFrame(header, lookUp(-7n))],
    [
      "client-software",
      requests.ApiVersions(3).encodeFrame(header, { clientSoftwareName: "my_client", clientSoftwareVersion: "1" }),
    ],
    ["topic-name", requests.CreateTopics(7).encodeFrame(header, { topics: [newTopic] })],
    ["valid-acks", produce(batch, 2)],
    ["records-required", produce(null)],
    ["one-batch", produce(new Uint8Array())],
    ["one-batch", produce(batch.subarray(0, 40))],
    ["one-batch", produce(Buffer.concat([batch, batch]))],
    ["one-batch", produce(encodeMessageSet({ magic: 1, records }))],
    ["batch-offsets", produce(encodeBatch({ records, baseOffset: 7 }))],
    ["batch-offsets", produce(encodeBatch({ records, lastOffset: 3 }))],
    ["offset-deltas", produce(misnumberRecord(batch))],
    ["no-control-batch", produce(encodeBatch({ records, control: true }))],
    ["zstd-version", requests.Produce(6).encodeFrame(header, write(encodeBatch({ records, compression: "zstd" })))],
    ["transactional-id", produce(encodeBatch(transaction))],
    ["client-member-id", join({ memberId: "" })],
    ["join-by-heartbeat", join({ topicPartitions: null })],
    ["join-by-heartbeat", join({ rebalanceTimeoutMs: -1 })],
    ["join-by-heartbeat", join({ subscribedTopicNames: null })],
    ["share-member-id-from-client", joinShare({ memberId: "" })],
    ["share-join-with-topics", joinShare({ subscribedTopicNames: null })],
    ["share-join-with-topics", joinShare({ subscribedTopicNames: [] })],
    ["share-session-opened-by-fetch", requests.ShareAcknowledge(2).encodeFrame(header, session)],
    [
      "share-first-fetch-no-acknowledgements",
      requests.ShareFetch(2).encodeFrame(header, { ...session, topics: accepted }),
    ],
    ["share-renew-fetches-nothing", requests.ShareFetch(2).encodeFrame(header, { ...session, isRenewAck: true })],
    ["null-cancels", requests.AlterPartitionReassignments(0).encodeFrame(header, reassignment)],
    ["vote-epoch-after-log", vote({ lastOffsetEpoch: 50 })],
    ["vote-epoch-after-log", vote({ lastOffsetEpoch: 51, preVote: true })],
    ["quorum-one-partition", requests.Vote(2).encodeFrame(header, {})],
    ["quorum-one-partition", vote({ partitionIndex: 1 })],
    ["quorum-one-partition", vote({}, "orders")],
  ];
}

type Batch = [first: number, last: number, ...types: number[]];

/** Kafka only looks at these in an open share session. */
export const BROKEN_ACKNOWLEDGEMENTS: [rule: string, batches: Batch[]][] = [
  [
    "share-acknowledgements-ascending",
    [
      [5, 6, 1],
      [0, 1, 1],
    ],
  ],
  ["share-acknowledgements-ascending", [[3, 2, 1]]],
  ["share-acknowledge-type-count", [[0, 3, 1, 2]]],
  ["share-acknowledge-type-count", [[0, 0]]],
  ["share-renew-needs-flag", [[0, 3, 4]]],
];

/** Returns the topics of a request with acknowledgements for partition 0. */
export function acknowledging(topicId: string, batches: Batch[]) {
  const acknowledgementBatches = batches.map(([first, last, ...acknowledgeTypes]) => ({
    firstOffset: BigInt(first),
    lastOffset: BigInt(last),
    acknowledgeTypes,
  }));
  return [{ topicId, partitions: [{ acknowledgementBatches }] }];
}

/** Gives the first record of a small batch the offset delta 1. */
function misnumberRecord(batch: Uint8Array): Uint8Array {
  const changed = Buffer.from(batch).fill(2, 64, 65);
  changed.writeUInt32BE(crc32c(changed.subarray(21)), 17);
  return changed;
}
