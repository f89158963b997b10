import { apiKeys, requests } from "../../../../src/core/messages/index.ts";
import { type ConnectionObserver, type ObservedTap, startObservedTap } from "../../../../src/troubleshoot/tap/index.ts";
import { type Cluster, numbersIn, until } from "../../kafka/cluster.ts";
import { CLIENT_NAMES, type ClientName, type Clients, RECORD_COUNT } from "./clients.ts";

/** The result of a producer whose records are all in the log, once and in order. */
export const INTACT = { failed: 0, lost: 0, duplicated: 0, reordered: false };

/** Faults that an idempotent producer must survive. Each has three hits. */
export const RETRIABLE = [
  "Produce error=NOT_LEADER_OR_FOLLOWER times=3",
  "Produce partition=1 error=NOT_ENOUGH_REPLICAS times=3",
  "Produce error=REQUEST_TIMED_OUT times=3",
  "Produce disconnect every=2 times=3",
  "Produce truncate skip=1 times=3",
];

function judge(count: number, acknowledged: number[], log: number[][]): typeof INTACT {
  const stored = new Set(log.flat());
  return {
    failed: count - acknowledged.length,
    lost: acknowledged.filter((number) => !stored.has(number)).length,
    duplicated: log.flat().length - stored.size,
    reordered: log.some((numbers) => [...new Set(numbers)].some((number, i, all) => number < all[i - 1]!)),
  };
}

/** Starts a tap that adds the number of each record that a client sends to `sent`. */
function countingTap(cluster: Cluster, sent: number[]): Promise<ObservedTap> {
  const frame: ConnectionObserver["frame"] = (piece) => {
    if (piece.kind !== "request" || piece.request.apiKey !== apiKeys.Produce) return;
    const { topicData } = requests.Produce(piece.request.apiVersion as 9).decodeFrame(piece.bytes).body;
    for (const { records } of topicData.flatMap((topic) => topic.partitionData)) sent.push(...numbersIn(records!));
  };
  const ignore = (): void => {};
  return startObservedTap(
    { to: cluster.address(), onWarning: ignore },
    { open: () => ({ frame, close: ignore }), refuse: ignore },
  );
}

/** Produces under a rule, and compares what the client reports with the broker's log. */
export async function produceUnder(
  cluster: Cluster,
  clients: Clients,
  name: ClientName,
  rule: string,
  idempotent = true,
) {
  const sent: number[] = [];
  const topic = await cluster.createTopic();
  await using tap = await countingTap(cluster, sent);
  const fault = tap.faults.add(rule);
  const acknowledged = await clients.run(name, { action: "produce", address: tap.address, topic, idempotent });
  const result = judge(RECORD_COUNT, acknowledged, await cluster.read(topic));
  return { result, topic, hits: fault.hits, retried: sent.length > new Set(sent).size };
}

/**
 * Lets all clients produce to node 2, and changes the cluster meanwhile. Counts the records that went around the tap.
 * @param change must leave node 3 as the leader
 */
export async function produceDuring(
  cluster: Cluster,
  clients: Clients,
  count: number,
  change: (topics: string[]) => Promise<unknown>,
) {
  await using taps = new AsyncDisposableStack();
  const runs = await Promise.all(
    CLIENT_NAMES.map(async (name) => {
      const sent: number[] = [];
      const topic = await cluster.createTopic([2, 3, 1]);
      const { address } = taps.use(await countingTap(cluster, sent));
      return { name, topic, sent, done: clients.run(name, { action: "produce", address, topic, count, pauseMs: 50 }) };
    }),
  );
  await until("the first records", async () => runs.every(({ sent }) => sent.length > 20));
  await change(runs.map(({ topic }) => topic));
  return await Promise.all(
    runs.map(async ({ name, topic, sent, done }) => {
      const before = sent.length;
      const result = judge(count, await done, await cluster.read(topic, 3));
      return { name, result, bypassed: count - new Set(sent).size, wentOn: sent.length > before };
    }),
  );
}
