import type { NodeCall, ScriptedCluster, ScriptedGroup, ScriptedLog } from "../cluster/index.ts";
import { decodeEmbedded } from "./request-flaws.ts";

/** The protocol name of Java's cooperative assignor. */
export const COOPERATIVE = "cooperative-sticky";

/** Follows which partitions a consumer has given up. Only its own requests prove that, because a response can be late. */
export class Ownership {
  readonly #cluster: ScriptedCluster;
  readonly #group: ScriptedGroup;
  /** The end of each log when the consumer gave it up. */
  readonly #releasedAt = new Map<ScriptedLog, bigint>();
  /** The partitions that the last SyncGroup response has left to another member. */
  #lastSync: { lost: readonly ScriptedLog[]; generationId: unknown; respondedAt: number } | undefined;
  /** The partitions that the last ConsumerGroupHeartbeat has listed. */
  #owned: readonly ScriptedLog[] = [];

  constructor(cluster: ScriptedCluster, group: ScriptedGroup) {
    this.#cluster = cluster;
    this.#group = group;
  }

  /** Whether a record was written after the consumer gave up its partition. It may have fetched earlier ones in time. */
  isForeign(log: ScriptedLog, offset: bigint): boolean {
    return offset >= (this.#releasedAt.get(log) ?? Infinity);
  }

  addCall(call: NodeCall): void {
    if (call.assignment) this.#addSync(call);
    else if (call.api === "Heartbeat") this.#addHeartbeat(call);
    else if (call.api === "ConsumerGroupHeartbeat") this.#followMembers();
  }

  #addSync({ assignment, decoded, delivery, respondedAt }: NodeCall): void {
    // An assignment that can't be decoded may have any partition.
    const assigned = readAssigned(assignment) ?? this.#cluster.logs.map(({ name }) => name);
    for (const name of assigned) this.#releasedAt.delete(this.#cluster.getPartition(name));
    const lost = [...this.#group.withheld].filter(({ name }) => !assigned.includes(name));
    const { generationId } = decoded!.body;
    this.#lastSync = delivery === "whole" ? { lost, generationId, respondedAt } : undefined;
  }

  /** A heartbeat of the new generation shows that the member has its assignment. A cooperative one must also have joined again. */
  #addHeartbeat({ decoded, requestedAt }: NodeCall): void {
    const sync = this.#lastSync;
    if (!sync || decoded?.body?.generationId !== sync.generationId || requestedAt < sync.respondedAt) return;
    const { protocolName, members } = this.#group;
    const kept = protocolName === COOPERATIVE ? [...members.values()].map(({ metadata }) => readOwned(metadata)) : [];
    const isMember = members.has(String(decoded!.body.memberId));
    for (const log of sync.lost)
      if (isMember && kept.every((names) => names && !names.includes(log.name))) this.#release(log);
  }

  /** A member that has never listed a partition may still be working on an earlier assignment. */
  #followMembers(): void {
    const members = [...this.#group.heartbeatMembers.values()];
    if (members.length === 0) return;
    const owned = members.flatMap((member) => member.owned);
    for (const log of this.#owned) if (!owned.includes(log)) this.#release(log);
    for (const log of members.flatMap(({ assigned }) => assigned)) this.#releasedAt.delete(log);
    this.#owned = owned;
  }

  #release(log: ScriptedLog): void {
    if (!this.#releasedAt.has(log)) this.#releasedAt.set(log, log.endOffset);
  }
}

/** Names the partitions of a classic member's assignment. Returns undefined if they can't be decoded. */
export function readAssigned(bytes: Uint8Array | undefined): string[] | undefined {
  return readPartitions("ConsumerProtocolAssignment", "assignedPartitions", bytes);
}

/** Names the partitions that a classic member's subscription says it still has. Returns undefined if they can't be decoded. */
export function readOwned(bytes: Uint8Array | undefined): string[] | undefined {
  return readPartitions("ConsumerProtocolSubscription", "ownedPartitions", bytes);
}

function readPartitions(name: string, key: string, bytes: Uint8Array | undefined): string[] | undefined {
  if (!bytes?.length) return [];
  const decoded = decodeEmbedded(name, bytes);
  if (!decoded) return undefined;
  const { value, error, end } = decoded;
  const topics = (value[key] ?? []) as { topic: string; partitions: number[] }[];
  if (error && (!(key in value) || error.path?.startsWith(key))) return undefined;
  // An error in a later field doesn't matter. But if bytes remain, any four zeros may have passed for an empty list.
  if (error && topics.length === 0 && end < bytes.length) return undefined;
  return topics.flatMap(({ topic, partitions }) => partitions.map((index) => `${topic}-${index}`));
}
