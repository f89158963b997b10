// @ts-nocheck: the package is only installed where this runs.
// Writes three records with @platformatic/kafka, and reads them in a group: node platformatic.cjs ADDRESS
async function main() {
  const { Consumer, Producer, stringDeserializers, stringSerializers } = await import("@platformatic/kafka");
  const base = { clientId: "platformatic", bootstrapBrokers: [process.argv[2]] };
  const producer = new Producer({ ...base, serializers: stringSerializers, autocreateTopics: true });
  const messages = ["one", "two", "three"].map((value) => ({ topic: "platformatic", value }));
  await producer.send({ messages, acks: -1 });
  await producer.close();

  const consumer = new Consumer({ ...base, groupId: "platformatic", deserializers: stringDeserializers });
  for await (const { offset, value } of await consumer.consume({ topics: ["platformatic"], mode: "earliest" })) {
    console.log(`${offset} ${value}`);
    if (offset === 2n) break;
  }
  await consumer.close(true);
}
main();
