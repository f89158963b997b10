// @ts-nocheck: the package is only installed where this runs.
// Writes three records with kafkajs, and reads them in a group: node kafkajs.cjs ADDRESS
const { Kafka, logLevel } = require("kafkajs");

async function main() {
  const kafka = new Kafka({ clientId: "kafkajs", brokers: [process.argv[2]], logLevel: logLevel.ERROR });
  const producer = kafka.producer();
  await producer.connect();
  await producer.send({ topic: "kafkajs", messages: [{ key: "a", value: "one" }, { value: "two" }] });
  await producer.send({ topic: "kafkajs", compression: 1, messages: [{ value: "three" }] });
  await producer.disconnect();
  const consumer = kafka.consumer({ groupId: "kafkajs" });
  await consumer.connect();
  await consumer.subscribe({ topic: "kafkajs", fromBeginning: true });
  await new Promise((resolve) => {
    const eachMessage = async ({ message: { offset, value } }) => {
      console.log(`${offset} ${value}`);
      if (offset === "2") resolve();
    };
    consumer.run({ eachMessage });
  });
  await consumer.disconnect();
}
main();
