// Creates a topic, lists it and describes it: BOOTSTRAP TOPIC.
import { createRequire } from "node:module";
import { setTimeout as sleep } from "node:timers/promises";

const { Kafka } = createRequire(import.meta.url)("kafkajs");
const [bootstrap, topic] = process.argv.slice(2);
const admin = new Kafka({ brokers: [bootstrap], logLevel: 0 }).admin();
await admin.connect();
// The library's own wait throws if a busy broker doesn't know the topic yet.
await admin.createTopics({ topics: [{ topic, numPartitions: 2, replicationFactor: 1 }], waitForLeaders: false });
while (!(await admin.listTopics()).includes(topic)) await sleep(200);
const { topics } = await admin.fetchTopicMetadata({ topics: [topic] });
console.log(
  JSON.stringify({
    event: "done",
    partitionCount: topics.find((/** @type {{ name: string }} */ { name }) => name === topic).partitions.length,
  }),
);
await admin.disconnect();
