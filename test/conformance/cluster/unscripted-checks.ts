/**
 * The series that the scripted cluster fails, mostly after a long wait.
 * It has no patterns or settings, a consumer group has one member, and nothing expires. `comparison/known-differences.ts` says why.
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
].map((id) => `behaviour/${id}`);
