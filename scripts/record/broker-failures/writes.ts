import { requests } from "../../../src/core/messages/index.ts";
import { ask } from "../../../test/troubleshoot/tap/sockets.ts";
import { startBroker } from "./broker.ts";
import { ADDRESS, createTopic, findCoordinator, produce, recordOf, TOPIC, untilAccepted } from "./client.ts";
import type { BrokerFailure } from "./failure.ts";

function byProducer(id: string, proof: RegExp, act: () => Promise<unknown>): BrokerFailure {
  return {
    id,
    proof,
    async cause() {
      const broker = await startBroker({ "transaction.abort.timed.out.transaction.cleanup.interval.ms": 1000 });
      await createTopic();
      await act();
      return broker;
    },
  };
}

function initProducerId(transactionalId: string | null): Promise<{ producerId: bigint; producerEpoch: number }> {
  return untilAccepted(() => ask(ADDRESS, requests.InitProducerId(1), { transactionalId, transactionTimeoutMs: 2000 }));
}

/** What a broker logs about the writes of producers. */
export const WRITE_FAILURES: readonly BrokerFailure[] = [
  byProducer("record-too-large", /RecordTooLargeException/, async () => {
    const records = [recordOf(2_000_000)];
    // The broker only logs this error if it can't respond with it. With acks=0, it closes the connection.
    await produce({ records }, 0).catch(() => {});
  }),
  byProducer("out-of-order-sequence", /OutOfOrderSequenceException/, async () => {
    const { producerId } = await initProducerId(null);
    for (const baseSequence of [0, 5]) await produce({ producerId, producerEpoch: 0, baseSequence });
  }),
  byProducer("old-producer-epoch", /InvalidProducerEpochException/, async () => {
    const { producerId } = await initProducerId(null);
    for (const producerEpoch of [1, 0]) await produce({ producerId, producerEpoch, baseSequence: 0 });
  }),
  byProducer("transaction-timed-out", /due to timeout/, async () => {
    await findCoordinator("billing-1", 1);
    const { producerId, producerEpoch } = await initProducerId("billing-1");
    await ask(ADDRESS, requests.AddPartitionsToTxn(3), {
      v3AndBelowTransactionalId: "billing-1",
      v3AndBelowProducerId: producerId,
      v3AndBelowProducerEpoch: producerEpoch,
      v3AndBelowTopics: [{ name: TOPIC, partitions: [0] }],
    });
  }),
];
