import type { BrokerCheck, CheckSeries, RequestTo, ResponseTo, SeriesState } from "../check.ts";
import * as to from "./bodies.ts";

const vital = true;
const versions = [4] as const;

const hasPartitions =
  (count: number) =>
  ({ topics }: ResponseTo<"Metadata">): boolean =>
    topics[0]?.partitions.filter(({ leaderId }) => leaderId >= 0).length === count;
const grow = (name: string, count: number): RequestTo<"CreatePartitions"> => ({
  topics: [{ name, count, assignments: null }],
  timeoutMs: to.timeoutMs,
});
const byId = ({ topicId }: SeriesState): RequestTo<"Metadata"> => ({
  topics: [{ topicId, name: null }],
  allowAutoTopicCreation: false,
});
/** The settings of a new topic are the cluster's defaults. */
const only = /^\w+(?:\.length|\[0\]\.(?:name|errorCode|numPartitions))$/;
const keep = ({ topics }: ResponseTo<"Metadata">): Partial<SeriesState> =>
  topics[0]?.topicId ? { topicId: topics[0].topicId } : {};

// biome-ignore format: a table of checks
/** Topics and their settings. */
export const ADMIN: readonly CheckSeries<BrokerCheck>[] = [
  {
    id: "behaviour/topics", page: "guides/build-a-broker/#topics",
    steps: [
      { name: "create", rule: "create-topic-once", api: "CreateTopics",
        body: (s) => to.createTopic(s.name, { numPartitions: 2 }), vital, only,
        text: "Kafka creates a topic with two partitions." },
      { name: "metadata", rule: "describe-partitions", api: "Metadata", body: (s) => to.metadataOf(s.name), versions,
        keep, until: hasPartitions(2),
        text: "Kafka lists both partitions of the new topic, each with a leader." },
      { name: "describe-partitions", rule: "describe-partitions", api: "DescribeTopicPartitions",
        body: ({ name }) => ({ topics: [{ name }] }), only: /(?<!topicId)$/,
        text: "Kafka lists both partitions of the new topic, each with a leader." },
      { name: "create-again", rule: "create-topic-once", api: "CreateTopics", body: (s) => to.createTopic(s.name),
        text: "Kafka refuses to create a topic that exists." },
      { name: "fewer-partitions", rule: "partitions-only-grow", api: "CreatePartitions", body: (s) => grow(s.name, 1),
        text: "Kafka refuses to lower the number of partitions." },
      { name: "more-partitions", rule: "partitions-only-grow", api: "CreatePartitions", body: (s) => grow(s.name, 3),
        text: "Kafka raises the number of partitions." },
      { name: "delete", rule: "delete-topic", api: "DeleteTopics", body: (s) => to.deleteTopic(s.name), vital, only,
        text: "Kafka deletes a topic." },
      { name: "metadata-after-delete", rule: "delete-topic", api: "Metadata", body: (s) => to.metadataOf(s.name),
        versions, until: hasPartitions(0),
        text: "Kafka returns an error for a deleted topic." },
    ],
  },
  {
    id: "behaviour/topic-id", topic: "needed", page: "guides/messages/#uuids",
    steps: [
      { name: "metadata", rule: "metadata-by-id", api: "Metadata", body: byId, versions: [12], only,
        text: "Kafka finds a topic by its ID, and returns its name." },
      { name: "unknown", rule: "metadata-by-id", api: "Metadata", body: (s) => byId(to.missingOf(s)), versions: [12],
        text: "Kafka returns an error for an unknown topic ID." },
    ],
  },
  {
    id: "behaviour/admin-errors", page: "guides/errors-and-retries/",
    steps: [
      { name: "metadata-creates-no-topic", rule: "no-auto-creation", api: "Metadata",
        body: (s) => to.metadataOf(s.missing), versions,
        text: "If allowAutoTopicCreation is false, Kafka returns an error for a topic that doesn't exist." },
      { name: "invalid-name", rule: "topic-name", api: "CreateTopics", body: (s) => to.createTopic(s.named("a b")),
        text: "Kafka rejects a topic name with a space." },
      { name: "no-partitions", rule: "topic-size", api: "CreateTopics",
        body: (s) => to.createTopic(s.named("a"), { numPartitions: 0 }),
        text: "Kafka rejects a topic with 0 partitions." },
      { name: "too-many-replicas", rule: "topic-size", api: "CreateTopics",
        body: (s) => to.createTopic(s.named("b"), { replicationFactor: 30_000 }),
        text: "Kafka rejects a topic with more replicas than brokers." },
      { name: "unknown-setting", rule: "valid-settings", api: "CreateTopics",
        body: (s) => to.createTopic(s.named("c"), { configs: [{ name: "unknown", value: "1" }] }),
        text: "Kafka rejects a topic with an unknown setting." },
      { name: "validate-only", rule: "validate-only", api: "CreateTopics",
        body: (s) => to.createTopic(s.named("d"), {}, { validateOnly: true }), versions: [1], only,
        text: "With validateOnly, Kafka returns no error for a valid topic." },
      { name: "validate-only-creates-nothing", rule: "validate-only", api: "Metadata",
        body: (s) => to.metadataOf(s.named("d")), versions,
        text: "A topic that was only validated doesn't exist." },
      { name: "grow-unknown-topic", rule: "unknown-topic", api: "CreatePartitions", body: (s) => grow(s.named("e"), 2),
        text: "Kafka refuses to add partitions to a topic that doesn't exist." },
      { name: "delete-unknown-topic", rule: "unknown-topic", api: "DeleteTopics",
        body: (s) => to.deleteTopic(s.named("f")),
        text: "Kafka refuses to delete a topic that doesn't exist." },
      { name: "settings-of-unknown-topic", rule: "unknown-topic", api: "DescribeConfigs",
        body: (s) => to.retention({ ...s, name: s.named("g") }),
        text: "Kafka returns an error for the settings of a topic that doesn't exist." },
      { name: "delete-unknown-group", rule: "delete-empty-group", api: "DeleteGroups",
        body: (s) => ({ groupsNames: [s.name] }),
        text: "Kafka refuses to delete a group that doesn't exist." },
    ],
  },
  {
    id: "behaviour/settings", topic: "needed", page: "guides/errors-and-retries/",
    steps: [
      { name: "set", rule: "change-named-settings", api: "IncrementalAlterConfigs",
        body: (s) => to.retention(s, "86400001"), vital,
        text: "Kafka changes a topic's retention.ms." },
      { name: "describe", rule: "change-named-settings", api: "DescribeConfigs", body: to.retention,
        until: ({ results }) => results[0]?.configs[0]?.value === "86400001",
        text: "Kafka returns the new value of a setting." },
      { name: "invalid-value", rule: "valid-settings", api: "IncrementalAlterConfigs",
        body: (s) => to.retention(s, "soon"),
        text: "Kafka rejects a retention.ms that isn't a number." },
    ],
  },
];
