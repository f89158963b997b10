import { highest } from "../../../../core/collections/index.ts";
import { amount, amountOf, capital, named } from "../../../../core/text/index.ts";
import type { KeySample, KeyTrail, Ledger, SeenClient } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { partitionsOfTopic } from "../../lookups.ts";
import { endLine } from "../../picture.ts";
import { theClient, theClients } from "../../words.ts";

const MIN_KEYS = 2;
/** Two hash functions agree on at most half of the keys. A few keys may go elsewhere on purpose. */
const MIN_SHARE = 0.25;
const MIN_KEYS_EACH = 3;
const MAX_LINES = 6;

/** Records with the same key go to several partitions, so they have no order. */
export const keyScatter: Check<{ sample: KeySample; repeated: number; scattered: KeyTrail[] }> = {
  id: "key-scatter",
  *find(ledger) {
    for (const sample of ledger.producers.keys.all.values()) {
      // Streams writes a changelog to the partition of the task, whatever the key is.
      if (sample.topic.endsWith("-changelog")) continue;
      const repeated = [...sample.trails.values()].filter(({ records }) => records > 1);
      const scattered = repeated.filter((trail) => isScattered(trail, ledger));
      if (scattered.length >= Math.max(MIN_KEYS, MIN_SHARE * repeated.length))
        yield { sample, repeated: repeated.length, scattered };
    }
  },
  describe([{ sample, repeated, scattered }], ledger) {
    const [before, after] = scattered[0]!.move!;
    const clients = scattered.flatMap(({ move }) => move!.map(({ client }) => client));
    const goesBack = scattered.some(({ move }) => move![0].client === move![1].client);
    const outdated = goesBack ? undefined : withFewerPartitions(sample, clients, ledger);
    const lines = partitionsOfTopic(sample.topic, ledger).slice(0, MAX_LINES);
    return {
      // A producer that doesn't ask whether its records were stored is unlikely to need their order.
      isNote: outdated !== undefined || clients.every(({ key }) => ledger.producers.all.get(key)?.acks === 0),
      subjects: [sample.topic, ...clients.map(({ name }) => name)],
      summary: `Records with the same key go to several partitions of ${named("topic", sample.topic)}`,
      details: [
        `In a sample, ${amount(scattered.length)} of the ${amountOf(repeated, "key")} with several records went to more than one partition. Consumers can get their records out of order.`,
        before.client === after.client
          ? `For example, ${theClient(before.client)} sent one key to partition ${before.partition.index} and then to ${after.partition.index}.`
          : `For example, ${theClient(before.client)} sent a key to partition ${before.partition.index}, and ${theClient(after.client)} sent it to ${after.partition.index}.`,
        outdated && `${capital(theClient(outdated))} never writes to the last partitions. They may be new.`,
      ],
      fix: !outdated
        ? `Use a partitioner that hashes the key in ${theClients(clients)}, and don't choose partitions in the code. All producers need the same hash: Java uses murmur2, and librdkafka CRC-32.`
        : "If partitions were added lately, wait until each producer has asked for Metadata again. Otherwise give all producers the same hash: Java uses murmur2, and librdkafka CRC-32.",
      evidence: [before.exchange, after.exchange],
      fields: ["index"],
      picture: {
        title: `Ends of the partitions of ${sample.topic}`,
        unit: "offset",
        lines: lines.map((own) => endLine(own, own.name)),
      },
    };
  },
};

/** Finds a producer that may not know all partitions yet. With few keys, it leaves some out by chance. */
function withFewerPartitions(
  { topic, trails }: KeySample,
  clients: readonly SeenClient[],
  ledger: Ledger,
): SeenClient | undefined {
  const partitions = partitionsOfTopic(topic, ledger);
  const last = highest(partitions, ({ index }) => index);
  if (!last || trails.size < MIN_KEYS_EACH * partitions.length) return undefined;
  return clients.find((client) => !ledger.producers.writes.all.get(last, client));
}

function isScattered({ moves, move }: KeyTrail, { cluster }: Ledger): boolean {
  if (!move) return false;
  const [before, after] = move;
  const topic = cluster.topics.get(before.partition.topic);
  // If partitions are added, each key moves once. Producers notice that at different times.
  if (topic?.grownAt || topic?.isShared || before.partition.isFormer) return false;
  return moves > 1 || (before.client !== after.client && topic !== undefined);
}
