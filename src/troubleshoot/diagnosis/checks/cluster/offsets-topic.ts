// A group stores its members and its commits in one partition of an internal topic. Without it, the group can't work.
import { groupsByKey } from "../../../../core/collections/index.ts";
import { named } from "../../../../core/text/index.ts";
import { cached, type DescribedGroup, type Ledger } from "../../../ledger/index.ts";
import type { Description } from "../../check.ts";

/** The topic that stores all groups. */
export const OFFSETS_TOPIC = "__consumer_offsets";

/** What a group shows if its coordinator can't write. */
export const GROUP_SYMPTOMS: Description["leadsTo"] = [
  "no-coordinator",
  "slow-rebalance",
  "rebalance-storm",
  "stale-commits",
  "stuck-consumer",
  "no-commits",
  "no-members",
];

/** The chosen groups, by the name of their partition. Empty if Metadata doesn't show the topic. */
export const locateGroups: (ledger: Ledger) => ReadonlyMap<string, readonly DescribedGroup[]> = cached(
  ({ cluster, probe }) => {
    const count = cluster.topics.get(OFFSETS_TOPIC)?.leaders.length ?? 0;
    return groupsByKey(count > 0 ? probe.chosenGroups : [], ({ id }) => `${OFFSETS_TOPIC}-${hashGroupId(id) % count}`);
  },
);

/** Says what it means for groups that their partitions take no writes. */
export function describeBlockedGroups(groupIds: readonly string[]): string | undefined {
  if (groupIds.length === 0) return undefined;
  return `Topic \`${OFFSETS_TOPIC}\` can't store the commits and rebalances of ${named("group", groupIds)}.`;
}

/** @source Kafka 4.3.1: `GroupCoordinatorService.partitionFor`, `Utils.abs` */
function hashGroupId(id: string): number {
  let hash = 0;
  for (let i = 0; i < id.length; i++) hash = (Math.imul(hash, 31) + id.charCodeAt(i)) | 0;
  return Math.abs(hash) % 2 ** 31;
}
