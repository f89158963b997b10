import { hasTrait } from "../../../../core/error-traits/index.ts";
import { capital, duration, named, times } from "../../../../core/text/index.ts";
import { adjust, behaviourOf, findSetting, nameWithLimits } from "../../../advice/index.ts";
import type { ConsumerGroup, GroupMember, Ledger, Point } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { failuresOfClient, readingsOfGroup } from "../../lookups.ts";
import { cited, theClient, theClients, who } from "../../words.ts";
import { repeatsAfterTimeouts } from "../reading/rewinders.ts";

interface RebalanceStormFacts {
  group: ConsumerGroup;
  culprits: GroupMember[];
  kind: "repeats" | "turnover" | "once";
}

/** A member that has timed out and stays away for this long has stopped. */
const AWAY_SECONDS = 10;

/** A member keeps leaving its group, and all members have to rebalance. */
export const rebalanceStorm: Check<RebalanceStormFacts> = {
  id: "rebalance-storm",
  *find({ groups }) {
    for (const group of groups.all.values()) {
      const left = group.members
        .filter(({ departures }) => departures.count > 0)
        .sort((a, b) => b.departures.count - a.departures.count);
      const repeating = left.filter((member) => keepsLeaving(member, group));
      const timedOut = left.filter(({ hasTimedOut }) => hasTimedOut);
      // Members that get a new client ID at each start.
      const hasTurnover = Math.min(left.length, group.rebalances.count) >= 2 * group.largestSize + 2;
      if (repeating.length > 0) yield { group, culprits: repeating, kind: "repeats" };
      else if (hasTurnover) yield { group, culprits: left, kind: "turnover" };
      else if (timedOut.length > 0) yield { group, culprits: timedOut, kind: "once" };
    }
  },
  describe([{ group, culprits, kind }], ledger) {
    const clients = theClients(culprits.map(({ client }) => client));
    const isJob = isRepeatedJob(group, ledger);
    const isTooSlow = culprits.some(
      (member) => !leavesEarly(member, group) && repeatsAfterTimeouts(member, group.id, ledger),
    );
    const names = culprits.map(({ client }) => client.name);
    const cause = {
      repeats: `${clients} ${new Set(names).size > 1 ? "keep" : "keeps"} leaving it`,
      turnover: "members keep coming and going",
      once: `${clients} timed out`,
    }[kind];
    const lines = [...new Set([...culprits.slice(0, 4), ...group.members])]
      .slice(0, 8)
      .map(({ client, generations }) => ({
        label: client.name,
        // The last state holds as long as the client sends anything.
        points:
          generations.last === undefined ? [] : [...generations.outline, [client.last, generations.last, 0] as Point],
        fields: ["errorCode", "reason", "memberEpoch", "generationId"],
      }));
    return {
      isNote: isJob || (kind === "once" && !culprits.some((member) => staysAway(member, ledger))),
      subjects: [group.id, ...names],
      leadsTo: isTooSlow ? ["stuck-consumer"] : undefined,
      summary: `${capital(named("group", group.id))} rebalanced ${times(Math.max(group.rebalances.count, 1))} because ${cause}`,
      details: [
        ...culprits.slice(0, 3).map(departureText),
        isJob && "No other member is disturbed. That is normal for a job that runs again and again.",
        !isJob && group.joiningSeconds >= 1 && `Members waited ${duration(group.joiningSeconds)} for these rebalances.`,
      ],
      fix: isJob
        ? `If the application isn't a job, keep one consumer open in ${theClient(culprits[0]!.client)}.`
        : fixOf(culprits[0]!, group),
      evidence: culprits[0]!.departures.evidence,
      fields: ["errorCode", "reason", "memberEpoch", "members"],
      picture: { title: `Members and generations of ${group.id}`, unit: "generation", lines },
    };
  },
};

/** Whether a group has one member at a time, which leaves by itself after it has done its work. */
function isRepeatedJob({ id, largestSize, members }: ConsumerGroup, ledger: Ledger): boolean {
  // In a capture with gaps, the runs can seem to overlap, and commits and LeaveGroup can be missing.
  if (members.length === 1 && ledger.gaps.has({ client: members[0]!.client })) {
    const { client, hasTimedOut } = members[0]!;
    const isExpelled = failuresOfClient(client, ledger).some(({ code }) => hasTrait(code, "memberExpelled"));
    return !hasTimedOut && !isExpelled;
  }
  const readings = readingsOfGroup(id, ledger);
  const advances = readings.some(
    ({ commit, readers }) =>
      (commit?.pace.steps ?? 0) > 1 || (!commit?.latest && readers.some(({ pace }) => pace.steps > 1)),
  );
  const isAtEnd =
    readings.length > 0 && readings.every((own) => (own.commit?.latest?.offset ?? -1) === own.partition.end.last);
  // A run may be killed, or the capture may lack its end.
  const leavesByItself = ({ forced, removed, departures }: GroupMember): boolean =>
    forced === removed && 2 * removed < Math.max(departures.count, 1);
  return largestSize === 1 && (advances || isAtEnd) && members.every(leavesByItself);
}

function staysAway({ away, departures }: GroupMember, { end }: Ledger): boolean {
  return away !== undefined && end - departures.last >= AWAY_SECONDS;
}

/** In a rolling restart, each member leaves once. It may leave again when the application stops. */
function keepsLeaving({ relapses, forced, returns }: GroupMember, group: ConsumerGroup): boolean {
  const keepsTimingOut = relapses > 0 && forced >= 2;
  // Consumers that share a client ID count as one member, and each of them may restart once.
  const consumersPerMember = group.largestSize / group.members.length;
  const keepsRestarting = relapses >= 2 && returns > consumersPerMember;
  return keepsTimingOut || keepsRestarting;
}

function isMostlyRemoved({ removed, departures }: GroupMember): boolean {
  return 2 * removed >= departures.count;
}

function departureText(member: GroupMember): string {
  const { client, departures, removed, reason } = member;
  if (isMostlyRemoved(member))
    return `${who(client)} didn't send a heartbeat or rejoin in time, and the broker removed it ${times(removed)}.`;
  return `${who(client)} left ${times(departures.count)}${reason ? `: ${cited(reason)}` : "."}`;
}

/** Whether a member leaves more often than its limit between polls could run out. Most libraries send that limit. */
function leavesEarly({ client, departures, rebalanceTimeoutMs }: GroupMember, { largestSize }: ConsumerGroup): boolean {
  const limit = findSetting(client, "max.poll.interval.ms");
  if (!limit || limit.isUnsent || rebalanceTimeoutMs === undefined || departures.count < 2) return false;
  // All consumers of the group may share its client ID.
  return 1000 * departures.seconds * Math.max(largestSize, 1) < 0.5 * rebalanceTimeoutMs * (departures.count - 1);
}

function fixOf(member: GroupMember, group: ConsumerGroup): string {
  const { client, forced, reason, rebalanceTimeoutMs, sessionTimeoutMs, protocol } = member;
  const name = theClient(client);
  const session = nameWithLimits(client, "session.timeout.ms", sessionTimeoutMs, protocol);
  const poll = adjust("raise", client, "max.poll.interval.ms", rebalanceTimeoutMs);
  if (forced === 0) return `Find out why ${name} restarts or closes its consumer, and keep one consumer open.`;
  const { heartbeatCall } = behaviourOf(client);
  if (heartbeatCall)
    return `${capital(adjust("raise", client, "session.timeout.ms", sessionTimeoutMs))} in ${name}, or call ${heartbeatCall} while it handles a record.`;
  if (isMostlyRemoved(member))
    return `Find out whether ${name} pauses or crashes. If it's only slow, ${poll} and ${session}.`;
  const records = findSetting(client, "max.poll.records");
  const fewer = records ? adjust("lower", client, "max.poll.records") : "handle fewer records between polls";
  if (reason) return `${capital(poll)} or ${fewer} in ${name}.`;
  const own = "the application or its library leaves after an error, or subscribes again";
  if (leavesEarly(member, group))
    return `Read the log of ${name}. The client leaves before its maximum poll interval has passed, so ${own}.`;
  return `Read the log of ${name}. If the client waits too long between polls, ${poll} or ${fewer}. Otherwise ${own}.`;
}
