import { groupsOf } from "../../../core/collections/index.ts";
import { errorCodes } from "../../../core/messages/index.ts";
import { TIMESTAMP_VERSIONS } from "../../../core/rules/index.ts";
import type { AnyResponse } from "../bodies.ts";
import type { NodeCall } from "../call.ts";
import type { ScriptedCluster, TopicReference } from "../cluster.ts";
import type { Handlers } from "../handlers.ts";
import type { ScriptedLog } from "../partition-log.ts";

type GroupOffsets = NonNullable<AnyResponse<"OffsetFetch">["groups"]>[number];
type OffsetTopic = { name?: string; topicId?: string; partitionIndexes: number[] };
type AskedGroup = {
  groupId: string;
  topics: OffsetTopic[] | null | undefined;
  memberId?: string | null;
  memberEpoch?: number;
};

/** The default of `offset.metadata.max.bytes`. */
const MAX_METADATA_LENGTH = 4096;

/** Looks up offsets, and keeps the committed ones. */
export const OFFSET_HANDLERS: Handlers<"ListOffsets" | "OffsetForLeaderEpoch" | "OffsetCommit" | "OffsetFetch"> = {
  ListOffsets: (cluster, { topics, isolationLevel }, call) => ({
    topics: topics.map(({ name, partitions }) => ({
      name,
      partitions: groupsOf(partitions, ({ partitionIndex }) => partitionIndex).map((lookups) => {
        const [{ partitionIndex, timestamp, currentLeaderEpoch }] = lookups;
        const refusal = checkLookup(timestamp, lookups.length, call);
        if (refusal) {
          call.addLine(undefined, `partition ${partitionIndex}`, refusal);
          return { partitionIndex, errorCode: refusal };
        }
        const { partition, errorCode } = findAtLeader(cluster, { name }, partitionIndex, currentLeaderEpoch, call);
        const found = errorCode ? undefined : lookUpOffset(partition!, timestamp, isolationLevel === 1);
        call.addLine(partition?.name, `at time ${timestamp}`, errorCode, `offset ${found?.offset ?? -1}`, {
          offsets: [found?.offset],
        });
        if (found && timestamp === -1n)
          call.givenOffsets.push({ kind: "end", partition: partition!.name, offset: found.offset });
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

  OffsetCommit(
    cluster,
    { groupId, memberId = "", generationIdOrMemberEpoch: epoch = -1, groupInstanceId, topics },
    call,
  ) {
    const group = cluster.getGroup(groupId);
    const logs = topics.flatMap((topic) =>
      topic.partitions.flatMap(({ partitionIndex }) => cluster.findPartition(topic, partitionIndex).partition ?? []),
    );
    const groupError =
      cluster.checkCoordinator(call) || group.checkCommit(call, { memberId, epoch, groupInstanceId }, logs);
    if (groupError && memberId && !groupId)
      call.refuseField({ ruleId: "group-id-required", fact: "`groupId` is empty", errorCode: groupError });
    const results = topics.map((topic) => ({
      ...topic,
      partitions: topic.partitions.map(
        ({ partitionIndex, committedOffset, committedLeaderEpoch = -1, committedMetadata }) => {
          const { partition, errorCode } = cluster.findPartition(topic, partitionIndex);
          const isTooLarge = !cluster.options.hasRaisedLimits && (committedMetadata?.length ?? 0) > MAX_METADATA_LENGTH;
          const refusal = groupError || (isTooLarge ? errorCodes.OFFSET_METADATA_TOO_LARGE : 0);
          if (partition && !refusal)
            group.offsets.set(partition, { committedOffset, committedLeaderEpoch, metadata: committedMetadata ?? "" });
          if (partition && !refusal) call.commits.push({ partition: partition.name, offset: committedOffset });
          if (partition && committedOffset > partition.endOffset)
            group.excessiveCommit ??= { partition: partition.name, offset: committedOffset };
          call.addLine(partition?.name, `offset ${committedOffset}`, errorCode || refusal, "OK", {
            offsets: [committedOffset],
          });
          return { partitionIndex, errorCode: errorCode || refusal };
        },
      ),
    }));
    return { topics: results };
  },

  OffsetFetch(cluster, { groups, groupId, topics }, call) {
    if (!groups) return fetchOffsets(cluster, { groupId: groupId!, topics }, call);
    return { groups: groups.map((group) => fetchOffsets(cluster, group, call)) };
  },
};

/** @param count how often the request names the partition */
function checkLookup(timestamp: bigint, count: number, call: NodeCall): number {
  if (count > 1)
    return call.refuseField({
      ruleId: "list-partition-once",
      fact: "`partitions` names a partition twice",
      errorCode: errorCodes.INVALID_REQUEST,
    });
  const isKnown = timestamp >= 0n || call.version >= (TIMESTAMP_VERSIONS[String(timestamp)] ?? Infinity);
  return isKnown ? call.validationError : errorCodes.UNSUPPORTED_VERSION;
}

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
  const end = isCommitted ? partition.stableOffset : partition.endOffset;
  if (time === -1n) return { offset: end };
  if (time === -2n || time === -4n) return { offset: partition.startOffset };
  const records = partition.batches.flatMap((batch) => batch.records);
  if (time === -3n) return records.toSorted((a, b) => Number(b.timestamp - a.timestamp))[0];
  return time < 0n ? undefined : records.find(({ offset, timestamp }) => timestamp >= time && offset < end);
}

function fetchOffsets(
  cluster: ScriptedCluster,
  { groupId, topics: asked, memberId = null, memberEpoch: epoch = -1 }: AskedGroup,
  call: NodeCall,
): GroupOffsets {
  const refusal =
    cluster.checkCoordinator(call) || cluster.getGroup(groupId).checkOffsetFetch(call, { memberId, epoch });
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
      if (partition && !errorCode)
        call.givenOffsets.push({ kind: "commit", partition: partition.name, offset: commit?.committedOffset ?? -1n });
      call.addLine(partition?.name, "", errorCode, commit ? `offset ${commit.committedOffset}` : "no commit", {
        offsets: [commit?.committedOffset],
      });
      return { partitionIndex, errorCode, committedOffset: -1n, ...commit };
    }),
  }));
  return { groupId, topics };
}
