import { requests } from "../../../../src/core/messages/index.ts";
import { encodeBatch } from "../../../../src/core/records/index.ts";
import { ask } from "../../../troubleshoot/tap/sockets.ts";
import { type Cluster, until } from "../../kafka/cluster.ts";

/** A topic of quiet records. */
export interface QuietTopic {
  name: string;
  /** The replicas of each partition, the leader first. */
  replicas: readonly number[][];
  settings?: Readonly<Record<string, string>>;
}

/** Creates a topic, and writes three records to each partition. */
export async function createQuietTopic(cluster: Cluster, { name, replicas, settings = {} }: QuietTopic): Promise<void> {
  const assignments = replicas.map((brokerIds, partitionIndex) => ({ partitionIndex, brokerIds }));
  const configs = Object.entries(settings).map(([name, value]) => ({ name, value }));
  await ask(cluster.address(), requests.CreateTopics(7), {
    topics: [{ name, numPartitions: -1, replicationFactor: -1, assignments, configs }],
  });
  const record = { key: null, value: Buffer.from("{}"), timestamp: BigInt(Date.now()) };
  const records = encodeBatch({ records: [record, record, record] });
  for (const leader of new Set(replicas.map(([first]) => first))) {
    let indexes = [...replicas.keys()].filter((index) => replicas[index]![0] === leader);
    await until(`the leaders of ${name}`, async () => {
      const { responses } = await ask(cluster.address("plain", leader), requests.Produce(9), {
        acks: -1,
        timeoutMs: 30_000,
        topicData: [{ name, partitionData: indexes.map((index) => ({ index, records })) }],
      });
      indexes = responses[0]!.partitionResponses.filter(({ errorCode }) => errorCode !== 0).map(({ index }) => index);
      return indexes.length === 0;
    });
  }
}

/**
 * Commits offset 1 of each partition for a group without members.
 * @returns the address of the group's coordinator
 */
export function commitFirstRecords(cluster: Cluster, groupId: string, { name, replicas }: QuietTopic): Promise<string> {
  const partitions = replicas.map((_, partitionIndex) => ({ partitionIndex, committedOffset: 1n }));
  return until(`a commit of ${groupId}`, async () => {
    const { errorCode, nodeId } = await ask(cluster.address(), requests.FindCoordinator(3), { key: groupId });
    if (errorCode !== 0) return false;
    const coordinator = cluster.address("plain", nodeId);
    const { topics } = await ask(coordinator, requests.OffsetCommit(8), { groupId, topics: [{ name, partitions }] });
    return topics[0]!.partitions.every(({ errorCode }) => errorCode === 0) && coordinator;
  });
}
