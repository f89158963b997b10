// Divides a client's time. Its requests overlap, so each second goes to the first part that claims it.
import { highest, sumOf } from "../../../core/collections/index.ts";
import type { Activity, BrokerLane, Lane, Lanes } from "../../ledger/index.ts";
import type { ClientWork } from "./profile.ts";

/** Seconds, by what the client waited for. */
export type TimeUse = NonNullable<ClientWork["time"]>;

/** The wait for responses, without the time in which a broker held a fetch. */
export type Waits = Pick<TimeUse, "network" | "broker" | "networkOrBroker">;

/** The round trip may be off by this share of a wait. Beyond that, the capture can't tell the network from the broker. */
const MAX_ERROR = 0.25;
/** The capture must have the wait of this share of the requests. */
const MIN_TIMED = 0.8;
/** A shorter time can't be divided. */
const MIN_SECONDS = 0.01;
/** The round trips must exceed the pauses by this share, and by this time for each request, to prove pipelining. */
const EXCESS = { share: 0.1, seconds: 0.0002 };
/** If the capture lacks this share of the time, the rest proves no limit. */
const MAX_MISSING = 0.25;
const NO_WAITS: Waits = { network: 0, broker: 0, networkOrBroker: 0 };

/** Returns when some work of a client began and ended. A consumer that stops fetching is still at work. */
export function spanOf({ all, reads, joins }: Activity, lanes: Lanes): [first: number, last: number] {
  if (lanes === reads) return [Math.min(lanes.first, joins?.first ?? lanes.first), Math.max(all.last, lanes.last)];
  return lanes === joins ? [all.first, all.last] : [lanes.first, lanes.last];
}

/** For how long the capture may lack messages of some work. */
export function missingSecondsOf(activity: Activity, lanes: Lanes): number {
  const work = lanes === activity.reads ? "reads" : lanes === activity.writes ? "writes" : undefined;
  const [first, last] = spanOf(activity, lanes);
  return activity.missingSeconds(first, last, work);
}

/** Whether the capture lacks a large share of some work. */
export function lacksMuchOf(activity: Activity, lanes: Lanes): boolean {
  const [first, last] = spanOf(activity, lanes);
  return missingSecondsOf(activity, lanes) > MAX_MISSING * (last - first);
}

/** Returns undefined if the capture lacks too many responses. */
export function timeUseOf(activity: Activity, lanes: Lanes): TimeUse | undefined {
  const { client, joins, others, writes, reads, isFiltered } = activity;
  const [first, last] = spanOf(activity, lanes);
  const all = [...lanes.byBroker.values()];
  const missing = missingSecondsOf(activity, lanes);
  let left = last - first - missing;
  if (isFiltered || left < MIN_SECONDS || sumOf(all, ({ timed }) => timed) < MIN_TIMED * lanes.requests)
    return undefined;
  const time: TimeUse = { ...NO_WAITS, quota: 0, rebalance: 0, records: 0, itself: 0 };
  const take = (part: keyof TimeUse, seconds: number): void => {
    const taken = Math.min(Math.max(seconds, 0), left);
    time[part] += taken;
    left -= taken;
  };
  const takeWaits = (waits: Waits): void => {
    const share = Math.min(left / sumOfWaits(waits), 1) || 0;
    for (const part of ["network", "broker", "networkOrBroker"] as const) take(part, share * waits[part]);
  };
  if (lanes !== writes) take("rebalance", activity.rebalanceSeconds);
  // A quota for writes doesn't hold up fetches.
  const isThrottled = !writes || !reads || (client.throttles?.api === "Produce") === (lanes === writes);
  if (isThrottled) take("quota", (client.throttles?.totalMs ?? 0) / 1000);
  // Fetches from several brokers run side by side, and the slowest one holds the consumer up.
  if (lanes === reads) takeWaits(highest(all.map(waitsAt), sumOfWaits) ?? NO_WAITS);
  else if (lanes !== joins) takeWaits(waitsOf(lanes));
  const ownWaits = sumOfWaits(time);
  if (others && lanes === (reads ?? writes ?? joins)) takeWaits(waitsOf(others));
  if (lanes === reads) {
    const paused = all.reduce((most, lane) => Math.max(most, pausedSecondsOf(lane)), 0);
    take("itself", paused - missing - time.rebalance - time.quota - (sumOfWaits(time) - ownWaits));
    take("records", lanes.busySeconds - ownWaits);
  }
  take("itself", left);
  return time;
}

/** Returns the part of some waits that is largest. */
export function largestOf(waits: Waits): keyof Waits {
  return highest(["network", "broker", "networkOrBroker"], (part: keyof Waits) => waits[part]);
}

/** Adds up the network and the broker. */
export function sumOfWaits({ network, broker, networkOrBroker }: Waits): number {
  return network + broker + networkOrBroker;
}

/** The fastest round trip between the client and a broker, in ms. Undefined if the capture only shows a wide range. */
export function roundTripMsOf({ path: { toBroker, toClient } }: BrokerLane): number | undefined {
  const [atLeast, atMost] = [toBroker.atLeast + toClient.atLeast, toBroker.atMost + toClient.atMost];
  return atMost - atLeast <= Math.max(MAX_ERROR * atLeast, 1000)
    ? (toBroker.atMost + toClient.atLeast) / 1000
    : undefined;
}

/** The time in which responses were on their way from the capture to the client, and its next requests on the way back. */
export function unseenSecondsOf(lane: BrokerLane): number {
  return Math.min(returnSecondsOf(lane), idleSecondsOf(lane));
}

/**
 * Whether a client sends requests before it can have the last response, although they don't overlap in the capture.
 * Near the broker, the pauses are then too short for the way to the client and back.
 * @param whole the lane that has all requests of `lanes`
 */
export function pipelinesUnseen(whole: Lane, lanes: readonly BrokerLane[]): boolean {
  const pauses = whole.requests - 1;
  const needed = (sumOf(lanes, returnSecondsOf) * pauses) / whole.requests;
  return needed > (1 + EXCESS.share) * idleSecondsOf(whole) + EXCESS.seconds * pauses;
}

function returnSecondsOf({ path, requests, overlaps, unawaited }: BrokerLane): number {
  return (Math.max(requests - overlaps - unawaited, 0) * path.toClient.atLeast) / 1e6;
}

function idleSecondsOf({ first, last, busySeconds }: Lane): number {
  return Math.max(last - first - busySeconds, 0);
}

/** The waits at one broker. Requests that wait at the same time share that time. */
export function waitsAt(lane: BrokerLane): Waits {
  const { path, timed, seconds, heldSeconds, transferSeconds, busySeconds } = lane;
  const { atLeast, atMost } = path.toBroker;
  const working = seconds - heldSeconds;
  const isKnown = (timed * (atMost - atLeast)) / 1e6 <= MAX_ERROR * seconds;
  const network = Math.min((timed * (isKnown ? atMost : atLeast)) / 1e6, seconds);
  const rest = Math.max(working - network, 0);
  const undivided = isKnown ? Math.min(transferSeconds, rest) : rest;
  const share = Math.min(busySeconds / seconds, 1) || 0;
  return {
    network: share * network + unseenSecondsOf(lane),
    broker: share * (rest - undivided),
    networkOrBroker: share * undivided,
  };
}

function waitsOf({ byBroker, busySeconds }: Lanes): Waits {
  const lanes = [...byBroker.values()];
  const all = lanes.map(waitsAt);
  const share = Math.min(busySeconds / sumOf(lanes, (lane) => lane.busySeconds), 1) || 0;
  const total = (part: keyof Waits): number => share * sumOf(all, (waits) => waits[part]);
  return { network: total("network"), broker: total("broker"), networkOrBroker: total("networkOrBroker") };
}

function pausedSecondsOf(lane: BrokerLane): number {
  return lane.pausedSeconds - unseenSecondsOf(lane);
}
