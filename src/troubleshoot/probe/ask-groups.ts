// FindCoordinator can create an internal topic. So each broker is asked which groups it has.
import { groupsByKey } from "../../core/collections/index.ts";
import type { DescribedGroup, Ledger } from "../ledger/index.ts";
import type { ClusterConnections } from "./cluster-connections.ts";
import type { ProbeConnection } from "./probe-connection.ts";

const DESCRIBE_APIS: Readonly<Record<string, `${"Consumer" | "Share" | "Streams"}GroupDescribe`>> = {
  consumer: "ConsumerGroupDescribe",
  share: "ShareGroupDescribe",
  streams: "StreamsGroupDescribe",
};

/** Asks a broker for its groups. The named ones come first, because a list hides those that the user may not see. */
export async function listGroups(connection: ProbeConnection, named: readonly string[]): Promise<void> {
  if (named.length > 0) await connection.ask("DescribeGroups", { groups: named, includeAuthorizedOperations: true });
  await connection.ask("ListGroups", {});
}

/** Asks the coordinators for the members of groups. */
export function describeGroups(connections: ClusterConnections, groups: readonly DescribedGroup[]): Promise<void> {
  return connections.each(groups, coordinatorOf, async (connection, own) => {
    const includeAuthorizedOperations = own.some(({ isNamed }) => isNamed);
    for (const [api, same] of groupsByKey(own, ({ type }) => DESCRIBE_APIS[type!])) {
      const groupIds = same.map(({ id }) => id);
      if (api) await connection.ask(api, { groupIds, includeAuthorizedOperations });
      else await connection.ask("DescribeGroups", { groups: groupIds, includeAuthorizedOperations });
    }
  });
}

/** Asks the coordinators for the committed offsets of groups. Before Kafka 3.0, that takes a request for each group. */
export function askCommits(connections: ClusterConnections, groups: readonly DescribedGroup[]): Promise<void> {
  const committing = groups.filter(({ type }) => type !== "share");
  return connections.each(committing, coordinatorOf, async (connection, own) => {
    const entries = own.map(({ id }) => ({ groupId: id, topics: null }));
    if (connection.supports("OffsetFetch", 8)) await connection.ask("OffsetFetch", { groups: entries });
    else for (const entry of entries) await connection.ask("OffsetFetch", entry);
  });
}

/** Asks for the offsets of share groups. Kafka's own tool uses DescribeShareGroupOffsets, which can create an internal topic. */
export async function askShareOffsets(
  connections: ClusterConnections,
  groups: readonly DescribedGroup[],
  { probe, cluster }: Ledger,
  topicsOf: (group: DescribedGroup) => readonly string[] = ({ topics }) => topics,
): Promise<void> {
  for (const group of groups.filter(({ type, offsetsError }) => type === "share" && offsetsError === undefined)) {
    const topics = topicsOf(group).flatMap((name) => {
      const topicId = probe.topicIds.get(name);
      const partitions = cluster.topics.get(name)?.leaders.map((_, partition) => ({ partition, leaderEpoch: -1 }));
      return topicId && partitions ? { topicId, partitions } : [];
    });
    const ask = (connection: ProbeConnection): Promise<void> =>
      connection.ask("ReadShareGroupStateSummary", { groupId: group.id, topics });
    if (topics.length > 0) await connections.each(connections.brokers, ({ nodeId }) => nodeId, ask);
  }
}

function coordinatorOf({ coordinator }: DescribedGroup): number | undefined {
  return coordinator;
}
