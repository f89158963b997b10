import type { SeriesState } from "../../../src/conformance/broker/model/check.ts";

/** A series in which every earlier step has kept its values. */
export const STATE: SeriesState = {
  name: "own",
  groupId: "own",
  missing: "own-missing",
  named: (suffix) => `own-${suffix}`,
  time: 1_800_000_000_000,
  mayWrite: true,
  topicId: "a3dpcmUtZmlyc3QtdG9waQ",
  memberId: "me",
  secondMemberId: "other",
  generation: 3,
  producerId: 7n,
  producerEpoch: 2,
  partition: { leaderId: 1, leaderEpoch: 0, replicaNodes: [1] },
  secondTopic: { name: "own-second", topicId: "a3dpcmUtb3RoZXItdG9waQ" },
  neighbours: ["own-neighbour1.0", "own-neighbour2.1"],
  otherNodeId: 2,
  hasChanged: true,
  sessionId: 5,
  appendTime: 2000,
  lastResponseTime: 100_000,
  previousRequestTime: 100_000,
  clusterId: "cluster",
};
