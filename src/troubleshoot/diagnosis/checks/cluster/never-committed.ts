import { sumOf } from "../../../../core/collections/index.ts";
import { amountOf, capital, duration } from "../../../../core/text/index.ts";
import type { Cause } from "../../check.ts";
import { lagPicture, theGroup, theMember, thePartitions } from "./common.ts";
import { MIN_STILL_SECONDS, type Standstill } from "./standstills.ts";

/** A group has members, and no offsets at all. So its lag is unknown. */
export const neverCommitted: Cause<Standstill> = {
  id: "no-commits",
  fits: ({ group, owner, seconds }) => group.offsets.size === 0 && owner !== undefined && seconds >= MIN_STILL_SECONDS,
  keyOf: ({ group }) => group,
  describe(standstills) {
    const [first] = standstills;
    const { group, owner, seconds } = first;
    return {
      isNote: true,
      subjects: [group.id, ...standstills.flatMap((one) => [one.partition.topic, one.owner?.clientId])],
      affects: [group.id],
      summary: `${theGroup(group)} has members, but no committed offsets`,
      details: [
        `${capital(theMember(owner!))} is assigned ${thePartitions(standstills.filter((one) => one.owner === owner))}.`,
        `Nothing was committed for ${duration(seconds)}, while ${amountOf(
          sumOf(standstills, ({ arrived }) => arrived),
          "record",
        )} arrived.`,
        "The consumer never commits, stores its offsets elsewhere, or hasn't finished its first records.",
      ],
      fix: "Read the consumer's log. If the consumer handles records, commit their offsets, or a restart will repeat or skip records.",
      evidence: [first.last.exchange],
      fields: ["committedOffset"],
      picture: lagPicture(first),
    };
  },
};
