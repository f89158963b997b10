import { cached, type Ledger, type PartitionReading, type SeenClient } from "../../ledger/index.ts";
import { lookup } from "../lookups.ts";

const pairsOfClient = lookup(
  ({ readings }) => readings.flatMap((reading) => reading.readers.map(({ client }) => ({ client, reading }))),
  ({ client }) => client,
);

const namesById = cached(({ readings, partitions }) => {
  const names = new Map(readings.map(({ partition, named }) => [partition.topic, named.topic]));
  for (const { topicId, topic, hasName } of partitions.all) if (hasName && topicId) names.set(topicId, topic);
  return names;
});

/** The readings in which a client fetches. */
export function readingsOfClient(client: SeenClient, ledger: Ledger): PartitionReading[] {
  return pairsOfClient(client, ledger).map(({ reading }) => reading);
}

/** Replaces a topic's ID with its name, if the ledger has learned that by now. */
export function topicNameOf(topic: string, ledger: Ledger): string {
  return namesById(ledger).get(topic) ?? topic;
}
