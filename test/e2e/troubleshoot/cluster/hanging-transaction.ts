import { requests } from "../../../../src/core/messages/index.ts";
import { encodeBatch } from "../../../../src/core/records/index.ts";
import { ask } from "../../../troubleshoot/tap/sockets.ts";
import { type Cluster, until } from "../../kafka/cluster.ts";

const HOUR_MS = 3_600_000;

/**
 * Writes a transactional record to partition 0 that no coordinator knows of, as a late Produce request does.
 * Its time is two hours ago, which is longer than any transaction may take.
 * @source KIP-664
 */
export function hangTransaction(cluster: Cluster, topic: string): Promise<void> {
  return beginTransaction(cluster, topic, "hanging-writer", 11);
}

/**
 * Writes the first record of a transaction to partition 0.
 * @param version that of Produce. From v12 on, the broker adds the partition to the transaction.
 */
export async function beginTransaction(
  cluster: Cluster,
  topic: string,
  transactionalId: string,
  version: 11 | 12,
): Promise<void> {
  const { producerId, producerEpoch } = await until("a producer ID", async () => {
    const { nodeId, errorCode } = await ask(cluster.address(), requests.FindCoordinator(3), {
      key: transactionalId,
      keyType: 1,
    });
    if (errorCode !== 0) return false;
    const request = { transactionalId, transactionTimeoutMs: 60_000 };
    const response = await ask(cluster.address("plain", nodeId), requests.InitProducerId(4), request);
    return response.errorCode === 0 && response;
  });
  const records = encodeBatch({
    producerId,
    producerEpoch,
    baseSequence: 0,
    transactional: true,
    records: [{ key: null, value: Buffer.from("{}"), timestamp: BigInt(Date.now() - 2 * HOUR_MS) }],
  });
  const { topics } = await ask(cluster.address(), requests.Metadata(12), { topics: [{ name: topic }] });
  const { responses } = await ask(
    cluster.address("plain", topics[0]!.partitions[0]!.leaderId),
    requests.Produce(version),
    {
      transactionalId,
      acks: -1,
      timeoutMs: 30_000,
      topicData: [{ name: topic, partitionData: [{ index: 0, records }] }],
    },
  );
  const { errorCode } = responses[0]!.partitionResponses[0]!;
  if (errorCode !== 0) throw new Error(`the broker refused the record with error ${errorCode}`);
}
