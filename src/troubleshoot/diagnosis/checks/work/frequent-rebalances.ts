import { capital, duration, named, times } from "../../../../core/text/index.ts";
import { command } from "../../../advice/index.ts";
import type { ConsumerGroup } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { countPicture } from "../../picture.ts";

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
  describe([{ id, rebalances, joiningSeconds }]) {
    return {
      // A rolling restart of many members looks like this to one of them.
      isNote: joiningSeconds < WAITING_SHARE * rebalances.seconds,
      subjects: [id],
      during: [rebalances.first, rebalances.last],
      summary: `${capital(named("group", id))} rebalanced ${times(rebalances.count)} in ${duration(rebalances.seconds)}`,
      details: [
        joiningSeconds >= 1 && `Members waited ${duration(joiningSeconds)} for these rebalances.`,
        "A member on another host may keep leaving, or members may keep changing their subscriptions.",
      ],
      fix: "Read the coordinator's log, which has the reason for each rebalance. This command shows which members come and go.",
      commands: [command("diagnoseGroup", { group: id })],
      evidence: rebalances.evidence,
      picture: countPicture("Rebalances", id, rebalances, "generationId"),
    };
  },
};
