// The schemas' default values that no real client sends, and that change what a request asks for.
import type { StructValue } from "../../../core/layout/index.ts";
import type { ApiName } from "../../../core/messages/index.ts";

const BROKER_RESOURCE = 4;

/** What some fields mean if nobody sets them. */
export interface MisleadingDefault {
  /** By API, the fields' paths without indexes. Fields of the key `*` are in any request. */
  paths: Partial<Record<ApiName | "*", readonly string[]>>;
  /** What the default is, and what it means. It continues "By default, FIELD is". */
  meaning: string;
  /** What to set instead. A request that deletes or changes something never gets a value that makes it do more. */
  advice?: { purpose: string; value: string };
  /** Set if the default only matters after one of these errors. */
  errors?: readonly string[];
  /** Set if Kafka closes the connection instead of responding. */
  isUnreadable?: true;
  /** Set if the default only matters with some values of the other fields of its struct. */
  matters?: (struct: StructValue, context: { version: number; isGiven(key: string): boolean }) => boolean;
}

/** The table of such defaults. `test/e2e/kafka/unset-fields.test.ts` follows each advice on Kafka. */
export const MISLEADING_DEFAULTS: readonly MisleadingDefault[] = [
  {
    paths: { Metadata: ["topics"] },
    meaning: "empty, which asks for no topic",
    advice: { purpose: "For all topics", value: "null" },
    // In v0, an empty list asks for all topics.
    matters: (_, { version }) => version > 0,
  },
  {
    paths: {
      Fetch: ["topics"],
      ListOffsets: ["topics"],
      OffsetForLeaderEpoch: ["topics"],
      DescribeProducers: ["topics"],
    },
    meaning: "empty, which asks for no topic",
    // An incremental fetch only lists what has changed.
    matters: ({ sessionId }) => !sessionId,
  },
  {
    paths: {
      OffsetFetch: ["topics", "groups.topics"],
      DescribeShareGroupOffsets: ["groups.topics"],
      DescribeLogDirs: ["topics"],
    },
    meaning: "empty, which asks for no topic",
    advice: { purpose: "For all topics", value: "null" },
  },
  {
    paths: { DescribeDelegationToken: ["owners"] },
    meaning: "empty, which asks for no token",
    advice: { purpose: "For all tokens", value: "null" },
  },
  {
    paths: { DescribeQuorum: ["topics"] },
    meaning: "empty, which asks for no quorum",
    advice: { purpose: "For Kafka's quorum", value: '[{"topicName":"__cluster_metadata","partitions":[{}]}]' },
  },
  {
    paths: {
      OffsetFetch: ["topics.partitionIndexes", "groups.topics.partitionIndexes"],
      DescribeShareGroupOffsets: ["groups.topics.partitions"],
      DescribeLogDirs: ["topics.partitions"],
      DescribeProducers: ["topics.partitionIndexes"],
      ListPartitionReassignments: ["topics.partitionIndexes"],
    },
    meaning: "empty, which asks for no partition",
    advice: { purpose: "For partition 0", value: "[0]" },
  },
  {
    paths: {
      Fetch: ["topics.partitions"],
      ListOffsets: ["topics.partitions"],
      OffsetForLeaderEpoch: ["topics.partitions"],
      DescribeQuorum: ["topics.partitions"],
      ReadShareGroupStateSummary: ["topics.partitions"],
    },
    meaning: "empty, which asks for no partition",
    advice: { purpose: "For partition 0", value: "[{}]" },
  },
  {
    paths: { Fetch: ["topics.partitions.partitionMaxBytes"] },
    meaning: "0, so you get one batch at most",
    advice: { purpose: "For a consumer's limit", value: "1048576" },
  },
  {
    paths: { ListOffsets: ["replicaId"] },
    meaning: "0, which asks as a follower. A follower also sees records that consumers can't read yet",
    advice: { purpose: "To ask as a consumer", value: "-1" },
  },
  {
    paths: { ListOffsets: ["topics.partitions.timestamp"] },
    meaning: "0, which asks for the first record since 1970",
    advice: { purpose: "For the latest offset", value: "-1" },
  },
  {
    paths: { DescribeAcls: ["resourceTypeFilter", "operation", "permissionType"] },
    meaning: "0 (UNKNOWN), which Kafka refuses",
    isUnreadable: true,
    advice: { purpose: "To match any", value: "1" },
  },
  {
    paths: { DescribeAcls: ["resourceNameFilter", "principalFilter", "hostFilter"] },
    meaning: "empty, which only matches an empty string",
    advice: { purpose: "To match any", value: "null" },
  },
  {
    paths: { DescribeAcls: ["patternTypeFilter"] },
    meaning: "3 (LITERAL), which leaves out the ACLs for prefixes",
    advice: { purpose: "To include them", value: "2" },
  },
  {
    paths: { DescribeClientQuotas: ["components.matchType"] },
    meaning: "0 (exact), which only finds the name in the field match",
    advice: { purpose: "To match any name", value: "2" },
    matters: ({ match }) => !match,
  },
  {
    paths: { DescribeClientQuotas: ["components.match"] },
    meaning: "empty, but only an exact match takes a name",
    advice: { purpose: "To send no name", value: "null" },
    matters: ({ matchType }, { isGiven }) => matchType !== 0 || !isGiven("matchType"),
  },
  {
    paths: { DescribeConfigs: ["resources.resourceType"] },
    meaning: "0 (UNKNOWN), which Kafka refuses",
    advice: { purpose: "For a topic", value: "2" },
  },
  {
    paths: { DescribeConfigs: ["resources.resourceName"] },
    meaning: "empty, which asks for the cluster's defaults instead of a broker's settings",
    matters: ({ resourceType }) => resourceType === BROKER_RESOURCE,
  },
  {
    paths: { InitProducerId: ["transactionTimeoutMs"] },
    meaning: "0, which Kafka refuses",
    advice: { purpose: "For a producer's usual timeout", value: "60000" },
    errors: ["INVALID_TRANSACTION_TIMEOUT"],
  },
  {
    paths: { CreateTopics: ["topics.numPartitions", "topics.replicationFactor"] },
    meaning: "0, which Kafka refuses",
    advice: { purpose: "For the broker's default", value: "-1" },
    errors: ["INVALID_PARTITIONS", "INVALID_REPLICATION_FACTOR"],
  },
  {
    paths: { InitProducerId: ["transactionalId"] },
    meaning: "empty, which Kafka refuses",
    advice: { purpose: "For a producer without transactions", value: "null" },
  },
  {
    paths: { CreatePartitions: ["topics.assignments"] },
    meaning: "empty, which gives the new partitions no replicas",
    advice: { purpose: "To let the broker choose", value: "null" },
    errors: ["INVALID_REPLICA_ASSIGNMENT"],
  },
  {
    paths: { "*": ["timeoutMs"] },
    meaning: "0, which gives the broker no time",
    advice: { purpose: "To wait", value: "30000" },
    errors: ["REQUEST_TIMED_OUT"],
    matters: ({ timeoutMs }) => timeoutMs === 0,
  },
  {
    paths: {
      ElectLeaders: ["topicPartitions", "topicPartitions.partitions"],
      DeleteRecords: ["topics.partitions"],
      OffsetDelete: ["topics.partitions"],
    },
    meaning: "empty, which matches no partition",
  },
  {
    paths: { AlterConfigs: ["resources.resourceType"], IncrementalAlterConfigs: ["resources.resourceType"] },
    meaning: "0 (UNKNOWN), which Kafka refuses",
  },
  {
    paths: { DeleteAcls: ["filters.patternTypeFilter"] },
    meaning: "3 (LITERAL), which matches no ACL for a prefix",
  },
  {
    paths: {
      CreateAcls: ["creations.resourceType", "creations.operation", "creations.permissionType"],
      DeleteAcls: ["filters.resourceTypeFilter", "filters.operation", "filters.permissionType"],
    },
    meaning: "0 (UNKNOWN), which Kafka refuses",
    isUnreadable: true,
  },
  {
    paths: { DeleteAcls: ["filters.resourceNameFilter", "filters.principalFilter", "filters.hostFilter"] },
    meaning: "empty, which only matches an empty string",
  },
];
