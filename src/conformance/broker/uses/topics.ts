import type { ImitatedClient } from "../imitation/imitated-client.ts";

const PARTITION_COUNT = 2;

/** Creates a topic with two partitions, waits until it is listed, and describes it. */
export async function createAndDescribe(client: ImitatedClient, onCreated: () => void): Promise<void> {
  const { name } = client;
  await client.persist(async () => {
    const topics = [{ name, numPartitions: PARTITION_COUNT, replicationFactor: 1 }];
    const { body, lacks, stops } = await client.call(await client.findController(), "CreateTopics", { topics });
    const topic = body.topics.find(client.isOwnTopic);
    if (!topic) client.stopOrGoOn(lacks("topics", "the topic"));
    onCreated();
    const isDescribed = topic && !topic.topicConfigErrorCode && topic.numPartitions !== -1;
    if (isDescribed && topic.configs === null && client.profile.stopsAt.includes("nullConfigs"))
      throw stops("configs", "has null `configs`, which the client can't handle");
  });
  await client.persist(async () => {
    const { body, lacks } = await client.askMetadata(null);
    if (!body.topics.some(client.isOwnTopic)) throw lacks("topics", "the new topic", "later");
  });
  await client.persist(async () => {
    const broker = await client.findController();
    if (client.shares("DescribeCluster")) await client.call(broker, "DescribeCluster", {});
    const { body, lacks } = client.shares("DescribeTopicPartitions")
      ? await client.call(broker, "DescribeTopicPartitions", { topics: [{ name }] })
      : await client.askMetadata([name]);
    if (body.topics.find(client.isOwnTopic)?.partitions.length !== PARTITION_COUNT)
      throw lacks("partitions", "the topic's two partitions");
  });
}
