import { errorCodes } from "../../core/messages/index.ts";
import type { ScriptedLog } from "./partition-log.ts";

interface ClassicMember {
  /** Its subscription for the group's protocol. */
  metadata: Uint8Array;
  /** Whether it has joined the current rebalance. */
  hasJoined: boolean;
  /** A member that only exists in the script joins each rebalance at once. */
  isScripted?: true;
}

/** A member with `group.protocol=consumer`. */
export interface HeartbeatMember {
  epoch: number;
  previousEpoch: number;
  /** The epoch since which it has had partitions. An older one can't commit them. */
  assignedAt: number;
  topics: readonly string[];
  assigned: ScriptedLog[];
  /** The partitions that it says it has. */
  owned: ScriptedLog[];
  isRevoking: boolean;
}

/** A group with either protocol. No session expires, so that a slow machine causes no rebalance. */
export class ScriptedGroup {
  readonly offsets: Map<ScriptedLog, { committedOffset: bigint; committedLeaderEpoch?: number; metadata?: string }> =
    new Map();
  /** The first commit of an offset after the end of its log. */
  excessiveCommit: { partition: string; offset: bigint } | undefined;
  /** How often a member got an assignment. Each time, it may go back to its committed offsets. */
  assignmentCount = 0;

  generation = 0;
  state: "joining" | "syncing" | "stable" = "stable";
  protocolName = "";
  readonly members: Map<string, ClassicMember> = new Map();
  /** IDs that were handed out with MEMBER_ID_REQUIRED. */
  readonly pendingIds: Set<string> = new Set();
  assignments: Map<string, Uint8Array> = new Map();
  /** If it is set, another member leads the group, and assigns these bytes to the client. */
  foreignAssignment: Uint8Array | undefined;

  readonly heartbeatMembers: Map<string, HeartbeatMember> = new Map();
  /** Partitions that the coordinator gives to a member that only exists in the script. */
  readonly withheld: Set<ScriptedLog> = new Set();

  get leader(): string {
    return this.foreignAssignment ? "other" : ([...this.members].find(([, { isScripted }]) => !isScripted)?.[0] ?? "");
  }

  addScriptedMember(memberId: string, metadata: Uint8Array): void {
    this.members.set(memberId, { metadata, hasJoined: true, isScripted: true });
  }

  startRebalance(): void {
    if (this.state === "joining") return;
    this.state = "joining";
    for (const member of this.members.values()) member.hasJoined = member.isScripted === true;
  }

  /** Starts the next generation with the members that have joined. */
  completeJoin(): void {
    for (const [memberId, { hasJoined }] of this.members) if (!hasJoined) this.members.delete(memberId);
    this.generation++;
    this.state = "syncing";
  }

  /** Returns the error for a request of a classic member. */
  checkMember(memberId: string, generation: number): number {
    if (!this.members.has(memberId)) return errorCodes.UNKNOWN_MEMBER_ID;
    return generation === this.generation ? 0 : errorCodes.ILLEGAL_GENERATION;
  }

  /** @source Kafka 4.3.1, `ClassicGroup.validateOffsetCommit`, `ConsumerGroup.validateOffsetCommit` */
  checkCommit(memberId: string, generation: number, version: number): number {
    if (generation < 0 && this.members.size + this.heartbeatMembers.size === 0) return 0;
    const member = this.heartbeatMembers.get(memberId);
    if (member && version < 9) return errorCodes.UNSUPPORTED_VERSION;
    if (member)
      return generation >= member.assignedAt && generation <= member.epoch ? 0 : errorCodes.STALE_MEMBER_EPOCH;
    return this.checkMember(memberId, generation) || (this.state === "syncing" ? errorCodes.REBALANCE_IN_PROGRESS : 0);
  }
}
