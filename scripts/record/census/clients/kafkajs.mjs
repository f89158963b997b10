// Does with kafkajs what its adapter doesn't. ../applications.ts describes the arguments.
import { setTimeout as sleep } from "node:timers/promises";
// @ts-expect-error: the script installs it.
import kafkajs from "kafkajs";

const [address, name] = process.argv.slice(2);
const kafka = new kafkajs.Kafka({ brokers: [address] });
const topics = [`${name}-a`, `${name}-b`];
const partitions = [0, 1].map((partition) => ({ partition, offset: "1" }));

const producer = kafka.producer();
await producer.connect();
for (const acks of [0, 1, -1]) await producer.send({ topic: topics[0], acks, messages: [{ value: "value" }] });

const consumer = kafka.consumer({ groupId: name });
await consumer.subscribe({ topics });
await consumer.run({ eachMessage: async () => {} });
await sleep(2000);
await consumer.disconnect();

const transactional = kafka.producer({ transactionalId: name, idempotent: true });
await transactional.connect();
const transaction = await transactional.transaction();
await transaction.sendOffsets({ consumerGroupId: name, topics: topics.map((topic) => ({ topic, partitions })) });
await transaction.commit();

const admin = kafka.admin();
const newTopics = [`${name}-c`, `${name}-d`];
const resources = topics.map((topic) => ({ type: kafkajs.ConfigResourceTypes.TOPIC, name: topic }));
const configEntries = [{ name: "retention.ms", value: "86400000" }];
await admin.connect();
await admin.createTopics({ topics: newTopics.map((topic) => ({ topic })), waitForLeaders: false });
await admin.createPartitions({ topicPartitions: newTopics.map((topic) => ({ topic, count: 2 })) });
await admin.listTopics();
await admin.describeCluster();
await admin.describeConfigs({ resources });
await admin.alterConfigs({ resources: resources.map((resource) => ({ ...resource, configEntries })) });
await admin.fetchTopicOffsetsByTimestamp(topics[0], 1);
await admin.listGroups();
await admin.describeGroups([name]);
await admin.fetchOffsets({ groupId: name });
await admin.deleteGroups([name]);
await admin.deleteTopicRecords({ topic: topics[0], partitions });
await admin.deleteTopics({ topics: newTopics });
process.exit();
