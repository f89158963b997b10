// The highest versions and the values are from captures against Kafka 4.4. The rest is from the libraries' sources.
import type { WireProfile } from "./profile.ts";

const NO_USER_DATA = "ffffffff";
const EMPTY_USER_DATA = "00000000";
const PARTITION_ERROR = "Metadata.topics.partitions.errorCode";

// biome-ignore format: a table
/** The clients that kwire imitates, in the order of the table's columns. */
export const CLIENT_PROFILES: readonly WireProfile[] = [
  {
    id: "java", name: "Java", release: "4.4.0", clientIds: { usual: "producer-1", consumer: "consumer-{group}" },
    versions: {
      ApiVersions: [0, 5], Metadata: [1, 13], Produce: [3, 13], Fetch: [4, 18], ListOffsets: [2, 11],
      FindCoordinator: [0, 6], JoinGroup: [0, 9], SyncGroup: [0, 5], Heartbeat: [0, 4], LeaveGroup: [0, 5],
      OffsetFetch: [1, 9], OffsetCommit: [2, 9], InitProducerId: [0, 5], AddPartitionsToTxn: [0, 3], EndTxn: [0, 5],
      CreateTopics: [2, 7], DescribeCluster: [0, 2], DescribeTopicPartitions: [0, 0], DescribeConfigs: [1, 4],
      IncrementalAlterConfigs: [0, 1], ListGroups: [0, 5], DescribeGroups: [0, 6], ConsumerGroupDescribe: [0, 1],
      AddOffsetsToTxn: [0, 4], TxnOffsetCommit: [0, 6],
    },
    values: {
      ApiVersions: { clientSoftwareName: "apache-kafka-java", clientSoftwareVersion: "4.4.0" },
      Produce: { timeoutMs: 30_000 },
      Fetch: { maxWaitMs: 500, maxBytes: 52_428_800 },
      ListOffsets: { timeoutMs: 30_000 },
      JoinGroup: { sessionTimeoutMs: 45_000, rebalanceTimeoutMs: 300_000, reason: "" },
      CreateTopics: { timeoutMs: 30_000 },
      DescribeConfigs: { includeSynonyms: true },
      ListGroups: { typesFilter: ["Classic", "Consumer"] },
    },
    adminLookup: { isolationLevel: 0, timeoutMs: 60_000, currentLeaderEpoch: -1 },
    transactionTimeoutsMs: { idempotent: 2 ** 31 - 1, transactional: 60_000 },
    batch: { partitionLeaderEpoch: -1 },
    assignors: {
      range: { version: 3, end: `${NO_USER_DATA} 00000000 ffffffff ffff` },
      "cooperative-sticky": { version: 3, end: "00000004 ffffffff 00000000 ffffffff ffff" },
    },
    assignment: { version: 3, end: NO_USER_DATA },
    committedMetadata: "empty", autoCreates: ["producer", "consumer", "list"], leaveReason: "the consumer is being closed",
    habits: [
      "namesNode", "fallsBackToV0", "usesTransactionV2", "usesFetchSessions", "sendsLeaderEpochs", "assumesTopicIds",
      "refusesOldVersions", "needsFoundTimestamp",
    ],
    coordinatorsById: { transaction: "if listed" },
    copesWithout: ["OffsetFetch.partitions", "FindCoordinator.key"],
    stopsAt: [
      "undecodable", "endlessThrottle", "nullConfigs", "brokenBatch", "emptyAssignment", "undecodableLeave",
      "unknownConfigSource",
    ],
    ignoredErrors: ["Metadata.errorCode", PARTITION_ERROR, "DescribeTopicPartitions.topics.partitions.errorCode"],
  },
  {
    id: "librdkafka", name: "librdkafka", release: "2.17.0", clientIds: { usual: "rdkafka" },
    versions: {
      ApiVersions: [0, 3], Metadata: [0, 13], Produce: [0, 10], Fetch: [0, 16], ListOffsets: [0, 7],
      FindCoordinator: [0, 2], JoinGroup: [0, 5], SyncGroup: [0, 3], Heartbeat: [0, 3], LeaveGroup: [0, 1],
      OffsetFetch: [1, 9], OffsetCommit: [1, 9], InitProducerId: [0, 4], AddPartitionsToTxn: [0, 0], EndTxn: [0, 1],
      CreateTopics: [0, 4], DescribeConfigs: [0, 1], IncrementalAlterConfigs: [0, 1], ListGroups: [0, 5],
      DescribeGroups: [0, 5], ConsumerGroupDescribe: [0, 0], AddOffsetsToTxn: [0, 0], TxnOffsetCommit: [0, 3],
    },
    values: {
      ApiVersions: { clientSoftwareName: "confluent-kafka-python", clientSoftwareVersion: "2.17.0-rdkafka-2.17.0" },
      Produce: { timeoutMs: 30_000 },
      Fetch: { maxWaitMs: 500, maxBytes: 52_428_800 },
      JoinGroup: { sessionTimeoutMs: 45_000, rebalanceTimeoutMs: 300_000 },
      CreateTopics: { timeoutMs: 60_000 },
      DescribeConfigs: { includeSynonyms: true },
    },
    adminLookup: { isolationLevel: 0 },
    transactionTimeoutsMs: { idempotent: -1, transactional: 60_000 },
    batch: { partitionLeaderEpoch: 0 },
    assignors: {
      range: { version: 3, end: `${EMPTY_USER_DATA} 00000000 ffffffff 0000` },
      roundrobin: { version: 3, end: `${EMPTY_USER_DATA} 00000000 ffffffff 0000` },
    },
    assignment: { version: 0, end: EMPTY_USER_DATA },
    committedMetadata: "empty", autoCreates: ["producer"],
    habits: ["sendsLeaderEpochs", "needsLeaveGroup", "needsFetchForBatches", "skipsLastTags"],
    coordinatorsById: { transaction: "always" }, copesWithout: [],
    stopsAt: ["readReplica"], ignoredErrors: [PARTITION_ERROR],
  },
  {
    id: "kafkajs", name: "kafkajs", release: "2.2.4", clientIds: { usual: "kafkajs" },
    versions: {
      ApiVersions: [0, 2], Metadata: [0, 6], Produce: [0, 7], Fetch: [0, 11], ListOffsets: [0, 3],
      FindCoordinator: [0, 2], JoinGroup: [0, 5], SyncGroup: [0, 3], Heartbeat: [0, 3], LeaveGroup: [0, 3],
      OffsetFetch: [1, 4], OffsetCommit: [0, 5], InitProducerId: [0, 1], AddPartitionsToTxn: [0, 1], EndTxn: [0, 1],
      CreateTopics: [0, 3], DescribeConfigs: [0, 2], AlterConfigs: [0, 1], ListGroups: [0, 2], DescribeGroups: [0, 2],
      AddOffsetsToTxn: [0, 1], TxnOffsetCommit: [0, 1],
    },
    values: {
      Produce: { timeoutMs: 30_000 },
      Fetch: { maxWaitMs: 5000, maxBytes: 10_485_760 },
      JoinGroup: { sessionTimeoutMs: 30_000, rebalanceTimeoutMs: 60_000 },
      CreateTopics: { timeoutMs: 5000 },
    },
    adminLookup: {},
    transactionTimeoutsMs: { idempotent: 60_000, transactional: 60_000 },
    batch: { partitionLeaderEpoch: 0, producerEpoch: 0, baseSequence: 0 },
    assignors: { RoundRobinAssigner: { version: 0, end: EMPTY_USER_DATA } },
    assignment: { version: 0, end: EMPTY_USER_DATA },
    committedMetadata: "null", autoCreates: ["producer", "consumer", "list"],
    habits: [
      "asksVersionsOnce", "stepsDownVersions", "ignoresLowestVersion", "listsAllTopics", "initsAtController",
      "acceptsShortVersions", "resetsAsMember",
    ],
    coordinatorsById: { group: "always", transaction: "always" },
    copesWithout: [
      "Produce.partitionResponses", "ListOffsets.offset", "InitProducerId.producerId",
      "AddPartitionsToTxn.resultsByPartition", "CreateTopics.topics", "JoinGroup.metadata",
    ],
    stopsAt: ["unknownController", "unknownReadReplica"], ignoredErrors: ["Fetch.errorCode"],
  },
  {
    id: "franz-go", name: "franz-go", release: "1.22.6", clientIds: { usual: "kgo" },
    versions: {
      ApiVersions: [0, 5], Metadata: [0, 13], Produce: [0, 13], Fetch: [0, 18], ListOffsets: [0, 11],
      FindCoordinator: [0, 6], JoinGroup: [0, 9], SyncGroup: [0, 5], Heartbeat: [0, 4], LeaveGroup: [0, 5],
      OffsetFetch: [0, 10], OffsetCommit: [0, 10], InitProducerId: [0, 5], AddPartitionsToTxn: [0, 3], EndTxn: [0, 5],
      CreateTopics: [0, 7], DescribeConfigs: [0, 4], IncrementalAlterConfigs: [0, 1], ListGroups: [0, 5],
      DescribeGroups: [0, 6], AddOffsetsToTxn: [0, 4], TxnOffsetCommit: [0, 6],
    },
    values: {
      ApiVersions: { clientSoftwareName: "kgo", clientSoftwareVersion: "v1.22.6" },
      Produce: { timeoutMs: 10_000 },
      Fetch: { maxWaitMs: 5000, maxBytes: 52_428_800 },
      ListOffsets: { timeoutMs: 15_000 },
      JoinGroup: { sessionTimeoutMs: 45_000, rebalanceTimeoutMs: 60_000, reason: "beginning to manage the group lifecycle" },
      CreateTopics: { timeoutMs: 15_000 },
      DescribeConfigs: { includeSynonyms: true },
      DescribeGroups: { includeAuthorizedOperations: true },
    },
    adminLookup: { isolationLevel: 0, currentLeaderEpoch: -1 },
    transactionTimeoutsMs: { idempotent: 0, transactional: 40_000 },
    batch: { partitionLeaderEpoch: -1, baseSequence: 0 }, compression: "snappy",
    assignors: { "cooperative-sticky": { version: 3, end: "00000004 00000000 00000000 ffffffff ffff" } },
    assignment: { version: 0, end: NO_USER_DATA },
    committedMetadata: "member ID", autoCreates: [], leaveReason: "client leaving group per normal operation",
    habits: [
      "stepsDownAfterReset", "namesNode", "adminNamesNode", "usesTransactionV2", "usesFetchSessions",
      "sendsLeaderEpochs", "namesMemberInOffsetFetch", "dropsIdempotence", "abortsWithoutOffsets",
    ],
    coordinatorsById: { group: "always", transaction: "always" }, copesWithout: ["InitProducerId.producerId"],
    stopsAt: ["refusalNotInV0", "brokenBatch", "readReplica"], ignoredErrors: [PARTITION_ERROR],
  },
];
