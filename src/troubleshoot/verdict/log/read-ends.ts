import { groupsByKey } from "../../../core/collections/index.ts";
import { errorCodes } from "../../../core/messages/index.ts";
import type { ClusterClient } from "../../../live/cluster/index.ts";

/** The end offsets by topic and partition. An unknown offset is infinite, and a topic that doesn't exist has none. */
export type TopicEnds = Map<string, Map<number, number>>;

const LATEST = -1n;

/**
 * Asks the leaders once where some topics end. It leaves out the topics that the cluster refuses to list.
 * @param timestamp asks for another offset, as in ListOffsets
 * @throws KwireError if a connection fails
 */
export async function readEnds(
  names: readonly string[],
  brokers: ClusterClient,
  timestamp: bigint = LATEST,
): Promise<TopicEnds> {
  const ends: TopicEnds = new Map();
  const { topics } = await brokers.metadata(names);
  for (const { name, errorCode, partitions } of topics) {
    if (!name || (errorCode !== 0 && errorCode !== errorCodes.UNKNOWN_TOPIC_OR_PARTITION)) continue;
    const offsets = new Map(partitions.map(({ partitionIndex }) => [partitionIndex, Number.POSITIVE_INFINITY]));
    ends.set(name, offsets);
    for (const [address, led] of groupsByKey(partitions, ({ leaderId }) => brokers.nodes.get(leaderId))) {
      if (address === undefined) continue;
      const topic = { name, partitions: led.map(({ partitionIndex }) => ({ partitionIndex, timestamp })) };
      const response = await brokers.at(address).ask("ListOffsets", { replicaId: -1, topics: [topic] });
      for (const { partitionIndex, errorCode, offset = -1n } of response.topics[0]?.partitions ?? [])
        if (errorCode === 0 && offset >= 0n) offsets.set(partitionIndex, Number(offset));
    }
  }
  return ends;
}
