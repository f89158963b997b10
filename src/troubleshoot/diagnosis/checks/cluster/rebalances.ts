import { highest, sumOf } from "../../../../core/collections/index.ts";
import { amount, amountOf, capital, duration, named, quoted, times } from "../../../../core/text/index.ts";
import { adjust, command } from "../../../advice/index.ts";
import { type DescribedGroup, type Ledger, lagIn, rateOf } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { lagsOfGroup, libraryOf, memberPicture, theGroup, theMember, thePartitions, toolTarget } from "./common.ts";
import { isConsumerGroup } from "./slow-members.ts";
import { oddRecordText, standstillsIn, TRAIL_SECONDS } from "./standstills.ts";
import { lacksReader } from "./unread-partitions.ts";

/** The same limit as in a capture. */
const SLOW_SECONDS = 10;
/** Fewer samples could each have hit another rebalance. */
const MIN_SAMPLES = 4;

/** Members come and go. A deployment does that too, so a problem needs harm or a client that returns. */
export const restlessGroup: Check<DescribedGroup> = {
  id: "rebalance-storm",
  find: ({ probe }) => probe.chosenGroups.filter(({ rebalances, type }) => rebalances.count >= 2 && type !== "share"),
  describe([group], ledger) {
    const { count, evidence } = group.rebalances;
    const turnover = [...group.turnover.values()];
    const restless = highest(turnover, ({ joins, leaves }) => 2 * Math.min(joins, leaves) + Number(joins > leaves));
    const returns = restless !== undefined && restless.joins > 0 && restless.leaves > 0;
    const isLoop = returns && !restless.isShared && restless.joins + restless.leaves >= 3;
    const lags = lagsOfGroup(group, ledger);
    const standstills = standstillsIn(ledger).filter((one) => one.group === group);
    const isStopped = standstills.length > 0 && lags.every(({ moves }) => moves.length === 0);
    const growth = sumOf(lags, ({ first, last }) => lagIn(last) - lagIn(first));
    const fallsBehind = growth > Math.max(TRAIL_SECONDS * (rateOf(lags, "end") ?? 0), 1);
    const [[start] = [0]] = group.memberCounts.points;
    const interval = adjust("raise", libraryOf(restless?.member), "max.poll.interval.ms");
    return {
      isNote: !isLoop && !(returns && isStopped) && !(count >= 3 && fallsBehind),
      subjects: [group.id, returns && restless.member.clientId],
      affects: [group.id],
      leadsTo: returns ? ["no-members"] : undefined,
      summary: `${theGroup(group)} rebalanced at least ${times(count)} in ${duration(group.latest!.time - start)}`,
      details: [
        returns
          ? `${capital(theMember(restless.member))} left ${times(restless.leaves)} and joined ${times(restless.joins)}.`
          : turnover.length > 0 &&
            `${amountOf(
              sumOf(turnover, ({ joins }) => joins),
              "member",
            )} joined and ${amount(sumOf(turnover, ({ leaves }) => leaves))} left, such as ${theMember(turnover[0]!.member)}.`,
        isStopped ? "The group committed nothing." : fallsBehind && `The lag grew by ${amountOf(growth, "record")}.`,
        oddRecordText(standstills),
        "A member may restart, take too long between two polls, or lose its connection. A deployment looks the same.",
      ],
      fix: `To see why each rebalance began, search the log of ${ledger.probe.brokers.nameOf(group.coordinator ?? -1)} for the group ID. If polls take too long, ${interval}.`,
      evidence,
      fields: ["groupState", "memberId"],
      picture: memberPicture(group),
    };
  },
};

/** One rebalance doesn't end. */
export const endlessRebalance: Check<DescribedGroup> = {
  id: "slow-rebalance",
  find: ({ probe }) =>
    probe.chosenGroups.filter(({ rebalancingSince, rebalances }) => rebalancingSince && rebalances.count < 2),
  describe([group], ledger) {
    const { latest, rebalancingSince, members } = group;
    const seconds = latest!.time - rebalancingSince!.time;
    const samples = group.memberCounts.points.filter(([time]) => time >= rebalancingSince!.time).length;
    const isLasting = seconds >= SLOW_SECONDS && samples >= MIN_SAMPLES;
    if (!isLasting && !group.isNamed) return undefined;
    const revoking = members.find(({ isRevoking }) => isRevoking);
    const lags = lagsOfGroup(group, ledger);
    const lag = sumOf(lags, ({ last }) => lagIn(last));
    const isWaiting = standstillsIn(ledger).some((one) => one.group === group);
    return {
      isNote: !isLasting || (lags.length > 0 && !isWaiting),
      subjects: [group.id, revoking?.clientId],
      affects: [group.id],
      summary: `${theGroup(group)} ${!isLasting ? "is rebalancing" : `has been rebalancing for at least ${duration(seconds)}`}`,
      details: [
        `The group's state is ${quoted(latest!.groupState)}, with ${amountOf(members.length, "member")}.${lag > 0 ? ` The lag is ${amount(lag)}.` : ""}`,
        revoking
          ? `${capital(theMember(revoking))} hasn't given up its partitions yet.`
          : latest!.groupState === "PreparingRebalance" &&
            `The coordinator doesn't show which member it waits for. The group has ${named(
              "client",
              members.map(({ clientId }) => clientId),
            )}.`,
      ],
      fix:
        latest!.groupState === "NotReady"
          ? "Read the application's log. In this state, a Streams group can't assign its tasks, for example because a topic is missing."
          : latest!.groupState === "CompletingRebalance"
            ? "All members have joined. Read the logs of the group's leader, which must send the assignment, and of the coordinator, which must store it."
            : "Find the member that doesn't call poll, for example with thread dumps. A member that has died is removed after its session timeout.",
      commands: [isConsumerGroup(group) && command("listMembers", { ...toolTarget(ledger), group: group.id })],
      evidence: [latest!.exchange, rebalancingSince!.exchange],
      fields: ["groupState"],
      picture: memberPicture(group),
    };
  },
};

/** Members have no partitions. */
export const membersWithoutPartitions: Check<DescribedGroup> = {
  id: "idle-members",
  find: ({ probe }) => probe.chosenGroups.filter((group) => group.isSettled && idleIn(group).length > 0),
  describe([group], ledger) {
    const idle = idleIn(group);
    const count = partitionCountOf(group, ledger);
    const isOversized = count !== undefined && count > 0 && group.members.length > count;
    const who = idle.length === 1 ? `${capital(theMember(idle[0]!))} has` : `${amountOf(idle.length, "member")} have`;
    return {
      isNote: true,
      subjects: [group.id, ...idle.map(({ clientId }) => clientId)],
      affects: isOversized ? [] : [group.id],
      summary: `${who} no partitions in ${named("group", group.id)}`,
      details: [
        idle.length > 1 && `One of them is ${theMember(idle[0]!)}.`,
        `The group has ${amountOf(group.members.length, "member")}${count === undefined ? "" : `, and its topics have ${amountOf(count, "partition")}`}.`,
      ],
      fix: adviseIdleMembers(group, isOversized, ledger),
      commands: [isConsumerGroup(group) && command("listMembers", { ...toolTarget(ledger), group: group.id })],
      evidence: [group.latest!.exchange],
      fields: ["memberAssignment", "assignment"],
      picture: memberPicture(group),
    };
  },
};

function adviseIdleMembers(group: DescribedGroup, isOversized: boolean, ledger: Ledger): string {
  const unowned = lagsOfGroup(group, ledger).filter((lag) => !lag.owner && lacksReader(lag));
  if (unowned.length > 0)
    return `No member is assigned ${thePartitions(unowned)}. Restart one member, which starts a rebalance.`;
  if (isOversized) return "Run fewer consumers, or add partitions. As a standby, an idle member does no harm.";
  if (group.members.length === 1) return "Check what the member subscribes to.";
  return "Check what the member subscribes to. The range assignor leaves members idle if each topic has fewer partitions than the group has members.";
}

function idleIn({ members }: DescribedGroup): DescribedGroup["members"] {
  return members.filter(
    ({ assigned, mayStandBy }) => !mayStandBy && assigned?.every(({ partitions }) => partitions.length === 0),
  );
}

/** Undefined if the probe hasn't seen one of the topics. */
function partitionCountOf({ members }: DescribedGroup, { cluster }: Ledger): number | undefined {
  const topics = [...new Set(members.flatMap((member) => member.topics))].map((topic) => cluster.topics.get(topic));
  return topics.length > 0 && topics.every(Boolean) ? sumOf(topics, (topic) => topic!.leaders.length) : undefined;
}
