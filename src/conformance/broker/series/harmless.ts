import { memberOf } from "../checks/bodies.ts";
import type { Body, CheckStep, Rows, SeriesState } from "../model/check.ts";

/** A way to differ from Kafka that stops no client. Each one needs a source. */
export interface HarmlessDifference {
  /** What the broker does, and why that is fine. */
  reason: string;
  appliesTo(step: CheckStep): boolean;
  /** Returns the rows that show it. */
  listRows(rows: Rows): string[];
  /** Returns a second request, if a real fault looks the same. Its response is judged instead. */
  confirmWith?(series: SeriesState, step: CheckStep): Body;
}

/** The first version of JoinGroup with an instance ID. Only the joins of static members ask for it. */
const FIRST_STATIC_JOIN = 5;

const HARMLESS_DIFFERENCES: readonly HarmlessDifference[] = [
  // Java's `AbstractCoordinator` only compares these if they aren't null, so it does reject an empty string.
  // franz-go and sarama don't use them. They came in v5, and librdkafka and kafkajs stop at v3.
  {
    reason: "SyncGroup returns null for the protocol's type or name. Kafka fills in both, but clients accept null",
    appliesTo: ({ api }) => api === "SyncGroup",
    listRows: (rows) => ["protocolType", "protocolName"].filter((row) => rows[row] === "null"),
  },
  // The recordings have two entries from Kafka 3.9, which lacks the newest versions, and one from 4.4.
  {
    reason: "ListOffsets rejects a repeated partition in two entries, like Kafka 3.9. Kafka 4.4 returns one",
    appliesTo: ({ rule }) => rule === "reject-repeated-partition",
    listRows: (rows) => (hasTwoEqualEntries(rows, "topics[0].partitions") ? ["topics[0].partitions.length"] : []),
  },
  // Java's `AbstractCoordinator` joins again after both errors. A member that wrongly stays also gets this one,
  // but not for its own generation: the group has no other member, so only its removal ends that generation.
  {
    reason:
      "Heartbeat checks the generation before the member ID, unlike Kafka. The member was removed, and clients join again after either error",
    appliesTo: ({ api, name }) => api === "Heartbeat" && name === "removed",
    listRows: (rows) => (rows.errorCode === "ILLEGAL_GENERATION (22)" ? ["errorCode"] : []),
    confirmWith: memberOf,
  },
  // Java's `AbstractCoordinator` and librdkafka's `rd_kafka_cgrp_handle_JoinGroup` join again with the new ID, static or not.
  {
    reason: "JoinGroup returns MEMBER_ID_REQUIRED to a static member, unlike Kafka. Clients join again with that ID",
    appliesTo: ({ api, name, versions }) =>
      api === "JoinGroup" && name === "join" && versions?.[0] === FIRST_STATIC_JOIN,
    listRows: (rows) => (rows.errorCode === "MEMBER_ID_REQUIRED (79)" ? ["errorCode"] : []),
    confirmWith: (series, step) => step.body(series),
  },
  // Java's `TransactionManager.EndTxnHandler` has one branch for both, and Kafka sends this one before v2.
  {
    reason: "EndTxn returns INVALID_PRODUCER_EPOCH instead of PRODUCER_FENCED. Java treats both alike",
    appliesTo: ({ api, name }) => api === "EndTxn" && name === "old-commit",
    listRows: (rows) => (rows.errorCode === "INVALID_PRODUCER_EPOCH (47)" ? ["errorCode"] : []),
  },
  // Java's `ConsumerCoordinator.OffsetCommitResponseHandler` has one branch for both.
  {
    reason: "OffsetCommit checks the generation before the member ID, unlike Kafka. Java treats both errors alike",
    appliesTo: ({ api, name }) => api === "OffsetCommit" && name === "commit-after-leave",
    listRows: (rows) => Object.keys(rows).filter((row) => rows[row] === "ILLEGAL_GENERATION (22)"),
  },
];

/** Returns the harmless difference that explains one of the rows that differ from Kafka's. */
export function findHarmlessDifference(
  step: CheckStep,
  rows: Rows,
  differingRows: readonly string[],
): HarmlessDifference | undefined {
  return HARMLESS_DIFFERENCES.find(
    ({ appliesTo, listRows }) => appliesTo(step) && listRows(rows).some((row) => differingRows.includes(row)),
  );
}

function hasTwoEqualEntries(rows: Rows, list: string): boolean {
  const isEqual = (field: string): boolean => rows[`${list}[0].${field}`] === rows[`${list}[1].${field}`];
  return rows[`${list}.length`] === "2" && isEqual("partitionIndex") && isEqual("errorCode");
}
