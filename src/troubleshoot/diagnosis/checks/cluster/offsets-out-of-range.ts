import { sumOf } from "../../../../core/collections/index.ts";
import { amount, amountOf, capital, named } from "../../../../core/text/index.ts";
import { command } from "../../../advice/index.ts";
import type { Ledger, PartitionLag } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { allLagsIn, lagPicture, theGroup, theMember, thePartitions, toolTarget } from "./common.ts";

/** A group that has read everything can stop before the marker of a transaction. */
const MIN_DELETED = 2;

/** A group's offset is before the first record of its partition. */
export const deletedRecords: Check<PartitionLag> = {
  id: "offset-reset",
  find: (ledger) => committedLagsIn(ledger).filter((lag) => deletedOf(lag) >= MIN_DELETED),
  keyOf: (lag) => (isInUse(lag) ? lag.group : undefined),
  describe(lags, ledger) {
    const [first] = lags;
    const { group, partition, owner, last } = first;
    const groups = lags.map((lag) => lag.group.id);
    return {
      isNote: !isInUse(first),
      subjects: [...groups, ...lags.map((lag) => lag.partition.topic)],
      affects: isInUse(first) ? groups : [],
      summary: `Records of ${thePartitions(lags)} were deleted before ${named("group", groups)} committed them`,
      details: [
        `${theGroup(group)} is at offset ${amount(last.offset)} of ${named("partition", partition.name)}, which now starts at ${amount(partition.start!)}.`,
        `Retention or DeleteRecords has removed ${amountOf(sumOf(lags, deletedOf), "offset")} in all. Unless a consumer had already fetched those records, the group has missed them.`,
        owner
          ? `${capital(theMember(owner))} is assigned the partition.`
          : "The partition isn't assigned to any member.",
      ],
      fix: "Set the retention to more than the group's longest downtime or lag. This command shows the topic's retention.",
      commands: [command("describeTopicSettings", { ...toolTarget(ledger), topic: partition.topic })],
      evidence: [last.exchange],
      fields: ["committedOffset"],
      picture: lagPicture(first),
    };
  },
};

/** A group's offset is after the end of its partition. All offsets that aren't in use share a note. */
export const offsetsBeyondEnd: Check<PartitionLag> = {
  id: "wrong-commits",
  // A new leader's end can be behind for a moment.
  find: (ledger) =>
    committedLagsIn(ledger).filter(
      ({ partition, samples }) => !partition.hasMoved && samples.every(({ offset, end }) => offset > end),
    ),
  keyOf: (lag) => (isInUse(lag) ? lag.group : undefined),
  describe(lags, ledger) {
    const [first] = lags;
    const { group, partition, last } = first;
    const groups = [...new Set(lags.map((lag) => lag.group.id))];
    return {
      isNote: !isInUse(first),
      subjects: [...groups, ...lags.map((lag) => lag.partition.topic)],
      affects: isInUse(first) ? groups : [],
      summary: `${capital(named("group", groups))} ${groups.length > 1 ? "have" : "has"} committed an offset beyond the end of ${thePartitions(lags)}`,
      details: [
        `${groups.length > 1 ? theGroup(group) : "The group"} is at offset ${amount(last.offset)} of ${named("partition", partition.name)}, which ends at ${amount(last.end)}.`,
        !isInUse(first) && "The partition isn't assigned to any member.",
        "The application commits a wrong offset, the offsets come from another cluster, or the log was truncated.",
        "A consumer that starts there skips records or reads them again.",
      ],
      fix: "Stop the group, and reset it to the offset that it needs. Any unhandled records before that offset are then skipped for good.",
      commands: [
        command("moveOffset", {
          ...toolTarget(ledger),
          group: group.id,
          topic: partition.topic,
          partition: partition.index,
        }),
      ],
      evidence: [last.exchange],
      fields: ["committedOffset"],
      picture: lagPicture(first),
    };
  },
};

/** The coordinator of a share group doesn't store a start that only retention has moved. */
function committedLagsIn(ledger: Ledger): PartitionLag[] {
  return allLagsIn(ledger).flatMap(({ group, lags }) =>
    group.type === "share" ? [] : lags.filter(({ hasCommit }) => hasCommit),
  );
}

/** The probe asks for the offset once more after the start, because Streams deletes records as soon as it has committed them. */
function deletedOf({ group, partition }: PartitionLag): number {
  return (partition.start ?? 0) - group.offsets.get(partition)!.last!;
}

function isInUse({ group, owner }: PartitionLag): boolean {
  return owner !== undefined || (group.isNamed && group.members.length === 0);
}
