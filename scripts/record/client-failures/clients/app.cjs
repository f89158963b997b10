// @ts-nocheck: the package is only installed where this runs.
// Does a job (../job.ts) with kafkajs: node app.cjs JOB
const { readFileSync } = require("node:fs");
const { setTimeout: sleep } = require("node:timers/promises");
const { Kafka, Partitioners } = require("kafkajs");

const job = JSON.parse(process.argv[2]);
const { topic } = job;
const idempotent = job.mistake === "idempotence-without-acks";

const kafka = new Kafka({
  brokers: [job.bootstrap],
  connectionTimeout: job.requestTimeoutMs,
  requestTimeout: job.requestTimeoutMs,
  retry: { retries: 2 },
  ssl: job.caFile ? { ca: readFileSync(job.caFile) } : job.tls,
  sasl: job.sasl,
});

async function produce() {
  const isTransactional = job.action === "transact";
  const producer = kafka.producer({
    createPartitioner: Partitioners.DefaultPartitioner,
    idempotent,
    transactionalId: isTransactional ? job.transactionalId : undefined,
    transactionTimeout: job.transactionTimeoutMs,
  });
  await producer.connect();
  if (job.action === "produce-after-close") await producer.disconnect();
  const sender = isTransactional ? await producer.transaction() : producer;
  const key = job.nullKey ? null : "key";
  const value = job.wrongType ? { total: 12 } : "x".repeat(job.valueBytes);
  await sender.send({ topic, acks: idempotent ? 1 : -1, messages: [{ key, value, partition: job.partition }] });
  if (isTransactional) await sender.commit();
}

async function consume() {
  const consumer = kafka.consumer({
    groupId: job.group,
    sessionTimeout: job.sessionTimeoutMs,
    rebalanceTimeout: job.maxPollIntervalMs,
    heartbeatInterval: 1000,
    maxWaitTimeInMs: 500,
    retry: { retries: 2 },
  });
  await consumer.connect();
  await consumer.subscribe({ topic, fromBeginning: true });
  await consumer.run({
    async eachMessage({ message }) {
      if (job.parseJson) JSON.parse(message.value);
      await sleep(job.handlerMs);
    },
  });
  await sleep(job.patienceMs);
}

async function createTopic() {
  const admin = kafka.admin();
  await admin.connect();
  await admin.createTopics({ topics: [{ topic, numPartitions: 1, replicationFactor: job.replicationFactor }] });
}

const action = { consume, "create-topic": createTopic }[job.action] ?? produce;
action()
  .catch(console.error)
  .finally(() => process.exit());
