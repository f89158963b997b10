import type { BrokerCheck, CheckSeries } from "../model/check.ts";
import * as to from "./bodies.ts";
import { countGenerations } from "./responses.ts";
import * as shared from "./shared-steps.ts";

// biome-ignore format: a table of checks
const CLASSIC: readonly BrokerCheck[] = [
  { name: "find-coordinator", rule: "one-coordinator", api: "FindCoordinator", body: to.findCoordinator,
    text: "Kafka names the coordinator of a group." },
  ...shared.FORM_GROUP,
  { name: "heartbeat", rule: "check-generation", api: "Heartbeat", body: to.memberOf,
    text: "Kafka accepts a heartbeat in the current generation." },
  { name: "wrong-generation", rule: "check-generation", api: "Heartbeat",
    body: (series) => to.memberOf(to.inWrongGeneration(series)),
    text: "Kafka rejects a heartbeat from another generation." },
  { name: "unknown-member", rule: "check-generation", api: "Heartbeat",
    body: (series) => to.memberOf({ ...series, memberId: to.NEW_MEMBER }),
    text: "Kafka rejects a heartbeat from an unknown member." },
  shared.describeGroup,
  shared.listGroup,
  shared.commitAsMember,
  { name: "commit-in-wrong-generation", rule: "check-generation", api: "OffsetCommit",
    body: (series) => to.commit(to.inWrongGeneration(series), 8),
    text: "Kafka rejects a commit from another generation." },
  { name: "committed-offset", rule: "last-commit", api: "OffsetFetch", body: to.fetchOffsets,
    text: "Kafka returns the accepted offset, not the rejected one." },
  { name: "delete-with-member", rule: "delete-empty-group", api: "DeleteGroups",
    body: (series) => ({ groupsNames: [series.name] }),
    text: "Kafka refuses to delete a group that has a member." },
  { name: "leave", rule: "leave-group", api: "LeaveGroup", body: to.leaveGroup, stopsSeries: true,
    text: "A member can leave its group." },
  { name: "heartbeat-after-leave", rule: "leave-group", api: "Heartbeat", body: to.memberOf,
    text: "Kafka rejects a heartbeat from a member that has left." },
  { ...shared.describeGroup, name: "describe-empty",
    text: "After its last member has left, the group is Empty." },
  { name: "delete", rule: "delete-empty-group", api: "DeleteGroups", body: (series) => ({ groupsNames: [series.name] }),
    text: "Kafka deletes a group without members." },
];

/** Before v4, a member gets its ID as it joins. */
const OLDEST_CLASSIC = CLASSIC.filter((step) => step !== shared.askId).map(
  (step): BrokerCheck => (step === shared.join ? { ...shared.join, versions: [0, 3] } : step),
);

// biome-ignore format: a table of checks
/** Committed offsets, and both protocols of consumer groups. */
export const GROUPS: readonly CheckSeries<BrokerCheck>[] = [
  {
    id: "behaviour/offsets", kind: "behaviour", topic: "needed", page: "guides/consumer-groups/#save",
    steps: [
      { name: "none-committed", rule: "no-commit", api: "OffsetFetch", body: to.fetchOffsets,
        text: "A partition without a commit has offset -1 and no error." },
      { ...shared.commitWithoutMember, body: (series) => to.commit(series, 7, { committedMetadata: "note" }) },
      { name: "committed", rule: "last-commit", api: "OffsetFetch", body: to.fetchOffsets,
        text: "Kafka returns the committed offset and its metadata." },
      shared.fetchAllOffsets,
      { name: "commit-lower", rule: "last-commit", api: "OffsetCommit", body: (series) => to.commit(series, 3),
        stopsSeries: true,
        text: "Kafka accepts an offset that is lower than the last one." },
      { name: "committed-lower", rule: "last-commit", api: "OffsetFetch", body: to.fetchOffsets,
        text: "Kafka returns the last committed offset, not the highest." },
      { name: "unknown-partition", rule: "unknown-partition", api: "OffsetCommit",
        body: (series) => to.commit(series, 1, { partitionIndex: to.NO_PARTITION }),
        text: "Kafka rejects a commit for partition 9999, which doesn't exist." },
      { name: "delete", rule: "delete-offsets", api: "OffsetDelete", body: to.deleteOffset,
        text: "Kafka deletes an offset of a group without members." },
    ],
  },
  { id: "behaviour/classic-group", kind: "behaviour", page: "guides/consumer-groups/#member", topic: "needed", steps: CLASSIC },
  {
    id: "behaviour/classic-group-oldest", kind: "behaviour", topic: "needed", oldest: true, page: "guides/consumer-groups/#member",
    steps: OLDEST_CLASSIC,
  },
  {
    id: "behaviour/rebalance", kind: "behaviour", page: "guides/consumer-groups/#member",
    steps: [
      ...shared.REBALANCE,
      { name: "rejoin", rule: "new-generation", api: "JoinGroup", body: to.joinGroup, facts: countGenerations,
        text: "After a rebalance, the generation is one higher, and the leader gets both members." },
    ],
  },
  {
    id: "behaviour/consumer-group", kind: "behaviour", topic: "needed", optional: true, page: "guides/consumer-groups/#new",
    steps: [
      ...shared.GET_ASSIGNMENT,
      { name: "describe", rule: "describe-groups", api: "ConsumerGroupDescribe",
        body: (series) => ({ groupIds: [series.name] }),
        text: "Kafka describes the group with its member and assignment." },
      { name: "commit", rule: "check-member-epoch", api: "OffsetCommit", body: (series) => to.commit(series, 7),
        versions: [9],
        text: "Kafka accepts a commit with the member's epoch." },
      { name: "commit-in-wrong-epoch", rule: "check-member-epoch", api: "OffsetCommit",
        body: (series) => to.commit(to.inWrongGeneration(series), 8), versions: [9],
        text: "Kafka rejects a commit with another epoch." },
      { name: "unknown-member", rule: "check-member-epoch", api: "ConsumerGroupHeartbeat",
        body: (series) => to.heartbeat(series, { memberId: "a3dpcmUtc3RyYW5nZXItMQ" }),
        text: "Kafka rejects a heartbeat from an unknown member." },
      { name: "unknown-assignor", rule: "known-assignor", api: "ConsumerGroupHeartbeat",
        body: (series) => to.heartbeat(series, { serverAssignor: "unknown" }),
        text: "Kafka rejects an assignor that it doesn't have." },
      { name: "leave", rule: "leave-group", api: "ConsumerGroupHeartbeat",
        body: (series) => to.heartbeat(series, { memberEpoch: -1 }), only: /^errorCode|^memberEpoch/,
        text: "A heartbeat with epoch -1 leaves the group." },
      { name: "heartbeat-after-leave", rule: "leave-group", api: "ConsumerGroupHeartbeat", body: to.heartbeat,
        text: "Kafka rejects a heartbeat from a member that has left." },
    ],
  },
];
