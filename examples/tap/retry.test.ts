// Tests that a producer survives a leader change.
// Run: npm install vitest kafkajs, then KAFKA=127.0.0.1:9092 npx vitest run
import { startTap } from "kafka-wire/live";
import { Kafka, logLevel } from "kafkajs";
import { expect, test } from "vitest";

test("an order is written once although the leader moves", {
  timeout: 60_000,
}, async () => {
  await using tap = await startTap({ to: process.env.KAFKA ?? "127.0.0.1:9092" });
  const topic = `orders-${crypto.randomUUID()}`;
  tap.startTest({
    faults: [`Produce topic=${topic} error=NOT_LEADER_OR_FOLLOWER times=2`],
    expect: [`count ${topic} = 1`],
  });

  const kafka = new Kafka({ brokers: [tap.address], logLevel: logLevel.NOTHING });
  const producer = kafka.producer({ idempotent: true });
  await producer.connect();
  await producer.send({ topic, messages: [{ value: "order 1" }] });
  await producer.disconnect();

  // The wait catches a record that comes late. Give a service more time.
  expect(await tap.finalReport({ idleMs: 1000 })).toMatchObject({
    verdict: "passed",
    basis: "log",
    reasons: [],
    faults: [{ hits: 2 }],
  });
  for (const exchange of tap.exchanges({ topic: [topic] }))
    if (exchange.is("Produce")) expect(exchange.decode().request?.acks).toBe(-1);
});
