import { hasTrait } from "../../../core/error-traits/index.ts";
import type { Ledger } from "../ledger.ts";
import type { Partition } from "../partitions/partition.ts";
import { leadersOf, seenBrokersOf } from "./seen-brokers.ts";

/** What happens at brokers that the capture lacks. */
export interface UnseenBrokers {
  /** The node IDs of those that lead partitions of the topics in use. */
  leaders: number[];
  /** Whether one of them has led a partition of a topic. */
  hasTopic(topic: string): boolean;
  /** Whether one of them may have led a partition for some of the time. */
  hasPartition(partition: Partition): boolean;
}

/** Compares the brokers that respond in a capture with the leaders that it mentions. */
export function unseenBrokersOf(ledger: Ledger): UnseenBrokers {
  const { cluster, partitions, failures } = ledger;
  const { silent, hasAll } = seenBrokersOf(ledger);
  const unseen = new Set(silent);
  const unseenOf = (topic: string): number[] =>
    unseen.size > 0 ? [...leadersOf(ledger, [topic])].filter((id) => unseen.has(id)) : [];
  const topics = new Map(
    [...new Set(partitions.all.map(({ topic }) => topic))].map((topic) => [topic, unseenOf(topic)]),
  );
  const resigned = new Map<string, number>();
  for (const { code, topic, partition, responses } of hasAll ? [] : failures.all.values())
    if (hasTrait(code, "leaderMoved")) resigned.set(`${topic}-${partition}`, responses.last);
  return {
    leaders: [...new Set([...topics.values()].flat())].sort((a, b) => a - b),
    hasTopic: (topic) => (topics.get(topic)?.length ?? 0) > 0,
    hasPartition({ topic, index, name, hasMoved, end }) {
      const listed = cluster.topics.get(topic);
      if ([listed?.leaders[index] ?? -1, ...(listed?.formerLeaders?.get(index) ?? [])].some((id) => unseen.has(id)))
        return true;
      // The only broker that has served it no longer does. Metadata from another one may have named the new leader.
      return !hasMoved && resigned.has(name) && resigned.get(name)! > (end.points[0]?.[0] ?? 0);
    },
  };
}
