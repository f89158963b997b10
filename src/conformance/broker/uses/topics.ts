import type { CallResult, ImitatedClient } from "../imitation/imitated-client.ts";
import { isDescribed } from "../imitation/odd-values.ts";
import type { UseScene } from "./use-scene.ts";

const PARTITION_COUNT = 2;

/** Creates a topic with two partitions, waits until it is listed, and describes it. */
export async function createAndDescribe(client: ImitatedClient, { onCreated, begin }: UseScene): Promise<void> {
  const { name } = client;
  await client.persist(async () => {
    const topics = [{ name, numPartitions: PARTITION_COUNT, replicationFactor: 1 }];
    const { body, lacks, stops } = await client.call(await client.findController(), "CreateTopics", { topics });
    const topic = body.topics.find(client.isOwnTopic);
    if (!topic) client.stopOrGoOn(lacks("topics", "the topic"));
    onCreated();
    if (isDescribed(topic) && topic.configs === null && client.profile.stopsAt.includes("nullConfigs"))
      throw stops("configs", "has null `configs`, which the client can't handle");
  });
  await client.persist(async () => {
    const { body, lacks } = await client.askMetadata(null);
    if (!body.topics.some(client.isOwnTopic)) throw lacks("topics", "the new topic", "later");
  });
  begin("describe-topic");
  await client.persist(async () => {
    const { body, lacks } = await describeTopic(client);
    if (body.topics.find(client.isOwnTopic)?.partitions.length !== PARTITION_COUNT)
      throw lacks("partitions", "the topic's two partitions");
  });
}

/** Describes the client's topic as an admin client does. */
export async function describeTopic(client: ImitatedClient, ...expectedErrors: number[]): Promise<CallResult> {
  const { name } = client;
  const broker = await client.findController();
  if (client.shares("DescribeCluster")) await client.call(broker, "DescribeCluster", {});
  return client.shares("DescribeTopicPartitions")
    ? client.call(broker, "DescribeTopicPartitions", { topics: [{ name }] }, { expectedErrors })
    : client.askMetadata([name], { expectedErrors });
}
