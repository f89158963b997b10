// Divides a client's time. Its requests overlap, so each second goes to the first part that claims it.
import { highest, sumOf } from "../../../core/collections/index.ts";
import type { Activity, BrokerLane, Lanes } from "../../ledger/index.ts";
import type { ClientWork } from "./profile.ts";

/** Seconds, by what the client waited for. */
export type TimeUse = NonNullable<ClientWork["time"]>;

/** The wait for responses, without the time in which a broker held a fetch. */
export type Waits = Pick<TimeUse, "network" | "broker" | "networkOrBroker">;

/** The round trip may be off by this share of a wait. Beyond that, the capture can't tell the network from the broker. */
const MAX_ERROR = 0.25;
/** The capture must have the wait of this share of the requests. */
const MIN_TIMED = 0.8;
const NO_WAITS: Waits = { network: 0, broker: 0, networkOrBroker: 0 };

/** Returns when some work of a client began and ended. A consumer that stops fetching is still at work. */
export function spanOf({ all, reads, joins }: Activity, lanes: Lanes): [first: number, last: number] {
  if (lanes === reads) return [Math.min(lanes.first, joins?.first ?? lanes.first), Math.max(all.last, lanes.last)];
  return lanes === joins ? [all.first, all.last] : [lanes.first, lanes.last];
}

/** Returns undefined if the capture lacks too many responses. */
export function timeUseOf(activity: Activity, lanes: Lanes): TimeUse | undefined {
  const { client, joins, others, writes, reads, isFiltered } = activity;
  const [first, last] = spanOf(activity, lanes);
  const all = [...lanes.byBroker.values()];
  if (isFiltered || last <= first || sumOf(all, ({ timed }) => timed) < MIN_TIMED * lanes.requests) return undefined;
  const time: TimeUse = { ...NO_WAITS, quota: 0, rebalance: 0, records: 0, itself: 0 };
  let left = last - first;
  const take = (part: keyof TimeUse, seconds: number): void => {
    const taken = Math.min(Math.max(seconds, 0), left);
    time[part] += taken;
    left -= taken;
  };
  const takeWaits = (waits: Waits): void => {
    const share = Math.min(left / sumOfWaits(waits), 1) || 0;
    for (const part of ["network", "broker", "networkOrBroker"] as const) take(part, share * waits[part]);
  };
  if (lanes !== writes) take("rebalance", joins?.busySeconds ?? 0);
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
    take("itself", paused - time.rebalance - time.quota - (sumOfWaits(time) - ownWaits));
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
export function unseenSecondsOf({ path, requests, overlaps, first, last, busySeconds }: BrokerLane): number {
  return Math.min(((requests - overlaps) * path.toClient.atLeast) / 1e6, Math.max(last - first - busySeconds, 0));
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
