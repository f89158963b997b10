import { type Body, type CheckStep, type Scenario, type ScenarioState, step } from "../scenario.ts";
import * as to from "./bodies.ts";
import { askId, beat, GET_ASSIGNMENT, join, keepEpoch, listGroup, REBALANCE, subscribe, sync } from "./groups.ts";
import { inEachVersion } from "./shared-steps.ts";

const vital = true;
const INSTANCE = { groupInstanceId: "instance-1" };

const asSecond = (s: ScenarioState): ScenarioState => ({ ...s, memberId: s.secondMemberId });
const asOutsider = (s: ScenarioState): ScenarioState => ({ ...s, memberId: "", generation: -1 });
const syncWith = (s: ScenarioState, assignments: readonly Body[]): Body => ({
  ...to.memberOf(s),
  protocolType: "consumer",
  protocolName: "range",
  assignments,
});
const joinWith = (name: string, more: Body): CheckStep =>
  step(name, "JoinGroup", (s) => to.joinGroup(asOutsider(s), more));
const deleteOffset = ({ name }: ScenarioState): Body => ({ groupId: name, topics: [{ name, partitions: [{}] }] });
const heartbeat = (name: string, body: CheckStep["body"], more?: Partial<CheckStep>): CheckStep =>
  step(name, "ConsumerGroupHeartbeat", body, more);

/** What a group's coordinator refuses, and groups with a second or a static member. */
export const MEMBERS: readonly Scenario[] = [
  {
    id: "behaviour/offset-details",
    suite: 2,
    topic: "needed",
    steps: [
      ...inEachVersion(
        5,
        6,
        step("unknown-group", "DescribeGroups", (s) => ({ groups: [s.name] })),
      ),
      step("commit", "OffsetCommit", (s) => to.commit(s, 0, { committedLeaderEpoch: 0, committedMetadata: null }), {
        vital,
        versions: [6],
      }),
      step("long-metadata", "OffsetCommit", (s) => to.commit(s, 8, { committedMetadata: "a".repeat(32_000) })),
      step("leader-epoch", "OffsetFetch", (s) => to.fetchOffsets(s), { versions: [5] }),
      step("no-topics", "OffsetFetch", ({ name: groupId }) => ({
        groupId,
        topics: [],
        groups: [{ groupId, topics: [] }],
      })),
      step("delete", "OffsetDelete", deleteOffset, { vital }),
      step("deleted", "OffsetFetch", (s) => to.fetchOffsets(s)),
    ],
  },
  {
    id: "behaviour/classic-group-errors",
    suite: 2,
    topic: "needed",
    steps: [
      askId,
      join,
      step("commit-before-sync", "OffsetCommit", (s) => to.commit(s, 7)),
      step("sync-in-wrong-generation", "SyncGroup", (s) => syncWith({ ...s, generation: s.generation + 5 }, [])),
      sync,
      { ...listGroup, name: "list-other-state", body: () => ({ statesFilter: ["Empty"] }), versions: [4] },
      step("commit-from-outside", "OffsetCommit", (s) => to.commit(asOutsider(s), 7)),
      joinWith("stranger-joins", { memberId: "stranger" }),
      joinWith("other-protocol-type", { protocolType: "connect" }),
      joinWith("other-protocol", { protocols: [{ name: "other", metadata: new Uint8Array(0) }] }),
      joinWith("invalid-session-timeout", { sessionTimeoutMs: -1 }),
    ],
  },
  {
    id: "behaviour/rebalance-follower",
    suite: 2,
    steps: [
      ...REBALANCE,
      { ...join, name: "rejoin" },
      step("follower-joins", "JoinGroup", (s) => to.joinGroup(asSecond(s))),
      step(
        "nothing-assigned",
        "SyncGroup",
        (s) => syncWith(s, [{ memberId: s.secondMemberId, assignment: to.encodeAssignment() }]),
        { vital },
      ),
      step("follower-syncs", "SyncGroup", (s) => syncWith(asSecond(s), [])),
      step("leave", "LeaveGroup", (s) => to.leaveGroup(asSecond(s)), { vital }),
      step("rebalance-after-leave", "Heartbeat", to.memberOf),
    ],
  },
  {
    id: "behaviour/classic-group-static",
    suite: 2,
    steps: [
      { ...join, body: (s) => to.joinGroup(s, INSTANCE), versions: [5] },
      sync,
      step("take-over", "JoinGroup", (s) => to.joinGroup(asOutsider(s), INSTANCE), {
        vital,
        versions: [5],
        keep: ({ memberId }) => ({ secondMemberId: memberId }),
        facts: ({ generationId }, s) => ({ "(generations later)": String(generationId - s.generation) }),
      }),
      step("same-assignment", "SyncGroup", (s) => ({ ...syncWith(asSecond(s), []), ...INSTANCE }), { versions: [3] }),
      step("old-member-is-fenced", "Heartbeat", (s) => ({ ...to.memberOf(s), ...INSTANCE }), { versions: [3] }),
    ],
  },
  {
    id: "behaviour/member-epochs",
    suite: 2,
    topic: "needed",
    optional: true,
    steps: [
      ...GET_ASSIGNMENT,
      heartbeat("unchanged", (s) => beat(s)),
      step("delete-subscribed-offset", "OffsetDelete", deleteOffset),
      heartbeat("unsubscribe", (s) => beat(s, { subscribedTopicNames: [] }), {
        vital,
        keep: keepEpoch,
        until: ({ errorCode, assignment }) => errorCode !== 0 || assignment?.topicPartitions.length === 0,
      }),
      // The state keeps the epoch from before the release.
      heartbeat("release", (s) => beat(s, { topicPartitions: [] }), {
        vital,
        only: /^errorCode/,
        until: ({ errorCode, memberEpoch }, s) => errorCode !== 0 || memberEpoch > s.generation,
        facts: ({ memberEpoch }, s) => ({ "(has a higher epoch)": String(memberEpoch > s.generation) }),
      }),
      heartbeat("previous-epoch", (s) => beat(s, { topicPartitions: [] }), { only: /^errorCode/ }),
      heartbeat("old-epoch", (s) => beat(s, { topicPartitions: [{ topicId: s.topicId, partitions: [0] }] })),
      heartbeat("future-epoch", (s) => beat(s, { memberEpoch: s.generation + 100 })),
      heartbeat("invalid-join/no-topics", (s) => ({ ...subscribe(s), subscribedTopicNames: null })),
      heartbeat("invalid-join/no-timeout", (s) => ({ ...subscribe(s), rebalanceTimeoutMs: -1 })),
    ],
  },
];
