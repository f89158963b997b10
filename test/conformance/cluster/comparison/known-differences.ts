interface KnownDifference {
  reason: string;
  /** The trials that show it. A test fails if they stop doing so. */
  ids?: RegExp;
}

/** Each difference between the scripted cluster and Kafka 4.4 with default settings. */
export const KNOWN_DIFFERENCES: readonly KnownDifference[] = [
  {
    ids: /^OffsetCommit\/(classic|consumer)\/v\d+ groupId=empty$/,
    reason: "Both refuse, but with different codes, because an earlier trial has created that group in Kafka.",
  },
  {
    reason:
      "An error only names the leader with the trait `namesLeaders`, so that other checks test the way through Metadata.",
  },
  { reason: "No session or transaction expires, and a rebalance waits 2 s, so that a slow machine changes no result." },
  { reason: "A fetch waits at most 500 ms, to keep checks short. It also waits with MinBytes 0, to slow a loop." },
  { reason: "The heartbeat interval is 500 ms, and assignments and markers are ready at once, to keep checks short." },
  {
    reason:
      "A group has one protocol at a time. ConsumerGroupHeartbeat gives each member all partitions, and ignores patterns and instance IDs, because no job needs more.",
  },
  {
    reason:
      "All groups share one coordinator, and all transactions another, so that a script can move them. The key type of share groups is refused.",
  },
  { reason: "A leader refuses a fetch with the ID of any follower, because the nodes share one log." },
  {
    reason:
      "A follower only serves a fetch that names a rack, so that other consumers must find a new leader, as after a reassignment. A leader always has `RackAwareReplicaSelector`.",
  },
  {
    reason: "Metadata only lists a stopped node as an offline replica if a check asks for that.",
  },
  {
    reason:
      "An older release has its own versions, but checks producers as 4.4 does. It lacks the versions that need message sets, segments or ZooKeeper.",
  },
  {
    reason:
      "With `transaction.version` 1, InitProducerId still accepts an epoch whose transaction it has aborted. Only level 2 was compared.",
  },
];

/** Whether the scripted cluster may differ from Kafka in a trial. */
export function isKnownDifference(id: string): boolean {
  return KNOWN_DIFFERENCES.some(({ ids }) => ids?.test(id));
}
