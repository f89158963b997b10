// States and responses that tell the functions of the steps apart. If you change them, all fingerprints change.
import type { Body, SeriesState } from "../../../../src/conformance/broker/model/check.ts";
import type { ApiName } from "../../../../src/core/messages/index.ts";
import { encodeBatch } from "../../../../src/core/records/index.ts";

/** What `performance.now` returns while the functions run. */
export const NOW = 100_000;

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
  lastResponseTime: NOW,
  previousRequestTime: NOW,
  clusterId: "cluster",
};

/** The same series with other values, and on a broker that lacks what is optional. */
export const STATES: readonly SeriesState[] = [
  STATE,
  { ...STATE, mayWrite: false, partition: { leaderId: 2, leaderEpoch: 4, replicaNodes: [1, 2] } },
  {
    ...STATE,
    partition: { leaderId: 1, leaderEpoch: -1, replicaNodes: [1] },
    hasChanged: false,
    isServedAnywhere: true,
    sessionId: 0,
    clusterId: null,
  },
];

/** The series at each time limit of a step, and just next to it. */
export const LATER_STATES: readonly SeriesState[] = [100, 1000, 1999, 3000, 6000, 30_000, 45_000]
  .flatMap((ms) => [ms, ms + 1])
  .map((ms) => ({ ...STATE, lastResponseTime: NOW - ms, previousRequestTime: NOW - ms }));

const ERROR_CODES = [0, 3, 6, 19, 25, 26, 27, 35, 50, 54, 70, 74, 100, 112];
const withEachError = (response: Body): Body[] => ERROR_CODES.map((errorCode) => ({ ...response, errorCode }));
const inTopic = (...partitions: Body[]): Body => ({ topics: [{ name: "own", partitions }] });
const ledBy = (...ids: number[]): Body[] => ids.map((leaderId) => ({ leaderId, replicaNodes: [leaderId] }));
const nameLeader = (leaderId: number, leaderEpoch = 0): Body => ({ currentLeader: { leaderId, leaderEpoch } });
const listAs = (key: string, values: readonly unknown[]): Body[] => values.map((value) => ({ [key]: value }));

const RECORDS = encodeBatch({
  records: [2000, STATE.time, STATE.time - 86_400_000].map((timestamp) => ({ key: null, value: null, timestamp })),
});

function fetched(...partitions: Body[]): Body {
  const entries = partitions.map((partition) => ({ records: null, ...nameLeader(-1), ...partition }));
  return { errorCode: 0, sessionId: 5, responses: [{ topic: "own", partitions: entries }], nodeEndpoints: [] };
}

function produced(partition: Body, nodeIds: number[] = []): Body {
  return { responses: [{ partitionResponses: [partition] }], nodeEndpoints: listAs("nodeId", nodeIds) };
}

function assigned(...counts: number[]): Body {
  const topicPartitions = counts.map((count) => ({ partitions: Array(count).fill(0) }));
  return { errorCode: 0, memberId: null, memberEpoch: 3, assignment: { topicPartitions } };
}

function configured(...values: (string | null)[]): Body {
  const configs = values.map((value, index) => ({ name: `setting${9 - index}`, value, configSource: value ? 1 : 5 }));
  return { results: [{ configs }] };
}

function listAcls(...counts: number[]): Body {
  const createAcls = (count: number): Body[] => listAs("host", ["b", "a", "c"].slice(0, count));
  const resources = counts.map((count) => ({ resourceName: count ? "own-missing" : "x", acls: createAcls(count) }));
  return { resources };
}

const TRANSACTIONS = [["own"], ["x"], ["own", ...STATE.neighbours!]].map((ids) => ({
  transactionStates: listAs("transactionalId", ids),
}));

const RESPONSES: Partial<Record<ApiName, Body[]>> = {
  ApiVersions: [[], [3], [3, 18]].map((keys) => ({ apiKeys: listAs("apiKey", keys) })),
  SaslHandshake: listAs("mechanisms", [[], ["PLAIN"]]),
  Metadata: [
    { topics: [] },
    ...[[], [0], [1], [2], [0, -1], [0, 1], [1, 1, 1], [1, 1, 1, 1, 1]].map((ids) => inTopic(...ledBy(...ids))),
    inTopic({ leaderId: 2, replicaNodes: [1, 2] }),
    { topics: [{ name: "x", topicId: "new", errorCode: 3, partitions: [] }] },
  ].map((response) => ({ ...response, clusterId: "other", brokers: listAs("nodeId", [1, 2]) })),
  Produce: [
    { responses: [] },
    ...withEachError({ logAppendTimeMs: -1n }).map((partition) => produced(partition)),
    produced({ logAppendTimeMs: 0n, ...nameLeader(1) }, [2, 1]),
    produced({ logAppendTimeMs: 1n, ...nameLeader(1, 1) }, [2]),
  ],
  Fetch: [
    { ...fetched(), responses: [], sessionId: 0 },
    { ...fetched({}), errorCode: 70 },
    ...[3, 6, 74, 100].map((errorCode) => fetched({ errorCode })),
    fetched({ lastStableOffset: 2n, highWatermark: 0n }),
    fetched({ lastStableOffset: 3n, highWatermark: 1n, records: RECORDS }, {}),
    fetched(nameLeader(0)),
    { ...fetched(nameLeader(1), nameLeader(2), nameLeader(3)), nodeEndpoints: listAs("nodeId", [1, 4]) },
    { responses: ["a", "b", "a"].map((topicId) => ({ topicId, partitions: [nameLeader(-1)] })), nodeEndpoints: [] },
  ],
  ListOffsets: [
    { topics: [] },
    ...[0n, 1n, 2n, 4n].map((offset) => inTopic({ errorCode: 0, offset, timestamp: 2005n }, { offset: 2n })),
    ...[3, 6, 74].map((errorCode) => inTopic({ errorCode, offset: 4n })),
    inTopic({ errorCode: 6, offset: -1n }),
    { topics: [{ partitions: [{ offset: 2n }] }, { partitions: [{ offset: 1n }] }] },
  ],
  OffsetFetch: [
    { errorCode: 3 },
    ...[-1n, 0n].flatMap((committedOffset) => [
      inTopic({ committedOffset }),
      { groups: [inTopic({ committedOffset })] },
    ]),
  ],
  TxnOffsetCommit: [[0], [3, 3], [3, 3, 3]].map((codes) => inTopic(...listAs("errorCode", codes))),
  InitProducerId: [...withEachError({ producerId: 7n, producerEpoch: 2 }), { producerId: 8n, producerEpoch: 3 }],
  JoinGroup: [...withEachError({ memberId: "", generationId: 3 }), { memberId: "new", generationId: 4 }],
  ConsumerGroupHeartbeat: [
    ...withEachError({ memberId: "new", memberEpoch: 4, assignment: null }),
    ...[[], [1], [2], [1, 3]].map((counts) => assigned(...counts)),
  ],
  ListGroups: [["x"], ["x", "own", "own-neighbour1.0"]].map((ids) => ({ groups: listAs("groupId", ids) })),
  DescribeTransactions: TRANSACTIONS,
  ListTransactions: TRANSACTIONS,
  DescribeConfigs: [
    { results: [] },
    ...[null, "86400001", "86400002", "compact", "delete,compact", "3999999999"].map((value) => configured(value)),
    configured("4000000000"),
    configured("4000000001", "4000000001"),
    configured("1", "4000000001", "86400001"),
    { results: [configured("4000000000"), configured("1")].flatMap(({ results }) => results) },
  ],
  DescribeAcls: [[0], [1, 0], [2, 1], [1, 1, 1, 1, 0]].map((counts) => listAcls(...counts)),
  DescribeLogDirs: [[], ["x"], ["x", "own"]].map((names) => ({
    results: [{ topics: names.map((name) => ({ name, partitions: [{}, {}] })) }, { topics: [] }],
  })),
  ElectLeaders: [[], [2, 0]].map((ids) => ({
    replicaElectionResults: [{ partitionResult: listAs("partitionId", ids) }],
  })),
  ListPartitionReassignments: [[], ["x", "own-a"]].map((names) => ({ topics: listAs("name", names) })),
};

/** Returns responses of an API, with only the fields that a step reads. */
export function listResponses(api: ApiName): Body[] {
  return RESPONSES[api] ?? withEachError({});
}
