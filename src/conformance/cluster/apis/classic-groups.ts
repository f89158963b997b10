import { errorCodes } from "../../../core/messages/index.ts";
import type { AnyRequest } from "../bodies.ts";
import type { NodeCall } from "../call.ts";
import type { ScriptedGroup } from "../group.ts";
import type { Handlers } from "../handlers.ts";
import { joinGroup, REBALANCE_TIMEOUT_MS } from "./join-group.ts";
import { holdUntil } from "./wait.ts";

/** The coordinator of classic groups. */
export const CLASSIC_GROUP_HANDLERS: Handlers<"JoinGroup" | "SyncGroup" | "Heartbeat" | "LeaveGroup"> = {
  JoinGroup: joinGroup,

  async SyncGroup(cluster, request, call) {
    const { groupId, memberId, generationId, assignments } = request;
    const group = cluster.getGroup(groupId);
    const errorCode =
      cluster.checkCoordinator(call) ||
      group.checkMember(call, { ...request, epoch: generationId }) ||
      checkProtocol(group, request, call);
    if (errorCode) return { errorCode };
    if (group.state === "syncing" && (memberId === group.leader || group.foreignAssignment)) {
      group.assignments = new Map(assignments.map((entry) => [entry.memberId, entry.assignment]));
      group.state = "stable";
    }
    await holdUntil(call, REBALANCE_TIMEOUT_MS, () => group.state !== "syncing");
    // The leader has sent no assignment in time. @source Kafka 4.3.1, `GroupMetadataManager.expirePendingSync`
    if (call.connection.isOpen && group.state === "syncing" && group.generation === generationId)
      group.startRebalance();
    if (group.state !== "stable") return { errorCode: errorCodes.REBALANCE_IN_PROGRESS };
    group.assignmentCount++;
    call.addLine(undefined, "", 0, "an assignment");
    const assignment = group.foreignAssignment ?? group.assignments.get(memberId);
    call.assignment = assignment ?? new Uint8Array();
    return { protocolType: group.protocolType, protocolName: group.protocolName, assignment };
  },

  Heartbeat(cluster, { groupId, generationId: epoch, ...ids }, call) {
    const group = cluster.getGroup(groupId);
    const rebalanceError = group.state === "joining" ? errorCodes.REBALANCE_IN_PROGRESS : 0;
    return {
      errorCode: cluster.checkCoordinator(call) || group.checkMember(call, { ...ids, epoch }) || rebalanceError,
    };
  },

  LeaveGroup(cluster, { groupId, memberId, members }, call) {
    const errorCode = cluster.checkCoordinator(call);
    if (errorCode) return { errorCode };
    const group = cluster.getGroup(groupId);
    if (!members) return { errorCode: leave(group, memberId!, null, call) };
    return {
      members: members.map((member) => ({
        ...member,
        errorCode: leave(group, member.memberId, member.groupInstanceId, call),
      })),
    };
  },
};

function checkProtocol(group: ScriptedGroup, request: AnyRequest<"SyncGroup">, call: NodeCall): number {
  const field = (["protocolType", "protocolName"] as const).find((key) => (request[key] ?? group[key]) !== group[key]);
  if (!field) return 0;
  const fact = `\`${field}\` ${request[field] ? "differs from the JoinGroup response" : "is empty"}`;
  return call.refuseField({ ruleId: "repeat-group-protocol", fact, errorCode: errorCodes.INCONSISTENT_GROUP_PROTOCOL });
}

/** Removes a member, or returns an error. An instance ID alone is enough. */
function leave(group: ScriptedGroup, claimedId: string, instanceId: string | null, call: NodeCall): number {
  if (group.pendingIds.delete(claimedId)) return 0;
  const memberId = claimedId || (group.findStaticMember(instanceId) ?? "");
  const errorCode = group.checkIds(memberId, instanceId);
  if (errorCode && instanceId === "")
    call.refuseField({ ruleId: "member-identity", fact: "`groupInstanceId` is empty instead of null", errorCode });
  if (errorCode) return errorCode;
  group.members.delete(memberId);
  group.startRebalance();
  if (group.members.size === 0) group.completeJoin();
  return 0;
}
