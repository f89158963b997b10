import { command } from "../../../../causes/advice/index.ts";
import { groupsOf, type Some } from "../../../../core/collections/index.ts";
import { capital, duration, named } from "../../../../core/text/index.ts";
import type { Assignment, Ledger } from "../../../ledger/index.ts";
import type { Cause } from "../../check.ts";
import { offsetPicture } from "../../picture.ts";
import { theClients } from "../../words.ts";
import type { UnreadPartition } from "./unread-records.ts";

/** Members of one group subscribe to different topics, and the assignor doesn't respect that. */
export const mixedSubscriptions: Cause<UnreadPartition> = {
  id: "mixed-subscriptions",
  fits: ({ assignment, reading, owner }) =>
    (owner === "alive" || owner === "nobody") && assignment.topics?.includes(reading.named.topic) === false,
  keyOf: ({ assignment }) => assignment.group,
  describe(all, ledger) {
    const [{ assignment, reading, since, until }] = all;
    const { group } = assignment;
    const camps = campsOf(assignment, ledger).slice(0, 3);
    const stranger = all.find(({ owner }) => owner === "alive");
    return {
      subjects: [group, ...all.map((own) => own.reading.named.topic), ...camps.flat().map(({ client }) => client.name)],
      during: [since, until],
      summary: `Members of ${named("group", group)} subscribe to different topics, so records go unread`,
      details: [
        ...camps.map(
          (camp) => `${capital(theClients(camp.map(({ client }) => client)))}: ${named("topic", camp[0].topics!)}.`,
        ),
        stranger &&
          `${capital(theClients([stranger.assignment.client]))} got ${named("partition", stranger.reading.named.name)}, which it doesn't subscribe to.`,
        `No member has read ${named(
          "partition",
          all.map((own) => own.reading.named.name),
        )} for ${duration(until - since)}.`,
      ],
      fix: "Give each application its own group ID.",
      commands: [command("listMembers", { ...assignment.client, group })],
      evidence: [(stranger?.assignment ?? assignment).exchange, ...camps.map(([{ exchange }]) => exchange)],
      fields: ["assignment"],
      picture: offsetPicture(reading),
    };
  },
};

/** The members that were in the group together with one, by their topics. */
function campsOf({ group, time, last }: Assignment, { assignments }: Ledger): Some<Assignment>[] {
  const together = assignments
    .of(group)
    .filter((other) => other.topics?.length && other.time < last.time && other.last.time > time);
  return groupsOf(together, ({ topics }) => topics!.toSorted().join());
}
