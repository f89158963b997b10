// Joins a client's timeline with what other parts of the ledger keep: errors, departures, hangs and quotas.
import { groupsOf, highest, sumOf } from "../../../core/collections/index.ts";
import { errorCodes } from "../../../core/messages/index.ts";
import { mistakeLabel } from "../../../core/mistakes/index.ts";
import { amount, capital, delay, duration, listed, named, quoted } from "../../../core/text/index.ts";
import {
  type Activity,
  type Assignment,
  type Call,
  CLOSED,
  type GroupMember,
  type Happening,
  type Ledger,
  type Occurrences,
  type Point,
  type SeenClient,
  SILENCE_SECONDS,
  seenBrokersOf,
} from "../../ledger/index.ts";
import { mayLackResponse } from "../checks/requests/unanswered-requests.ts";
import { assignmentsOfMember, callsOfClient, failuresOfClient, lookup } from "../lookups.ts";
import { cited, theBroker } from "../words.ts";
import type { ClientEvent, ShownEvent } from "./profile.ts";
import { readingsOfClient, topicNameOf } from "./readings.ts";

/** An event with times in seconds since 1970. */
type Found = Pick<ShownEvent, "kind" | "text" | "count" | "marks"> & { isRoutine?: boolean };

const MAX_EVENTS = 50;
const MAX_MARKS = 32;
/** A client that gives up sooner hasn't waited for long. */
const HANG_SECONDS = 1;
/** With these errors, a member gets its ID or learns of a rebalance, and a client finds the version of ApiVersions. */
const NORMAL_STEPS: ReadonlySet<string> = new Set([
  `JoinGroup ${errorCodes.MEMBER_ID_REQUIRED}`,
  `Heartbeat ${errorCodes.REBALANCE_IN_PROGRESS}`,
  `ApiVersions ${errorCodes.UNSUPPORTED_VERSION}`,
]);

/** The groups of a client, each with its member. */
export const membershipsOf: (client: SeenClient, ledger: Ledger) => readonly { id: string; member: GroupMember }[] =
  lookup(
    ({ groups }) => [...groups.all.values()].flatMap(({ id, members }) => members.map((member) => ({ id, member }))),
    ({ member }) => member.client,
  );

/** Returns what happened to a client in order, and how many events are left out. */
export function eventsOf(activity: Activity, ledger: Ledger): { events: ShownEvent[]; omittedEvents: number } {
  const { client, timeline } = activity;
  const found = [
    ...membershipsOf(client, ledger).flatMap(({ id }) => handoversOf(client, id, ledger)),
    ...membershipsOf(client, ledger).map(({ id, member }) => departuresOf(id, member)),
    ...errorsOf(client, ledger),
    ...callsOfClient(client, ledger).flatMap((call) => troublesOf(call, ledger)),
    ...throttlesOf(client),
    ...Array.from(timeline.happenings.values(), (happening) => provenEventOf(happening, activity, ledger)),
    ...renewalsOf(client, ledger),
    ...endOf(activity, ledger),
  ];
  const since = (time: number): number => Math.max(Math.round(1000 * (time - ledger.start)) / 1000, 0);
  const events = found
    .filter(({ marks }) => marks.length > 0)
    .map(({ kind, text, count, marks, isRoutine = false }): ShownEvent => {
      const own = marks.map(([time, value, exchange]): Point => [since(time), value, exchange]);
      return {
        kind,
        text: kind === "silence" && seenBrokersOf(ledger).mayLackAny ? `${text} (captured brokers only)` : text,
        count,
        first: own[0]![0],
        last: own.at(-1)![0],
        exchange: own[0]![2],
        marks: own,
        isRoutine,
      };
    })
    .sort((a, b) => a.first - b.first || a.exchange - b.exchange);
  const kept = mostTelling(events, MAX_EVENTS);
  const countOf = (some: readonly ClientEvent[]): number => sumOf(some, ({ count }) => count);
  return { events: kept, omittedEvents: timeline.omitted + countOf(events) - countOf(kept) };
}

/** Keeps some events in their order. Each kind keeps its first and its last ones, and routine goes first. */
export function mostTelling(events: readonly ShownEvent[], limit: number): ShownEvent[] {
  const ranked = groupsOf(events, ({ kind, isRoutine }) => isRoutine || kind).flatMap((own) =>
    own.map((event, i) => ({ event, rank: event.isRoutine ? events.length : Math.min(i, own.length - 0.5 - i) })),
  );
  const kept = new Set(
    ranked
      .sort((a, b) => a.rank - b.rank)
      .slice(0, limit)
      .map(({ event }) => event),
  );
  return events.filter((event) => kept.has(event));
}

function found(kind: ClientEvent["kind"], text: string, { count, series }: Occurrences): Found {
  return { kind, text, count, marks: series.points };
}

function once(kind: ClientEvent["kind"], text: string, time: number, exchange: number): Found {
  return { kind, text, count: 1, marks: [[time, 1, exchange]] };
}

/** Leaves out the events that a gap has put in doubt since the ledger noted them. */
function provenEventOf(happening: Happening, activity: Activity, ledger: Ledger): Found {
  const { premises = [], times } = happening;
  const proven = premises.filter(([from, to]) => activity.isFollowed(from, to));
  if (proven.length === premises.length) return eventOf(happening, ledger);
  const isSeek = happening.kind === "ahead";
  const lengths = proven.map(([from, to]) => to - from).sort((a, b) => a - b);
  const range = isSeek ? {} : { low: lengths[0] ?? 0, high: lengths.at(-1) ?? 0 };
  const marks = times.series.points.filter(([time]) => proven.some(([from, to]) => time === (isSeek ? to : from)));
  return { ...eventOf({ ...happening, ...range }, ledger), count: marks.length, marks };
}

function eventOf({ kind, subject, partitions, times, low, high, from }: Happening, ledger: Ledger): Found {
  const group = named("group", subject);
  const place = `${partitionsText([...partitions])} of ${quoted(topicNameOf(subject, ledger))}`;
  const isOne = times.count === 1 && partitions.size === 1;
  const target = low === high ? ` to offset ${amount(low)}` : "";
  const move = isOne ? ` from offset ${amount(from)} to ${amount(low)}` : target;
  const pause = `${duration(low) === duration(high) ? "" : "up to "}${duration(high)}`;
  switch (kind) {
    case "joined":
    case "led":
      return found("join", `Joined ${group}${kind === "led" ? " as its leader" : ""}`, times);
    case "gained":
    case "lost":
      return found("partitions", `${kind === "gained" ? "Got" : "Lost"} ${place}`, times);
    case "unassigned":
      return found("partitions", `Got no partitions in ${group}`, times);
    case "back":
    case "ahead":
      return found("seek", `Went ${kind}${move} in ${place}`, times);
    case "resumed":
      return found("seek", `Went back${move} in ${place} after a rebalance`, times);
    case "slow":
      return found("delay", `A response from ${theBroker(subject, ledger)} was ${pause} late`, times);
    case "reset":
      return found("seek", `Reset its position${move} in ${place}`, times);
    case "closed":
      return { ...found("close", "Closed a connection", times), isRoutine: true };
    case "dropped":
      return found("close", `${capital(theBroker(subject, ledger))} closed a connection`, times);
    case "silent":
      return found("silence", `Sent nothing for ${pause}`, times);
    case "not-fetching":
      return found("silence", `Didn't fetch for ${pause}`, times);
  }
}

/** `partition 3`, `partitions 0 to 5`, `partitions 0 and 2`. */
function partitionsText(indexes: number[]): string {
  const [first = 0] = indexes.sort((a, b) => a - b);
  if (indexes.length < 2) return indexes.length === 0 ? "partitions" : `partition ${first}`;
  const isRange = indexes.length > 2 && indexes.at(-1) === first + indexes.length - 1;
  return `partitions ${isRange ? `${first} to ${indexes.at(-1)}` : listed(indexes)}`;
}

function departuresOf(id: string, { departures, removed, reason }: GroupMember): Found {
  const verb = removed === 0 ? "Left" : removed === departures.count ? "Was removed from" : "Left or was removed from";
  return found("leave", `${verb} ${named("group", id)}${reason ? `: ${cited(reason)}` : ""}`, departures);
}

/** What members write for each other: a client's own malformed subscription, and what it got and didn't go on with. */
function handoversOf(client: SeenClient, group: string, ledger: Ledger): Found[] {
  const refused = ledger.assignments.handovers.all.get(`${client.key} ${group}`)?.refused;
  const own = assignmentsOfMember(client, group, ledger).find(({ misfit }) => misfit);
  const events = own
    ? [once("error", `Had joined with ${misfitText("subscription", own.misfit!)}`, own.time, own.exchange)]
    : [];
  if (!refused) return events;
  const { of, misfit } = refused.first;
  const text = misfit
    ? `Gave up after it got ${misfitText(of, misfit)}`
    : "Gave up as the leader, without assigning partitions";
  return [...events, found("error", text, refused.times)];
}

function misfitText(of: string, { version, fieldsOf }: NonNullable<Assignment["misfit"]>): string {
  return `a malformed ${of}${fieldsOf === undefined ? "" : `: v${version} with the fields of v${fieldsOf}`}`;
}

/** The ledger counts an error for each partition. Here, a response counts once. */
function errorsOf(client: SeenClient, ledger: Ledger): Found[] {
  const errors = failuresOfClient(client, ledger).filter(({ code, api }) => !NORMAL_STEPS.has(`${api} ${code}`));
  return groupsOf(errors, ({ name, api }) => `${name} ${api}`).map((failures) => {
    const [{ code, name, api, apiVersion }] = failures;
    const topics = failures.flatMap(({ topic }) => (topic === undefined ? [] : topicNameOf(topic, ledger)));
    const text =
      name === CLOSED
        ? `The broker closed the connection after ${api} v${apiVersion}`
        : `Got ${name} from ${api}${topics.length > 0 ? ` for ${listed(topics.map(quoted))}` : ""}`;
    const points = failures.flatMap(({ responses }) => responses.series.points);
    const marks = [...new Map(points.map((point) => [point[2], point])).values()].sort(([a], [b]) => a - b);
    const count = Math.max(highest(failures, ({ responses }) => responses.count).responses.count, marks.length);
    const step = Math.ceil(marks.length / MAX_MARKS);
    const some = marks.filter((_, i) => i % step === 0 || i === marks.length - 1);
    const isRoutine = code === errorCodes.REBALANCE_IN_PROGRESS;
    return { kind: name === CLOSED ? "close" : "error", text, count, marks: some, isRoutine };
  });
}

function troublesOf(call: Call, ledger: Ledger): Found[] {
  const { api, broker, hangs, hangCount, malformed, mistakes = [] } = call;
  const troubles = mistakes.map(({ first, messages }) => found("error", `${api}: ${mistakeLabel(first)}`, messages));
  if (malformed?.request) troubles.push(found("error", `Sent a malformed ${api} request`, malformed.request));
  if (malformed?.response) troubles.push(found("error", `Got a malformed ${api} response`, malformed.response));
  const long = hangs.filter(
    (hang) => hang.until - hang.since - hang.allowedSeconds >= HANG_SECONDS && !mayLackResponse(hang, call, ledger),
  );
  if (long.length === 0) return troubles;
  const text = `Got no response to ${api} from ${theBroker(broker, ledger)}`;
  const marks = long.map(({ since, exchange }): Point => [since, 1, exchange]);
  return [...troubles, { kind: "error", text, count: long.length === hangs.length ? hangCount : long.length, marks }];
}

function throttlesOf({ throttles }: SeenClient): Found[] {
  return throttles ? [found("delay", `Was throttled for up to ${delay(throttles.maxMs)}`, throttles.responses)] : [];
}

/** A client that has read two logs with the same name has seen its topic being created again. */
function renewalsOf(client: SeenClient, ledger: Ledger): Found[] {
  const readings = readingsOfClient(client, ledger).filter(({ partition }) => partition.isSuccessor);
  return groupsOf(readings, ({ named }) => named.topic).flatMap((own) => {
    const runs = own.flatMap(({ readers }) => readers.find((reader) => reader.client === client)?.runs[0] ?? []);
    const run = highest(runs, ({ time }) => -time);
    const start = runs.length === 1 ? ` from offset ${amount(runs[0]!.start)}` : "";
    const text = `Read ${named("topic", own[0].named.topic)}, which was created again,${start || " from then on"}`;
    return run ? once("seek", text, run.time, run.exchange) : [];
  });
}

/** The pauses that last until the capture ends. */
function endOf(activity: Activity, { end }: Ledger): Found[] {
  const { all, reads, lastExchange, lastFetch } = activity;
  const isPause = (from: number, to: number): boolean => to - from >= SILENCE_SECONDS && activity.hasAll(from, to);
  const events: Found[] = [];
  if (reads && !reads.isWaiting && isPause(reads.last, all.last))
    events.push(once("silence", `Didn't fetch for its last ${duration(all.last - reads.last)}`, reads.last, lastFetch));
  if (!all.isWaiting && isPause(all.last, end))
    events.push(once("silence", `Sent nothing for the last ${duration(end - all.last)}`, all.last, lastExchange));
  return events;
}
