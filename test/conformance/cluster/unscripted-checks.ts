/**
 * The series that the scripted cluster fails, mostly after a long wait.
 * It has no patterns, settings or APIs for tools, a consumer group has one member, and nothing expires. `comparison/known-differences.ts` says why.
 */
export const UNSCRIPTED_CHECKS = [
  "clients-pattern",
  "clients-topic-tools",
  "transaction-timeout",
  "session-timeout",
  "session-timeout-static",
  "session-timeout-rebalance",
  "sync-timeout",
  "release-timeout",
  "handover",
  "common-apis",
].map((id) => `behaviour/${id}`);

/** It lacks the APIs of three rows. And its rebalance waits 2 s, which is less than the time between two heartbeats. */
export const UNSCRIPTED_USES = ["topic-settings", "group-offsets", "read-process-write", "rebalance-commit"].map(
  (name) => `uses/*/${name}`,
);
