import { highest } from "../../../../core/collections/index.ts";
import { duration, named } from "../../../../core/text/index.ts";
import { command } from "../../../advice/index.ts";
import type { Assignment, Call, Ledger, SeenClient } from "../../../ledger/index.ts";
import type { Cause, Check } from "../../check.ts";
import { callsOfClient } from "../../lookups.ts";
import { theClient, who } from "../../words.ts";
import { deadMemberOf, describeRejoin, factsOf, type LongJoin } from "./long-join.ts";

/** A broker delays the first rebalance of a group by 3 s for each member that comes. */
const MIN_SECONDS = 10;
/** A group soon makes up for a shorter pause. */
const PROBLEM_SECONDS = 30;

/** A rebalance ends this soon after the last member that it waits for has left. */
const END_SECONDS = 1;

/** JoinGroup takes long. Meanwhile, the member reads nothing. */
export const slowRebalance: Check<LongJoin> = {
  id: "slow-rebalance",
  role: "symptom",
  *find({ groups, calls, gaps }) {
    for (const { id, slowestJoining, rebalances } of groups.all.values()) {
      if (!slowestJoining || slowestJoining.seconds < MIN_SECONDS) continue;
      const { first, last, seconds, generation } = slowestJoining;
      const hasWaitedForIt = last.time > first.time + seconds - 1;
      // The first rebalance waits as long as new members keep coming.
      if (generation > 1 || rebalances.count > 0 || last === first)
        yield { ...first, group: id, seconds, latecomer: hasWaitedForIt ? last.client : undefined };
    }
    for (const { api, group, client, broker, hangs } of calls.all.values())
      for (const { since, until, exchange } of api === "JoinGroup" && group !== undefined ? hangs : [])
        if (until - since >= MIN_SECONDS && !gaps.has({ client, broker, work: "group", from: since, to: until }))
          yield { group: group!, client, time: since, seconds: until - since, exchange, isInVain: true };
  },
  keyOf: ({ group }) => group,
  describe(joins, ledger) {
    const join = highest(joins, ({ seconds }) => seconds);
    const { client, group, seconds, isInVain } = join;
    const leaver = isInVain || join.latecomer ? undefined : findLeaver(join, ledger);
    const busy = isInVain ? busyMemberOf(join, ledger) : (join.latecomer ?? leaver?.client);
    return {
      ...factsOf(join),
      isNote: seconds < PROBLEM_SECONDS,
      subjects: [group, client.name, busy?.name],
      summary: `A rebalance of ${named("group", group)} took ${isInVain ? "at least " : ""}${duration(seconds)}`,
      details: [
        `${who(client)} waited that long for JoinGroup${isInVain ? ", and got no response" : ""}.`,
        busy
          ? `The group waited for ${theClient(busy)}${leaver ? `, until ${leaver.ending === "left" ? "it left" : "the broker removed it"}` : ""}. A member only joins again when it polls.`
          : "The capture doesn't show the member that the group waited for.",
      ],
      fix: busy
        ? `Let each member poll more often: handle fewer records between polls.${busy.framework === "Streams" ? "" : " Close consumers when they stop."}`
        : "A member may be busy between two polls, or may have stopped without leaving. Run this command during a rebalance to list the members. A stopped member is no longer listed after the rebalance.",
      commands: [!busy && command("diagnoseGroup", { group })],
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

/** Finds a member that never joined this rebalance: it ended the wait by leaving, or it kept up its heartbeats until it was removed. */
function findLeaver(
  { group, time, seconds, client: waiting }: LongJoin,
  ledger: Ledger,
): Pick<Assignment, "client" | "ending"> | undefined {
  const isAtEnd = (leaveTime: number): boolean => Math.abs(leaveTime - time - seconds) < END_SECONDS;
  const hasBeats = (client: SeenClient): boolean =>
    callsOfClient(client, ledger).some(
      ({ api, requests }) => api === "Heartbeat" && requests.last > time + seconds / 2,
    );
  const former = ledger.assignments.of(group).filter((assignment) => assignment.time < time);
  const leaver = former.find(({ ending, last }) => ending === "left" && isAtEnd(last.time));
  if (leaver) return leaver;
  // A capture that begins in the rebalance lacks the member's assignment.
  const hasLeft = (client: SeenClient): boolean =>
    callsOfClient(client, ledger).some(({ api, requests }) => api === "LeaveGroup" && isAtEnd(requests.last));
  const member = ledger.groups.all.get(group)?.members.find(({ client }) => hasBeats(client) && hasLeft(client));
  if (member && member.client !== waiting) return { client: member.client, ending: "left" };
  return former.find(
    ({ ending, last, client }) => ending === "removed" && last.time > time - MIN_SECONDS && hasBeats(client),
  );
}
