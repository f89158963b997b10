// A large share of the time doesn't prove a limit: an idle client also waits. Something must show that more work was ready.
import { highest, sumOf } from "../../../core/collections/index.ts";
import { duration } from "../../../core/text/index.ts";
import type { Activity, BrokerLane, Lanes, Ledger } from "../../ledger/index.ts";
import { callsOfClient } from "../lookups.ts";
import { theBroker } from "../words.ts";
import type { ClientWork } from "./profile.ts";
import { readingsOfClient } from "./readings.ts";
import { lacksMuchOf, largestOf, pipelinesUnseen, sumOfWaits, type TimeUse, unseenSecondsOf } from "./time-use.ts";

type Limit = ClientWork["limit"];

/** A producer's writes that go one after the other, without a pause. */
export interface Lockstep {
  /** The lanes that it is true of: all of them, or that of one broker. */
  lanes: BrokerLane[];
  /** The share of the time in which a request waited. */
  busyShare: number;
  seconds: number;
}

const MIN_SECONDS = 5;
const MIN_REQUESTS = 20;
const NEARLY_ALL = 0.9;
/** A lost response makes the next request look as if it overlapped. */
const MAX_OVERLAPS = 0.05;
const QUOTA_SHARE = 0.1;
const REBALANCE_SHARE = 1 / 3;
const STALLED_SHARE = 0.25;
/** A consumer falls behind if its lag has grown by this share of the new records. */
const LAG_GROWTH = 0.2;
const MIN_LAG_SECONDS = 10;
/** A consumer that keeps up can be this far behind when it commits. */
const USUAL_LAG_SECONDS = 2;

/** Says what limits some work of a client, if the numbers prove it. */
export function limitOf(activity: Activity, lanes: Lanes, time: TimeUse, ledger: Ledger): Limit {
  const seconds = sumOf(Object.values(time), (part) => part);
  if (seconds < MIN_SECONDS || lacksMuchOf(activity, lanes)) return null;
  if (time.quota >= QUOTA_SHARE * seconds) return { by: "quota", text: "The broker throttles the client." };
  if (time.rebalance >= Math.max(REBALANCE_SHARE * seconds, MIN_SECONDS))
    return { by: "rebalance", text: "The client waits for its group to rebalance." };
  const by = largestOf(time);
  const isWaiting = 2 * sumOfWaits(time) >= seconds;
  if (lanes === activity.reads) {
    const isBehind = [...lanes.byBroker.values()].some(hasBacklog);
    if (isBehind && isWaiting)
      return { by, text: "More records are ready, and the client mostly waits for responses." };
    if (isBehind && 2 * time.itself >= seconds)
      return { by: "itself", text: "More records are ready, but it pauses between its fetches." };
    if (!isBehind && !isWaiting && commitsFallBehind(activity, 2 * time.itself >= seconds, ledger))
      return { by: "itself", text: "Its library gets the records, but its commits fall further behind." };
  }
  if (lanes === activity.writes && lockstepOf(activity))
    return { by, text: "Each request follows the last response at once, and requests don't get larger." };
  const all = [lanes, activity.others].flatMap((own) => [...(own?.byBroker.values() ?? [])]);
  const slowest = highest(all, ({ stalledSeconds }) => stalledSeconds);
  if (!slowest || Math.min(slowest.stalledSeconds, sumOfWaits(time)) < STALLED_SHARE * seconds) return null;
  const broker = theBroker(slowest.broker, ledger);
  // If TCP had to send requests again, they may never have reached the broker.
  const hasResent = callsOfClient(activity.client, ledger).some(({ hangs }) =>
    hangs.some(({ resends }) => resends > 0),
  );
  return {
    by: hasResent && by === "broker" ? "networkOrBroker" : by,
    text: `For ${duration(slowest.stalledSeconds)}, responses from ${broker} were late or didn't come.`,
  };
}

/**
 * Finds out whether round trips limit a producer. One that sends whatever has come in meanwhile is always waiting too,
 * but keeps up. Its requests differ in size.
 */
export function lockstepOf(activity: Activity): Lockstep | undefined {
  const { writes, isFiltered, client } = activity;
  if (!writes || isFiltered || client.throttles || lacksMuchOf(activity, writes)) return undefined;
  const all = [...writes.byBroker.values()];
  const candidates = [{ whole: writes, lanes: all }, ...all.map((lane) => ({ whole: lane, lanes: [lane] }))];
  for (const { whole, lanes } of candidates) {
    if (lanes.some(({ unawaited }) => unawaited > 0) || pipelinesUnseen(whole, lanes)) continue;
    const { requests, overlaps, first, last, busySeconds } = whole;
    const busyShare = Math.min((busySeconds + sumOf(lanes, unseenSecondsOf)) / (last - first), 1);
    const isEnough = requests >= MIN_REQUESTS && last - first >= MIN_SECONDS;
    const areAlike = sumOf(lanes, ({ alike }) => alike) >= NEARLY_ALL * requests;
    if (isEnough && areAlike && overlaps <= MAX_OVERLAPS * requests && busyShare >= NEARLY_ALL)
      return { lanes, busyShare, seconds: last - first };
  }
  return undefined;
}

/** The average wait for a response, without what the broker may wait on purpose. */
export function responseSecondsOf({ seconds, heldSeconds, timed }: BrokerLane): number {
  return (seconds - heldSeconds) / timed || 0;
}

/** Whether most responses leave records at the broker. */
function hasBacklog({ backlogs, requests }: BrokerLane): boolean {
  return backlogs >= 3 && 2 * backlogs >= requests;
}

/** @param isPausing whether it rarely asks for records. Otherwise it must have got them: a transaction can hold them back. */
function commitsFallBehind({ client }: Activity, isPausing: boolean, ledger: Ledger): boolean {
  return readingsOfClient(client, ledger).some(({ partition: { end }, commit, readers, isGuessed }) => {
    const commits = commit?.clients.has(client) && !isGuessed && readers.length === 1 ? commit.offsets.points : [];
    const [first, last] = [commits[0], commits.at(-1)];
    if (!first || !last || last[0] - first[0] < MIN_LAG_SECONDS) return false;
    const written = end.at(last[0]) - end.at(first[0]);
    const growth = written - (last[1] - first[1]);
    const ready = (isPausing ? end : readers[0]!.fetched).at(last[0] - USUAL_LAG_SECONDS);
    return growth >= LAG_GROWTH * written && growth > 1 && last[1] < ready;
  });
}
