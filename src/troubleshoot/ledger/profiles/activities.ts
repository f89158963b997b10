import { BoundedMap } from "../../../core/collections/index.ts";
import { RoundTrip } from "../../../traffic/capture/index.ts";
import { type Exchange, followerIdOf, type TrafficEvent } from "../../../traffic/dissect/index.ts";
import type { SeenClient } from "../connections/clients.ts";
import type { OpenConnection } from "../connections/connections.ts";
import type { Gaps } from "../connections/gaps.ts";
import type { Assignment } from "../groups/assignments.ts";
import { isUnheard, startOf, timeOf } from "../measures/occurrences.ts";
import { Sample } from "../measures/sample.ts";
import type { FetchedRecords } from "../reads/fetched-records.ts";
import type { PartitionReader } from "../reads/partition-reader.ts";
import type { Producers } from "../writes/producers.ts";
import { isConfirmed } from "../writes/write-try.ts";
import { Activity } from "./activity.ts";
import { BrokerLane, Lanes, type Path } from "./lane.ts";
import { addJoin, addSeek, HeldPartitions } from "./moves.ts";
import { readProduceSettings, readSettings, shortened } from "./wire-settings.ts";

/** A shorter pause isn't an event. Consumers send a heartbeat every 3 or 5 s. */
export const SILENCE_SECONDS = 6;

/** With responses this slow, no setting lets a client work normally. */
const STALL_SECONDS = 1;
/** An exchange that is read this long after its end has waited for a lost packet. */
const DELAY_SECONDS = 0.5;
/** An activity takes some kilobytes. */
const MAX_CLIENTS = 2000;
const MAX_LANES = 20_000;
/** About 10,000 happenings. */
const TIMELINE_ROOM = 1_300_000;
/** A new TCP connection sends this much in one round trip. */
const WINDOW_BYTES = 14_600;

type Kind = "writes" | "reads" | "joins" | "others";

/** Null means that the application doesn't wait for it. */
const KINDS: ReadonlyMap<string | null, Kind | null> = new Map([
  ["Produce", "writes"],
  ["Fetch", "reads"],
  ["ShareFetch", "reads"],
  ["JoinGroup", "joins"],
  ["SyncGroup", "joins"],
  ["Heartbeat", null],
  ["ConsumerGroupHeartbeat", null],
  ["ShareGroupHeartbeat", null],
  ["StreamsGroupHeartbeat", null],
  ["GetTelemetrySubscriptions", null],
  ["PushTelemetry", null],
]);

/** Follows the settings of each client, where its time goes, and what happens to it. */
export class Activities {
  readonly all: BoundedMap<SeenClient, Activity> = new BoundedMap(MAX_CLIENTS);
  /** Client IDs that are followed even if there are too many clients. */
  wanted: readonly string[] = [];
  readonly #producers: Producers;
  readonly #gaps: Gaps;
  readonly #paths = new BoundedMap<string, Path>(MAX_LANES);
  readonly #held = new HeldPartitions();
  readonly #room = { left: TIMELINE_ROOM };
  #lanes = 0;
  /** What the partitions of the current Fetch response have had so far. */
  readonly #fetched = { partitions: 0, records: 0, hasBacklog: false };

  constructor(producers: Producers, gaps: Gaps) {
    this.#gaps = gaps;
    this.#producers = producers;
  }

  /** Takes a request, after the producers have. */
  request(exchange: Exchange, client: SeenClient, { awaited }: OpenConnection): void {
    const activity = this.all.get(client) ?? this.#begin(client);
    if (!activity || activity.isFollower) return;
    awaited.push(exchange);
    const time = startOf(exchange);
    const kind = kindOf(exchange);
    const silence = activity.all.begin(time);
    if (silence >= SILENCE_SECONDS) {
      activity.pause = { kind: "silent", start: time - silence, end: time };
      activity.silentSeconds += silence;
    }
    if (kind === "writes") readProduceSettings(activity.settings, exchange, this.#producers.lastSent);
    else readSettings(activity.settings, exchange);
    if (!kind) return;
    if (kind === "reads" && !activity.reads) activity.isFollower = followerIdOf(exchange) >= 0;
    activity[kind] ??= new Lanes();
    const lanes = activity[kind];
    const pause = lanes.begin(time);
    if (kind === "reads" && pause - activity.silentSeconds >= SILENCE_SECONDS)
      activity.pause = { kind: "not-fetching", start: time - pause, end: time };
    if (kind === "reads") {
      activity.silentSeconds = 0;
      activity.fetchedAt = Math.max(activity.fetchedAt, time);
    }
    const lane = lanes.byBroker.get(exchange.broker) ?? this.#addLane(lanes, client, exchange.broker);
    const ownPause = lane?.begin(time) ?? 0;
    if (lane?.hasRecords) lane.pausedSeconds += ownPause;
  }

  /**
   * Takes an exchange, after the readers and the producers have.
   * @param throttledUntil the end of the client's pause for a quota, before this response
   * @param now the latest time so far
   */
  add(exchange: Exchange, client: SeenClient, { awaited }: OpenConnection, throttledUntil: number, now: number): void {
    const activity = this.all.get(client);
    const isAwaited = take(awaited, exchange, activity);
    if (!activity || activity.isFollower) return;
    const { apiName, connection, clientSoftware, number } = exchange;
    const kind = kindOf(exchange);
    const end = endOf(exchange, now, this.#gaps);
    const lane = isAwaited ? endWait(activity, kind, exchange.broker, end ?? 0) : undefined;
    activity.lastExchange = number;
    activity.isFiltered ||= connection.leftOut === "exchanges";
    if (clientSoftware !== null && apiName === "ApiVersions") activity.software = shortened(clientSoftware);
    if (connection.missingBytes > 0 && exchange.outcome === "response" && now - timeOf(exchange) >= DELAY_SECONDS)
      activity.addDelay(startOf(exchange), now);
    if (activity.pause) endPause(activity, exchange);
    if (kind === "joins" || kind === null) addJoin(activity, exchange);
    if (kind === "joins") forgetRecords(activity);
    if (kind === "joins" && end !== undefined) addRebalance(activity, startOf(exchange), end);
    if (kind === "reads") activity.lastFetch = number;
    if (lane) {
      const wasBehind = lane.hasBacklog;
      if (kind === "writes") this.#addWrites(lane, exchange);
      if (kind === "reads") this.#addReads(lane, exchange);
      const seconds =
        end === undefined ? 0 : addWait(lane, exchange, end, throttledUntil, wasBehind && lane.hasBacklog);
      if (seconds >= STALL_SECONDS && kind !== "joins") addStall(activity, lane, exchange, end!, seconds);
    }
    this.#fetched.partitions = this.#fetched.records = 0;
    this.#fetched.hasBacklog = false;
  }

  /**
   * Takes one partition of a response, after its reader has.
   * @param end the offset up to which the reader may read
   */
  addFetched(reader: PartitionReader, fetched: FetchedRecords | undefined, end: number, exchange: Exchange): void {
    const activity = this.all.get(reader.client);
    if (!activity) return;
    if (!reader.share) addSeek(activity, reader, exchange);
    if (!fetched?.first) return;
    this.#fetched.records += fetched.count;
    this.#fetched.hasBacklog ||= (fetched.end ?? end) < end;
    if (this.#fetched.partitions++ > 0 || fetched.first.baseTimestamp <= 0) return;
    activity.ages ??= new Sample();
    activity.ages.add(timeOf(exchange), 1000 * timeOf(exchange) - fetched.first.baseTimestamp, exchange.number);
  }

  addAssignment({ client, memberId, assigned }: Assignment, exchange: Exchange): void {
    const activity = this.all.get(client);
    if (!activity || !assigned) return;
    activity.assignedAt = timeOf(exchange);
    this.#held.add(activity, memberId, assigned, exchange);
    forgetRecords(activity);
  }

  closed({ by, time }: TrafficEvent & { kind: "closed" }, open: OpenConnection): void {
    // A close instead of a response is one of the client's failures.
    if (!by || open.isCutOff) return;
    const timeline = this.all.get(open.client)?.timeline;
    const closing = by === "client" ? timeline?.at("closed", "") : timeline?.at("dropped", open.broker);
    closing?.times.addAt(time / 1e6 || 0, open.lastExchange || open.firstExchange);
  }

  #begin(client: SeenClient): Activity | undefined {
    const create = (): Activity => new Activity(client, this.#room, this.#gaps);
    if (!this.all.isFull) this.all.at(client, create);
    if (this.all.isFull && this.#lanes < MAX_LANES && this.wanted.includes(client.name)) this.all.set(client, create());
    return this.all.get(client);
  }

  #addLane({ byBroker }: Lanes, client: SeenClient, broker: string): BrokerLane | undefined {
    if (this.#lanes === MAX_LANES) {
      // Its numbers would be wrong without this broker.
      this.all.delete(client);
      this.all.isFull = true;
      return undefined;
    }
    this.#lanes++;
    const path = this.#paths.at(`${client.host} ${broker}`, () => ({
      toBroker: new RoundTrip(),
      toClient: new RoundTrip(),
    }));
    return byBroker.set(broker, new BrokerLane(broker, path)).get(broker);
  }

  #addWrites(lane: BrokerLane, { requestBytes, outcome }: Exchange): void {
    if (outcome === "acks-0") lane.unawaited++;
    let records = 0;
    for (const write of this.#producers.lastEnded) if (isConfirmed(write)) records += write.head.count;
    if (records > 0) lane.addLoad(records, requestBytes);
  }

  #addReads(lane: BrokerLane, { responseBytes }: Exchange): void {
    const { records, hasBacklog } = this.#fetched;
    lane.hasRecords = records > 0;
    lane.hasBacklog = hasBacklog;
    if (hasBacklog) lane.backlogs++;
    if (records > 0) lane.addLoad(records, responseBytes ?? 0);
  }
}

function kindOf({ apiName }: Exchange): Kind | null {
  const kind = KINDS.get(apiName);
  return kind === undefined ? "others" : kind;
}

/**
 * Takes an exchange off the requests that a connection waits for, and returns whether it was there. Responses come in
 * order. So after a gap, the wait for earlier requests is over too, although their exchanges only end with the connection.
 */
function take(awaited: Exchange[], exchange: Exchange, activity: Activity | undefined): boolean {
  let at = 0;
  while (at < awaited.length && awaited[at]!.correlationId !== exchange.correlationId) at++;
  if (at === awaited.length) return false;
  if (at === 0) awaited.shift();
  else if (exchange.outcome !== "response" || exchange.connection.missingBytes === 0) awaited.splice(at, 1);
  else
    for (const lost of awaited.splice(0, at + 1).slice(0, at))
      if (activity && lost.clientId === exchange.clientId) endWait(activity, kindOf(lost), lost.broker, 0);
  return true;
}

function endWait(activity: Activity, kind: Kind | null, broker: string, time: number): BrokerLane | undefined {
  const lanes = kind ? activity[kind] : undefined;
  const lane = lanes?.byBroker.get(broker);
  activity.all.end(time);
  lanes?.end(time);
  lane?.end(time);
  return lane;
}

/** Returns until when the client waited for a response. Undefined if a gap hides that. */
function endOf(exchange: Exchange, now: number, gaps: Gaps): number | undefined {
  const { outcome, connection, maxWaitMs } = exchange;
  const { tcp } = connection;
  const closedAt = (tcp?.client.closedAt ?? tcp?.broker.closedAt ?? Number.POSITIVE_INFINITY) / 1e6;
  if (outcome === "response" || outcome === "acks-0")
    return Math.min(timeOf(exchange), Math.max(closedAt, startOf(exchange)));
  if (outcome === "not-captured" || connection.missingBytes > 0) return undefined;
  if (outcome === "waiting" && gaps.mayHideResponse(startOf(exchange), maxWaitMs / 1000)) return undefined;
  return Math.max(closedAt < Number.POSITIVE_INFINITY ? closedAt : now, startOf(exchange));
}

/**
 * Returns the seconds that the broker had no reason to wait.
 * @param isReady whether the broker had records from the start, and so no reason to hold a fetch
 */
function addWait(lane: BrokerLane, exchange: Exchange, end: number, throttledUntil: number, isReady: boolean): number {
  const { connection, time, maxWaitMs, queuedMs, requestBytes, responseBytes } = exchange;
  const { tcp } = connection;
  const seconds = Math.max(end - Math.max(startOf(exchange), throttledUntil), 0);
  const held = Math.min(((isReady ? 0 : maxWaitMs) + queuedMs) / 1000, seconds);
  lane.timed++;
  lane.seconds += seconds;
  lane.heldSeconds += held;
  if (!tcp) return seconds - held;
  lane.path.toBroker.join(tcp.client.roundTrip);
  lane.path.toClient.join(tcp.broker.roundTrip);
  const isResent = tcp.client.lastResend > time || tcp.broker.lastResend > time;
  if (isResent || Math.max(requestBytes, responseBytes ?? 0) > WINDOW_BYTES) lane.transferSeconds += seconds - held;
  return seconds - held;
}

function addStall({ timeline }: Activity, lane: BrokerLane, exchange: Exchange, end: number, seconds: number): void {
  lane.stalledSeconds += Math.max(Math.min(seconds, end - lane.stalledUntil), 0);
  lane.stalledUntil = Math.max(lane.stalledUntil, end);
  // The calls keep the requests without a response.
  if (exchange.outcome === "response" && !isUnheard(exchange))
    timeline.at("slow", lane.broker, seconds)?.times.addAt(end - seconds, exchange.number);
}

/** Takes the wait for JoinGroup or SyncGroup. A cooperative consumer fetches meanwhile, and isn't held up. */
function addRebalance(activity: Activity, start: number, end: number): void {
  const { reads, fetchedAt, rebalancedUntil } = activity;
  const fetchedUntil = !reads || fetchedAt <= start ? start : reads.isWaiting ? end : reads.last;
  const from = Math.max(fetchedUntil, rebalancedUntil);
  if (end <= from) return;
  activity.rebalanceSeconds += end - from - activity.missingSeconds(from, end, "reads");
  activity.rebalancedUntil = end;
}

/** After a rebalance, a member may have nothing left to fetch at a broker. So it doesn't pause there. */
function forgetRecords({ reads }: Activity): void {
  for (const lane of reads?.byBroker.values() ?? []) lane.hasRecords = false;
}

function endPause(activity: Activity, exchange: Exchange): void {
  const { kind, start, end } = activity.pause!;
  if (startOf(exchange) < end) return;
  activity.pause = undefined;
  const pause = activity.isFollowed(start, end) ? activity.timeline.at(kind, "", end - start) : undefined;
  if (!pause) return;
  pause.times.addAt(start, exchange.number);
  activity.timeline.addPremise(pause, start, end);
}
