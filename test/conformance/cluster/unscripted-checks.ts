/** The cluster has no patterns or settings, a consumer group has one member, and nothing expires. `comparison/known-differences.ts` says why. */
export const DELIBERATE_FAILURES = [
  "clients-pattern/assignment",
  "clients-topic-tools/create",
  "transaction-timeout/aborted",
  "session-timeout/removed",
  "session-timeout-static/removed",
  "session-timeout-rebalance/others-rejoin",
  "sync-timeout/removed",
  "release-timeout/removed",
  "handover/second-waits",
].map((id) => `behaviour/${id}`);

/** Their series. */
export const UNSCRIPTED_CHECKS = DELIBERATE_FAILURES.map((id) => id.slice(0, id.lastIndexOf("/")));
