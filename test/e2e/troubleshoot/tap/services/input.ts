// Writes a service's input and follows its progress, straight at the brokers.
import { execFile } from "node:child_process";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { requests } from "../../../../../src/core/messages/index.ts";
import { ask } from "../../../../troubleshoot/tap/sockets.ts";
import type { Cluster } from "../../../kafka/cluster.ts";

const POLL_MS = 1500;
const GROUP_RESOURCE = 32;

/** Writes the numbers from `first` to before `end`, each as the key and value of a record. */
export async function writeInput(cluster: Cluster, name: string, first: number, end: number): Promise<void> {
  // The services use the same partitioner, so each partition of the output keeps the order.
  const settings = ["-X", "enable.idempotence=true", "-X", "partitioner=murmur2"];
  const kcat = promisify(execFile)("kcat", ["-P", "-b", cluster.address(), "-t", `${name}-in`, "-K:", ...settings]);
  kcat.child.stdin!.end(Array.from({ length: end - first }, (_, i) => `${first + i}:${first + i}\n`).join(""));
  await kcat;
}

/** Lets a new share group read from the start. */
export async function configureShareGroup(
  cluster: Cluster,
  group: string,
  settings: Record<string, string>,
): Promise<void> {
  const all = { "share.auto.offset.reset": "earliest", ...settings };
  const configs = Object.entries(all).map(([name, value]) => ({ name, value }));
  const resources = [{ resourceType: GROUP_RESOURCE, resourceName: group, configs }];
  const [result] = (await ask(cluster.address(), requests.IncrementalAlterConfigs(1), { resources })).responses;
  if (result!.errorCode) throw new Error(result!.errorMessage!);
}

/** Returns `count` for each topic in which a share group has no lag. */
async function finishedBy(cluster: Cluster, groupId: string, count: number): Promise<Record<string, number>> {
  const { nodeId } = await ask(cluster.address(), requests.FindCoordinator(3), { key: groupId });
  if (nodeId < 0) return {};
  const request = { groups: [{ groupId, topics: null }] };
  const { groups } = await ask(cluster.address("plain", nodeId), requests.DescribeShareGroupOffsets(1), request);
  const finished = groups[0]!.topics.filter(({ partitions }) => partitions.every(({ lag }) => lag === 0n));
  return Object.fromEntries(finished.map(({ topicName }) => [topicName, count]));
}

/** Returns the sum of a group's offsets for each topic. Throws while its coordinator is down. */
async function committedBy(cluster: Cluster, groupId: string): Promise<Record<string, number>> {
  const { nodeId } = await ask(cluster.address(), requests.FindCoordinator(3), { key: groupId });
  if (nodeId < 0) return {};
  const { topics } = await ask(cluster.address("plain", nodeId), requests.OffsetFetch(7), { groupId, topics: null });
  return Object.fromEntries(
    topics.map(({ name, partitions }) => [name, partitions.reduce((sum, one) => sum + Number(one.committedOffset), 0)]),
  );
}

/**
 * Waits until a service has committed `count` records of its input, or until `signal` aborts.
 * The offsets must also have stopped moving, because Streams then still reads its repartition topic.
 */
export async function waitForCommits(
  cluster: Cluster,
  name: string,
  count: number,
  signal: AbortSignal,
  isShareGroup = false,
): Promise<void> {
  let before = "";
  while (!signal.aborted) {
    const offsets = await (isShareGroup ? finishedBy(cluster, name, count) : committedBy(cluster, name)).catch(
      () => undefined,
    );
    const now = JSON.stringify(offsets);
    if (offsets?.[`${name}-in`] === count && now === before) return;
    before = now;
    await sleep(POLL_MS);
  }
}
