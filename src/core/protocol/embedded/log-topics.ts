/** The format of a topic's records, and the jar with their schemas. */
export interface LogTopic {
  kind: "coordinator-key" | "metadata";
  artifact: string;
}

/** Kafka's own topics whose records have schemas. */
export const LOG_TOPICS: Readonly<Record<string, LogTopic>> = {
  __consumer_offsets: { kind: "coordinator-key", artifact: "kafka-group-coordinator" },
  __transaction_state: { kind: "coordinator-key", artifact: "kafka-transaction-coordinator" },
  __share_group_state: { kind: "coordinator-key", artifact: "kafka-share-coordinator" },
  __cluster_metadata: { kind: "metadata", artifact: "kafka-metadata" },
  __remote_log_metadata: { kind: "metadata", artifact: "kafka-storage" },
};

/** Returns the format of a topic; undefined if it isn't one of Kafka's own. */
export function logTopic(name: string): LogTopic | undefined {
  return Object.hasOwn(LOG_TOPICS, name) ? LOG_TOPICS[name] : undefined;
}
