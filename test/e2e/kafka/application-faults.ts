// Faults of other brokers that have broken real applications, as changes to Kafka's responses.
import type { Body } from "../../../src/conformance/broker/model/check.ts";
import { type ApiName, apiKeys } from "../../../src/core/messages/index.ts";

interface ApplicationFault {
  name: string;
  api: ApiName;
  edit(response: Body): void;
  row: string;
  /** The libraries whose cells it fails. The other cells of the row pass. */
  libraries: string;
  /** Matches each cell's reason, and the title of their entry. */
  blame: RegExp;
}

const [DYNAMIC_TOPIC_CONFIG, DEFAULT_CONFIG] = [1, 5];
const ALL = "java librdkafka kafkajs franz-go";
const lastAborts = new Map<string, Body[]>();

const listInner = (entries: Body[], key: string): Body[] => entries.flatMap((entry) => entry[key] ?? []);

export const APPLICATION_FAULTS: readonly ApplicationFault[] = [
  {
    name: "negative-source",
    api: "CreateTopics",
    edit({ topics }) {
      for (const topic of topics)
        topic.configs &&= topic.configs
          .filter(({ configSource }: Body) => configSource === DYNAMIC_TOPIC_CONFIG)
          .map((config: Body) => ({ ...config, configSource: -1 }));
    },
    row: "topic-settings",
    libraries: "java",
    blame: /^CreateTopics v7 returns a negative `configSource`/,
  },
  {
    name: "null-eligible",
    api: "DescribeTopicPartitions",
    edit({ topics }) {
      for (const partition of listInner(topics, "partitions")) partition.eligibleLeaderReplicas = null;
    },
    row: "topics",
    libraries: "java",
    blame: /^DescribeTopicPartitions v0 returns a null `eligibleLeaderReplicas`/,
  },
  {
    name: "old-aborts",
    api: "Fetch",
    edit({ responses }) {
      for (const { topic, topicId, partitions } of responses)
        for (const partition of partitions) {
          const key = `${topic ?? topicId} ${partition.partitionIndex}`;
          if (partition.abortedTransactions?.length) lastAborts.set(key, partition.abortedTransactions);
          else partition.abortedTransactions &&= lastAborts.get(key) ?? [];
        }
    },
    row: "read-process-write",
    libraries: ALL,
    blame: /^Fetch v\d+ makes a `read_committed` reader from offset \d+ drop the committed record/,
  },
  {
    name: "default-not-stored",
    api: "DescribeConfigs",
    edit({ results }) {
      for (const config of listInner(results, "configs"))
        if (config.name === "retention.ms" && config.value === "604800000") config.configSource = DEFAULT_CONFIG;
    },
    row: "topic-settings",
    libraries: ALL,
    blame: /^DescribeConfigs v\d lacks the `configSource` 1 /,
  },
  {
    name: "unsettable-setting",
    api: "DescribeConfigs",
    edit({ results }) {
      const added = { name: "vendor.policy", value: "none", configSource: DEFAULT_CONFIG, synonyms: [] };
      for (const { configs } of results) if (configs.length > 0) configs.push({ ...configs[0], ...added });
    },
    row: "topic-settings",
    libraries: "kafkajs",
    blame: /^AlterConfigs v1 returns INVALID_CONFIG/,
  },
  {
    name: "late-time-finds-end",
    api: "ListOffsets",
    edit({ topics }) {
      for (const partition of listInner(topics, "partitions"))
        if (!partition.errorCode && partition.offset === -1n) partition.offset = 3n;
    },
    row: "group-offsets",
    libraries: "java",
    blame: /^ListOffsets v\d+ returns offset 3 instead of -1 for a time after the last record/,
  },
  {
    name: "list-offsets-v4",
    api: "ApiVersions",
    edit(response) {
      for (const offer of response.apiKeys) if (offer.apiKey === apiKeys.ListOffsets) offer.maxVersion = 4;
    },
    row: "group-offsets",
    libraries: "java librdkafka franz-go",
    blame: /^ListOffsets ends at v4, but a client needs v7 /,
  },
];
