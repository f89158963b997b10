import { errorCodes } from "../../../core/messages/index.ts";
import { errorCodesIn } from "../observe.ts";
import { type Body, type CheckStep, type Rows, type Scenario, type ScenarioState, step } from "../scenario.ts";
import * as to from "./bodies.ts";
import { findLeader, hasNoError, inEachVersion, writeTwoRecords } from "./shared-steps.ts";

const findLack = ({ partition }: ScenarioState): string | undefined =>
  partition?.leaderEpoch >= 0 ? undefined : "the broker has no leader epochs";

/** Returns an epoch near the leader's. -1 turns the broker's check off, so -2 is the epoch below 0. */
function shiftEpoch({ partition }: ScenarioState, distance: number): number {
  const epoch = partition!.leaderEpoch + distance;
  return epoch === -1 ? -2 : epoch;
}

/** No client sends -2, so a broker needn't treat it as Kafka does. */
function exemptNegativeEpoch(response: Body, { partition }: ScenarioState): string | undefined {
  const isFenced = errorCodesIn(response).includes(errorCodes.FENCED_LEADER_EPOCH);
  return partition!.leaderEpoch > 0 || isFenced ? undefined : "the leader's epoch is 0, so no valid epoch is lower";
}

/** Compares the leader that a Produce or Fetch response names with the one in Metadata. */
function describeHint({ responses, nodeEndpoints = [] }: Body, { partition }: ScenarioState): Rows {
  const hint = (responses[0]?.partitions ?? responses[0]?.partitionResponses)?.[0]?.currentLeader;
  const { leaderId, leaderEpoch } = partition!;
  return {
    "(names the leader and its epoch)": String(hint?.leaderId === leaderId && hint.leaderEpoch === leaderEpoch),
    "(has the leader's endpoint)": String(nodeEndpoints.some(({ nodeId }: Body) => nodeId === leaderId)),
  };
}

const fetchInEpoch = (s: ScenarioState, distance: number): Body =>
  to.fetchFrom(s, 0, {}, { currentLeaderEpoch: shiftEpoch(s, distance) });
const askPartition = ({ name }: ScenarioState, partition: Body): Body => ({
  replicaId: -1,
  timeoutMs: to.timeoutMs,
  topics: [{ name, topic: name, partitions: [partition] }],
});

/** Sends a CurrentLeaderEpoch in each API that has one. */
function sendEpoch(name: string, distance: number): CheckStep[] {
  const ask = (s: ScenarioState): Body =>
    askPartition(s, {
      currentLeaderEpoch: shiftEpoch(s, distance),
      leaderEpoch: shiftEpoch(s, 0),
      timestamp: to.LATEST,
    });
  return [
    step(`${name}/fetch`, "Fetch", (s) => fetchInEpoch(s, distance), { versions: [9], findLack }),
    step(`${name}/list-offsets`, "ListOffsets", ask, { versions: [4], findLack }),
    step(`${name}/end-offset`, "OffsetForLeaderEpoch", ask, { versions: [2], findLack }),
  ];
}

const UNKNOWN_TOPIC: readonly number[] = [errorCodes.UNKNOWN_TOPIC_OR_PARTITION, errorCodes.UNKNOWN_TOPIC_ID];
/** A broker may learn of a new topic or partition later than the controller. */
const knowsTopic = (response: Body): boolean => !errorCodesIn(response).some((code) => UNKNOWN_TOPIC.includes(code));
const SERVED_ANYWHERE = "another broker serves this request too";
const misdirected: Partial<CheckStep> = { isMisdirected: true, isRefused: true, until: knowsTopic };
const elsewhere: Partial<CheckStep> = {
  ...misdirected,
  findExemption: (response) => (hasNoError(response) ? SERVED_ANYWHERE : undefined),
};
/** The commit shows whether any broker serves a group. If it was refused, a response without an error has lost it. */
const afterCommit: Partial<CheckStep> = {
  ...misdirected,
  findLack: ({ isServedAnywhere }) => (isServedAnywhere ? SERVED_ANYWHERE : undefined),
};
const explainFollowerReads = ({ partition }: ScenarioState): string | undefined =>
  partition!.replicaNodes.length > 1 ? "the topic has followers, which may serve consumers" : undefined;

/**
 * While Kafka creates this many logs, it refuses their partitions, and names itself as their leader.
 * Nothing else makes a single broker send NodeEndpoints.
 */
const NEW_PARTITIONS = Array.from({ length: 32 }, (_, i) => i + 1);

function listNamedLeaders({ responses }: Body): number[] {
  const leaders: number[] = (responses[0]?.partitions ?? []).map(({ currentLeader }: Body) => currentLeader.leaderId);
  return leaders.filter((id) => id >= 0);
}

function exemptReadyPartitions(response: Body): string | undefined {
  if (response.errorCode || listNamedLeaders(response).length > 0) return undefined;
  return "the response names no leader: the new partitions may have been ready";
}

function countMissingEndpoints(response: Body): Rows {
  const missing = listNamedLeaders(response).filter(
    (id) => !response.nodeEndpoints.some(({ nodeId }: Body) => nodeId === id),
  );
  return { "(leaders without an endpoint)": String(missing.length) };
}

/** Leader epochs, and requests that reach the wrong broker. */
export const LEADERS: readonly Scenario[] = [
  {
    id: "behaviour/leader-epoch",
    suite: 2,
    topic: "needed",
    steps: [
      { ...findLeader, versions: [7] },
      writeTwoRecords,
      ...sendEpoch("current", 0),
      // Fetch ignores every negative epoch, and a new partition has epoch 0.
      ...sendEpoch("lower", -1)
        .filter(({ api }) => api !== "Fetch")
        .map((check) => ({ ...check, findExemption: exemptNegativeEpoch })),
      ...sendEpoch("higher", 1),
      step("end-of-future-epoch", "OffsetForLeaderEpoch", (s) => askPartition(s, { leaderEpoch: shiftEpoch(s, 1) }), {
        versions: [2],
        findLack,
      }),
    ],
  },
  {
    id: "behaviour/starting-leader",
    suite: 2,
    topic: "needed",
    steps: [
      findLeader,
      step("add", "CreatePartitions", (s) => to.growOnLeader(s, NEW_PARTITIONS.length), { vital: true }),
      step("endpoints", "Fetch", (s) => to.forPartitions(to.fetchFrom(s, 0), NEW_PARTITIONS), {
        vital: true,
        versions: [16],
        isRefused: true,
        until: knowsTopic,
        only: /^errorCode$/,
        findExemption: exemptReadyPartitions,
        facts: countMissingEndpoints,
      }),
    ],
  },
  {
    id: "behaviour/wrong-leader",
    suite: 2,
    topic: "needed",
    steps: [
      { ...findLeader, versions: [7] },
      step("refuse/produce", "Produce", writeTwoRecords.body, { ...elsewhere, versions: [3, 9] }),
      step("refuse/fetch", "Fetch", (s) => to.fetchFrom(s, 0), { ...elsewhere, versions: [4, 10] }),
      step("refuse/list-offsets", "ListOffsets", (s) => to.listOffsets(s, to.LATEST), elsewhere),
      step("refuse/delete-records", "DeleteRecords", (s) => askPartition(s, { offset: 0 }), elsewhere),
      step("current-leader/produce", "Produce", writeTwoRecords.body, {
        ...elsewhere,
        versions: [10],
        facts: describeHint,
      }),
      step("current-leader/fetch", "Fetch", (s) => to.fetchFrom(s, 0), {
        ...elsewhere,
        versions: [16],
        findLack: explainFollowerReads,
        facts: describeHint,
      }),
    ],
  },
  {
    id: "behaviour/wrong-coordinator",
    suite: 2,
    topic: "needed",
    steps: [
      step("refuse/commit", "OffsetCommit", (s) => to.commit(s, 7), {
        ...elsewhere,
        keep: (response) => ({ isServedAnywhere: hasNoError(response) }),
      }),
      ...inEachVersion(
        1,
        10,
        step("offset-fetch", "OffsetFetch", (s) => to.fetchOffsets(s), afterCommit),
      ),
      step("refuse/join", "JoinGroup", (s) => to.joinGroup({ ...s, memberId: "stranger" }), afterCommit),
      step("refuse/heartbeat", "Heartbeat", to.memberOf, afterCommit),
      step("refuse/describe", "DescribeGroups", (s) => ({ groups: [s.name] }), afterCommit),
      step("refuse/delete", "DeleteGroups", (s) => ({ groupsNames: [s.name] }), afterCommit),
      step("refuse/init-producer", "InitProducerId", to.initTransactions, elsewhere),
    ],
  },
];
