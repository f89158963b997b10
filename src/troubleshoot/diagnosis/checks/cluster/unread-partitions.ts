// Compares what the members of a settled group subscribe to with what they are assigned.

import { groupsOf, type Some, sumOf } from "../../../../core/collections/index.ts";
import { amountOf, capital, duration, named } from "../../../../core/text/index.ts";
import { command } from "../../../advice/index.ts";
import { cached, type Ledger, lagIn, type PartitionLag } from "../../../ledger/index.ts";
import type { Cause, Check, Description } from "../../check.ts";
import { lagPicture, memberLagsIn, theMember, thePartitions, toolTarget } from "./common.ts";
import { MIN_STILL_SECONDS, standstillsIn } from "./standstills.ts";

const MAX_SUBSCRIPTIONS = 3;

/** The partitions in which records wait, and which no subscriber is assigned. */
const findUnread: (ledger: Ledger) => readonly PartitionLag[] = cached((ledger) => {
  const uncommitted = memberLagsIn(ledger).flatMap(({ lags }) =>
    lags.filter((lag) => !lag.hasCommit && countWaiting(lag) > 0),
  );
  return [...standstillsIn(ledger).filter(({ hasCommit }) => hasCommit), ...uncommitted].filter(lacksReader);
});

/** A group subscribes to a topic, but no member has one of its partitions. */
export const unassignedPartition: Check<PartitionLag> = {
  id: "unread-records",
  find: findUnread,
  keyOf: ({ group }) => group,
  describe(lags, ledger) {
    const [{ group, partition }] = lags;
    const count = group.members.filter(({ topics }) => topics.includes(partition.topic)).length;
    return {
      ...describeShared(lags, ledger),
      summary: `No member of ${named("group", group.id)} is assigned ${thePartitions(lags)}`,
      details: [
        describeWaiting(lags),
        `Of the group's ${amountOf(group.members.length, "member")}, ${count} ${count === 1 ? "subscribes" : "subscribe"} to ${named("topic", partition.topic)}.`,
        "The assignment may be older than the partition, or the assignor has left the partition out.",
        lags.some(({ hasCommit }) => !hasCommit) &&
          "Without a committed offset, a consumer that starts at the latest offset skips the waiting records.",
      ],
      fix: "Restart one member. That starts a rebalance.",
    };
  },
};

/** The leader of a classic group assigns only its own topics. In other groups, the broker assigns the partitions. */
export const differentSubscriptions: Cause<PartitionLag> = {
  id: "mixed-subscriptions",
  fits: ({ group: { type, members }, partition: { topic }, owner }) =>
    owner !== undefined ||
    (type === "classic" &&
      members.some(({ topics }) => topics.length > 0 && !topics.includes(topic)) &&
      !members.some(({ assigned }) => assigned!.some((entry) => entry.topic === topic && entry.partitions.length > 0))),
  keyOf: ({ group }) => group,
  describe(lags, ledger) {
    const [{ group }] = lags;
    const subscribers = group.members.filter(({ topics }) => topics.length > 0);
    const stranger = lags.find(({ owner }) => owner)?.owner;
    const unowned = lags.filter(({ owner }) => !owner);
    return {
      ...describeShared(lags, ledger),
      summary: `Members of ${named("group", group.id)} subscribe to different topics, so records go unread`,
      details: [
        ...groupsOf(subscribers, ({ topics }) => topics.toSorted().join())
          .slice(0, MAX_SUBSCRIPTIONS)
          .map(([member]) => `${capital(theMember(member))} subscribes to ${named("topic", member.topics)}.`),
        stranger &&
          `${capital(theMember(stranger))} is assigned ${thePartitions(lags.filter(({ owner }) => owner === stranger))}, which it doesn't subscribe to.`,
        unowned.length > 0 && `No member is assigned ${thePartitions(unowned)}.`,
        describeWaiting(lags),
      ],
      fix: "Give each application its own group ID. If the members are one application, give them the same topics.",
    };
  },
};

/** Whether a member subscribes to a partition's topic, but no such member has the partition. */
export function lacksReader({ group, owner, partition: { topic }, moves }: PartitionLag): boolean {
  if (owner) {
    // Streams and patterns read topics that their subscription doesn't list.
    const listsAllTopics = group.type === "classic" && !owner.mayStandBy && owner.topics.length > 0;
    if (!listsAllTopics || owner.topics.includes(topic) || moves.length > 0) return false;
  }
  return group.isSettled && group.members.some(({ topics }) => topics.includes(topic));
}

function describeShared(lags: Some<PartitionLag>, ledger: Ledger): Omit<Description, "summary" | "details" | "fix"> {
  const [{ group, last }] = lags;
  return {
    // Between the two rounds of a cooperative rebalance, a stable group has partitions without an owner.
    isNote: lags.every((lag) => lag.last.time - lag.first.time < MIN_STILL_SECONDS),
    subjects: [group.id, ...lags.flatMap(({ partition, owner }) => [partition.topic, owner?.clientId])],
    affects: [group.id],
    leadsTo: ["idle-members"],
    commands: [command("listMembers", { ...toolTarget(ledger), group: group.id })],
    evidence: [group.latest!.exchange, last.exchange],
    fields: ["memberAssignment", "assignment"],
    picture: lagPicture(lags[0]),
  };
}

function describeWaiting(lags: Some<PartitionLag>): string {
  const arrived = sumOf(lags, ({ first, last }) => last.end - first.end);
  const seconds = lags[0].last.time - lags[0].first.time;
  const growth = arrived > 0 ? ` In ${duration(seconds)}, ${amountOf(arrived, "record")} arrived.` : "";
  return `The group hasn't committed ${amountOf(sumOf(lags, countWaiting), "record")} there.${growth}`;
}

function countWaiting({ hasCommit, partition, first, last }: PartitionLag): number {
  return hasCommit ? lagIn(last) : last.end - (partition.start ?? first.end);
}
