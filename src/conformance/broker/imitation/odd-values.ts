// A client can crash on a value that Kafka never sends. An imitation wouldn't, so it looks for such values.
import type { Body } from "../model/check.ts";

/** Clients accept any of these that is null, empty or negative. */
const IGNORED_KEYS = /^(?:unknownTaggedFields|throttleTimeMs|\w*[eE]rrorMessage|\w+Operations|\w+Features(?:Epoch)?)$/;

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

type Oddity = keyof typeof KAFKA_SENDS;

const USUAL: ReadonlySet<string> = new Set(
  [KAFKA_SENDS, CLIENTS_ACCEPT].flatMap((fields) =>
    Object.entries(fields).flatMap(([oddity, paths]) => paths.split(/\s+/).map((path) => `${path} ${oddity}`)),
  ),
);

/** Finds the first value of a response that is null, empty or negative where Kafka's isn't. */
export function findOddValue(api: string, value: unknown, path = ""): { path: string; oddity: Oddity } | undefined {
  const oddity = classify(value);
  if (oddity) {
    // If the list names a struct, any of its fields may be negative.
    const isUsual = [path, path.slice(0, path.lastIndexOf("."))].some(
      (field, isParent) => USUAL.has(`${api}${field} ${oddity}`) && (!isParent || oddity === "negative"),
    );
    return isUsual ? undefined : { path: path.slice(1), oddity };
  }
  if (typeof value !== "object" || value instanceof Uint8Array) return undefined;
  for (const [key, inner] of Object.entries(value as Body)) {
    const found = !IGNORED_KEYS.test(key) && findOddValue(api, inner, Array.isArray(value) ? path : `${path}.${key}`);
    if (found) return found;
  }
  return undefined;
}

function classify(value: unknown): Oddity | undefined {
  if (value === null) return "null";
  if (typeof value === "number" || typeof value === "bigint") return value < 0 ? "negative" : undefined;
  return (value as { length?: number } | undefined)?.length === 0 ? "empty" : undefined;
}
