import type { Body, BrokerCheck, CheckSeries, SeriesState } from "../check.ts";
import * as to from "./bodies.ts";
import { askId, join, listGroup, sync } from "./groups.ts";
import { initIdempotence, numbered } from "./producers.ts";
import { writeTwoRecords } from "./shared-steps.ts";

const vital = true;
/** A double would round it. */
const LARGE_OFFSET = 2n ** 53n + 1n;

const addMissingPartition = (request: Body): Body => to.forPartitions(request, [to.NO_PARTITION, 0]);
const commitLarge = (s: SeriesState) => to.commit(s, 0, { committedOffset: LARGE_OFFSET, committedMetadata: "é" });

// biome-ignore format: a table of checks
/** The common requests in every version. Other series only send the highest or the lowest. */
export const VERSIONS: readonly CheckSeries<BrokerCheck>[] = [
  {
    id: "behaviour/read-versions", suite: 2, topic: "needed", page: "guides/build-a-broker/#read",
    steps: [
      writeTwoRecords,
      { name: "describe-cluster", rule: "listener-address", api: "DescribeCluster", body: () => ({}),
        eachVersion: [0, 2],
        text: "DescribeCluster has the same addresses as Metadata." },
      { name: "metadata", rule: "describe-partitions", api: "Metadata", body: (s) => to.metadataOf(s.name),
        eachVersion: [0, 13],
        text: "Kafka lists the topic's partition with its leader." },
      { name: "fetch", rule: "whole-batches", api: "Fetch", body: (s) => to.fetchFrom(s, 1), eachVersion: [4, 18],
        text: "An offset inside a batch returns that batch." },
      { name: "no-records", rule: "records-not-null", api: "Fetch",
        body: (s) => addMissingPartition(to.fetchFrom(s, 2)), eachVersion: [4, 18],
        text: "At the end of the log and for an unknown partition, Kafka returns empty records, not null." },
      { name: "list-offsets", rule: "offset-at-time", api: "ListOffsets",
        body: (s) => addMissingPartition(to.listOffsets(s, s.time + 5)), eachVersion: [1, 11],
        text: "Kafka finds a record by its time, although another partition doesn't exist." },
    ],
  },
  {
    id: "behaviour/write-versions", suite: 2, topic: "needed", page: "guides/build-a-broker/#read",
    steps: [
      writeTwoRecords,
      initIdempotence,
      // A repeated batch keeps its offset, whichever versions the broker has.
      { name: "same-batch", rule: "store-once", api: "Produce", body: (s) => numbered(s, 0), eachVersion: [3, 13],
        text: "A batch gets the same offset in each version that repeats it." },
      { name: "unknown-topic", rule: "unknown-partition", api: "Produce", body: (s) => numbered(to.missingOf(s), 0),
        eachVersion: [3, 13],
        text: "Kafka returns UNKNOWN_TOPIC_OR_PARTITION for an unknown name, and UNKNOWN_TOPIC_ID for an unknown ID." },
    ],
  },
  {
    id: "behaviour/offset-versions", suite: 2, topic: "needed", page: "guides/consumer-groups/#save",
    steps: [
      { name: "find-coordinator", rule: "one-coordinator", api: "FindCoordinator", body: to.findCoordinator,
        eachVersion: [0, 6],
        text: "Kafka names the coordinator of a group." },
      { name: "none-committed", rule: "no-commit", api: "OffsetFetch", body: to.fetchOffsets, eachVersion: [1, 10],
        text: "A partition without a commit has offset -1 and no error." },
      { name: "unknown-partition", rule: "unknown-partition", api: "OffsetCommit",
        body: (s) => addMissingPartition(to.commit(s, 7)), eachVersion: [2, 10],
        text: "Kafka rejects a commit for partition 9999, which doesn't exist." },
      { name: "unknown-topic", rule: "unknown-partition", api: "OffsetCommit",
        body: (s) => ({ ...to.commit(to.missingOf(s), 7), groupId: s.name }), eachVersion: [9, 10],
        text: "Kafka rejects a commit for an unknown topic name or ID." },
      { name: "commit", rule: "commit-without-member", api: "OffsetCommit", body: commitLarge, vital,
        text: "Kafka accepts a commit without a member, with generation -1." },
      { name: "large-offset", rule: "int64-exact", api: "OffsetFetch", body: to.fetchOffsets, eachVersion: [1, 10],
        text: "Kafka returns a committed offset above 2^53 exactly, with its metadata." },
    ],
  },
  {
    id: "behaviour/classic-group-versions", suite: 2, page: "guides/consumer-groups/#member",
    steps: [
      askId,
      join,
      // Until the leader has synced, the same join gets the same generation.
      { name: "join-again", rule: "new-generation", api: "JoinGroup", body: join.body, eachVersion: [0, 9],
        text: "If a member repeats its join before the leader has synced, it gets the same response." },
      sync,
      { name: "sync-again", rule: "pass-assignment", api: "SyncGroup", body: sync.body, eachVersion: [0, 5],
        text: "A member that syncs again gets the same assignment." },
      { name: "heartbeat", rule: "check-generation", api: "Heartbeat", body: to.memberOf, eachVersion: [0, 4],
        text: "Kafka accepts a heartbeat in the current generation." },
      { name: "describe", rule: "describe-groups", api: "DescribeGroups", body: (s) => ({ groups: [s.name] }),
        eachVersion: [0, 6],
        text: "Kafka describes the group as Stable, with its member and assignment." },
      { ...listGroup, eachVersion: [0, 5] },
      { name: "stranger-leaves", rule: "check-generation", api: "LeaveGroup",
        body: (s) => to.leaveGroup({ ...s, memberId: "stranger" }), eachVersion: [0, 5],
        text: "Kafka rejects an unknown member that leaves. From v3, the error is in the member's entry." },
    ],
  },
];
