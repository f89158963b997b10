import { groupsOf } from "../../../core/collections/index.ts";
import { errorCodes, newTopicId } from "../../../core/messages/index.ts";
import type { AnyRequest } from "../bodies.ts";
import type { ScriptedCluster } from "../cluster.ts";
import type { HeartbeatMember, ScriptedGroup } from "../group.ts";
import type { Handlers } from "../handlers.ts";
import type { ScriptedLog } from "../partition-log.ts";

const HEARTBEAT_INTERVAL_MS = 500;

/** The coordinator for `group.protocol=consumer`. A member gets all partitions that the script doesn't withhold. */
export const CONSUMER_GROUP_HANDLERS: Handlers<"ConsumerGroupHeartbeat"> = {
  ConsumerGroupHeartbeat(cluster, request, call) {
    const { memberEpoch, subscribedTopicNames, topicPartitions, rebalanceTimeoutMs } = request;
    call.isFullHeartbeat = rebalanceTimeoutMs !== -1 && Boolean(subscribedTopicNames && topicPartitions);
    const group = cluster.getGroup(request.groupId);
    const owned = topicPartitions?.flatMap((topic) =>
      topic.partitions.flatMap((index) => cluster.findPartition(topic, index).partition ?? []),
    );
    const errorCode = cluster.checkCoordinator(call) || checkHeartbeat(group, request, owned);
    if (errorCode) return { errorCode };
    const memberId = request.memberId || newTopicId();
    if (memberEpoch < 0) {
      group.heartbeatMembers.delete(memberId);
      group.generation++;
      return { memberId, memberEpoch };
    }
    const { instanceId = null, rackId = null } = request;
    const identity = { clientId: String(call.decoded?.header.clientId ?? ""), instanceId, rackId };
    const member = group.heartbeatMembers.get(memberId) ?? addMember(group, memberId, identity);
    const formerAssignment = member.assigned;
    member.owned = owned ?? member.owned;
    updateTarget(cluster, group, member, subscribedTopicNames ?? member.topics);
    reconcile(member, group.generation, owned);
    const hasChanged = memberEpoch === 0 || !haveSameElements(formerAssignment, member.assigned);
    if (hasChanged) group.assignmentCount++;
    const { heartbeatIntervalMs = HEARTBEAT_INTERVAL_MS } = cluster.options;
    const response = { memberId, memberEpoch: member.epoch, heartbeatIntervalMs };
    if (!hasChanged && !call.isFullHeartbeat) return response;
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

/** @source Kafka 4.3.1, `GroupMetadataManager.throwIfConsumerGroupMemberEpochIsInvalid` */
function checkHeartbeat(
  group: ScriptedGroup,
  { memberId, memberEpoch }: AnyRequest<"ConsumerGroupHeartbeat">,
  owned: ScriptedLog[] | undefined,
): number {
  if (memberEpoch === 0) return 0;
  const member = group.heartbeatMembers.get(memberId);
  if (!member) return group.usesHeartbeats ? errorCodes.UNKNOWN_MEMBER_ID : errorCodes.GROUP_ID_NOT_FOUND;
  const hasLostResponse = memberEpoch === member.previousEpoch && owned?.every((log) => member.assigned.includes(log));
  return memberEpoch < 0 || memberEpoch === member.epoch || hasLostResponse ? 0 : errorCodes.FENCED_MEMBER_EPOCH;
}

function addMember(group: ScriptedGroup, memberId: string, identity: HeartbeatMember["identity"]): HeartbeatMember {
  const member = {
    identity,
    epoch: 0,
    previousEpoch: 0,
    assignedAt: new Map(),
    topics: [],
    assigned: [],
    owned: [],
    target: [],
  };
  group.heartbeatMembers.set(memberId, member);
  group.usesHeartbeats = true;
  group.generation ||= 1;
  return member;
}

/** A new subscription or target raises the group's epoch. */
function updateTarget(
  cluster: ScriptedCluster,
  group: ScriptedGroup,
  member: HeartbeatMember,
  topics: readonly string[],
): void {
  const target = [...new Set(topics)]
    .flatMap((name) => cluster.topics.get(name)?.partitions ?? [])
    .filter((partition) => !group.withheld.has(partition));
  if (!haveSameElements(topics, member.topics) || !haveSameElements(target, member.target)) group.generation++;
  member.topics = topics;
  member.target = target;
}

/**
 * Moves a member towards its target. Its epoch only rises with a heartbeat whose list lacks the partitions that it loses.
 * @source Kafka 4.3.1, `CurrentAssignmentBuilder`
 */
function reconcile(member: HeartbeatMember, groupEpoch: number, owned: ScriptedLog[] | undefined): void {
  if (member.epoch === groupEpoch) return;
  const { assigned, assignedAt, target } = member;
  const kept = assigned.filter((log) => target.includes(log));
  const mustRelease = [...assignedAt.keys()].some((log) => !kept.includes(log) && (owned?.includes(log) ?? true));
  member.previousEpoch = member.epoch;
  member.assigned = mustRelease ? kept : target;
  if (mustRelease) return;
  member.epoch = groupEpoch;
  member.assignedAt = new Map(target.map((log) => [log, kept.includes(log) ? assignedAt.get(log)! : groupEpoch]));
}

function haveSameElements<Element>(first: readonly Element[], second: readonly Element[]): boolean {
  const { size } = new Set([...first, ...second]);
  return new Set(first).size === size && new Set(second).size === size;
}
