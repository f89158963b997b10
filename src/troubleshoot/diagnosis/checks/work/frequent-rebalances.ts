import { amount, capital, duration, named, times } from "../../../../core/text/index.ts";
import { command } from "../../../advice/index.ts";
import type { ConsumerGroup, SeenClient } from "../../../ledger/index.ts";
import type { Check, Description } from "../../check.ts";
import { countPicture } from "../../picture.ts";
import { theClient, who } from "../../words.ts";

/** A member causes two cooperative rebalances when it starts, and two when it stops. */
const FOR_EACH_MEMBER = 4;
const MIN_MORE = 6;
const MAX_SECONDS_EACH = 60;
/** Members that wait for this share of the time fall behind. */
const WAITING_SHARE = 0.2;

/** A group keeps rebalancing, although no member in the capture keeps leaving it. */
export const frequentRebalances: Check<ConsumerGroup> = {
  id: "rebalance-storm",
  find: ({ groups }) =>
    [...groups.all.values()].filter(
      ({ rebalances: { count, seconds }, members, largestSize }) =>
        count >= FOR_EACH_MEMBER * Math.max(members.length, largestSize) + MIN_MORE &&
        seconds <= MAX_SECONDS_EACH * count,
    ),
  describe([group]) {
    const { id, rebalances, loneRebalances } = group;
    const summary = `${capital(named("group", id))} rebalanced ${times(rebalances.count)} in ${duration(rebalances.seconds)}`;
    const rejoinsAlone = loneRebalances && 2 * loneRebalances.rejoins > rebalances.count;
    return {
      ...(rejoinsAlone ? describeOnlyMember(id, loneRebalances.client, summary) : describeUnknownCause(group, summary)),
      during: [rebalances.first, rebalances.last],
      evidence: rebalances.evidence,
      picture: countPicture("Rebalances", id, rebalances, "generationId"),
    };
  },
};

type Explanation = Omit<Description, "evidence" | "picture">;

function describeOnlyMember(group: string, client: SeenClient, summary: string): Explanation {
  return {
    subjects: [group, client.name],
    summary: `${summary} because ${theClient(client)} keeps rejoining it`,
    details: [`${who(client)} was the only member that its JoinGroup responses listed, and it kept its member ID.`],
    fix: `Read the log of ${theClient(client)}. The application may end its session after an error, or keep changing its subscription.`,
  };
}

function describeUnknownCause(group: ConsumerGroup, summary: string): Explanation {
  const { id, rebalances, joiningSeconds } = group;
  const loneCount = group.loneRebalances?.count ?? 0;
  return {
    // A rolling restart of many members looks like this to one of them.
    isNote: joiningSeconds < WAITING_SHARE * rebalances.seconds,
    subjects: [id],
    summary,
    details: [
      joiningSeconds >= 1 && `Members waited ${duration(joiningSeconds)} for these rebalances.`,
      2 * loneCount > rebalances.count
        ? `In ${amount(loneCount)} of them, the group had only one member before and after.`
        : "A member on another host may keep leaving, or members may keep changing their subscriptions.",
    ],
    fix: "Read the coordinator's log, which has the reason for each rebalance. This command shows which members come and go.",
    commands: [command("diagnoseGroup", { group: id })],
  };
}
