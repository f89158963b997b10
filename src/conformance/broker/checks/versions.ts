import { type Body, type Scenario, type ScenarioState, step } from "../scenario.ts";
import * as to from "./bodies.ts";
import { askId, join, listGroup, sync } from "./groups.ts";
import { initIdempotence, numbered } from "./producers.ts";
import { inEachVersion, writeTwoRecords } from "./shared-steps.ts";

const vital = true;
/** A double would round it. */
const LARGE_OFFSET = 2n ** 53n + 1n;

const addMissingPartition = (request: Body): Body => to.forPartitions(request, [to.NO_PARTITION, 0]);
const commitLarge = (s: ScenarioState): Body =>
  to.commit(s, 0, { committedOffset: LARGE_OFFSET, committedMetadata: "é" });

/** The common requests in every version. Other scenarios only send the highest or the lowest. */
export const VERSIONS: readonly Scenario[] = [
  {
    id: "behaviour/read-versions",
    suite: 2,
    topic: "needed",
    steps: [
      writeTwoRecords,
      ...inEachVersion(
        0,
        2,
        step("describe-cluster", "DescribeCluster", () => ({})),
      ),
      ...inEachVersion(
        0,
        13,
        step("metadata", "Metadata", (s) => to.metadataOf(s.name)),
      ),
      ...inEachVersion(
        4,
        18,
        step("fetch", "Fetch", (s) => to.fetchFrom(s, 1)),
      ),
      ...inEachVersion(
        4,
        18,
        step("no-records", "Fetch", (s) => addMissingPartition(to.fetchFrom(s, 2))),
      ),
      ...inEachVersion(
        1,
        11,
        step("list-offsets", "ListOffsets", (s) => addMissingPartition(to.listOffsets(s, s.time + 5))),
      ),
    ],
  },
  {
    id: "behaviour/write-versions",
    suite: 2,
    topic: "needed",
    steps: [
      writeTwoRecords,
      initIdempotence,
      // A repeated batch keeps its offset, whichever versions the broker has.
      ...inEachVersion(
        3,
        13,
        step("same-batch", "Produce", (s) => numbered(s, 0)),
      ),
      ...inEachVersion(
        3,
        13,
        step("unknown-topic", "Produce", (s) => numbered(to.missingOf(s), 0)),
      ),
    ],
  },
  {
    id: "behaviour/offset-versions",
    suite: 2,
    topic: "needed",
    steps: [
      ...inEachVersion(
        0,
        6,
        step("find-coordinator", "FindCoordinator", (s) => to.findCoordinator(s)),
      ),
      ...inEachVersion(
        1,
        10,
        step("none-committed", "OffsetFetch", (s) => to.fetchOffsets(s)),
      ),
      ...inEachVersion(
        2,
        10,
        step("unknown-partition", "OffsetCommit", (s) => addMissingPartition(to.commit(s, 7))),
      ),
      ...inEachVersion(
        9,
        10,
        step("unknown-topic", "OffsetCommit", (s) => ({ ...to.commit(to.missingOf(s), 7), groupId: s.name })),
      ),
      step("commit", "OffsetCommit", commitLarge, { vital }),
      ...inEachVersion(
        1,
        10,
        step("large-offset", "OffsetFetch", (s) => to.fetchOffsets(s)),
      ),
    ],
  },
  {
    id: "behaviour/classic-group-versions",
    suite: 2,
    steps: [
      askId,
      join,
      // Until the leader has synced, the same join gets the same generation.
      ...inEachVersion(0, 9, step("join-again", "JoinGroup", join.body)),
      sync,
      ...inEachVersion(0, 5, step("sync-again", "SyncGroup", sync.body)),
      ...inEachVersion(0, 4, step("heartbeat", "Heartbeat", to.memberOf)),
      ...inEachVersion(
        0,
        6,
        step("describe", "DescribeGroups", (s) => ({ groups: [s.name] })),
      ),
      ...inEachVersion(0, 5, listGroup),
      ...inEachVersion(
        0,
        5,
        step("stranger-leaves", "LeaveGroup", (s) => to.leaveGroup({ ...s, memberId: "stranger" })),
      ),
    ],
  },
];
