import { KwireError } from "../../../core/error/index.ts";
import { errorCodes, retriable } from "../../../core/messages/index.ts";
import { type LogBrokers, refusalOf } from "./log-brokers.ts";

const PAUSE_MS = 250;
const MAX_ROUNDS = 60;
const MAX_MS = 20_000;
/** The offsets of a committed transaction are unstable for a moment. Those of an open one stay so. */
const STABLE_ROUNDS = 12;

/**
 * Returns a group's offsets by the name of their partition, or why they are unknown. It asks each broker, because
 * FindCoordinator can create an internal topic.
 */
export async function readCommits(groupId: string, brokers: LogBrokers): Promise<Map<string, number> | string> {
  const deadline = performance.now() + MAX_MS;
  for (let round = 0; round < MAX_ROUNDS && performance.now() < deadline; round++) {
    const bodyOf = (version: number): object =>
      version < 7 ? { groupId, topics: null } : { groupId, topics: null, requireStable: round < STABLE_ROUNDS };
    for (const address of brokers.nodes.values()) {
      const response = await brokers.ask(address, "OffsetFetch", bodyOf).catch((error) => {
        if (error instanceof KwireError) return error;
        throw error;
      });
      if (response instanceof KwireError && response.code === "unsupported-field") return response.message;
      if (response instanceof KwireError) continue;
      const entries = (response.topics ?? []).flatMap(({ name, partitions }) =>
        partitions.map((own) => ({ name, ...own })),
      );
      const errorCode = response.errorCode || entries.find((entry) => entry.errorCode)?.errorCode;
      if (errorCode && retriable(errorCode)) continue;
      if (errorCode && errorCode !== errorCodes.GROUP_ID_NOT_FOUND) return refusalOf(errorCode);
      const commits = entries.filter(({ committedOffset }) => committedOffset >= 0n);
      return new Map(commits.map((own) => [`${own.name}-${own.partitionIndex}`, Number(own.committedOffset)]));
    }
    await brokers.access.pause(PAUSE_MS);
  }
  return "its coordinator doesn't respond";
}
