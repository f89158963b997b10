// kwire's adapter for kafkajs. Save it as adapter.mjs, then:
//
//   npm install kafkajs@2.2.4
//   kwire conformance --client -- node adapter.mjs
import { json } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import kafkajs from "kafkajs";

const FEATURES = `produce consume gzip repeated-headers sasl-plain idempotence transactions read-committed
  message-sets binary headers classic-groups`.split(/\s+/);
const job = await json(process.stdin);
const print = (event, fields) => console.log(JSON.stringify({ event, ...fields }));
const printError = (error) => print("error", { message: String(error) });
const fromHex = (hex) => (hex === null ? null : Buffer.from(hex, "hex"));
const toHex = (bytes) => bytes?.toString("hex") ?? null;
const sasl = job.sasl ? { mechanism: "plain", ...job.sasl } : undefined;
// The default level would log to standard output.
const kafka = new kafkajs.Kafka({ brokers: [job.bootstrap], sasl, logLevel: kafkajs.logLevel.WARN });

function toMessage({ partition, timestamp, key, value, headers: pairs }) {
  const headers = Object.create(null);
  for (const header of pairs) headers[header.key] = [...(headers[header.key] ?? []), fromHex(header.value)];
  return { partition, timestamp: String(timestamp), key: fromHex(key), value: fromHex(value), headers };
}

async function send(sender, records) {
  const topicMessages = records.map((record) => ({ topic: record.topic, messages: [toMessage(record)] }));
  const compression = kafkajs.CompressionTypes[job.compression === "gzip" ? "GZIP" : "None"];
  const results = await sender.sendBatch({ acks: -1, compression, topicMessages });
  // The library gives the first offset of each partition.
  const batches = results.map((result) => ({ ...result, offset: BigInt(result.baseOffset) }));
  for (const { id, topic, partition } of records) {
    const batch = batches.find((batch) => batch.topicName === topic && batch.partition === partition);
    print("confirmed", { id, offset: batch?.offset >= 0 ? String(batch.offset++) : null });
  }
}

async function produce() {
  const { idempotent, transactionalId } = job;
  // The library's manual asks for one request in flight with transactions.
  const producer = kafka.producer({ idempotent, ...(transactionalId && { transactionalId, maxInFlightRequests: 1 }) });
  await producer.connect();
  for (const [round, { pauseMs, end, records }] of job.rounds.entries()) {
    await sleep(pauseMs);
    let transaction;
    let committed = false;
    try {
      if (job.transactionalId) transaction = await producer.transaction();
      await send(transaction ?? producer, records);
      if (end === "commit") committed = await transaction.commit().then(() => true, printError);
    } catch (error) {
      for (const { id } of records) print("failed", { id, message: String(error) });
    }
    if (!committed) await transaction?.abort().catch(printError);
    if (job.transactionalId) print("transaction", { round, committed: committed === true });
  }
}

async function printRecord({ topic, partition, message }) {
  const { offset, timestamp, key, value } = message;
  const headers = Object.entries(message.headers ?? {}).flatMap(([key, values]) =>
    [values].flat().map((value) => ({ key, value: toHex(value) })),
  );
  const content = { key: toHex(key), value: toHex(value), headers };
  print("record", { topic, partition, offset, timestamp: Number(timestamp ?? -1), ...content });
}

async function consume() {
  // The library sends heartbeats between fetches, and commits after each batch.
  const consumer = kafka.consumer({ groupId: job.group, heartbeatInterval: 500, maxWaitTimeInMs: 500 });
  await consumer.connect();
  await consumer.subscribe({ topics: job.topics, fromBeginning: true });
  await new Promise((_, stop) => {
    consumer.on(consumer.events.CRASH, ({ payload: { restart, error } }) => (restart ? printError : stop)(error));
    consumer.run({ eachMessage: printRecord }).catch(stop);
  });
}

const feature = job.needs.find((need) => !FEATURES.includes(need));
if (feature) print("absent", { feature });
else await { produce, consume }[job.action]().catch(printError);
process.stdout.write("", () => process.exit());
