import { type Ledger, lagIn } from "../../ledger/index.ts";
import { allLagsIn } from "../checks/cluster/common.ts";

/** The members and partitions of a group in a probe's last sample. */
export interface GroupTable {
  group: string;
  state: string;
  /** Each as its client ID and host. */
  members: string[];
  /**
   * The highest lag comes first. Without a commit, the lag is unknown. `member` is an index in `members`.
   * In a share group, several members can have a partition, and `sharers` has their indexes.
   */
  partitions: { name: string; end: number; lag: number | undefined; member: number | undefined; sharers?: number[] }[];
}

/** Describes the groups of a filter, or else those that the probe was asked for. */
export function listGroupTables(ledger: Ledger, filtered: readonly string[] | undefined): GroupTable[] {
  return ledger.probe.chosenGroups.flatMap((group) => {
    if (!group.latest || !(filtered?.includes(group.id) ?? group.isNamed)) return [];
    const indexById = new Map(group.members.map(({ id }, index) => [id, index]));
    const partitions = allLagsIn(ledger)
      .flatMap((member) => (member.group === group ? member.lags : []))
      .sort((a, b) => a.partition.topic.localeCompare(b.partition.topic, "en") || a.partition.index - b.partition.index)
      .map(({ partition, hasCommit, last, owner }) => ({
        name: `${partition.topic}-${partition.index}`,
        end: last.end,
        lag: hasCommit ? lagIn(last) : undefined,
        member: owner && indexById.get(owner.id),
        ...(group.type === "share" && {
          sharers: group.members.flatMap(({ assigned }, index) =>
            assigned?.some((own) => own.topic === partition.topic && own.partitions.includes(partition.index))
              ? index
              : [],
          ),
        }),
      }))
      .sort((a, b) => (b.lag ?? 0) - (a.lag ?? 0));
    const members = group.members.map(({ clientId, host }) => `${clientId} (${host})`);
    return { group: group.id, state: group.latest.groupState, members, partitions };
  });
}
