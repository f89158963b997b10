// biome-ignore-all format: a table of checks
import type { BrokerCheck } from "../model/check.ts";
import * as to from "./bodies.ts";
import { IN_BACKGROUND } from "./connections.ts";
import {
  describeMemberId, hasAnyError, hasAssignment, hasEmptyAssignment, hasMarker, keepEpoch, keepGeneration,
  keepMember, keepPartition, keepProducer, keepSecondMember, selectOwn,
} from "./responses.ts";

/** Writes the offsets 0 and 1. */
export const writeTwoRecords: BrokerCheck<"Produce"> =
  { name: "produce", rule: "assign-offsets", page: "guides/build-a-broker/#store", api: "Produce",
    body: (series) => to.produceValues(series, ["a", "b"]), stopsSeries: true,
    text: "Kafka gives a batch the next offsets of its partition." };
/** Learns the leader and the replicas of partition 0. */
export const findLeader: BrokerCheck<"Metadata"> =
  { name: "find-leader", rule: "describe-partitions", page: "guides/build-a-broker/#store", api: "Metadata",
    body: to.describeTopic, stopsSeries: true, versions: [4], keep: keepPartition,
    text: "Kafka lists the topic's partition with its leader." };
/** Adds partition 1 on the leader of partition 0. */
export const growTopic: BrokerCheck<"CreatePartitions"> =
  { name: "add", rule: "partitions-only-grow", api: "CreatePartitions", body: (series) => to.growOnLeader(series, 1),
    growsTo: 2, stopsSeries: true,
    text: "Kafka adds partitions on the brokers that the request names." };
/** Waits until Metadata no longer has the topic. */
export const awaitDeletion: BrokerCheck<"Metadata"> =
  { name: "metadata", rule: "delete-topic", api: "Metadata", body: to.describeTopic, versions: [4], until: hasAnyError,
    text: "Kafka returns an error for a deleted topic." };
/** Deletes the series' topic. */
export const deleteTopic: BrokerCheck<"DeleteTopics"> =
  { name: "delete", rule: "delete-topic", api: "DeleteTopics", body: (series) => to.deleteTopics([series.name]),
    stopsSeries: true,
    text: "Kafka deletes a topic." };
/** Sets the topic's `retention.ms`. */
export const setRetention: BrokerCheck<"IncrementalAlterConfigs"> =
  { name: "set", rule: "change-named-settings", api: "IncrementalAlterConfigs",
    body: (series) => to.retention(series, "86400001"), stopsSeries: true,
    text: "Kafka changes a topic's retention.ms." };
/** Commits offset 7. */
export const commitWithoutMember: BrokerCheck<"OffsetCommit"> =
  { name: "commit", rule: "commit-without-member", api: "OffsetCommit", body: (series) => to.commit(series, 7),
    stopsSeries: true,
    text: "Kafka accepts a commit without a member, with generation -1." };

/** Gets a member ID for a classic group. */
export const askId: BrokerCheck<"JoinGroup"> =
  { name: "member-id-required", rule: "member-id-required", api: "JoinGroup", body: to.joinGroup, versions: [4],
    keep: keepMember, facts: describeMemberId,
    text: "A join without a member ID returns MEMBER_ID_REQUIRED and a new ID." };
/** Joins that group. */
export const join: BrokerCheck<"JoinGroup"> =
  { name: "join", rule: "new-generation", api: "JoinGroup", body: to.joinGroup, stopsSeries: true, keep: keepGeneration,
    text: "The first member becomes the leader, and gets the list of members." };
/** Assigns a partition to the leader itself. */
export const sync: BrokerCheck<"SyncGroup"> =
  { name: "sync", rule: "pass-assignment", api: "SyncGroup", body: (series) => to.syncGroup(series, [series.memberId]),
    stopsSeries: true,
    text: "A member gets the assignment that the leader sent for it." };
/** One member joins a classic group, and gets its assignment. */
export const FORM_GROUP: readonly BrokerCheck[] = [askId, join, sync];
/** Looks for the series' group among all groups. */
export const listGroup: BrokerCheck<"ListGroups"> =
  { name: "list", rule: "describe-groups", api: "ListGroups", body: () => ({}), only: selectOwn("groups", "groupId"),
    text: "Kafka lists a group that has a member." };
/** Gets an ID for a second member. */
export const askSecondId: BrokerCheck<"JoinGroup"> =
  { name: "second-member-id", rule: "member-id-required", api: "JoinGroup",
    body: (series) => to.joinGroup(to.asOutsider(series)), stopsSeries: true, versions: [4], keep: keepSecondMember,
    text: "A second member also gets MEMBER_ID_REQUIRED and a new ID." };
/** Starts the second member's join. */
export const joinSecond: BrokerCheck<"JoinGroup"> =
  { name: "second-joins", rule: "announce-rebalance", api: "JoinGroup",
    body: (series) => to.joinGroup(to.asSecondMember(series)), connection: IN_BACKGROUND,
    text: "A second member's join starts a rebalance." };
/** Waits until the first member learns that it must join again. */
export const hearOfRebalance: BrokerCheck<"Heartbeat"> =
  { name: "heartbeat-says-rejoin", rule: "announce-rebalance", api: "Heartbeat", body: to.memberOf, stopsSeries: true,
    until: hasAnyError,
    text: "While a second member joins, a heartbeat returns REBALANCE_IN_PROGRESS." };
/** A second member joins a classic group. */
export const REBALANCE: readonly BrokerCheck[] =
  [{ ...askId, stopsSeries: true }, join, sync, askSecondId, joinSecond, hearOfRebalance];
/** The first member joins again, which ends the rebalance. */
export const rejoin: BrokerCheck<"JoinGroup"> =
  { ...join, name: "rejoin", text: "After a rebalance, the leader gets both members." };
/** Sends the second member's sync. */
export const syncSecond: BrokerCheck<"SyncGroup"> =
  { name: "follower-syncs", rule: "pass-assignment", api: "SyncGroup",
    body: (series) => to.syncGroup(to.asSecondMember(series)),
    text: "A follower's sync waits for the leader's." };
/** Commits offset 7 as the first member. */
export const commitAsMember: BrokerCheck<"OffsetCommit"> =
  { name: "commit", rule: "check-generation", api: "OffsetCommit", body: (series) => to.commit(series, 7),
    text: "Kafka accepts a commit from a member in the current generation." };
/** The first member leaves. */
export const leaveAsLeader: BrokerCheck<"LeaveGroup"> =
  { name: "leader-leaves", rule: "leave-group", api: "LeaveGroup", body: to.leaveGroup, stopsSeries: true,
    text: "The leader can leave its group." };
/** The second member leaves after it. */
export const leaveAsSecond: BrokerCheck<"LeaveGroup"> =
  { name: "second-leaves", rule: "leave-group", api: "LeaveGroup", stopsSeries: true,
    body: (series) => to.leaveGroup(to.asSecondMember(series)),
    text: "The last member can leave its group." };
/** Describes a group with one member. */
export const describeGroup: BrokerCheck<"DescribeGroups"> =
  { name: "describe", rule: "describe-groups", api: "DescribeGroups", body: (series) => ({ groups: [series.name] }),
    text: "Kafka describes the group as Stable, with its member and assignment." };
/** Asks for the group's offsets in all topics. */
export const fetchAllOffsets: BrokerCheck<"OffsetFetch"> =
  { name: "all-topics", rule: "null-asks-for-all", api: "OffsetFetch",
    body: (series) => to.fetchOffsets(series, { all: true }), versions: [2],
    text: "If the list of topics is null, Kafka returns all offsets of the group." };

/** Joins a consumer group. Kafka may compute the assignment later. */
export const joinConsumerGroup: BrokerCheck<"ConsumerGroupHeartbeat"> =
  { name: "join", rule: "coordinator-assigns", api: "ConsumerGroupHeartbeat", body: to.subscribe, stopsSeries: true,
    keep: keepEpoch, only: /^errorCode|^member/,
    text: "A heartbeat with epoch 0 joins the group." };
/** Waits for the member's partition. */
export const awaitAssignment: BrokerCheck<"ConsumerGroupHeartbeat"> =
  { name: "assignment", rule: "coordinator-assigns", api: "ConsumerGroupHeartbeat", body: to.askAssignment,
    stopsSeries: true, keep: keepEpoch, until: hasAssignment,
    text: "The only member gets the topic's partition." };
/** A member joins a consumer group, and takes its partition. */
export const GET_ASSIGNMENT: readonly BrokerCheck[] = [
  joinConsumerGroup,
  awaitAssignment,
  { name: "acknowledge", rule: "coordinator-assigns", api: "ConsumerGroupHeartbeat", body: to.confirmPartition,
    keep: keepEpoch, only: /^errorCode|^memberEpoch/,
    text: "Kafka accepts a heartbeat that confirms the assignment." },
];
/** Waits until the member has to release its partition. */
export const unsubscribe: BrokerCheck<"ConsumerGroupHeartbeat"> =
  { name: "unsubscribe", rule: "null-is-unchanged", api: "ConsumerGroupHeartbeat", stopsSeries: true,
    body: (series) => to.heartbeat(series, { subscribedTopicNames: [] }), keep: keepEpoch, until: hasEmptyAssignment,
    text: "A heartbeat with an empty list of topics gets an empty assignment." };

/** Gets a producer ID without a transactional ID. */
export const initIdempotence: BrokerCheck<"InitProducerId"> =
  { name: "init", rule: "new-producer-id", api: "InitProducerId", body: () => to.initIdempotence(60_000),
    stopsSeries: true, keep: keepProducer, versions: [0, 5],
    text: "A new producer gets an ID and epoch 0." };
/** Writes that producer's sequences 0 and 1. */
export const writeFirstBatch: BrokerCheck<"Produce"> =
  { name: "first-batch", rule: "check-sequence", api: "Produce", body: (series) => to.produceWithSequence(series, 0),
    stopsSeries: true,
    text: "Kafka accepts a producer's first batch, with sequence 0." };
/** Sends the producer's first batch again. */
export const repeatFirstBatch: BrokerCheck<"Produce"> =
  { name: "retry", rule: "store-once", api: "Produce", body: (series) => to.produceWithSequence(series, 0),
    stopsSeries: true,
    text: "Kafka doesn't store a repeated batch again, and returns the offset that it already has." };

// The later versions of these APIs belong to the second transaction protocol.
/** Gets the producer ID of the transactional ID. */
export const initTransactions: BrokerCheck<"InitProducerId"> =
  { name: "init", rule: "fence-old-producer", api: "InitProducerId", body: to.initTransactions, stopsSeries: true,
    keep: keepProducer, versions: [0, 5],
    text: "A new transactional ID gets a producer ID and epoch 0." };
/** Fences that producer. The series keeps its old epoch. */
export const fenceProducer: BrokerCheck<"InitProducerId"> =
  { name: "init-again", rule: "fence-old-producer", api: "InitProducerId", body: to.initTransactions, stopsSeries: true,
    versions: [0, 5],
    text: "A known transactional ID gets a higher epoch." };
/** Adds partition 0 to the transaction. */
export const addPartition: BrokerCheck<"AddPartitionsToTxn"> =
  { name: "add-partition", rule: "write-markers", api: "AddPartitionsToTxn", body: to.addPartition, stopsSeries: true,
    versions: [0, 3],
    text: "Kafka adds a partition to the transaction." };
/** Adds the group to the transaction. */
export const addOffsets: BrokerCheck<"AddOffsetsToTxn"> =
  { name: "add-offsets", rule: "write-markers", api: "AddOffsetsToTxn",
    body: (series) => ({ ...to.producerOf(series), groupId: series.name }), stopsSeries: true,
    text: "Kafka adds a group's offsets to the transaction." };
/** Writes two records in the transaction. */
export const writeInTransaction: BrokerCheck<"Produce"> =
  { name: "produce", rule: "write-markers", api: "Produce", body: (series) => to.produceInTransaction(series, 0),
    stopsSeries: true, versions: [3, 11],
    text: "Kafka accepts a transactional batch." };
/** Commits the transaction. */
export const commitTransaction: BrokerCheck<"EndTxn"> =
  { name: "commit", rule: "write-markers", api: "EndTxn",
    body: (series) => ({ ...to.producerOf(series), committed: true }), stopsSeries: true, versions: [0, 4],
    text: "Kafka commits an open transaction." };
/** Aborts the transaction. */
export const abortTransaction: BrokerCheck<"EndTxn"> =
  { ...commitTransaction, name: "abort", body: (series) => ({ ...to.producerOf(series), committed: false }),
    text: "Kafka aborts an open transaction." };
/** Reads the log once the marker is there. */
export const readAfterMarker: BrokerCheck<"Fetch"> =
  { name: "fetch-after-end", rule: "list-aborted", api: "Fetch",
    body: (series) => to.fetchFrom(series, 0, to.READ_COMMITTED), until: hasMarker,
    text: "After a transaction, Kafka returns its records and its marker, and lists it if it was aborted." };
/** Opens a transaction that has two records. */
export const OPEN_TRANSACTION: readonly BrokerCheck[] = [initTransactions, addPartition, writeInTransaction];
/** Opens a transaction that has offset 7 of the group. */
export const COMMIT_OFFSET: readonly BrokerCheck[] = [
  initTransactions,
  addOffsets,
  { name: "commit-offset", rule: "offsets-at-commit", api: "TxnOffsetCommit",
    body: (series) => ({ ...to.commit(series, 7), ...to.producerOf(series) }), stopsSeries: true, versions: [0, 4],
    text: "Kafka accepts an offset inside a transaction." },
];
