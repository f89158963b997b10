// Runs jobs with kafkajs. ../clients.ts describes the lines.
const { createInterface } = require("node:readline");
const { setTimeout: sleep } = require("node:timers/promises");
// @ts-expect-error: the tests install it.
const { Kafka, logLevel } = require("kafkajs");

createInterface({ input: process.stdin })
  .on("close", () => process.exit())
  .on("line", async (line) => {
    const [action, address, topic, count, pauseMs, idempotent] = line.split("\t");
    const kafka = new Kafka({ brokers: [address], logLevel: logLevel.NOTHING, requestTimeout: 10_000 });
    const client =
      action === "consume"
        ? kafka.consumer({ groupId: topic, maxBytesPerPartition: 1500, maxWaitTimeInMs: 500 })
        : kafka.producer({ idempotent: idempotent === "true" });
    /** @type {number[]} */
    const done = [];
    await client.connect();
    if (action === "consume") {
      await client.subscribe({ topic, fromBeginning: true });
      await client.run({
        eachMessage: (/** @type {{ message: { value: Buffer } }} */ { message }) => done.push(Number(message.value)),
      });
      while (done.length < Number(count)) await sleep(50);
    } else
      for (let first = 0; first < Number(count); first += 20) {
        const numbers = Array.from({ length: 20 }, (_, i) => first + i);
        const messages = numbers.map((i) => ({ partition: i % 2, value: String(i).padStart(100, "0") }));
        await client.send({ topic, messages }).then(
          () => done.push(...numbers),
          () => {},
        );
        await sleep(20 * Number(pauseMs));
      }
    await client.disconnect();
    console.log(topic, done.join(" "));
  });
