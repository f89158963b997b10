// Six sends at once, with kafkajs 1.15.0 and idempotence. All succeed, and the log has fewer.
// @ts-expect-error: the tests install it.
const { Kafka, logLevel } = require("kafkajs");

async function main() {
  const kafka = new Kafka({ brokers: [process.env.KWIRE_BOOTSTRAP], logLevel: logLevel.NOTHING });
  const topic = `case-${Date.now()}`;
  const admin = kafka.admin();
  await admin.createTopics({ topics: [{ topic, numPartitions: 1 }], waitForLeaders: false });
  await new Promise((resolve) => setTimeout(resolve, 2000));
  const producer = kafka.producer({ idempotent: true, maxInFlightRequests: 1 });
  await producer.connect();
  const sends = [1, 2, 3, 4, 5, 6].map((number) =>
    producer.send({ topic, acks: -1, messages: [{ value: `order ${number}` }] }),
  );
  const results = await Promise.all(sends);
  const offsets = new Set();
  for (const [{ baseOffset }] of results) offsets.add(baseOffset);
  console.log(`truth: ${results.length} confirmed, ${offsets.size} in the log`);
  await Promise.all([producer.disconnect(), admin.disconnect()]);
}

main();
