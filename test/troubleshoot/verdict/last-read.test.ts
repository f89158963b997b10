// The verdict's last read, on the scripted cluster with its three brokers.
import { expect, onTestFinished, test } from "vitest";
import { ScriptedCluster, serveCluster } from "../../../src/conformance/cluster/index.ts";
import { errorCodes, requests } from "../../../src/core/messages/index.ts";
import { encodeBatch } from "../../../src/core/records/index.ts";
import { connect } from "../../../src/live/client/index.ts";
import { startTap } from "../../../src/troubleshoot/tap/index.ts";
import { resultOf } from "./scene.ts";

/** Two producers write to each partition in transactions that overlap. One commits, and the other aborts. */
async function runTransactions(commitsFirst: boolean) {
  const cluster = new ScriptedCluster({});
  cluster.createTopic("orders", [0n, 10n, 20n]);
  const server = await serveCluster(cluster, { onCall() {}, onError: (error) => expect.fail(error.message) });
  const tap = await startTap({ to: server.bootstrap, expect: ["count orders = 3"] });
  onTestFinished(() => tap.close().then(server.close));
  await using bootstrap = await connect({ to: tap.address });
  const { brokers } = await bootstrap.send(requests.Metadata(12), { topics: null, allowAutoTopicCreation: false });
  const nodes = await Promise.all(brokers.map(({ host, port }) => connect({ to: `${host}:${port}`, write: true })));
  const coordinator = nodes[2]!;
  const ends = [];
  for (const committed of [commitsFirst, !commitsFirst]) {
    const transactionalId = `commits-${committed}`;
    const { producerId, producerEpoch } = await coordinator.send(requests.InitProducerId(5), {
      transactionalId,
      transactionTimeoutMs: 60_000,
    });
    for (const [index, leader] of nodes.entries()) {
      const records = encodeBatch({
        baseTimestamp: -1,
        producerId,
        producerEpoch,
        baseSequence: 0,
        transactional: true,
        records: [{ value: Buffer.from(transactionalId + index) }],
      });
      await leader.send(requests.Produce(12), {
        transactionalId,
        acks: -1,
        topicData: [{ name: "orders", partitionData: [{ index, records }] }],
      });
    }
    ends.push({ transactionalId, producerId, producerEpoch, committed });
  }
  for (const end of ends) await coordinator.send(requests.EndTxn(5), end);
  return { cluster, tap };
}

test.each([true, false])(
  "a marker ends only its producer's transaction (the first commits: %s)",
  async (commitsFirst) => {
    const { tap } = await runTransactions(commitsFirst);
    expect(resultOf(await tap.finalReport())).toEqual({ verdict: "passed", sent: 6, stored: 3 });
  },
);

test("the read follows a leader that moves", async () => {
  const { cluster, tap } = await runTransactions(true);
  cluster.script.before("Fetch", 1, () => cluster.getPartition("orders-2").moveLeader(1));
  expect(await tap.finalReport()).toMatchObject({ verdict: "passed", basis: "log" });
});

test("one unreadable partition leaves an expectation unknown", async () => {
  const { cluster, tap } = await runTransactions(true);
  cluster.script.refuse("Fetch orders-1", "each", errorCodes.TOPIC_AUTHORIZATION_FAILED);
  expect((await tap.finalReport()).verdict).toBe("unknown");
});
