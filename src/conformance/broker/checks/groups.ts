import { errorCodes } from "../../../core/messages/index.ts";
import { type Body, type CheckStep, type Scenario, type ScenarioState, step } from "../scenario.ts";
import * as to from "./bodies.ts";

const vital = true;
const NEW_MEMBER = "a3dpcmUtbmV3LW1lbWJlcg";

/** Gets a member ID for a classic group. */
export const askId: CheckStep = step("member-id-required", "JoinGroup", (s) => to.joinGroup(s), {
  versions: [4],
  keep: ({ memberId }) => ({ memberId }),
  facts: ({ memberId }) => ({ "(has a member ID)": String(memberId !== "") }),
});
/** Joins that group. */
export const join: CheckStep = step("join", "JoinGroup", (s) => to.joinGroup(s), {
  vital,
  keep: ({ memberId, generationId }) => ({ generation: generationId, ...(memberId && { memberId }) }),
});
/** Assigns a partition to the leader itself. */
export const sync: CheckStep = step(
  "sync",
  "SyncGroup",
  (s) => {
    const assignment = to.encodeAssignment();
    const protocol = { protocolType: "consumer", protocolName: "range" };
    return { ...to.memberOf(s), ...protocol, assignments: [{ memberId: s.memberId, assignment }] };
  },
  { vital },
);
/** Looks for the scenario's group among all groups. */
export const listGroup: CheckStep = step("list", "ListGroups", () => ({}), {
  select: (response, s) => ({
    ...response,
    groups: response.groups.filter(({ groupId }: Body) => groupId === s.name),
  }),
});
const describe = (name: string): CheckStep => step(name, "DescribeGroups", (s) => ({ groups: [s.name] }));
const remove = (name: string): CheckStep => step(name, "DeleteGroups", (s) => ({ groupsNames: [s.name] }));
const stale = (s: ScenarioState): ScenarioState => ({ ...s, generation: s.generation + 5 });

const CLASSIC: readonly CheckStep[] = [
  step("find-coordinator", "FindCoordinator", (s) => to.findCoordinator(s)),
  askId,
  join,
  sync,
  step("heartbeat", "Heartbeat", to.memberOf),
  step("wrong-generation", "Heartbeat", (s) => to.memberOf(stale(s))),
  step("unknown-member", "Heartbeat", (s) => to.memberOf({ ...s, memberId: NEW_MEMBER })),
  describe("describe"),
  listGroup,
  step("commit", "OffsetCommit", (s) => to.commit(s, 7)),
  step("commit-in-wrong-generation", "OffsetCommit", (s) => to.commit(stale(s), 8)),
  step("committed-offset", "OffsetFetch", (s) => to.fetchOffsets(s)),
  remove("delete-with-member"),
  step("leave", "LeaveGroup", to.leaveGroup, { vital }),
  step("heartbeat-after-leave", "Heartbeat", to.memberOf),
  describe("describe-empty"),
  remove("delete"),
];

/** A ConsumerGroupHeartbeat request that joins. */
export const subscribe = (s: ScenarioState): Body => ({
  ...{ groupId: s.name, memberId: NEW_MEMBER, memberEpoch: 0, rebalanceTimeoutMs: 30_000 },
  ...{ subscribedTopicNames: [s.name], topicPartitions: [] },
});
/** A ConsumerGroupHeartbeat request of the member. */
export const beat = (s: ScenarioState, more: Body = {}): Body => ({
  groupId: s.name,
  memberId: s.memberId,
  memberEpoch: s.generation,
  ...more,
});
/** Reads the member's ID and epoch from a heartbeat's response. */
export const keepEpoch = ({ errorCode, memberId, memberEpoch }: Body): Partial<ScenarioState> =>
  errorCode === 0 ? { generation: memberEpoch, ...(memberId && { memberId }) } : {};

/** A second member joins a classic group, and the first learns that it must join again. */
export const REBALANCE: readonly CheckStep[] = [
  { ...askId, vital },
  join,
  sync,
  step("second-member-id", "JoinGroup", (s) => to.joinGroup({ ...s, memberId: "" }), {
    vital,
    versions: [4],
    keep: ({ memberId }) => ({ secondMemberId: memberId }),
  }),
  step("second-joins", "JoinGroup", (s) => to.joinGroup({ ...s, memberId: s.secondMemberId }), {
    background: true,
  }),
  step("heartbeat-says-rejoin", "Heartbeat", to.memberOf, {
    vital,
    until: ({ errorCode }) => errorCode !== errorCodes.NONE,
  }),
];

/** A member joins a consumer group, and takes its partition. */
export const GET_ASSIGNMENT: readonly CheckStep[] = [
  // Kafka may compute the assignment later.
  step("join", "ConsumerGroupHeartbeat", subscribe, { vital, keep: keepEpoch, only: /^errorCode|^member/ }),
  // The response to a request with all fields has the assignment, even if it is the same.
  step("assignment", "ConsumerGroupHeartbeat", (s) => ({ ...subscribe(s), ...beat(s) }), {
    vital,
    keep: keepEpoch,
    until: ({ errorCode, assignment }) => errorCode !== 0 || assignment?.topicPartitions.length > 0,
  }),
  step(
    "acknowledge",
    "ConsumerGroupHeartbeat",
    (s) => beat(s, { topicPartitions: [{ topicId: s.topicId, partitions: [0] }] }),
    {
      keep: keepEpoch,
      only: /^errorCode|^memberEpoch/,
    },
  ),
];

/** Committed offsets, and both protocols of consumer groups. */
export const GROUPS: readonly Scenario[] = [
  {
    id: "behaviour/offsets",
    topic: "needed",
    steps: [
      step("none-committed", "OffsetFetch", (s) => to.fetchOffsets(s)),
      step("commit", "OffsetCommit", (s) => to.commit(s, 7, { committedMetadata: "note" }), { vital }),
      step("committed", "OffsetFetch", (s) => to.fetchOffsets(s)),
      step("all-topics", "OffsetFetch", (s) => to.fetchOffsets(s, { all: true }), { versions: [2] }),
      step("commit-lower", "OffsetCommit", (s) => to.commit(s, 3), { vital }),
      step("committed-lower", "OffsetFetch", (s) => to.fetchOffsets(s)),
      step("unknown-partition", "OffsetCommit", (s) => to.commit(s, 1, { partitionIndex: to.NO_PARTITION })),
      step("delete", "OffsetDelete", ({ name }) => ({ groupId: name, topics: [{ name, partitions: [{}] }] })),
    ],
  },
  { id: "behaviour/classic-group", topic: "needed", steps: CLASSIC },
  {
    id: "behaviour/classic-group-oldest",
    topic: "needed",
    oldest: true,
    // Before v4, a member gets its ID as it joins.
    steps: CLASSIC.filter((one) => one !== askId).map((one) => (one === join ? { ...one, versions: [0, 3] } : one)),
  },
  {
    id: "behaviour/rebalance",
    steps: [
      ...REBALANCE,
      step("rejoin", "JoinGroup", (s) => to.joinGroup(s), {
        facts: ({ generationId }, s) => ({ "(generations later)": String(generationId - s.generation) }),
      }),
    ],
  },
  {
    id: "behaviour/consumer-group",
    topic: "needed",
    optional: true,
    steps: [
      ...GET_ASSIGNMENT,
      step("describe", "ConsumerGroupDescribe", (s) => ({ groupIds: [s.name] })),
      step("commit", "OffsetCommit", (s) => to.commit(s, 7), { versions: [9] }),
      step("commit-in-wrong-epoch", "OffsetCommit", (s) => to.commit(stale(s), 8), { versions: [9] }),
      step("unknown-member", "ConsumerGroupHeartbeat", (s) => beat(s, { memberId: "a3dpcmUtc3RyYW5nZXItMQ" })),
      step("unknown-assignor", "ConsumerGroupHeartbeat", (s) => beat(s, { serverAssignor: "unknown" })),
      step("leave", "ConsumerGroupHeartbeat", (s) => beat(s, { memberEpoch: -1 }), { only: /^errorCode|^memberEpoch/ }),
      step("heartbeat-after-leave", "ConsumerGroupHeartbeat", (s) => beat(s)),
    ],
  },
];
