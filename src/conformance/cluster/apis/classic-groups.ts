import { randomUUID } from "node:crypto";
import { errorCodes } from "../../../core/messages/index.ts";
import type { AnyResponse } from "../bodies.ts";
import type { Handlers } from "../handlers.ts";
import { holdUntil } from "./wait.ts";

/** After this long, a member that its client has abandoned counts as expired. */
const REBALANCE_TIMEOUT_MS = 2000;

/** The coordinator of classic groups. It takes the first protocol of the last member that joined. */
export const CLASSIC_GROUP_HANDLERS: Handlers<"JoinGroup" | "SyncGroup" | "Heartbeat" | "LeaveGroup"> = {
  async JoinGroup(cluster, request, call) {
    const refuse = (errorCode: number, memberId = request.memberId): AnyResponse<"JoinGroup"> => ({
      errorCode,
      memberId,
      protocolName: call.version >= 7 ? null : "",
    });
    const group = cluster.getGroup(request.groupId);
    const [protocol] = request.protocols;
    const refusal = cluster.checkCoordinator(call);
    if (refusal || !protocol) return refuse(refusal || errorCodes.INCONSISTENT_GROUP_PROTOCOL);
    const memberId = request.memberId || `member-${randomUUID()}`;
    if (!request.memberId) group.pendingIds.add(memberId);
    if (!request.memberId && !request.groupInstanceId && call.version >= 4)
      return refuse(errorCodes.MEMBER_ID_REQUIRED, memberId);
    if (!group.pendingIds.delete(memberId) && !group.members.has(memberId)) return refuse(errorCodes.UNKNOWN_MEMBER_ID);

    group.startRebalance();
    group.members.set(memberId, { metadata: protocol.metadata, hasJoined: true });
    group.protocolName = protocol.name;
    await holdUntil(call, REBALANCE_TIMEOUT_MS, () => [...group.members.values()].every(({ hasJoined }) => hasJoined));
    if (group.state === "joining") group.completeJoin();
    const { generation, leader, protocolName } = group;
    const members =
      memberId === leader ? [...group.members].map(([id, { metadata }]) => ({ memberId: id, metadata })) : [];
    call.addLine(undefined, "", 0, memberId === leader ? `leader of ${members.length}` : "follower");
    return { generationId: generation, protocolType: request.protocolType, protocolName, memberId, leader, members };
  },

  async SyncGroup(cluster, { groupId, memberId, generationId, assignments }, call) {
    const group = cluster.getGroup(groupId);
    const errorCode = cluster.checkCoordinator(call) || group.checkMember(memberId, generationId);
    if (errorCode) return { errorCode };
    if (group.state === "syncing" && (memberId === group.leader || group.foreignAssignment)) {
      group.assignments = new Map(assignments.map((entry) => [entry.memberId, entry.assignment]));
      group.state = "stable";
    }
    await holdUntil(call, REBALANCE_TIMEOUT_MS, () => group.state !== "syncing");
    if (group.state !== "stable") return { errorCode: errorCodes.REBALANCE_IN_PROGRESS };
    group.assignmentCount++;
    call.addLine(undefined, "", 0, "an assignment");
    const assignment = group.foreignAssignment ?? group.assignments.get(memberId);
    return { protocolType: "consumer", protocolName: group.protocolName, assignment };
  },

  Heartbeat(cluster, { groupId, memberId, generationId }, call) {
    const group = cluster.getGroup(groupId);
    const rebalanceError = group.state === "joining" ? errorCodes.REBALANCE_IN_PROGRESS : 0;
    return { errorCode: cluster.checkCoordinator(call) || group.checkMember(memberId, generationId) || rebalanceError };
  },

  LeaveGroup(cluster, { groupId, memberId, members }, call) {
    const errorCode = cluster.checkCoordinator(call);
    if (errorCode) return { errorCode };
    const group = cluster.getGroup(groupId);
    const leave = (id: string): number => {
      if (!group.members.delete(id)) return group.pendingIds.delete(id) ? 0 : errorCodes.UNKNOWN_MEMBER_ID;
      group.startRebalance();
      return 0;
    };
    if (!members) return { errorCode: leave(memberId!) };
    return { members: members.map((member) => ({ ...member, errorCode: leave(member.memberId) })) };
  },
};
