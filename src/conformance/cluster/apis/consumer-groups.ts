import { groupsOf } from "../../../core/collections/index.ts";
import { errorCodes, newTopicId } from "../../../core/messages/index.ts";
import type { AnyRequest } from "../bodies.ts";
import type { ScriptedCluster } from "../cluster.ts";
import type { HeartbeatMember, ScriptedGroup } from "../group.ts";
import type { Handlers } from "../handlers.ts";

const HEARTBEAT_INTERVAL_MS = 500;

/** The coordinator for `group.protocol=consumer`. A member gets all partitions that the script doesn't withhold. */
export const CONSUMER_GROUP_HANDLERS: Handlers<"ConsumerGroupHeartbeat"> = {
  ConsumerGroupHeartbeat(cluster, request, call) {
    const { memberEpoch, subscribedTopicNames, topicPartitions, rebalanceTimeoutMs } = request;
    const group = cluster.getGroup(request.groupId);
    const errorCode = cluster.checkCoordinator(call) || checkHeartbeat(group, request);
    if (errorCode) return { errorCode };
    const memberId = request.memberId || newTopicId();
    if (memberEpoch < 0) {
      group.heartbeatMembers.delete(memberId);
      return { memberId, memberEpoch };
    }
    if (memberEpoch === 0)
      group.heartbeatMembers.set(memberId, {
        epoch: 0,
        previousEpoch: 0,
        assignedAt: 0,
        topics: [],
        assigned: [],
        owned: [],
        isRevoking: false,
      });
    const member = group.heartbeatMembers.get(memberId)!;
    member.topics = subscribedTopicNames ?? member.topics;
    if (topicPartitions)
      member.owned = topicPartitions.flatMap((topic) =>
        topic.partitions.flatMap((index) => cluster.findPartition(topic, index).partition ?? []),
      );
    const hasChanged = reconcile(cluster, group, member);
    const response = { memberId, memberEpoch: member.epoch, heartbeatIntervalMs: HEARTBEAT_INTERVAL_MS };
    const isFull = rebalanceTimeoutMs !== -1 && subscribedTopicNames && topicPartitions;
    if (!hasChanged && !isFull) return response;
    call.addLine(
      undefined,
      `epoch ${memberEpoch}`,
      0,
      `assigned ${member.assigned.map(({ name }) => name).join(", ") || "nothing"}`,
    );
    const assigned = groupsOf(member.assigned, ({ topic }) => topic).map((partitions) => ({
      topicId: cluster.topics.get(partitions[0].topic)!.topicId,
      partitions: partitions.map(({ index }) => index),
    }));
    return { ...response, assignment: { topicPartitions: assigned } };
  },
};

function checkHeartbeat(group: ScriptedGroup, request: AnyRequest<"ConsumerGroupHeartbeat">): number {
  const { memberId, memberEpoch, serverAssignor, topicPartitions } = request;
  if (![null, "uniform", "range"].includes(serverAssignor)) return errorCodes.UNSUPPORTED_ASSIGNOR;
  if (memberEpoch === 0) return 0;
  const member = group.heartbeatMembers.get(memberId);
  if (!member) return errorCodes.UNKNOWN_MEMBER_ID;
  const hasLostResponse = memberEpoch === member.previousEpoch && topicPartitions !== null;
  return memberEpoch < 0 || memberEpoch === member.epoch || hasLostResponse ? 0 : errorCodes.FENCED_MEMBER_EPOCH;
}

/**
 * Moves a member towards its target, and returns whether its assignment has changed. Its epoch only rises after it has
 * released the partitions that it loses.
 * @source Kafka 4.3.1, `CurrentAssignmentBuilder`
 */
function reconcile(cluster: ScriptedCluster, group: ScriptedGroup, member: HeartbeatMember): boolean {
  const target = member.topics
    .flatMap((name) => cluster.topics.get(name)?.partitions ?? [])
    .filter((partition) => !group.withheld.has(partition));
  const mustRevoke = member.owned.some((partition) => !target.includes(partition));
  const assigned = mustRevoke ? member.assigned.filter((partition) => target.includes(partition)) : target;
  const hasChanged =
    member.epoch === 0 ||
    assigned.length !== member.assigned.length ||
    assigned.some((partition) => !member.assigned.includes(partition));
  if (!mustRevoke && (hasChanged || member.isRevoking)) {
    member.previousEpoch = member.epoch;
    member.epoch = ++group.generation;
  }
  if (hasChanged) group.assignmentCount++;
  if (member.assigned.length === 0) member.assignedAt = member.epoch;
  member.assigned = assigned;
  member.isRevoking = mustRevoke;
  return hasChanged;
}
