import { BROKER_RESOURCE, type Ledger, TOPIC_RESOURCE } from "../ledger/index.ts";
import { askMetadata } from "./ask-partitions.ts";
import type { ClusterConnections } from "./cluster-connections.ts";
import type { ProbeConnection } from "./probe-connection.ts";

/** Finds out which cluster and which broker respond at an advertised address. */
export async function greetBroker(connection: ProbeConnection): Promise<void> {
  const own = {
    resourceType: BROKER_RESOURCE,
    resourceName: String(connection.nodeId),
    configurationKeys: ["offsets.topic.replication.factor"],
  };
  await askMetadata(connection, []);
  await connection.ask("DescribeConfigs", { resources: [own] });
}

/** Asks for the quorum and the reassignments. Without a controller, these requests wait, so they get their own connection. */
export async function askControllers(connections: ClusterConnections, { probe }: Ledger): Promise<void> {
  const broker = connections.at(probe.brokers.controllerId) ?? connections.brokers[0];
  const connection = broker && (await connections.open(broker.nodeId!));
  const topics = [{ topicName: "__cluster_metadata", partitions: [{ partitionIndex: 0 }] }];
  await connection?.ask("DescribeQuorum", { topics });
  await connection?.ask("ListPartitionReassignments", { topics: null });
}

/** Asks for `min.insync.replicas` where it can make a topic reject writes, and for the placement of replicas. */
export async function askMinInSync(connection: ProbeConnection, { probe, cluster }: Ledger): Promise<void> {
  const resources = [...new Set([...probe.topics, "__consumer_offsets"])]
    .filter((topic) => cluster.topics.has(topic))
    .filter(
      (topic) =>
        topic === "__consumer_offsets" ||
        !probe.health.capsMinInSync ||
        cluster.topics.get(topic)!.leaders.some((_, index) => cluster.troubled.has(`${topic}-${index}`)),
    )
    .map((resourceName) => ({
      resourceType: TOPIC_RESOURCE,
      resourceName,
      configurationKeys: ["min.insync.replicas", "confluent.placement.constraints"],
    }));
  if (resources.length > 0) await connection.ask("DescribeConfigs", { resources });
}
