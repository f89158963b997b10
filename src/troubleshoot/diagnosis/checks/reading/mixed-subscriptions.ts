import { groupsOf, type Some } from "../../../../core/collections/index.ts";
import { capital, duration, named } from "../../../../core/text/index.ts";
import { command } from "../../../advice/index.ts";
import type { Assignment, Ledger } from "../../../ledger/index.ts";
import type { Cause } from "../../check.ts";
import { partitionsOfTopic } from "../../lookups.ts";
import { offsetPicture } from "../../picture.ts";
import { theClient, theClients } from "../../words.ts";
import { handoutText, handoversOfGroup } from "../errors/failed-assignment.ts";
import { membersPicture } from "../peers/idle-members.ts";
import type { UnreadPartition } from "./unread-records.ts";

const MAX_CAMPS = 3;

/** Members of one group subscribe to different topics, and the assignor doesn't respect that. */
export const mixedSubscriptions: Cause<UnreadPartition> = {
  id: "mixed-subscriptions",
  fits: ({ assignment, reading, owner }) =>
    (owner === "alive" || owner === "nobody") && assignment.topics?.includes(reading.named.topic) === false,
  keyOf: ({ assignment }) => assignment.group,
  describe(all, ledger) {
    const [{ assignment, reading, since, until }] = all;
    const { group } = assignment;
    const camps = campsOf(assignment, ledger);
    const stranger = all.find(({ owner }) => owner === "alive");
    return {
      subjects: [group, ...all.map((own) => own.reading.named.topic), ...camps.flat().map(({ client }) => client.name)],
      during: [since, until],
      summary: `Members of ${named("group", group)} subscribe to different topics, so records go unread`,
      details: [
        ...camps.map(campText),
        stranger &&
          `${capital(theClients([stranger.assignment.client]))} got ${named("partition", stranger.reading.named.name)}, which it doesn't subscribe to.`,
        `No member has read ${named(
          "partition",
          all.map((own) => own.reading.named.name),
        )} for ${duration(until - since)}.`,
        ...libraryTexts(group, ledger),
      ],
      fix: "Give each application its own group ID.",
      commands: [command("listMembers", { ...assignment.client, group })],
      evidence: [(stranger?.assignment ?? assignment).exchange, ...camps.map(([{ exchange }]) => exchange)],
      fields: ["assignment"],
      picture: offsetPicture(reading),
    };
  },
};

/** The leader gives nobody the topic of a member, so that member has no partitions. */
export const leftOutMember: Cause<Assignment> = {
  id: "mixed-subscriptions",
  fits: (assignment, ledger) => omissionOf(assignment, ledger) !== undefined,
  keyOf: ({ group }) => group,
  describe([assignment], ledger) {
    const { group, client, time, last, exchange } = assignment;
    const { leader, topics } = omissionOf(assignment, ledger)!;
    const camps = campsOf(assignment, ledger);
    return {
      subjects: [group, ...topics, ...camps.flat().map((own) => own.client.name)],
      during: [time, last.time],
      summary: `Members of ${named("group", group)} subscribe to different topics, and nobody gets ${named("topic", topics)}`,
      details: [
        ...camps.map(campText),
        `${capital(theClient(leader.client))} leads the group, and left ${theClient(client)} without partitions for ${duration(last.time - time)}.`,
        ...libraryTexts(group, ledger),
      ],
      fix: "Give each application its own group ID.",
      commands: [command("listMembers", { ...client, group })],
      evidence: [leader.exchange, exchange],
      fields: ["assignments", "assignment"],
      picture: membersPicture(group, camps.flat()),
    };
  },
};

/** Finds the topics of a member that exist, and that the leader neither subscribes to nor has assigned. */
function omissionOf(
  { group, generation, topics: own = [] }: Assignment,
  ledger: Ledger,
): { leader: Assignment; topics: string[] } | undefined {
  const leader = ledger.assignments
    .of(group)
    .find((other) => other.generation === generation && other.plan && other.assigned);
  if (!leader) return undefined;
  const exists = (topic: string): boolean =>
    ledger.cluster.topics.has(topic) || partitionsOfTopic(topic, ledger).some(({ end }) => end.last !== undefined);
  // If the same leader assigns it later, the topic was probably created in between.
  const isAssignedLater = (topic: string): boolean =>
    ledger.assignments.of(group).some(({ client, plan }) => client === leader.client && plan?.assigned.has(topic));
  const topics = own.filter(
    (topic) =>
      exists(topic) && !isAssignedLater(topic) && !leader.topics?.includes(topic) && !leader.plan!.assigned.has(topic),
  );
  return topics.length > 0 ? { leader, topics } : undefined;
}

/** Says what shows that the libraries of the members don't understand each other. */
function libraryTexts(group: string, ledger: Ledger): (string | undefined)[] {
  const handovers = handoversOfGroup(group, ledger);
  const handout = handovers.find(({ last }) => last.misfit)?.last;
  const quitter = handovers.find(({ refused }) => refused?.first.of === "subscription");
  if (!handout) return [];
  return [
    handoutText(handout, group, ledger),
    quitter && `When ${theClient(quitter.client)} was the leader, it gave up instead of assigning the partitions.`,
    "If the members must share a group, use one library for all of them, or upgrade the library that wrote the malformed bytes.",
  ];
}

function campText(camp: Some<Assignment>): string {
  return `${capital(theClients(camp.map(({ client }) => client)))}: ${named("topic", camp[0].topics!)}.`;
}

/** The members that were in the group together with one, by their topics. */
function campsOf({ group, time, last }: Assignment, { assignments }: Ledger): Some<Assignment>[] {
  const together = assignments
    .of(group)
    .filter((other) => other.topics?.length && other.time < last.time && other.last.time > time);
  return groupsOf(together, ({ topics }) => topics!.toSorted().join()).slice(0, MAX_CAMPS);
}
