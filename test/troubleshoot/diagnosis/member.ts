import { type Peer, range } from "./script.ts";

/** How a consumer is in a classic group. */
export interface Membership {
  /** `g` by default. */
  group?: string;
  id?: string;
  generation?: number;
  /** When it gets its assignment, and when it sends its last heartbeat. */
  from?: number;
  until: number;
  /** How long it has waited for JoinGroup by then. */
  waited?: number;
  topic?: string;
  /** Its partitions of the topic `orders`. */
  partitions?: number[];
  /** Whether it leads the group, and is its only member. */
  leads?: boolean;
  instanceId?: string;
}

/** Joins the group, gets partitions, and sends a heartbeat every 3 s. */
export function beMember(peer: Peer, membership: Membership): Peer {
  const {
    group: groupId = "g",
    id: memberId = "m",
    generation: generationId = 1,
    from = 0,
    until,
    waited = 0,
  } = membership;
  const { topic = "orders", partitions = [0], leads = false, instanceId: groupInstanceId = null } = membership;
  const metadata = subscriptionBytes([topic]);
  const assignment = assignmentBytes(partitions);
  const join = {
    groupId,
    sessionTimeoutMs: 45_000,
    rebalanceTimeoutMs: 300_000,
    groupInstanceId,
    protocolType: "consumer",
    protocols: [{ name: "range", metadata }],
  };
  const members = leads ? [{ memberId, metadata }] : [];
  const own = { groupId, memberId, generationId };
  peer.ask(from - waited, "JoinGroup", join, { memberId, generationId, protocolName: "range", members }, waited);
  peer.ask(from, "SyncGroup", { ...own, assignments: leads ? [{ memberId, assignment }] : [] }, { assignment });
  for (const at of every(3, until, from)) peer.ask(at, "Heartbeat", own, {});
  return peer;
}

/** The times from `first` on with equal pauses, and then `last`. */
export function every(seconds: number, last: number, first = 0): number[] {
  return [...range(Math.ceil((last - first) / seconds)).map((i) => first + i * seconds), last];
}

/** Writes a subscription to topics. */
export function subscriptionBytes(topics: string[]): Buffer {
  return memberBytes(topics.map(nameBytes));
}

/** Writes an assignment of partitions of the topic `orders`. */
export function assignmentBytes(partitions: number[]): Buffer {
  const entry = Buffer.concat([nameBytes("orders"), int32(partitions.length), ...partitions.map(int32)]);
  return memberBytes(partitions.length > 0 ? [entry] : []);
}

/** Writes version 0 of a subscription or an assignment, without user data. */
function memberBytes(entries: Buffer[]): Buffer {
  return Buffer.concat([Buffer.alloc(2), int32(entries.length), ...entries, int32(-1)]);
}

function nameBytes(name: string): Buffer {
  return Buffer.concat([int32(name.length).subarray(2), Buffer.from(name)]);
}

function int32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(value);
  return bytes;
}
