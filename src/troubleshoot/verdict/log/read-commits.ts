import { KwireError } from "../../../core/error/index.ts";
import { errorCodes, retriable } from "../../../core/messages/index.ts";
import type { ClusterClient } from "../../../live/cluster/index.ts";
import { describeRefusal } from "./refusal.ts";

const PAUSE_MS = 250;
const MAX_ROUNDS = 60;
const MAX_MS = 20_000;
/** The offsets of a committed transaction are unstable for a moment. Those of an open one stay so. */
const STABLE_ROUNDS = 12;

/**
 * Returns a group's offsets by the name of their partition, or why they are unknown. It asks each broker, because
 * FindCoordinator can create an internal topic.
 */
export async function readCommits(groupId: string, brokers: ClusterClient): Promise<Map<string, number> | string> {
  const deadline = performance.now() + MAX_MS;
  for (let round = 0; round < MAX_ROUNDS && performance.now() < deadline; round++) {
    const group = { groupId, topics: null };
    // From v8 on, the group is in a list. The client leaves out the form that the version lacks.
    const body = { ...group, groups: [group], requireStable: round < STABLE_ROUNDS };
    for (const address of brokers.nodes.values()) {
      const response = await brokers
        .at(address)
        .ask("OffsetFetch", body)
        .catch((error) => {
          if (error instanceof KwireError) return error;
          throw error;
        });
      if (response instanceof KwireError && response.code === "unsupported-field") return response.message;
      if (response instanceof KwireError) continue;
      const result = response.groups ? response.groups[0] : response;
      if (!result) continue;
      const entries = (result.topics ?? []).flatMap(({ name, partitions }) =>
        partitions.map((own) => ({ name, ...own })),
      );
      const errorCode = result.errorCode || entries.find((entry) => entry.errorCode)?.errorCode;
      if (errorCode && retriable(errorCode)) continue;
      if (errorCode && errorCode !== errorCodes.GROUP_ID_NOT_FOUND) return describeRefusal(errorCode);
      const commits = entries.filter(({ committedOffset }) => committedOffset >= 0n);
      return new Map(commits.map((own) => [`${own.name}-${own.partitionIndex}`, Number(own.committedOffset)]));
    }
    await brokers.access.pause(PAUSE_MS);
  }
  return "its coordinator doesn't respond";
}
