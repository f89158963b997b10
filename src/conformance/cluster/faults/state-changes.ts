/** The faults that change a cluster's state. Each says what happened, or returns undefined if it isn't possible now. @module */

import { errorCodes, message } from "../../../core/messages/index.ts";
import type { NodeCall } from "../call.ts";
import type { ScriptedCluster } from "../cluster.ts";
import type { ScriptedGroup } from "../group.ts";
import type { ScriptedLog } from "../partition-log.ts";
import type { PassingError } from "../passing-errors.ts";
import type { LastingFaults } from "./lasting-faults.ts";

/** A fault at the request that triggers it. */
export interface FaultHit {
  cluster: ScriptedCluster;
  lasting: LastingFaults;
  fault: { amount: number; isAfter: boolean; passingError: PassingError | undefined };
  call: NodeCall;
  partition: string | undefined;
}

/** A leader only disowns a batch that it has stored if it has lost the partition since. Only a new leader can lack such a batch. */
export function prepareError(hit: FaultHit): string | undefined {
  const { isAfter, amount, passingError } = hit.fault;
  if (isAfter && amount === errorCodes.NOT_LEADER_OR_FOLLOWER) return moveLeaders(hit);
  const text = `the node returns ${passingError!.error}`;
  if (passingError!.raisesEpoch) return `${rebalance(hit)}, and ${text}`;
  return passingError!.isLostWithLeader ? `${text}, and ${moveLeaders(hit)}, which lacks this write` : text;
}

/** Gives partitions to the next node. */
export function moveLeaders(hit: FaultHit): string | undefined {
  const logs = chooseLogs(hit);
  for (const log of logs) log.moveLeader(findNextNode(hit.cluster, log.leader));
  return logs.map(({ name, leader }) => `${name} moves to node ${leader}`).join(", ") || undefined;
}

/** Moves leaders, while the remaining node's Metadata still names the old ones. */
export function moveLeadersUnannounced(hit: FaultHit): string | undefined {
  const { lasting, fault, cluster } = hit;
  const staleLeaders = chooseLogs(hit).map((log) => ({
    log,
    nodeId: findNextNode(cluster, findNextNode(cluster, log.leader)),
    leaderId: log.leader,
    leaderEpoch: log.leaderEpoch,
  }));
  if (staleLeaders.length === 0 || cluster.nodes.length < 3) return undefined;
  for (const stale of staleLeaders) {
    lasting.staleLeaders.add(stale);
    lasting.endAfter(fault.amount, () => lasting.staleLeaders.delete(stale));
  }
  return `${moveLeaders(hit)}, which the remaining node learns after ${fault.amount} ms`;
}

/** Leaves partitions without a leader until an election. */
export function removeLeaders(hit: FaultHit): string | undefined {
  const { lasting, fault, cluster } = hit;
  const logs = chooseLogs(hit);
  for (const log of logs) {
    const formerLeader = log.leader;
    log.moveLeader(-1);
    lasting.endAfter(fault.amount, () => log.moveLeader(findNextNode(cluster, formerLeader)));
  }
  return logs.length > 0
    ? `no node leads ${logs.map(({ name }) => name).join(", ")} for ${fault.amount} ms`
    : undefined;
}

/** Gives the groups and the transactions to the next nodes. */
export function moveCoordinators({ cluster }: FaultHit): string {
  cluster.coordinator = findNextNode(cluster, cluster.coordinator);
  cluster.transactionCoordinator = findNextNode(cluster, cluster.transactionCoordinator);
  return "the coordinator moves to the next node";
}

/** Closes the node's port for a time. It keeps its partitions, because the controller doesn't notice. */
export function interruptNode({ cluster, call, fault, lasting }: FaultHit, onReturn?: () => void): string | undefined {
  if (lasting.hasNodeDown) return undefined;
  lasting.hasNodeDown = true;
  call.delivery = "close";
  cluster.setListening(call.connection.port, false);
  lasting.endAfter(fault.amount, () => {
    lasting.hasNodeDown = false;
    onReturn?.();
    cluster.setListening(call.connection.port, true);
  });
  return `node ${call.nodeId} refuses connections for ${fault.amount} ms`;
}

/** Stops the node. When it returns, it gets its partitions back. */
export function restartNode(hit: FaultHit): string | undefined {
  const { cluster, call, fault, lasting } = hit;
  if (lasting.hasNodeDown) return undefined;
  const node = cluster.findNode(call.nodeId)!;
  const logs = cluster.logs.filter(({ leader }) => leader === node.nodeId);
  interruptNode(hit, () => {
    cluster.nodes.push(node);
    for (const log of logs) if (log.leader >= 0) log.moveLeader(node.nodeId);
  });
  cluster.fetchSessions.evict();
  return `node ${node.nodeId} stops for ${fault.amount} ms, and node ${fenceNode(cluster, node.nodeId)} takes over`;
}

/** The node keeps its port open, but never responds again. */
export function hangNode({ cluster, call, lasting }: FaultHit): string | undefined {
  if (lasting.hasNodeDown) return undefined;
  lasting.hasNodeDown = true;
  cluster.hungNodes.push(cluster.findNode(call.nodeId)!);
  call.connection.isSilent = true;
  return `node ${call.nodeId} hangs, and node ${fenceNode(cluster, call.nodeId)} takes over`;
}

/** Starts a new generation or group epoch, in which the member keeps its partitions. */
export function rebalance({ cluster }: FaultHit): string | undefined {
  const group = findJoinedGroup(cluster);
  if (group?.usesHeartbeats) group.generation++;
  else group?.startRebalance();
  return group && "a rebalance begins";
}

/** Another member has all partitions but the first of each topic for a time, and commits nothing. */
export function addMember(hit: FaultHit): string | undefined {
  const { cluster, lasting, fault } = hit;
  const group = findJoinedGroup(cluster);
  if (!group || group.foreignAssignment) return undefined;
  const assignedPartitions = [...cluster.topics.keys()].map((topic) => ({ topic, partitions: [0] }));
  group.foreignAssignment = message("ConsumerProtocolAssignment", 0).encode({ assignedPartitions });
  for (const log of cluster.logs) if (log.index > 0) group.withheld.add(log);
  rebalance(hit);
  const { assignmentCount } = group;
  const leave = (): void => {
    group.foreignAssignment = undefined;
    group.withheld.clear();
    rebalance(hit);
  };
  lasting.endAfter(fault.amount, leave, () => group.assignmentCount > assignmentCount);
  return `another member has some partitions for ${fault.amount} ms`;
}

/** Removes the member, as an expired session does. */
export function removeMember({ cluster }: FaultHit): string | undefined {
  const group = findJoinedGroup(cluster);
  if (!group || group.state === "joining") return undefined;
  group.members.clear();
  group.heartbeatMembers.clear();
  group.completeJoin();
  return "the coordinator removes the member";
}

function findJoinedGroup({ groups }: ScriptedCluster): ScriptedGroup | undefined {
  return [...groups.values()].find(({ members, heartbeatMembers }) => members.size + heartbeatMembers.size > 0);
}

/** Returns the line's partition, or else those that the request's node leads. */
function chooseLogs({ cluster, call, partition }: FaultHit): ScriptedLog[] {
  return cluster.logs.filter(({ name, leader }) =>
    partition ? name === partition && leader >= 0 : leader === call.nodeId,
  );
}

function findNextNode({ nodes }: ScriptedCluster, afterId: number): number {
  const nodeIds = nodes.map(({ nodeId }) => nodeId).sort((a, b) => a - b);
  return nodeIds.find((nodeId) => nodeId > afterId) ?? nodeIds[0]!;
}

/** Takes a node out of the metadata, and returns the one that gets its roles. */
function fenceNode(cluster: ScriptedCluster, nodeId: number): number {
  const successor = findNextNode(cluster, nodeId);
  const { coordinator } = cluster;
  cluster.stopNode(nodeId, successor);
  if (coordinator !== nodeId) cluster.coordinator = coordinator;
  return successor;
}
