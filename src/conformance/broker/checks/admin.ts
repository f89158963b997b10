import { type Body, type Scenario, type ScenarioState, step } from "../scenario.ts";
import * as to from "./bodies.ts";

const vital = true;
const versions = [4] as const;

const hasPartitions =
  (count: number) =>
  ({ topics }: Body): boolean =>
    topics[0]?.partitions.filter(({ leaderId }: Body) => leaderId >= 0).length === count;
const grow = (name: string, count: number): Body => ({
  topics: [{ name, count, assignments: null }],
  timeoutMs: to.timeoutMs,
});
const byId = ({ topicId }: ScenarioState): Body => ({
  topics: [{ topicId, name: null }],
  allowAutoTopicCreation: false,
});
/** The settings of a new topic are the cluster's defaults. */
const only = /^\w+(?:\.length|\[0\]\.(?:name|errorCode|numPartitions))$/;
const keep = ({ topics }: Body): Partial<ScenarioState> => (topics[0]?.topicId ? { topicId: topics[0].topicId } : {});

/** Topics and their settings. */
export const ADMIN: readonly Scenario[] = [
  {
    id: "behaviour/topics",
    steps: [
      step("create", "CreateTopics", (s) => to.createTopic(s.name, { numPartitions: 2 }), { vital, only }),
      step("metadata", "Metadata", (s) => to.metadataOf(s.name), { versions, keep, until: hasPartitions(2) }),
      step("describe-partitions", "DescribeTopicPartitions", ({ name }) => ({ topics: [{ name }] }), {
        only: /(?<!topicId)$/,
      }),
      step("create-again", "CreateTopics", (s) => to.createTopic(s.name)),
      step("fewer-partitions", "CreatePartitions", (s) => grow(s.name, 1)),
      step("more-partitions", "CreatePartitions", (s) => grow(s.name, 3)),
      step("delete", "DeleteTopics", (s) => to.deleteTopic(s.name), { vital, only }),
      step("metadata-after-delete", "Metadata", (s) => to.metadataOf(s.name), { versions, until: hasPartitions(0) }),
    ],
  },
  {
    id: "behaviour/topic-id",
    topic: "needed",
    steps: [
      step("metadata", "Metadata", byId, { versions: [12], only }),
      step("unknown", "Metadata", (s) => byId(to.missingOf(s)), { versions: [12] }),
    ],
  },
  {
    id: "behaviour/admin-errors",
    steps: [
      step("metadata-creates-no-topic", "Metadata", (s) => to.metadataOf(s.missing), { versions }),
      step("invalid-name", "CreateTopics", (s) => to.createTopic(s.named("a b"))),
      step("no-partitions", "CreateTopics", (s) => to.createTopic(s.named("a"), { numPartitions: 0 })),
      step("too-many-replicas", "CreateTopics", (s) => to.createTopic(s.named("b"), { replicationFactor: 30_000 })),
      step("unknown-setting", "CreateTopics", (s) =>
        to.createTopic(s.named("c"), { configs: [{ name: "unknown", value: "1" }] }),
      ),
      step("validate-only", "CreateTopics", (s) => to.createTopic(s.named("d"), {}, { validateOnly: true }), {
        versions: [1],
        only,
      }),
      step("validate-only-creates-nothing", "Metadata", (s) => to.metadataOf(s.named("d")), { versions }),
      step("grow-unknown-topic", "CreatePartitions", (s) => grow(s.named("e"), 2)),
      step("delete-unknown-topic", "DeleteTopics", (s) => to.deleteTopic(s.named("f"))),
      step("settings-of-unknown-topic", "DescribeConfigs", (s) => to.retention({ ...s, name: s.named("g") })),
      step("delete-unknown-group", "DeleteGroups", (s) => ({ groupsNames: [s.name] })),
    ],
  },
  {
    id: "behaviour/settings",
    topic: "needed",
    steps: [
      step("set", "IncrementalAlterConfigs", (s) => to.retention(s, "86400001"), { vital }),
      step("describe", "DescribeConfigs", (s) => to.retention(s), {
        until: ({ results }) => results[0]?.configs[0]?.value === "86400001",
      }),
      step("invalid-value", "IncrementalAlterConfigs", (s) => to.retention(s, "soon")),
    ],
  },
];
