import { errorCodes } from "../../../core/messages/index.ts";
import { errorCodesIn } from "../observe.ts";
import { type Body, type CheckStep, type Scenario, type ScenarioState, step } from "../scenario.ts";
import * as to from "./bodies.ts";
import { hasNoError, writeTwoRecords } from "./shared-steps.ts";

const vital = true;
const DELETE = 1;
/** The source of a value that was set on the topic itself. */
const DYNAMIC_TOPIC_CONFIG = 1;

const select = (response: Body, s: ScenarioState): Body => ({
  ...response,
  topics: response.topics.filter(({ name }: Body) => name === s.name),
});
const nameTopic = ({ name }: ScenarioState, more: Body): Body => ({
  resources: [{ resourceType: to.TOPIC, resourceName: name, ...more }],
});
const listOverrides = ({ results }: Body): string[] =>
  (results[0]?.configs ?? [])
    .filter(({ configSource }: Body) => configSource === DYNAMIC_TOPIC_CONFIG)
    .map(({ name, value }: Body) => `${name}=${value}`)
    .sort();

function describeOverrides(name: string, count: number): CheckStep {
  return step(
    name,
    "DescribeConfigs",
    (s) => nameTopic(s, { configurationKeys: ["retention.ms", "retention.bytes"] }),
    {
      versions: [1],
      until: (response) => listOverrides(response).length === count,
      only: /errorCode$/,
      facts: (response) => ({ "(set on the topic)": listOverrides(response).join() }),
    },
  );
}

/** Lists of topics, and what is left after a topic has changed. */
export const TOPIC_CHANGES: readonly Scenario[] = [
  {
    id: "behaviour/topic-lists",
    suite: 2,
    topic: "needed",
    steps: [
      step("null", "Metadata", () => ({ topics: null }), { versions: [1], select }),
      step("empty", "Metadata", () => ({ topics: [] }), { versions: [1] }),
      step("invalid-name", "Metadata", (s) => to.metadataOf(s.named("a b")), { versions: [4] }),
      step("long-name", "CreateTopics", (s) => to.createTopic(s.named("a".repeat(249 - s.name.length))), {
        only: /errorCode$/,
      }),
      step("unknown-topic", "DescribeTopicPartitions", (s) => ({ topics: [{ name: s.missing }] })),
    ],
  },
  {
    id: "behaviour/other-settings",
    suite: 2,
    topic: "needed",
    settings: { "retention.bytes": "1000000001" },
    steps: [
      step("set", "IncrementalAlterConfigs", (s) => to.retention(s, "86400001"), { vital }),
      describeOverrides("others-stay", 2),
      step(
        "delete",
        "IncrementalAlterConfigs",
        (s) => nameTopic(s, { configs: [{ name: "retention.bytes", configOperation: DELETE, value: null }] }),
        { vital },
      ),
      describeOverrides("deleted", 1),
    ],
  },
  {
    id: "behaviour/log-start",
    suite: 2,
    topic: "needed",
    steps: [
      writeTwoRecords,
      step(
        "delete-all",
        "DeleteRecords",
        (s) => ({ topics: [{ name: s.name, partitions: [{ offset: -1 }] }], timeoutMs: to.timeoutMs }),
        { vital },
      ),
      { ...writeTwoRecords, name: "in-produce" },
      step("in-fetch", "Fetch", (s) => to.fetchFrom(s, 2)),
      step("in-lookup", "ListOffsets", (s) => to.listOffsets(s, s.time)),
    ],
  },
  {
    id: "behaviour/deleted-topic",
    suite: 2,
    topic: "needed",
    steps: [
      // The clean-up learns the topic's name from topicNames, which this version doesn't send.
      step(
        "by-id",
        "DeleteTopics",
        (s) => ({ ...to.deleteTopic(s.name), topics: [{ name: null, topicId: s.topicId }] }),
        { vital, versions: [6] },
      ),
      step("metadata", "Metadata", (s) => to.metadataOf(s.name), {
        versions: [4],
        until: (response) => !hasNoError(response),
      }),
      step("fetch", "Fetch", (s) => to.fetchFrom(s, 0), {
        versions: [13],
        until: (response) => errorCodesIn(response).includes(errorCodes.UNKNOWN_TOPIC_ID),
      }),
    ],
  },
];
