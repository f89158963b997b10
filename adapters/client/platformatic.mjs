// kwire's adapter for @platformatic/kafka. Save it as adapter.mjs, then:
//
//   npm install @platformatic/kafka@2.20.0
//   kwire test client -- node adapter.mjs
import { createRequire } from "node:module";
import { json } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { Consumer, FetchIsolationLevels, Producer } from "@platformatic/kafka";

const FEATURES = `produce consume gzip snappy lz4 zstd null-headers repeated-headers sasl-plain idempotence
  transactions read-committed binary headers classic-groups consumer-groups bootstrap-list short-timeouts
  slow-processing commit cooperative-assignor static-membership rack latest`.split(/\s+/);
const describe = (error) => (error.errors?.length ? `${error} ${describe(error.errors.at(-1))}` : String(error));
const job = await json(process.stdin);
if (job.action === "consume") FEATURES.push("close"); // The producer has no flush.
if (job.groupProtocol === "consumer") FEATURES.push("new-partitions"); // A classic member doesn't look for them.
const print = (event, fields) => console.log(JSON.stringify({ event, ...fields }));
const printError = (error) => print("error", { message: describe(error) });
const fromHex = (hex) => (hex === null ? null : Buffer.from(hex, "hex"));
const toHex = (bytes) => bytes?.toString("hex") ?? null;
const sasl = job.sasl ? { mechanism: "PLAIN", ...job.sasl } : undefined;
const connection = { bootstrapBrokers: job.bootstrap.split(","), clientId: "adapter", sasl };
if (job.requestTimeoutMs) connection.requestTimeout = connection.connectTimeout = job.requestTimeoutMs;

function printLibrary(options) {
  const { name, version } = createRequire(import.meta.resolve("@platformatic/kafka"))("../package.json");
  print("library", { name, version, settings: { ...options, bootstrapBrokers: undefined, sasl: undefined } });
}

async function send(sender, records) {
  const messages = records.map((record) => ({
    topic: record.topic,
    partition: record.partition ?? undefined,
    timestamp: BigInt(record.timestamp),
    key: fromHex(record.key),
    value: fromHex(record.value),
    headers: new Map(record.headers.map(({ key, value }) => [Buffer.from(key), fromHex(value)])),
  }));
  // The library gives the first offset of each partition.
  const { offsets } = await sender.send({ acks: -1, messages });
  for (const { id, topic, partition } of records) {
    const batch = offsets.find((batch) => batch.topic === topic && batch.partition === partition);
    print("confirmed", { id, offset: batch?.offset >= 0 ? String(batch.offset++) : null });
  }
}

async function produce() {
  const { idempotent, compression, transactionalId } = job;
  const options = { ...connection, idempotent, compression, ...(transactionalId && { transactionalId }) };
  printLibrary({ ...options, acks: -1 });
  const producer = new Producer(options).on("error", printError);
  for (const [round, { pauseMs, end, records }] of job.rounds.entries()) {
    await sleep(pauseMs);
    let transaction;
    let committed = false;
    try {
      if (job.transactionalId) transaction = await producer.beginTransaction();
      await send(transaction ?? producer, records);
      if (end === "commit") committed = await transaction.commit().then(() => true, printError);
    } catch (error) {
      for (const { id } of records) print("failed", { id, message: describe(error) });
    }
    if (!committed) await transaction?.abort().catch(printError);
    if (job.transactionalId) print("transaction", { round, committed: committed === true });
  }
}

function createConsumer(streamOptions) {
  const options = { ...connection, groupId: job.group, groupProtocol: job.groupProtocol };
  if (job.groupProtocol === "classic") options.heartbeatInterval = 500;
  if (job.groupProtocol === "classic" && job.requestTimeoutMs) options.sessionTimeout = options.rebalanceTimeout = 6000;
  if (job.requestTimeoutMs) options.maxWaitTime = 500;
  if (job.metadataMaxAgeMs) options.metadataMaxAge = job.metadataMaxAgeMs;
  if (job.assignor) options.protocols = [{ name: job.assignor, version: 3 }];
  if (job.instanceId) options.groupInstanceId = job.instanceId;
  if (job.rack) options.clientRack = job.rack;
  printLibrary({ ...options, ...streamOptions });
  return new Consumer(options).on("error", printError);
}

async function consume() {
  const commitsManually = job.needs.includes("commit");
  const streamOptions = {
    topics: job.topics,
    mode: "committed",
    fallbackMode: job.offsetReset ?? "earliest",
    isolationLevel: FetchIsolationLevels.READ_COMMITTED,
    autocommit: commitsManually ? false : 500,
  };
  const consumer = createConsumer(streamOptions);
  const stream = await consumer.consume(streamOptions);
  let printed = 0;
  let closing;
  for await (const { topic, partition, offset, timestamp, key, value, headerEntries, commit } of stream) {
    const headers = headerEntries.map(([key, value]) => ({ key: String(key), value: toHex(value) }));
    const content = { key: toHex(key), value: toHex(value), headers };
    print("record", { topic, partition, offset: String(offset), timestamp: Number(timestamp), ...content });
    if (job.processingMs) await sleep(job.processingMs);
    if (commitsManually) {
      await commit().then(() => print("committed", { topic, partition, offset: String(offset + 1n) }), printError);
    }
    // The loop goes on until the stream's buffer is empty.
    if (++printed === job.closeAfter) closing = stream.close().catch(printError);
  }
  if (!closing) return;
  await closing;
  await consumer.close().catch(printError);
  print("closed");
}

const feature = job.needs.find((need) => !FEATURES.includes(need));
if (feature) print("absent", { feature });
else await { produce, consume }[job.action]().catch(printError);
process.stdout.write("", () => process.exit());
