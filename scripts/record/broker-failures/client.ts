// What clients ask node 1 for.
import { requests } from "../../../src/core/messages/index.ts";
import { encodeBatch, type NewBatch, type NewRecord } from "../../../src/public/records.ts";
import { until } from "../../../test/e2e/kafka/cluster.ts";
import { ask } from "../../../test/troubleshoot/tap/sockets.ts";
import { PORTS } from "./settings.ts";

/** The address of the plaintext listener. */
export const ADDRESS = `127.0.0.1:${PORTS.plain}`;
/** The topic that all failures use. */
export const TOPIC = "orders";

/** Creates the topic with one partition. Its first replica is the leader. */
export async function createTopic(brokerIds: number[] = [1], settings: Record<string, string> = {}): Promise<void> {
  const configs = Object.entries(settings).map(([name, value]) => ({ name, value }));
  const assignments = [{ partitionIndex: 0, brokerIds }];
  const topics = [{ name: TOPIC, numPartitions: -1, replicationFactor: -1, assignments, configs }];
  await ask(ADDRESS, requests.CreateTopics(7), { topics });
  if (brokerIds[0] === 1) await until("the first write", async () => (await produce()) === 0);
}

/** Returns a record whose value has this size. */
export function recordOf(valueBytes: number): NewRecord {
  return { key: null, value: new Uint8Array(valueBytes), timestamp: BigInt(Date.now()) };
}

/** Writes a batch, by default with one small record, and returns the error code. */
export async function produce(batch: Partial<NewBatch> = {}, acks = -1): Promise<number> {
  const records = encodeBatch({ records: [recordOf(100)], ...batch });
  const topicData = [{ name: TOPIC, partitionData: [{ index: 0, records }] }];
  const { responses } = await ask(ADDRESS, requests.Produce(9), { acks, timeoutMs: 30_000, topicData });
  return responses[0]!.partitionResponses[0]!.errorCode;
}

/** Asks for a coordinator until there is one. `keyType` is 0 for groups and 1 for transactions. */
export async function findCoordinator(key: string, keyType: number): Promise<void> {
  const find = () => ask(ADDRESS, requests.FindCoordinator(3), { key, keyType });
  await until(`the coordinator of ${key}`, async () => (await find()).errorCode === 0);
}

/** Repeats a request until its response has no error. A new coordinator first has to load its partition. */
export function untilAccepted<Response extends { errorCode: number }>(
  send: () => Promise<Response>,
): Promise<Response> {
  return until("a response without an error", async () => {
    const response = await send();
    return response.errorCode === 0 && response;
  });
}
