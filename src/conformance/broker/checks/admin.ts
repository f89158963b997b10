import type { BrokerCheck, CheckSeries, ResponseTo } from "../model/check.ts";
import * as to from "./bodies.ts";
import { hasSetting, keepTopicId } from "./responses.ts";
import * as shared from "./shared-steps.ts";

/** The settings of a new topic are the cluster's defaults. */
const NAME_AND_SIZE = /^\w+(?:\.length|\[0\]\.(?:name|errorCode|numPartitions))$/;

function hasPartitions(count: number): (response: ResponseTo<"Metadata">) => boolean {
  return ({ topics }) => topics[0]?.partitions.filter(({ leaderId }) => leaderId >= 0).length === count;
}

// biome-ignore format: a table of checks
/** Topics and their settings. */
export const ADMIN: readonly CheckSeries<BrokerCheck>[] = [
  {
    id: "behaviour/topics", kind: "behaviour", page: "guides/build-a-broker/#topics",
    steps: [
      { name: "create", rule: "create-topic-once", api: "CreateTopics",
        body: (series) => to.createTopic(series.name, { numPartitions: 2 }), stopsSeries: true, only: NAME_AND_SIZE,
        text: "Kafka creates a topic with two partitions." },
      { name: "metadata", rule: "describe-partitions", api: "Metadata", body: to.describeTopic, versions: [4],
        keep: keepTopicId, until: hasPartitions(2),
        text: "Kafka lists both partitions of the new topic, each with a leader." },
      { name: "describe-partitions", rule: "describe-partitions", api: "DescribeTopicPartitions",
        body: ({ name }) => ({ topics: [{ name }] }), only: /(?<!topicId)$/,
        text: "Kafka lists both partitions of the new topic, each with a leader." },
      { name: "create-again", rule: "create-topic-once", api: "CreateTopics",
        body: (series) => to.createTopic(series.name),
        text: "Kafka refuses to create a topic that exists." },
      { name: "fewer-partitions", rule: "partitions-only-grow", api: "CreatePartitions",
        body: (series) => to.growTo(series.name, 1),
        text: "Kafka refuses to lower the number of partitions." },
      { name: "more-partitions", rule: "partitions-only-grow", api: "CreatePartitions",
        body: (series) => to.growTo(series.name, 3),
        text: "Kafka raises the number of partitions." },
      { ...shared.deleteTopic, only: NAME_AND_SIZE },
      { ...shared.awaitDeletion, name: "metadata-after-delete", until: hasPartitions(0) },
    ],
  },
  {
    id: "behaviour/topic-id", kind: "behaviour", topic: "needed", page: "guides/messages/#uuids",
    steps: [
      { name: "metadata", rule: "metadata-by-id", api: "Metadata", body: to.describeTopicById, versions: [12],
        only: NAME_AND_SIZE,
        text: "Kafka finds a topic by its ID, and returns its name." },
      { name: "unknown", rule: "metadata-by-id", api: "Metadata",
        body: (series) => to.describeTopicById(to.missingOf(series)), versions: [12],
        text: "Kafka returns an error for an unknown topic ID." },
    ],
  },
  {
    id: "behaviour/admin-errors", kind: "behaviour", page: "guides/errors-and-retries/",
    steps: [
      { name: "metadata-creates-no-topic", rule: "no-auto-creation", api: "Metadata",
        body: (series) => to.metadataOf([series.missing]), versions: [4],
        text: "If allowAutoTopicCreation is false, Kafka returns an error for a topic that doesn't exist." },
      { name: "invalid-name", rule: "topic-name", api: "CreateTopics",
        body: (series) => to.createTopic(series.named("a b")),
        text: "Kafka rejects a topic name with a space." },
      { name: "no-partitions", rule: "topic-size", api: "CreateTopics",
        body: (series) => to.createTopic(series.named("a"), { numPartitions: 0 }),
        text: "Kafka rejects a topic with 0 partitions." },
      { name: "too-many-replicas", rule: "topic-size", api: "CreateTopics",
        body: (series) => to.createTopic(series.named("b"), { replicationFactor: 30_000 }),
        text: "Kafka rejects a topic with more replicas than brokers." },
      { name: "unknown-setting", rule: "valid-settings", api: "CreateTopics",
        body: (series) => to.createTopic(series.named("c"), { configs: [{ name: "unknown", value: "1" }] }),
        text: "Kafka rejects a topic with an unknown setting." },
      { name: "validate-only", rule: "validate-only", api: "CreateTopics", versions: [1],
        body: (series) => to.createTopic(series.named("d"), {}, { validateOnly: true }), only: NAME_AND_SIZE,
        text: "With validateOnly, Kafka returns no error for a valid topic." },
      { name: "validate-only-creates-nothing", rule: "validate-only", api: "Metadata",
        body: (series) => to.metadataOf([series.named("d")]), versions: [4],
        text: "A topic that was only validated doesn't exist." },
      { name: "grow-unknown-topic", rule: "unknown-topic", api: "CreatePartitions",
        body: (series) => to.growTo(series.named("e"), 2),
        text: "Kafka refuses to add partitions to a topic that doesn't exist." },
      { name: "delete-unknown-topic", rule: "unknown-topic", api: "DeleteTopics",
        body: (series) => to.deleteTopics([series.named("f")]),
        text: "Kafka refuses to delete a topic that doesn't exist." },
      { name: "settings-of-unknown-topic", rule: "unknown-topic", api: "DescribeConfigs",
        body: (series) => to.retention({ ...series, name: series.named("g") }),
        text: "Kafka returns an error for the settings of a topic that doesn't exist." },
      { name: "delete-unknown-group", rule: "delete-empty-group", api: "DeleteGroups",
        body: (series) => ({ groupsNames: [series.name] }),
        text: "Kafka refuses to delete a group that doesn't exist." },
    ],
  },
  {
    id: "behaviour/settings", kind: "behaviour", topic: "needed", page: "guides/errors-and-retries/",
    steps: [
      shared.setRetention,
      { name: "describe", rule: "change-named-settings", api: "DescribeConfigs", body: to.retention,
        until: hasSetting("86400001"),
        text: "Kafka returns the new value of a setting." },
      { name: "invalid-value", rule: "valid-settings", api: "IncrementalAlterConfigs",
        body: (series) => to.retention(series, "soon"),
        text: "Kafka rejects a retention.ms that isn't a number." },
    ],
  },
];
