import { groupsByKey } from "../../core/collections/index.ts";
import type { Ledger, Partition } from "../ledger/index.ts";
import type { ClusterConnections } from "./cluster-connections.ts";
import type { ProbeConnection } from "./probe-connection.ts";

/** The timestamp and the isolation level with which ListOffsets returns each offset. */
const OFFSETS = {
  start: { timestamp: -2n, isolationLevel: 0 },
  end: { timestamp: -1n, isolationLevel: 0 },
  stable: { timestamp: -1n, isolationLevel: 1 },
};

/** Asks for topics by name, with the user's rights on them. Null asks for all topics, and an empty list only for the brokers. */
export function askMetadata(connection: ProbeConnection, names: readonly string[] | null): Promise<void> {
  return connection.ask("Metadata", {
    topics: names?.map((name) => ({ name })) ?? null,
    allowAutoTopicCreation: false,
    includeTopicAuthorizedOperations: Boolean(names?.length),
  });
}

/** Asks for topics that groups depend on. The ledger knows this request by its first topic, and keeps its scope. */
export function askRelatedTopics(connection: ProbeConnection, names: readonly string[]): Promise<void> {
  const topics = Array.from(new Set(["__consumer_offsets", ...names]), (name) => ({ name }));
  return connection.ask("Metadata", { topics, allowAutoTopicCreation: false });
}

/** Asks the leaders for offsets of their partitions, in the given order. */
export function askOffsets(
  connections: ClusterConnections,
  partitions: readonly Partition[],
  kinds: readonly (keyof typeof OFFSETS)[],
): Promise<void> {
  return connections.atLeaders(partitions, async (connection, own) => {
    // Earlier versions have no isolation level.
    if (!connection.supports("ListOffsets", 2)) return;
    for (const { timestamp, isolationLevel } of kinds.map((kind) => OFFSETS[kind])) {
      const topics = byTopic(own).map(([name, indexes]) => ({
        name,
        partitions: indexes.map((partitionIndex) => ({ partitionIndex, timestamp })),
      }));
      await connection.ask("ListOffsets", { replicaId: -1, isolationLevel, topics });
    }
  });
}

/** Asks the leaders which producers hold their partitions back. */
export function askProducers(connections: ClusterConnections, partitions: readonly Partition[]): Promise<void> {
  return connections.atLeaders(partitions.filter(isHeld), (connection, own) => {
    const topics = byTopic(own).map(([name, partitionIndexes]) => ({ name, partitionIndexes }));
    return connection.ask("DescribeProducers", { topics });
  });
}

/** Asks the coordinators about those producers, and then whether their partitions are still held back. */
export async function askTransactions(
  connections: ClusterConnections,
  partitions: readonly Partition[],
  { probe }: Ledger,
): Promise<void> {
  const { transactions } = probe;
  const producerIdFilters = [
    ...new Set(partitions.flatMap((partition) => transactions.holding(partition)?.producerId ?? [])),
  ];
  if (producerIdFilters.length === 0) return;
  await Promise.all(connections.brokers.map((connection) => connection.ask("ListTransactions", { producerIdFilters })));
  await connections.each(
    transactions.byProducer.values(),
    ({ coordinator }) => coordinator,
    (connection, own) => connection.ask("DescribeTransactions", { transactionalIds: own.map(({ id }) => id) }),
  );
  await askOffsets(connections, partitions.filter(isHeld), ["stable"]);
}

function isHeld({ held }: Partition): boolean {
  return held !== undefined;
}

function byTopic(partitions: readonly Partition[]): [topic: string, indexes: number[]][] {
  return Array.from(
    groupsByKey(partitions, ({ topic }) => topic),
    ([topic, own]) => [topic, own.map(({ index }) => index)],
  );
}
