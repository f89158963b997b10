import { amountOf, named } from "../../../../core/text/index.ts";
import type { Cause } from "../../check.ts";
import { lagPicture, theGroup } from "./common.ts";
import {
  ageOf,
  describeLongerWatch,
  MIN_STILL_SECONDS,
  nothingDoneText,
  oddRecordText,
  RARE_COMMIT_SECONDS,
  type Standstill,
  stillText,
} from "./standstills.ts";

/** Records wait for a group that has no members. Clusters are full of old groups, so all but the named ones share a note. */
export const noMembers: Cause<Standstill> = {
  id: "no-members",
  // A consumer that chooses its own partitions commits without being a member.
  fits: ({ group, hasReaderStopped }) => group.latest?.members.length === 0 && hasReaderStopped,
  keyOf: ({ group }) => (group.isNamed ? group : undefined),
  describe(standstills, ledger) {
    const [first] = standstills;
    const { group } = first;
    const groups = [...new Set(standstills.map((one) => one.group.id))];
    const topics = standstills.map(({ partition }) => partition.topic);
    const isFallingBehind = standstills.some(({ arrived, seconds }) => arrived > 0 && seconds >= MIN_STILL_SECONDS);
    const mayNeverJoin = group.rebalances.count === 0 && standstills.some((one) => one.group.type !== "share");
    const isShortWatch = first.seconds < RARE_COMMIT_SECONDS;
    const ages = standstills.flatMap((standstill) => ageOf(standstill) ?? []);
    const areYoung = ages.length > 0 && ages.every((age) => age < RARE_COMMIT_SECONDS);
    const mayCommitRarely = mayNeverJoin && isShortWatch && areYoung;
    return {
      isNote: !group.isNamed || !isFallingBehind || mayCommitRarely,
      subjects: [...groups, ...topics],
      affects: group.isNamed ? groups : [],
      summary:
        groups.length === 1
          ? `${theGroup(group)} has no members, and records wait in ${named("topic", topics)}`
          : `${amountOf(groups.length, "group")} have no members, and records wait for them`,
      details: [
        groups.length > 1 && `They are ${named("group", groups)}.`,
        stillText(nothingDoneText(standstills), standstills),
        groups.length === 1 && oddRecordText(standstills),
        "The application is down, uses another group ID, or can't join. For a job between two runs, this is normal.",
        mayNeverJoin &&
          "Flink and other programs that choose their own partitions aren't members either, and can commit rarely.",
        mayNeverJoin && group.isNamed && isShortWatch && `To see such commits, ${describeLongerWatch(ledger)}.`,
      ],
      fix: "If the application should be running, start it. If it's already running, read its log, and check its group ID and its cluster.",
      evidence: [group.latest!.exchange, first.last.exchange],
      fields: ["groupState"],
      picture: lagPicture(first),
    };
  },
};
