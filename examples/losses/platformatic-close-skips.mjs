// @platformatic/kafka 2.20.0: a stream that closes skips the records that it has fetched but not delivered.
// The commit settings are the defaults.
//
// This creates a topic and a group, so use a test broker that creates topics automatically:
//   npm install @platformatic/kafka@2.20.0
//   node platformatic-close-skips.mjs localhost:9092
//
// A consumer closes its stream at the first of ten records, and takes each record that still comes.
// The next consumer should start after the last of those. Expect "Reproduced", and the exit code 1.
import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { Consumer, Producer } from "@platformatic/kafka";

const connection = {
  bootstrapBrokers: [process.argv[2]],
  clientId: "close-skips",
  autocreateTopics: true,
};
const topic = `close-skips-${randomUUID()}`;

async function write(count) {
  const producer = new Producer(connection);
  const message = { topic, partition: 0, value: Buffer.from("value") };
  await producer.send({ acks: -1, messages: Array(count).fill(message) });
  await producer.close();
}

async function takeRecordsAndClose() {
  const consumer = new Consumer({ ...connection, groupId: topic });
  const stream = await consumer.consume({
    topics: [topic],
    mode: "committed",
    fallbackMode: "earliest",
  });
  const offsets = [];
  let closing;
  for await (const { offset } of stream) {
    offsets.push(offset);
    closing ??= stream.close();
    await sleep(100); // The application works on the record.
  }
  await closing;
  await consumer.close();
  return offsets;
}

await write(10);
const last = (await takeRecordsAndClose()).at(-1);
await write(1); // The next consumer gets a record, even if it starts too late.
const [next] = await takeRecordsAndClose();
if (next === undefined || next <= last)
  throw new Error(`expected a record after offset ${last}, got ${next}`);
if (next > last + 1n) {
  console.error(
    `Reproduced: one consumer ended at offset ${last}, and the next one started at ${next}.`,
  );
  process.exitCode = 1;
} else console.log("Not reproduced: the second consumer started at the next record.");
