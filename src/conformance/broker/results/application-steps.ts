import type { ApiName } from "../../../core/messages/index.ts";
import { listed } from "../../../core/text/index.ts";

/** A step of a use that real applications take too. */
export type ApplicationStep =
  | "describe-topic"
  | "describe-missing-topic"
  | "create-with-settings"
  | "create-again"
  | "describe-settings"
  | "change-setting"
  | "list-groups"
  | "describe-group"
  | "look-up-time"
  | "look-up-newest"
  | "reset-offsets"
  | "come-back"
  | "commit-in-transaction"
  | "read-committed"
  | "read-to-end"
  | "find-unused-id"
  | "commit-in-rebalance";

interface StepNeed {
  /** Follows "need to". */
  task: string;
  /** The main one comes first. A problem in another API, such as a lookup, doesn't count as the step's. */
  apis: readonly ApiName[];
  applications: readonly string[];
}

/** The library that the applications use. */
export const APPLICATION_LIBRARY = "java";

// biome-ignore format: a table
/** Each application fails on a Kafka that gets this step wrong. `bench/application-steps.ts` shows that. */
export const APPLICATION_STEPS: Readonly<Record<ApplicationStep, StepNeed>> = {
  "describe-topic": { task: "describe a topic", apis: ["DescribeTopicPartitions"],
    applications: ["Kafka Streams", "Flink", "kafka-topics"] },
  "describe-missing-topic": { task: "learn that a topic doesn't exist", apis: ["DescribeTopicPartitions", "Metadata"],
    applications: ["Kafka Streams"] },
  "create-with-settings": { task: "create topics with settings", apis: ["CreateTopics"],
    applications: ["Kafka Streams", "Kafka Connect", "kafka-topics"] },
  "create-again": { task: "learn that a topic already exists", apis: ["CreateTopics"], applications: ["Kafka Connect"] },
  "describe-settings": { task: "describe a topic's settings", apis: ["DescribeConfigs"],
    applications: ["Kafka Connect", "kafka-topics", "kafka-configs"] },
  "change-setting": { task: "change a setting", apis: ["IncrementalAlterConfigs", "DescribeConfigs"],
    applications: ["kafka-configs"] },
  "list-groups": { task: "list groups", apis: ["ListGroups"], applications: ["kafka-consumer-groups"] },
  "describe-group": { task: "describe a group", apis: ["DescribeGroups", "ConsumerGroupDescribe", "OffsetFetch"],
    applications: ["kafka-consumer-groups"] },
  "look-up-time": { task: "look up offsets by time", apis: ["ListOffsets"], applications: ["Flink", "kafka-get-offsets"] },
  "look-up-newest": { task: "look up the newest timestamp", apis: ["ListOffsets"], applications: ["kafka-get-offsets"] },
  "reset-offsets": { task: "reset a group's offsets", apis: ["OffsetCommit", "OffsetFetch"],
    applications: ["kafka-consumer-groups"] },
  "come-back": { task: "take over a transactional ID", apis: ["InitProducerId"], applications: ["Kafka Connect", "Flink"] },
  "commit-in-transaction": { task: "commit offsets in a transaction", apis: ["TxnOffsetCommit", "AddOffsetsToTxn", "EndTxn", "OffsetFetch"],
    applications: ["Kafka Streams"] },
  "read-committed": { task: "read exactly the committed records", apis: ["Fetch"], applications: ["Flink"] },
  "read-to-end": { task: "read a log to its end", apis: ["ListOffsets"], applications: ["Kafka Connect"] },
  "find-unused-id": { task: "recognize an unused transactional ID", apis: ["InitProducerId"], applications: ["Flink"] },
  "commit-in-rebalance": { task: "commit during a rebalance", apis: ["OffsetCommit", "OffsetFetch"],
    applications: ["Kafka Streams"] },
};

/** Returns the first step whose main API this is. A broker without the API can't take it. */
export function findStepWith(api: ApiName): ApplicationStep | undefined {
  return (Object.keys(APPLICATION_STEPS) as ApplicationStep[]).find((step) => APPLICATION_STEPS[step].apis[0] === api);
}

/** Says which applications need a step. */
export function describeNeed(step: ApplicationStep): string {
  const { task, applications } = APPLICATION_STEPS[step];
  return `${listed(applications)} ${applications.length > 1 ? "need" : "needs"} to ${task}.`;
}
