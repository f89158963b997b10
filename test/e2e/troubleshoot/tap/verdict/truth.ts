// Finds out what happened to the records without the tap. kcat reads the log, so kwire's decoders have no part in it.
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { requests } from "../../../../../src/core/messages/index.ts";
import { ask } from "../../../../troubleshoot/tap/sockets.ts";
import { type Cluster, until } from "../../../kafka/cluster.ts";

/** The first leader of each partition. */
const LEADERS = [1, 2, 3];
const LATEST = -1n;
const [READ_UNCOMMITTED, READ_COMMITTED] = [0, 1];

export const HARMS = ["lost", "givenUp", "writtenTwice", "reordered"] as const;
/** The numbers of the records of each kind. */
export type Truth = Record<(typeof HARMS)[number] | "sent" | "stored" | "unconfirmed", number[]>;

/** Returns where a partition ends, or -1 if its leader doesn't serve it yet. */
async function endOffset(cluster: Cluster, name: string, partitionIndex: number, isolationLevel: number) {
  const [topic] = (
    await ask(cluster.address(), requests.Metadata(12), { topics: [{ name }], allowAutoTopicCreation: false })
  ).topics;
  const leader = topic!.partitions.find((one) => one.partitionIndex === partitionIndex)?.leaderId ?? -1;
  if (leader < 0) return -1n;
  const { topics } = await ask(cluster.address("plain", leader), requests.ListOffsets(7), {
    replicaId: -1,
    isolationLevel,
    topics: [{ name, partitions: [{ partitionIndex, timestamp: LATEST }] }],
  });
  return topics[0]!.partitions[0]!.offset;
}

/** Waits until each partition has its leader and no open transaction. */
async function settle(cluster: Cluster, topic: string): Promise<void> {
  for (const partition of LEADERS.keys())
    await until(`partition ${partition} of ${topic}`, async () => {
      const stable = await endOffset(cluster, topic, partition, READ_COMMITTED);
      return stable >= 0 && stable === (await endOffset(cluster, topic, partition, READ_UNCOMMITTED));
    });
}

/** Creates a topic of which each of the three brokers leads one partition. */
export async function createSpreadTopic(cluster: Cluster, name: string, replicaCount = 1): Promise<void> {
  const assignments = LEADERS.map((_, partitionIndex) => ({
    partitionIndex,
    brokerIds: [...LEADERS, ...LEADERS].slice(partitionIndex, partitionIndex + replicaCount),
  }));
  await ask(cluster.address(), requests.CreateTopics(7), {
    topics: [{ name, numPartitions: -1, replicationFactor: -1, assignments }],
  });
  await settle(cluster, name);
}

/** Returns the committed numbers in each partition. */
export async function readLog(cluster: Cluster, topic: string): Promise<number[][]> {
  await settle(cluster, topic);
  const source = ["-b", cluster.address(), "-t", topic, "-X", "isolation.level=read_committed"];
  const { stdout } = await promisify(execFile)("kcat", ["-C", ...source, "-o", "beginning", "-e", "-f", "%p %s\n"]);
  const log = LEADERS.map((): number[] => []);
  for (const [, partition, value] of stdout.matchAll(/^(\d+) (\d+)$/gm)) log[Number(partition)]!.push(Number(value));
  return log;
}

/** Returns the numbers whose first copy is after the first copy of a higher number. */
export function lateIn(numbers: number[]): number[] {
  return [...new Set(numbers)].filter((number, i, firsts) => firsts.slice(0, i).some((before) => before > number));
}

/** Compares the log with the producer's own count. The program sent the numbers below `count`, in their order. */
export function truthOf(count: number, confirmed: number[], log: number[][]): Truth {
  const sent = Array.from({ length: count }, (_, number) => number);
  const copies = log.flat();
  const stored = sent.filter((number) => copies.includes(number));
  const missing = sent.filter((number) => !copies.includes(number));
  return {
    sent,
    stored,
    lost: missing.filter((number) => confirmed.includes(number)),
    givenUp: missing.filter((number) => !confirmed.includes(number)),
    writtenTwice: stored.filter((number) => copies.indexOf(number) !== copies.lastIndexOf(number)),
    reordered: log.flatMap(lateIn),
    unconfirmed: stored.filter((number) => !confirmed.includes(number)),
  };
}
