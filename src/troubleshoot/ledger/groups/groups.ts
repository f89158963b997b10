import { BoundedMap } from "../../../core/collections/index.ts";
import { hasTrait } from "../../../core/error-traits/index.ts";
import { errorCodes } from "../../../core/messages/index.ts";
import { type Bodies, bodiesOf, type Exchange } from "../../../traffic/dissect/index.ts";
import { type GroupProtocol, protocolsIn } from "../../advice/index.ts";
import type { SeenClient } from "../connections/clients.ts";
import { Occurrences, type Sighting, startOf, timeOf } from "../measures/occurrences.ts";
import { Series } from "../measures/series.ts";
import { noteClosing } from "./full-commits.ts";

/** A consumer group, with either protocol. */
export interface ConsumerGroup {
  id: string;
  /** The generation, or the highest member epoch. */
  generation: number;
  rebalances: Occurrences;
  /** The longest wait for JoinGroup in each rebalance, added up. */
  joiningSeconds: number;
  /** The JoinGroup requests of the latest generation, and of the one that took longest. */
  joining: Joining | undefined;
  slowestJoining: Joining | undefined;
  members: GroupMember[];
  /** The members that are in the group now, by member ID. */
  present: Map<string, { member: GroupMember; since: number }>;
  largestSize: number;
  /** The member that the leader's latest JoinGroup response lists, if it lists no other one. */
  onlyMemberId: string | undefined;
  /** The rebalances with only one member before and after. `rejoins` counts those in which it kept its member ID. */
  loneRebalances: { count: number; rejoins: number; client: SeenClient } | undefined;
}

/** The successful JoinGroup requests for one generation. */
export interface Joining {
  generation: number;
  /** How long the first one waited. */
  seconds: number;
  first: Sighting & { client: SeenClient };
  last: Sighting & { client: SeenClient };
}

/** A client in a group. It can have one member ID after the other. */
export interface GroupMember {
  client: SeenClient;
  /** Its generation over time; -1 while it is out of the group. */
  generations: Series;
  /** When the coordinator last told it of a rebalance, or 0. */
  lastCalled: number;
  departures: Occurrences;
  /** How many of them the application didn't ask for: the broker removed it, or it came back without a restart. */
  forced: number;
  /** How often the broker removed it. */
  removed: number;
  /** How often it came back and left again. */
  relapses: number;
  returns: number;
  /** When its newest member ID was first seen. */
  newestSince: number;
  /** Why it left, in the client's own words. */
  reason: string | undefined;
  /** Whether the client gave a timeout as that reason. */
  hasTimedOut: boolean;
  /** Its last departure, until it comes back. */
  away: { memberId: string; connection: number; isForced: boolean } | undefined;
  sessionTimeoutMs: number | undefined;
  rebalanceTimeoutMs: number | undefined;
  protocol: GroupProtocol;
}

const MAX_ENTRIES = 20_000;
const MAX_REASON = 200;
const MAX_MEMBER_ID = 300;

/** Follows who joins and leaves each group. */
export class Groups {
  readonly all: BoundedMap<string, ConsumerGroup> = new BoundedMap(MAX_ENTRIES);
  readonly members: BoundedMap<string, GroupMember> = new BoundedMap(MAX_ENTRIES);
  #presentCount = 0;

  /** Takes an exchange that a member has with its coordinator. */
  add(exchange: Exchange, client: SeenClient): void {
    const [id] = exchange.groups;
    if (id === undefined) return;
    client.group = id;
    const group = this.all.at(id, () => ({
      id,
      generation: 0,
      rebalances: new Occurrences(),
      joiningSeconds: 0,
      joining: undefined,
      slowestJoining: undefined,
      members: [],
      present: new Map(),
      largestSize: 0,
      onlyMemberId: undefined,
      loneRebalances: undefined,
    }));
    const member = this.#memberOf(group, client);
    if (!member) return;
    const memberId = String(exchange.sent.value.memberId ?? "");
    const leave = bodiesOf(exchange, "LeaveGroup").request;
    const heartbeat = bodiesOf(exchange, "Heartbeat").request;
    const { request, response } = memberHeartbeatOf(exchange);
    if (request || heartbeat) member.protocol = protocolsIn(exchange.apiName!)![0]!;
    if (request && request.rebalanceTimeoutMs > 0) member.rebalanceTimeoutMs = request.rebalanceTimeoutMs;
    if (isCallToRebalance(exchange, memberId)) member.lastCalled = timeOf(exchange);
    if (leave || (request && request.memberEpoch < 0)) noteClosing(client, startOf(exchange));
    if (leave)
      for (const own of leave.members ?? [{ memberId, reason: null }])
        this.#leave(group, member, own.memberId, exchange, own.reason ?? "");
    else if (request && request.memberEpoch < 0) this.#leave(group, member, memberId, exchange, "");
    else if (memberId !== "" && exchange.errors.some(({ code }) => hasTrait(code, "memberExpelled")))
      this.#leave(group, member, memberId, exchange, undefined);
    else if (exchange.errors.length > 0 || !exchange.received) return;
    else if (heartbeat) this.#stay(group, member, memberId, heartbeat.generationId, exchange);
    else if (response) this.#stay(group, member, response.memberId ?? memberId, response.memberEpoch, exchange);
    else this.#join(group, member, exchange);
  }

  /** Returns a client as a member of a group, if it is one. */
  findMember(client: SeenClient, group: string | undefined): GroupMember | undefined {
    return group === undefined ? undefined : this.members.get(`${client.key} ${group}`);
  }

  #join(group: ConsumerGroup, member: GroupMember, exchange: Exchange): void {
    const { request, response } = bodiesOf(exchange, "JoinGroup");
    if (!request || !response || isOutdated(group, response.generationId, exchange)) return;
    member.sessionTimeoutMs = request.sessionTimeoutMs;
    member.rebalanceTimeoutMs = request.rebalanceTimeoutMs;
    // Only the leader gets the list. A member that it lacks has timed out, unless a restart gave a static member a new ID.
    const listed = new Set(response.members.map(({ memberId }) => memberId));
    for (const [memberId, other] of listed.size > 0 ? group.present : []) {
      if (listed.has(memberId)) continue;
      if (!request.groupInstanceId) this.#leave(group, other.member, memberId, exchange, undefined);
      else if (group.present.delete(memberId)) this.#presentCount--;
    }
    if (response.generationId > group.generation)
      noteOnlyMember(group, member.client, listed, request.protocolType === "consumer");
    this.#stay(group, member, response.memberId, response.generationId, exchange);
    const before = group.joining?.generation === response.generationId ? group.joining.seconds : 0;
    const { seconds } = addJoin(group, member.client, response.generationId, exchange);
    // The first generation of a capture doesn't count as a rebalance.
    if (group.rebalances.count > 0 && response.generationId === group.generation)
      group.joiningSeconds += seconds - before;
  }

  #stay(group: ConsumerGroup, member: GroupMember, memberId: string, generation: number, exchange: Exchange): void {
    if (isOutdated(group, generation, exchange)) return;
    if (generation > group.generation) {
      if (group.generation > 0) group.rebalances.add(exchange);
      group.generation = generation;
    }
    if (member.generations.last !== generation) member.generations.add(timeOf(exchange), generation, exchange.number);
    noteMemberId(member, group.present.get(memberId)?.since, exchange);
    const hasRoom = memberId.length <= MAX_MEMBER_ID && this.#presentCount < 2 * MAX_ENTRIES;
    if (group.present.has(memberId) || !hasRoom) return;
    this.#presentCount++;
    group.present.set(memberId, { member, since: timeOf(exchange) });
    group.largestSize = Math.max(group.largestSize, group.present.size);
    const { away } = member;
    if (!away) return;
    member.returns++;
    const hasRestarted = away.memberId !== memberId && away.connection !== exchange.connection.id;
    if (!away.isForced && !hasRestarted) member.forced++;
    member.away = undefined;
  }

  /** @param reason undefined if the broker removed the member */
  #leave(
    group: ConsumerGroup,
    sender: GroupMember,
    memberId: string,
    exchange: Exchange,
    reason: string | undefined,
  ): void {
    const known = group.present.get(memberId);
    // A member learns of its removal several times. At the start of a capture, its ID isn't known yet.
    if (!known && sender.generations.last !== undefined) return;
    if (group.present.delete(memberId)) this.#presentCount--;
    const member = known?.member ?? sender;
    // LeaveGroup has no code for its reason, so only the client's words can tell.
    const isForced = reason === undefined || /timeout|exceeded/i.test(reason);
    if (known && member.departures.count > 0 && known.since >= member.departures.first) member.relapses++;
    member.departures.add(exchange);
    member.generations.add(timeOf(exchange), -1, exchange.number);
    member.forced += Number(isForced);
    member.removed += Number(reason === undefined);
    if (reason && (isForced || !member.reason)) {
      // A slice would keep the whole string in memory.
      member.reason = [...reason.slice(0, MAX_REASON)].join("");
      member.hasTimedOut = member.reason.includes("timeout");
    }
    member.away = { memberId, connection: exchange.connection.id, isForced };
  }

  #memberOf(group: ConsumerGroup, client: SeenClient): GroupMember | undefined {
    const key = `${client.key} ${group.id}`;
    const { size } = this.members;
    const member = this.members.at(key, () => ({
      client,
      generations: new Series(64),
      lastCalled: 0,
      departures: new Occurrences(),
      forced: 0,
      removed: 0,
      relapses: 0,
      returns: 0,
      newestSince: 0,
      reason: undefined,
      hasTimedOut: false,
      away: undefined,
      sessionTimeoutMs: undefined,
      rebalanceTimeoutMs: undefined,
      protocol: "classic",
    }));
    if (this.members.size > size) group.members.push(member);
    return this.members.get(key);
  }
}

/** Returns a heartbeat of the protocols in which the broker assigns. Streams has the same fields for its membership. */
export function memberHeartbeatOf(exchange: Exchange): Bodies<"ConsumerGroupHeartbeat"> {
  const api = exchange.apiName === "StreamsGroupHeartbeat" ? exchange.apiName : "ConsumerGroupHeartbeat";
  return bodiesOf(exchange, api) as Bodies<"ConsumerGroupHeartbeat">;
}

/** Whether a classic group's member hears of a rebalance. If packets are missing, it may have heard before it rejoins. */
function isCallToRebalance({ apiName, errors, connection }: Exchange, memberId: string): boolean {
  const mayLackCall = apiName === "JoinGroup" && memberId !== "" && connection.missingBytes > 0;
  return mayLackCall || errors.some(({ code }) => code === errorCodes.REBALANCE_IN_PROGRESS);
}

/** If the older member is still active after a newer one joins, the client has two instances and didn't restart. */
function noteMemberId(member: GroupMember, since: number | undefined, exchange: Exchange): void {
  if (since === undefined) member.newestSince = timeOf(exchange);
  else member.client.hasSeveralMembers ||= since < member.newestSince && startOf(exchange) > member.newestSince;
}

/** Takes the members that the first JoinGroup response of a generation lists. That of a follower lists none. */
function noteOnlyMember(
  group: ConsumerGroup,
  client: SeenClient,
  memberIds: ReadonlySet<string>,
  isConsumer: boolean,
): void {
  const [memberId = ""] = memberIds;
  const isAlone = memberIds.size === 1 && memberId.length <= MAX_MEMBER_ID;
  if (isAlone && group.onlyMemberId !== undefined) {
    const { count = 0, rejoins = 0 } = group.loneRebalances ?? {};
    // A worker of Connect rejoins whenever a connector changes.
    const hasRejoined = isConsumer && memberId === group.onlyMemberId;
    group.loneRebalances = { count: count + 1, rejoins: rejoins + Number(hasRejoined), client };
  }
  group.onlyMemberId = isAlone ? memberId : undefined;
}

/** After a lost packet, an exchange of an old generation can be read after those of a newer one. */
function isOutdated({ generation, rebalances }: ConsumerGroup, own: number, exchange: Exchange): boolean {
  return own < generation && timeOf(exchange) < rebalances.last;
}

function addJoin(group: ConsumerGroup, client: SeenClient, generation: number, exchange: Exchange): Joining {
  const time = startOf(exchange);
  const join = { client, time, exchange: exchange.number };
  const seconds = timeOf(exchange) - time;
  if (group.joining?.generation !== generation) group.joining = { generation, seconds, first: join, last: join };
  const { joining } = group;
  if (seconds > joining.seconds) Object.assign(joining, { seconds, first: join });
  if (time > joining.last.time) joining.last = join;
  if (joining.seconds > (group.slowestJoining?.seconds ?? 0)) group.slowestJoining = joining;
  return joining;
}
