// The odd values that leave a cell clear in suites 4 and 5. Those suites are released, so don't change the lists.
import type { Oddity } from "../../../core/library-outcomes/index.ts";
import { classifyFields } from "./odd-values.ts";

const IGNORED_KEYS = /^(?:throttleTimeMs|\w*[eE]rrorMessage|\w+Operations|\w+Features(?:Epoch)?)$/;

// biome-ignore format: a table
/** The fields in which Kafka 3.9 or 4.4 has these values in the uses. */
const KAFKA_SENDS = {
  null: `Metadata.brokers.rack DescribeCluster.brokers.rack JoinGroup.members.groupInstanceId
    CreateTopics.topics.configs.value DescribeTopicPartitions.nextCursor`,
  empty: `Metadata.topics Metadata.topics.partitions.offlineReplicas CreateTopics.topics.configs.value JoinGroup.members
    Produce.nodeEndpoints Produce.responses.partitionResponses.recordErrors Fetch.nodeEndpoints Fetch.responses
    Fetch.responses.partitions.abortedTransactions Fetch.responses.partitions.records
    OffsetFetch.topics.partitions.metadata OffsetFetch.groups.topics.partitions.metadata
    DescribeTopicPartitions.topics.partitions.offlineReplicas DescribeTopicPartitions.topics.partitions.lastKnownElr
    DescribeTopicPartitions.topics.partitions.eligibleLeaderReplicas`,
  negative: `ListOffsets.topics.partitions.timestamp Produce.responses.partitionResponses.logAppendTimeMs
    Produce.responses.partitionResponses.currentLeader Fetch.responses.partitions.currentLeader
    Fetch.responses.partitions.divergingEpoch Fetch.responses.partitions.snapshotId
    Fetch.responses.partitions.preferredReadReplica
    OffsetFetch.topics.partitions.committedOffset OffsetFetch.topics.partitions.committedLeaderEpoch
    OffsetFetch.groups.topics.partitions.committedOffset OffsetFetch.groups.topics.partitions.committedLeaderEpoch`,
};

// biome-ignore format: a table
/** With these, the real clients finish their uses, apart from those that list the response in `stopsAt`. */
const CLIENTS_ACCEPT = {
  null: `Metadata.clusterId CreateTopics.topics.configs SyncGroup.protocolType SyncGroup.protocolName
    JoinGroup.protocolType Fetch.responses.partitions.abortedTransactions
    OffsetFetch.topics.partitions.metadata OffsetFetch.groups.topics.partitions.metadata`,
  empty: "CreateTopics.topics.configs",
  negative: `Metadata.topics.partitions.leaderEpoch ListOffsets.topics.partitions.leaderEpoch
    Produce.responses.partitionResponses.logStartOffset DescribeTopicPartitions.topics.partitions.leaderEpoch
    CreateTopics.topics.numPartitions CreateTopics.topics.replicationFactor Fetch.responses.partitions.lastStableOffset`,
};

const USUAL: ReadonlySet<string> = new Set(
  [KAFKA_SENDS, CLIENTS_ACCEPT].flatMap((fields) =>
    Object.entries(fields).flatMap(([oddity, paths]) => paths.split(/\s+/).map((path) => `${path} ${oddity}`)),
  ),
);

/** Finds the first value of a response that is null, empty or negative where Kafka's isn't. */
export function findOddValue(api: string, body: unknown): { path: string; oddity: Oddity } | undefined {
  for (const [path, oddity] of classifyFields(body, api)) {
    if (!oddity || USUAL.has(`${path} ${oddity}`) || path.split(".").some((key) => IGNORED_KEYS.test(key))) continue;
    // If the list names a struct, any of its fields may be negative.
    if (oddity !== "negative" || !USUAL.has(`${path.slice(0, path.lastIndexOf("."))} negative`))
      return { path: path.slice(api.length + 1), oddity };
  }
  return undefined;
}
