import { errorCodes } from "../../../core/messages/index.ts";
import type { AnyResponse } from "../bodies.ts";
import type { NodeCall } from "../call.ts";
import type { ScriptedCluster, TopicReference } from "../cluster.ts";
import type { Handlers } from "../handlers.ts";
import type { ScriptedLog } from "../partition-log.ts";

type GroupOffsets = NonNullable<AnyResponse<"OffsetFetch">["groups"]>[number];
type OffsetTopic = { name?: string; topicId?: string; partitionIndexes: number[] };

/** Looks up offsets, and keeps the committed ones. */
export const OFFSET_HANDLERS: Handlers<"ListOffsets" | "OffsetForLeaderEpoch" | "OffsetCommit" | "OffsetFetch"> = {
  ListOffsets: (cluster, { topics, isolationLevel }, call) => ({
    topics: topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex, timestamp, currentLeaderEpoch }) => {
        const { partition, errorCode } = findAtLeader(cluster, { name }, partitionIndex, currentLeaderEpoch, call);
        const found = errorCode ? undefined : lookUpOffset(partition!, timestamp, isolationLevel === 1);
        call.addLine(partition?.name, `at time ${timestamp}`, errorCode, `offset ${found?.offset ?? -1}`);
        const batch = found && partition!.batches.find(({ lastOffset }) => lastOffset >= found.offset);
        const leaderEpoch = found && (batch?.partitionLeaderEpoch ?? partition!.leaderEpoch);
        return { partitionIndex, errorCode, offset: found?.offset, timestamp: found?.timestamp, leaderEpoch };
      }),
    })),
  }),

  OffsetForLeaderEpoch: (cluster, { topics }, call) => ({
    topics: topics.map(({ topic, partitions }) => ({
      topic,
      partitions: partitions.map(({ partition: index, leaderEpoch, currentLeaderEpoch }) => {
        const { partition, errorCode } = findAtLeader(cluster, { topic }, index, currentLeaderEpoch, call);
        const end = errorCode ? undefined : partition!.findEpochEnd(leaderEpoch);
        call.addLine(partition?.name, `epoch ${leaderEpoch}`, errorCode, `ends at ${end?.endOffset}`);
        return { partition: index, errorCode, ...end };
      }),
    })),
  }),

  OffsetCommit(cluster, { groupId, memberId = "", generationIdOrMemberEpoch = -1, topics }, call) {
    const group = cluster.getGroup(groupId);
    const refusal =
      cluster.checkCoordinator(call) || group.checkCommit(memberId, generationIdOrMemberEpoch, call.version);
    const results = topics.map((topic) => ({
      ...topic,
      partitions: topic.partitions.map(
        ({ partitionIndex, committedOffset, committedLeaderEpoch = -1, committedMetadata }) => {
          const { partition, errorCode } = cluster.findPartition(topic, partitionIndex);
          if (partition && !refusal)
            group.offsets.set(partition, { committedOffset, committedLeaderEpoch, metadata: committedMetadata ?? "" });
          if (partition && committedOffset > partition.endOffset)
            group.excessiveCommit ??= { partition: partition.name, offset: committedOffset };
          call.addLine(partition?.name, `offset ${committedOffset}`, errorCode || refusal);
          return { partitionIndex, errorCode: errorCode || refusal };
        },
      ),
    }));
    return { topics: results };
  },

  OffsetFetch(cluster, { groups, groupId, topics }, call) {
    if (!groups) return fetchOffsets(cluster, groupId!, topics, call);
    return { groups: groups.map((group) => fetchOffsets(cluster, group.groupId, group.topics, call)) };
  },
};

function findAtLeader(
  cluster: ScriptedCluster,
  topic: TopicReference,
  index: number,
  currentLeaderEpoch: number | undefined,
  call: NodeCall,
): ReturnType<ScriptedCluster["findPartition"]> {
  const { partition, errorCode } = cluster.findPartition(topic, index);
  if (!partition) return { partition, errorCode };
  return {
    partition,
    errorCode: partition.checkLeader(call.nodeId, currentLeaderEpoch) || cluster.script.takeError(call, partition.name),
  };
}

function lookUpOffset(
  partition: ScriptedLog,
  time: bigint,
  isCommitted: boolean,
): { offset: bigint; timestamp?: bigint } | undefined {
  if (time === -1n) return { offset: isCommitted ? partition.stableOffset : partition.endOffset };
  if (time === -2n || time === -4n) return { offset: partition.startOffset };
  const records = partition.batches.flatMap((batch) => batch.records);
  if (time === -3n) return records.toSorted((a, b) => Number(b.timestamp - a.timestamp))[0];
  return time < 0n ? undefined : records.find(({ timestamp }) => timestamp >= time);
}

function fetchOffsets(
  cluster: ScriptedCluster,
  groupId: string,
  asked: OffsetTopic[] | null | undefined,
  call: NodeCall,
): GroupOffsets {
  const refusal = cluster.checkCoordinator(call);
  // Before v2, only partitions have an error code.
  if (refusal && refusal !== errorCodes.UNSTABLE_OFFSET_COMMIT && call.version >= 2) {
    call.addLine(undefined, "", refusal);
    return { groupId, errorCode: refusal };
  }
  const { offsets } = cluster.getGroup(groupId);
  const withCommits = [...cluster.topics.values()]
    .map((topic) => ({
      ...topic,
      partitionIndexes: topic.partitions.filter((log) => offsets.has(log)).map(({ index }) => index),
    }))
    .filter(({ partitionIndexes }) => partitionIndexes.length > 0);
  const topics = (asked ?? withCommits).map((topic) => ({
    ...topic,
    partitions: topic.partitionIndexes.map((partitionIndex) => {
      const { partition, errorCode: missing } = cluster.findPartition(topic, partitionIndex);
      const errorCode = missing === errorCodes.UNKNOWN_TOPIC_ID ? missing : refusal;
      const commit = partition && !errorCode ? offsets.get(partition) : undefined;
      call.addLine(partition?.name, "", errorCode, commit ? `offset ${commit.committedOffset}` : "no commit");
      return { partitionIndex, errorCode, committedOffset: -1n, ...commit };
    }),
  }));
  return { groupId, topics };
}
