// Writes the recording of a probe by hand, for groups of all kinds. Each of two topics has one partition by default.

import { errorCodes, message } from "../../../../src/core/messages/index.ts";
import { openSource } from "../../../../src/traffic/analysis/index.ts";
import { diagnoseFiles } from "../../../../src/troubleshoot/diagnosis/index.ts";
import { Dice } from "../../ledger/simulation/dice.ts";
import { Network, pcapOf, type Question } from "../../ledger/simulation/network.ts";

/** A group with at most one member, which keeps up in its topic. */
export interface Group {
  id: string;
  type: "classic" | "consumer" | "share" | "streams" | "connect";
  members: "none" | "assigned" | "idle" | "rebalancing";
  /** The topic that the member subscribes to. */
  topic: string;
  /** The topics with a committed offset. */
  commits: string[];
  /** The first offset in the topics that no member reads. 100 by default. */
  offset?: number;
  /** How far that offset moves in a second. */
  speed?: number;
  /** With `silence`, the recording only has the group in its list. */
  failure?: "description" | "offsets" | "denial" | "expiry" | "silence" | undefined;
  /** Whether it only appears in the last sample. */
  isLate?: boolean;
  /** For a share group, the start offset and the count of finished records in each partition of its topic. Null is an error. */
  shares?: ([start: number, finished: number] | null)[];
}

/** What the user has named. */
export interface Scope {
  topic?: string;
  group?: string;
}

/** Topics that get no new records. */
export interface QuietLog {
  /** The end of each partition. */
  ends: number[];
}

const CLIENT = { clientId: "kwire-diagnose-broker-1", host: 20 };
const TOPIC_IDS: Readonly<Record<string, string>> = {
  orders: "AQEBAQEBAQEBAQEBAQEBAQ",
  refunds: "AgICAgICAgICAgICAgICAg",
};
const DESCRIPTION_ERRORS: Readonly<Record<string, number>> = {
  description: errorCodes.COORDINATOR_LOAD_IN_PROGRESS,
  denial: errorCodes.GROUP_AUTHORIZATION_FAILED,
  expiry: errorCodes.GROUP_ID_NOT_FOUND,
};

const endAt = (time: number): number => 300 + 20 * time;

/** Diagnoses a cluster with these groups, from samples at these times in seconds. */
export async function watchGroups(groups: readonly Group[], scope: Scope = {}, times = [0, 7.5, 15], log?: QuietLog) {
  const network = new Network(new Dice(1));
  const ask = (question: Question): void => {
    network.now = network.ask(CLIENT, 1, question).end + 1;
  };
  const names = scope.topic ? [scope.topic] : Object.keys(TOPIC_IDS);
  ask(listTopics(names, Boolean(scope.topic ?? scope.group), log?.ends.length));
  if (scope.group) ask(describe({ ...groups[0]!, id: scope.group, type: "classic", failure: "expiry" }));
  for (const time of times) {
    network.now = 1000 * (time + 1);
    const listed = groups.filter(({ isLate }) => !isLate || time === times.at(-1));
    const entries = listed.map(({ id, type }) => ({ groupId: id, groupType: type === "connect" ? "classic" : type }));
    ask({ api: "ListGroups", version: 5, request: {}, response: { groups: entries } });
    for (const group of listed.filter(({ failure }) => failure !== "silence")) {
      ask(describe(group));
      ask(group.type === "share" ? readShareOffsets(group, names, time) : fetchOffsets(group, time));
    }
    for (const question of listOffsets(names, log?.ends ?? [endAt(time)])) ask(question);
  }
  return diagnoseFiles([await openSource(pcapOf(network.packets()))], {});
}

function listTopics(names: readonly string[], isNamed: boolean, length = 1): Question {
  const partitions = Array.from({ length }, (_, partitionIndex) => ({
    partitionIndex,
    leaderId: 1,
    replicaNodes: [1],
    isrNodes: [1],
  }));
  const topics = names.map((name) => ({
    name,
    topicId: TOPIC_IDS[name],
    partitions,
    topicAuthorizedOperations: 0x1ff8,
  }));
  return {
    api: "Metadata",
    version: 12,
    request: { topics: isNamed ? names.map((name) => ({ name })) : null },
    response: { brokers: [{ nodeId: 1, host: "kafka-1", port: 9092 }], clusterId: "prod", topics },
  };
}

function describe({ id, type, members, topic, failure = "offsets" }: Group): Question {
  const errorCode = DESCRIPTION_ERRORS[failure] ?? 0;
  const groupState = { none: "Empty", assigned: "Stable", idle: "Stable", rebalancing: "Reconciling" }[members];
  const partitions = members === "idle" ? [] : [0];
  const groupOf = (fields: object, member: object) => {
    const all = members === "none" || errorCode ? [] : [{ memberId: "m", clientId: "app", ...member }];
    return { groups: [{ groupId: id, errorCode, groupState, authorizedOperations: 0x1ff8, members: all, ...fields }] };
  };
  const request = { groupIds: [id] };
  if (type === "streams") {
    const topology = { subtopologies: [{ subtopologyId: "0", sourceTopics: [topic] }] };
    const assignment = { activeTasks: [{ subtopologyId: "0", partitions }] };
    const response = groupOf({ topology }, { assignment, targetAssignment: assignment });
    return { api: "StreamsGroupDescribe", version: 0, request, response };
  }
  if (type === "consumer" || type === "share") {
    const assignment = { topicPartitions: [{ topicName: topic, topicId: TOPIC_IDS[topic], partitions }] };
    const member = { subscribedTopicNames: [topic], assignment };
    return type === "share"
      ? { api: "ShareGroupDescribe", version: 1, request, response: groupOf({}, member) }
      : {
          api: "ConsumerGroupDescribe",
          version: 1,
          request,
          response: groupOf({}, { ...member, targetAssignment: assignment }),
        };
  }
  const bytes = {
    memberMetadata: message("ConsumerProtocolSubscription", 0).encode({ topics: [topic] }),
    memberAssignment: message("ConsumerProtocolAssignment", 0).encode({ assignedPartitions: [{ topic, partitions }] }),
  };
  const protocolType = type === "connect" ? type : "consumer";
  const response = groupOf({ protocolType }, members === "rebalancing" ? {} : bytes);
  return { api: "DescribeGroups", version: 6, request: { groups: [id] }, response };
}

function offsetIn(name: string, { members, topic, offset = 100, speed = 0 }: Group, time: number): bigint {
  return BigInt(Math.floor(members !== "none" && name === topic ? endAt(time) : offset + speed * time));
}

function fetchOffsets(group: Group, time: number): Question {
  const { id: groupId, commits, failure } = group;
  const errorCode = failure === "offsets" ? errorCodes.UNKNOWN_SERVER_ERROR : 0;
  const topics = (errorCode || failure === "expiry" ? [] : commits).map((name) => ({
    name,
    partitions: [{ partitionIndex: 0, committedOffset: offsetIn(name, group, time) }],
  }));
  return {
    api: "OffsetFetch",
    version: 9,
    request: { groups: [{ groupId, topics: null }] },
    response: { groups: [{ groupId, errorCode, topics }] },
  };
}

function readShareOffsets(group: Group, names: readonly string[], time: number): Question {
  const results = group.commits
    .filter((name) => names.includes(name))
    .map((name) => ({
      topicId: TOPIC_IDS[name],
      partitions: group.shares?.map((share, partition) =>
        share
          ? { partition, startOffset: BigInt(share[0]), deliveryCompleteCount: share[1] }
          : { partition, errorCode: errorCodes.COORDINATOR_LOAD_IN_PROGRESS },
      ) ?? [{ partition: 0, startOffset: offsetIn(name, group, time) }],
    }));
  return {
    api: "ReadShareGroupStateSummary",
    version: group.shares ? 1 : 0,
    request: { groupId: group.id },
    response: { results },
  };
}

function listOffsets(names: readonly string[], ends: readonly number[]): Question[] {
  const topics = (entryOf: (end: number) => object) =>
    names.map((name) => ({
      name,
      partitions: ends.map((end, partitionIndex) => ({ partitionIndex, ...entryOf(end) })),
    }));
  const ask = (timestamp: bigint, isolationLevel: number): Question => ({
    api: "ListOffsets",
    version: 7,
    request: { isolationLevel, topics: topics(() => ({ timestamp })) },
    response: { topics: topics((end) => ({ offset: BigInt(timestamp === -2n ? 0 : end) })) },
  });
  return [ask(-1n, 0), ask(-1n, 1), ask(-2n, 0)];
}
