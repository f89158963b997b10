import { errorCodes } from "../../core/messages/index.ts";
import type { NodeCall } from "./call.ts";
import { type MemberClaim, MemberClaims } from "./member-claims.ts";
import type { ScriptedLog } from "./partition-log.ts";

interface ClassicMember {
  /** Its subscription for the group's protocol. */
  metadata: Uint8Array;
  /** In the order of its preference. A scripted member has none, and accepts any protocol. */
  protocols?: readonly { name: string; metadata: Uint8Array }[];
  groupInstanceId?: string | null;
  /** Whether it has joined the current rebalance. */
  hasJoined: boolean;
  /** A member that only exists in the script joins each rebalance at once. */
  isScripted?: true;
}

/** A member with `group.protocol=consumer`. */
export interface HeartbeatMember {
  /** What it said about itself when it joined. */
  identity: { clientId: string; instanceId: string | null; rackId: string | null };
  epoch: number;
  previousEpoch: number;
  /** The epoch since which it has had each partition, until it has released it. An older epoch can't commit that one. */
  assignedAt: Map<ScriptedLog, number>;
  topics: readonly string[];
  assigned: ScriptedLog[];
  /** The partitions that it says it has. */
  owned: ScriptedLog[];
  /** What it gets once it has released the partitions that it loses. */
  target: ScriptedLog[];
}

/** A group with either protocol. No session expires, so that a slow machine causes no rebalance. */
export class ScriptedGroup {
  readonly offsets: Map<ScriptedLog, { committedOffset: bigint; committedLeaderEpoch?: number; metadata?: string }> =
    new Map();
  /** The first commit of an offset after the end of its log. */
  excessiveCommit: { partition: string; offset: bigint } | undefined;
  /** How often a member got an assignment. Each time, it may go back to its committed offsets. */
  assignmentCount = 0;

  /** With `group.protocol=consumer`, this is the group epoch. */
  generation = 0;
  state: "joining" | "syncing" | "stable" = "stable";
  protocolType = "consumer";
  protocolName = "";
  readonly members: Map<string, ClassicMember> = new Map();
  /** IDs that were handed out with MEMBER_ID_REQUIRED. */
  readonly pendingIds: Set<string> = new Set();
  assignments: Map<string, Uint8Array> = new Map();
  /** If it is set, another member leads the group, and assigns these bytes to the client. */
  foreignAssignment: Uint8Array | undefined;

  /** Whether the last member joined with ConsumerGroupHeartbeat. */
  usesHeartbeats = false;
  readonly heartbeatMembers: Map<string, HeartbeatMember> = new Map();
  /** Partitions that the coordinator gives to a member that only exists in the script. */
  readonly withheld: Set<ScriptedLog> = new Set();
  readonly #claims = new MemberClaims();

  get leader(): string {
    return this.foreignAssignment ? "other" : ([...this.members].find(([, { isScripted }]) => !isScripted)?.[0] ?? "");
  }

  addScriptedMember(memberId: string, metadata: Uint8Array): void {
    this.members.set(memberId, { metadata, hasJoined: true, isScripted: true });
  }

  /** Gives a static member's place to a new process. The order of the members stays, because the first one leads. */
  renameMember(formerId: string, memberId: string): void {
    const { members, assignments } = this;
    const entries = [...members];
    members.clear();
    for (const [id, member] of entries) members.set(id === formerId ? memberId : id, member);
    assignments.set(memberId, assignments.get(formerId) ?? new Uint8Array());
    assignments.delete(formerId);
  }

  startRebalance(): void {
    if (this.state === "joining") return;
    this.state = "joining";
    for (const member of this.members.values()) member.hasJoined = member.isScripted === true;
  }

  /** Starts the next generation with the members that have joined. */
  completeJoin(): void {
    for (const [memberId, { hasJoined }] of this.members) if (!hasJoined) this.members.delete(memberId);
    const preferred = [...this.members.values()].flatMap(({ protocols = [] }) => protocols);
    this.protocolName = preferred.find(({ name }) => this.isCommonProtocol(name))?.name ?? this.protocolName;
    for (const member of this.members.values())
      member.metadata = member.protocols?.find(({ name }) => name === this.protocolName)?.metadata ?? member.metadata;
    this.generation++;
    this.state = this.members.size > 0 ? "syncing" : "stable";
  }

  isCommonProtocol(protocolName: string): boolean {
    return [...this.members.values()].every(
      ({ protocols }) => protocols?.some(({ name }) => name === protocolName) ?? true,
    );
  }

  /** Returns the member ID that has an instance ID. */
  findStaticMember(instanceId: string | null): string | undefined {
    return instanceId === null
      ? undefined
      : [...this.members].find(([, { groupInstanceId }]) => groupInstanceId === instanceId)?.[0];
  }

  /** Returns the error for the IDs of a classic member. @source Kafka 4.3.1, `ClassicGroup.validateMember` */
  checkIds(memberId: string, instanceId: string | null = null): number {
    const knownId = instanceId === null ? memberId : this.findStaticMember(instanceId);
    if (knownId === undefined || !this.members.has(knownId)) return errorCodes.UNKNOWN_MEMBER_ID;
    return knownId === memberId ? 0 : errorCodes.FENCED_INSTANCE_ID;
  }

  /** Returns the error for a request of a classic member. */
  checkMember(call: NodeCall, claim: MemberClaim): number {
    const generationError = claim.epoch === this.generation ? 0 : errorCodes.ILLEGAL_GENERATION;
    const errorCode = this.checkIds(claim.memberId ?? "", claim.groupInstanceId) || generationError;
    // Until it has joined, a client's timers for heartbeats and commits have no right values to send.
    const isJoining =
      call.api !== "SyncGroup" && (this.state !== "stable" || this.members.size + this.heartbeatMembers.size === 0);
    return errorCode && isJoining ? errorCode : this.#claims.review(call, claim, errorCode);
  }

  /** @source Kafka 4.3.1, `validateOffsetCommit` in `OffsetMetadataManager`, `ClassicGroup` and `ConsumerGroup` */
  checkCommit(call: NodeCall, claim: MemberClaim, partitions: readonly ScriptedLog[]): number {
    const isEmpty = this.members.size + this.heartbeatMembers.size === 0;
    if (isEmpty && claim.epoch < 0) return 0;
    const isUnknown = isEmpty && this.generation + this.offsets.size + this.pendingIds.size === 0;
    if (isUnknown)
      return this.#claims.review(
        call,
        claim,
        call.version >= 9 ? errorCodes.GROUP_ID_NOT_FOUND : errorCodes.ILLEGAL_GENERATION,
      );
    const member = this.heartbeatMembers.get(claim.memberId ?? "");
    if (!member)
      return this.checkMember(call, claim) || (this.state === "syncing" ? errorCodes.REBALANCE_IN_PROGRESS : 0);
    if (call.version < 9)
      return call.refuseField({
        ruleId: "commit-version",
        fact: "the version is below 9, but the member joined with ConsumerGroupHeartbeat",
        errorCode: errorCodes.UNSUPPORTED_VERSION,
      });
    const isCurrent =
      claim.epoch <= member.epoch &&
      partitions.every((log) => claim.epoch >= (member.assignedAt.get(log) ?? member.epoch));
    return this.#claims.review(call, claim, isCurrent ? 0 : errorCodes.STALE_MEMBER_EPOCH);
  }

  /** @source Kafka 4.3.1, `ConsumerGroup.validateOffsetFetch` */
  checkOffsetFetch(call: NodeCall, claim: MemberClaim): number {
    if (!this.usesHeartbeats) return 0;
    if (claim.memberId === null)
      return this.#claims.review(call, claim, claim.epoch < 0 ? 0 : errorCodes.UNKNOWN_SERVER_ERROR);
    const member = this.heartbeatMembers.get(claim.memberId);
    const epochError = member?.epoch === claim.epoch ? 0 : errorCodes.STALE_MEMBER_EPOCH;
    return this.#claims.review(call, claim, member ? epochError : errorCodes.UNKNOWN_MEMBER_ID);
  }
}
