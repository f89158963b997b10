import type { ClusterClient } from "../../../live/cluster/index.ts";
import { askCoordinator } from "./ask-coordinator.ts";

/** The offsets of a committed transaction are unstable for a moment. Those of an open one stay so. */
const STABLE_ROUNDS = 12;

/** Returns a group's offsets by the name of their partition, or why they are unknown. */
export function readCommits(groupId: string, brokers: ClusterClient): Promise<Map<string, number> | string> {
  return askCoordinator(brokers, async (broker, round) => {
    const group = { groupId, topics: null };
    // From v8 on, the group is in a list. The client leaves out the form that the version lacks.
    const body = { ...group, groups: [group], requireStable: round < STABLE_ROUNDS };
    const response = await broker.ask("OffsetFetch", body);
    const result = response.groups ? response.groups[0] : response;
    if (!result) return undefined;
    const entries = (result.topics ?? []).flatMap(({ name, partitions }) =>
      partitions.map((own) => ({ name, ...own })),
    );
    const commits = entries.filter(({ committedOffset }) => committedOffset >= 0n);
    return {
      errorCode: result.errorCode || entries.find((entry) => entry.errorCode)?.errorCode,
      value: new Map(commits.map((own) => [`${own.name}-${own.partitionIndex}`, Number(own.committedOffset)])),
    };
  });
}
