import { adjust, adjustServer, findSetting, setting } from "../../../../causes/advice/index.ts";
import { highest } from "../../../../core/collections/index.ts";
import { capital, duration, named } from "../../../../core/text/index.ts";
import type { Assignment, Call, Ledger, Point, SeenClient, Sighting } from "../../../ledger/index.ts";
import { type Cause, type Check, type Description, RULES_PAGE } from "../../check.ts";
import { callsOfClient } from "../../lookups.ts";
import { theClient, who } from "../../words.ts";

/** A member that waits to get partitions. */
export interface LongJoin extends Sighting {
  group: string;
  client: SeenClient;
  seconds: number;
  /** The member that joined last, and so ended the wait. */
  latecomer?: SeenClient | undefined;
  /** Whether the wait ended without a response. */
  isInVain?: boolean;
}

/** A broker delays the first rebalance of a group by 3 s for each member that comes. */
const MIN_SECONDS = 10;
/** A group soon makes up for a shorter pause. */
const PROBLEM_SECONDS = 30;
/** It's the default of `group.consumer.session.timeout.ms`. */
const SESSION_MS = 45_000;

/** JoinGroup takes long. Meanwhile, the member reads nothing. */
export const slowRebalance: Check<LongJoin> = {
  id: "slow-rebalance",
  role: "symptom",
  *find({ groups, calls, lastGap }) {
    for (const { id, slowestJoining, rebalances } of groups.all.values()) {
      if (!slowestJoining || slowestJoining.seconds < MIN_SECONDS) continue;
      const { first, last, seconds, generation } = slowestJoining;
      const hasWaitedForIt = last.time > first.time + seconds - 1;
      // The first rebalance waits as long as new members keep coming.
      if (generation > 1 || rebalances.count > 0 || last === first)
        yield { ...first, group: id, seconds, latecomer: hasWaitedForIt ? last.client : undefined };
    }
    for (const { api, group, client, hangs } of lastGap === undefined ? calls.all.values() : [])
      for (const { since, until, exchange } of api === "JoinGroup" && group !== undefined ? hangs : [])
        if (until - since >= MIN_SECONDS)
          yield { group: group!, client, time: since, seconds: until - since, exchange, isInVain: true };
  },
  keyOf: ({ group }) => group,
  describe(joins, ledger) {
    const join = highest(joins, ({ seconds }) => seconds);
    const { client, group, seconds, isInVain } = join;
    const busy = isInVain ? busyMemberOf(join, ledger) : join.latecomer;
    return {
      ...factsOf(join),
      isNote: seconds < PROBLEM_SECONDS,
      subjects: [group, client.name, busy?.name],
      summary: `A rebalance of ${named("group", group)} took ${isInVain ? "at least " : ""}${duration(seconds)}`,
      details: [
        `${who(client)} waited that long for JoinGroup${isInVain ? ", and got no response" : ""}.`,
        busy
          ? `The group waited for ${theClient(busy)}. A member only joins again when it polls.`
          : "The capture doesn't show the member that the group waited for.",
      ],
      fix: "Let each member poll more often: handle fewer records between polls. Close consumers when they stop.",
      page: RULES_PAGE,
    };
  },
};

/** A member has stopped without leaving, so the group waits until its session ends. */
export const slowRejoin: Cause<LongJoin> = {
  id: "slow-rejoin",
  fits: (join, ledger) => !join.latecomer && deadMemberOf(join, ledger) !== undefined,
  keyOf: ({ group }) => group,
  describe: (joins, ledger) =>
    describeRejoin(
      highest(joins, ({ seconds }) => seconds),
      ledger,
    ),
};

/** A member that goes on with its heartbeats knows of the rebalance, and is busy. */
function busyMemberOf({ group, time }: LongJoin, ledger: Ledger): SeenClient | undefined {
  const beats = ({ api, requests }: Call): boolean => api === "Heartbeat" && requests.last >= time + MIN_SECONDS / 2;
  const waits = ({ api, requests }: Call): boolean => api === "JoinGroup" && requests.last >= time;
  return ledger.groups.all.get(group)?.members.find(({ client }) => {
    const calls = callsOfClient(client, ledger);
    return calls.some(beats) && !calls.some(waits);
  })?.client;
}

/** Finds a member that fell silent before another one began to wait, and that was still in the group then. */
export function deadMemberOf(
  { group, time, client, seconds }: LongJoin,
  { assignments, lastGap }: Ledger,
): Assignment | undefined {
  const halfway = time + seconds / 2;
  const silent = assignments.of(group).filter(({ ending, last, client: own, sessionTimeoutMs = SESSION_MS }) => {
    // The capture may have lost its heartbeats or its LeaveGroup.
    if (ending !== undefined || last.time > time || (lastGap ?? 0) > last.time) return false;
    const isBusy = own !== client && own.last > halfway;
    return !isBusy && last.time + sessionTimeoutMs / 1000 > halfway;
  });
  return highest(silent, ({ last }) => last.time);
}

/** Describes the wait for a member that {@link deadMemberOf} has found. */
export function describeRejoin(join: LongJoin, ledger: Ledger): Description {
  const { client, group, seconds } = join;
  const dead = deadMemberOf(join, ledger)!;
  return {
    ...factsOf(join),
    subjects: [group, client.name, dead.client.name],
    summary: `${capital(named("group", group))} waited ${duration(seconds)} for a member that had stopped`,
    details: [
      `${who(dead.client)} fell silent without leaving the group. The broker keeps its place until its session ends.`,
      `${dead.client === client ? "When it came back, it" : capital(theClient(client))} got no partitions for ${duration(seconds)}.`,
    ],
    fix: rejoinFix(dead, ledger),
    evidence: [join.exchange, dead.last.exchange],
  };
}

function rejoinFix({ client, group, instanceId, sessionTimeoutMs }: Assignment, { groups }: Ledger): string {
  const close = "Close the consumer when the application stops";
  const protocol = groups.members.get(`${client.key} ${group}`)?.protocol ?? "classic";
  // With KIP-848, an instance ID doesn't help after a crash: the broker rejects it until the session ends.
  if (protocol !== "classic")
    return `${close}, or ${adjustServer("lower", `group.${protocol}.min.session.timeout.ms`, [`group.${protocol}.session.timeout.ms`])}.`;
  const fix = `${close}, or ${adjust("lower", client, "session.timeout.ms", sessionTimeoutMs)}.`;
  if (instanceId || !findSetting(client, "group.instance.id")) return fix;
  return `${fix} With a fixed ${setting(client, "group.instance.id")}, a restart doesn't wait at all.`;
}

function factsOf({
  client,
  time,
  seconds,
  exchange,
}: LongJoin): Pick<Description, "during" | "evidence" | "fields" | "picture"> {
  const points: Point[] = [
    [time, 0, exchange],
    [time + seconds, 1000 * seconds, exchange],
  ];
  return {
    during: [time, time + seconds],
    evidence: [exchange],
    fields: ["sessionTimeoutMs", "memberId"],
    picture: { title: "Wait for partitions", unit: "ms", lines: [{ label: client.name, points, fields: [] }] },
  };
}
