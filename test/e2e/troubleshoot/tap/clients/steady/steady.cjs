// Produces at a steady rate with kafkajs. ../../verdict/programs.ts describes the arguments.
const { setTimeout: sleep } = require("node:timers/promises");
// @ts-expect-error: the tests install it.
const { CompressionTypes, Kafka, logLevel } = require("kafkajs");

/** @typedef {{ send(records: object): Promise<unknown> }} Sender */

const settings = Object.fromEntries(process.argv.slice(2).map((argument) => argument.split("=")));
const setting = (/** @type {string} */ name) => Number(settings[name] ?? 0);
const range = (/** @type {number} */ first, /** @type {number} */ end) =>
  Array.from({ length: end - first }, (_, i) => first + i);
const MAX_RETRY_MS = 1000;
const RECORDS_PER_SEND = 10;

const topic = settings["app.topic"];
const kafka = new Kafka({
  brokers: [process.env.KWIRE_BOOTSTRAP],
  logLevel: logLevel.NOTHING,
  requestTimeout: setting("request.timeout.ms"),
  retry: { retries: 30, maxRetryTime: MAX_RETRY_MS },
});
const producer = kafka.producer({
  idempotent: settings["enable.idempotence"] === "true",
  transactionalId: settings["transactional.id"],
  maxInFlightRequests: setting("max.in.flight.requests.per.connection"),
  // kafkajs has no delivery timeout, so the number of retries takes its place.
  retry: {
    retries: Math.min(setting("retries"), Math.floor(setting("delivery.timeout.ms") / MAX_RETRY_MS)),
    maxRetryTime: MAX_RETRY_MS,
  },
});
/** @type {number[]} */
const confirmed = [];

function send(/** @type {Sender} */ sender, /** @type {number[]} */ numbers) {
  return sender.send({
    topic,
    acks: settings.acks === "all" ? -1 : setting("acks"),
    compression: settings["compression.type"] === "gzip" ? CompressionTypes.GZIP : CompressionTypes.None,
    messages: numbers.map((number) => ({
      partition: number % setting("app.partitions"),
      key: setting("app.keys") ? `customer-${number % setting("app.keys")}` : null,
      value: String(number).padStart(100, "0"),
    })),
  });
}

/** Tries until the numbers are confirmed. */
async function deliver(
  /** @type {number[]} */ numbers,
  /** @type {number} */ tries,
  /** @type {() => Promise<unknown>} */ attempt,
) {
  for (let left = tries; left > 0; left--)
    try {
      await attempt();
      return void confirmed.push(...numbers);
    } catch (error) {
      console.error(String(error));
    }
}

/** kafkajs doesn't batch, so each `send` takes the records that are due. */
async function produce() {
  const tries = settings["app.resend"] ? setting("app.tries") : 1;
  const startMs = Date.now();
  const inFlight = new Set();
  for (let first = 0; first < setting("app.count");) {
    await sleep(setting("app.partitions") * setting("app.pause.ms"));
    const end = Math.min(setting("app.count"), Math.ceil((Date.now() - startMs) / setting("app.pause.ms")));
    const numbers = range(first, end);
    const delivery = deliver(numbers, tries, () => send(producer, numbers));
    inFlight.add(delivery);
    delivery.then(() => inFlight.delete(delivery));
    if (inFlight.size >= setting("max.in.flight.requests.per.connection")) await Promise.race(inFlight);
    first = end;
  }
  await Promise.all(inFlight);
}

async function transact(/** @type {number[]} */ numbers) {
  const transaction = await producer.transaction();
  try {
    for (let i = 0; i < numbers.length; i += RECORDS_PER_SEND)
      await Promise.all([
        send(transaction, numbers.slice(i, i + RECORDS_PER_SEND)),
        sleep(RECORDS_PER_SEND * setting("app.pause.ms")),
      ]);
    await transaction.commit();
  } catch (error) {
    await transaction.abort();
    throw error;
  }
}

async function produceInTransactions() {
  for (let first = 0; first < setting("app.count"); first += setting("app.transaction.size")) {
    const numbers = range(first, first + setting("app.transaction.size"));
    await deliver(numbers, setting("app.tries"), () => transact(numbers));
  }
}

async function consume() {
  const consumer = kafka.consumer({ groupId: settings["app.group"], heartbeatInterval: 1000, maxWaitTimeInMs: 500 });
  await consumer.connect();
  await consumer.subscribe({ topic, fromBeginning: true });
  await consumer.run({ autoCommitInterval: 1000, eachMessage: async () => {} });
}

if (settings["app.group"]) consume().catch(console.error);
producer
  .connect()
  .then(settings["transactional.id"] ? produceInTransactions : produce)
  .catch(console.error)
  .finally(() => process.stdout.write(`confirmed ${JSON.stringify(confirmed)}\n`, () => process.exit()));
