import type { ApiName } from "../../../core/messages/index.ts";
import { encodeMessageSet } from "../../../core/records/index.ts";
import { encodeUtf8 } from "../../../core/wire/index.ts";
import { SOFTWARE } from "../../../live/client/index.ts";
import type { RequestTo, SeriesState } from "../check.ts";
import * as to from "./bodies.ts";
import { timeoutMs } from "./bodies.ts";

/** A member and a producer that the broker doesn't know. Real ones belong to the level `behaviour`. */
const stranger = (state: SeriesState): SeriesState => ({
  ...state,
  memberId: "a3dpcmUtc3RyYW5nZXItMQ",
  generation: 1,
  producerId: 1n << 62n,
  producerEpoch: 0,
});
const heartbeat = (s: SeriesState) => ({ groupId: s.missing, memberId: stranger(s).memberId, memberEpoch: 1 });
const share = (s: SeriesState) => ({
  groupId: s.missing,
  memberId: stranger(s).memberId,
  shareSessionEpoch: 1,
  topics: [{ topicId: s.topicId, partitions: [{ partitionIndex: 0 }] }],
});
const shareState = (s: SeriesState) => ({
  groupId: s.missing,
  topics: [{ topicId: to.missingOf(s).topicId, partitions: [{ partition: 0 }] }],
});
const groups = (s: SeriesState) => ({ groupIds: [s.name] });
const hmac = encodeUtf8("not a token");

/**
 * A request for each API that is safe to send. It names only the run's own topics and groups. APIs that change brokers,
 * voters or features, or that create credentials, have none.
 */
export const REALISTIC: { readonly [Api in ApiName]?: (state: SeriesState, version: number) => RequestTo<Api> } = {
  Produce: (s, version) => {
    const records = [{ key: null, value: encodeUtf8("old"), timestamp: s.time }];
    return to.produce(
      s,
      version >= 3 ? to.batchOf(s, ["new"]) : encodeMessageSet({ magic: version === 2 ? 1 : 0, records }),
    );
  },
  Fetch: (s) => to.fetchFrom(s, 0),
  ListOffsets: (s) => to.listOffsets(s, -1),
  Metadata: (s, version) => (version >= 4 || s.mayWrite ? to.metadataOf(s.name) : { topics: [] }),
  OffsetCommit: (s) => to.commit(s, 1),
  OffsetFetch: (s) => to.fetchOffsets(s),
  FindCoordinator: (s) => to.findCoordinator(s),
  JoinGroup: (s) => to.joinGroup(stranger(s)),
  Heartbeat: (s) => to.memberOf(stranger(s)),
  LeaveGroup: (s) => to.leaveGroup(stranger(s)),
  SyncGroup: (s) => to.memberOf(stranger(s)),
  DescribeGroups: (s) => ({ groups: [s.name] }),
  ListGroups: () => ({}),
  SaslHandshake: () => ({ mechanism: "PLAIN" }),
  ApiVersions: () => SOFTWARE,
  CreateTopics: (s, version) => to.createTopic(s.named(`v${version}`)),
  DeleteTopics: (s, version) => to.deleteTopic(s.named(`v${version}`)),
  DeleteRecords: (s) => to.deleteRecords(s, 0),
  InitProducerId: () => ({ transactionalId: null, transactionTimeoutMs: timeoutMs }),
  OffsetForLeaderEpoch: (s) => ({ replicaId: -1, topics: [{ topic: s.name, partitions: [{ leaderEpoch: 0 }] }] }),
  AddPartitionsToTxn: (s) => to.addPartition(stranger(s)),
  AddOffsetsToTxn: (s) => ({ ...to.producerOf(stranger(s)), groupId: s.name }),
  EndTxn: (s) => to.producerOf(stranger(s)),
  WriteTxnMarkers: (s) => ({
    markers: [{ producerId: stranger(s).producerId, topics: [{ name: s.missing, partitionIndexes: [0] }] }],
  }),
  TxnOffsetCommit: (s) => ({ ...to.commit(to.missingOf(s), 1), groupId: s.name, ...to.producerOf(stranger(s)) }),
  DescribeAcls: to.aclFilter,
  CreateAcls: (s) => {
    const allowed = { principal: `User:${s.missing}`, host: "*", operation: 8, permissionType: 3 };
    return { creations: [{ resourceType: to.TOPIC, resourceName: s.missing, resourcePatternType: 3, ...allowed }] };
  },
  DeleteAcls: (s) => ({ filters: [to.aclFilter(s)] }),
  DescribeConfigs: (s) => ({ ...to.retention(s), includeSynonyms: true, includeDocumentation: true }),
  AlterConfigs: (s) => to.retention(s, "86400000"),
  AlterReplicaLogDirs: (s) => ({ dirs: [{ path: `/${s.missing}`, topics: [{ name: s.missing, partitions: [0] }] }] }),
  DescribeLogDirs: (s) => ({ topics: [{ topic: s.name, partitions: [0] }] }),
  SaslAuthenticate: () => ({ authBytes: hmac }),
  CreatePartitions: ({ name }) => ({ topics: [{ name, count: 2, assignments: null }], timeoutMs, validateOnly: true }),
  RenewDelegationToken: () => ({ hmac }),
  ExpireDelegationToken: () => ({ hmac }),
  DescribeDelegationToken: (s) => ({ owners: [{ principalType: "User", principalName: s.missing }] }),
  DeleteGroups: (s) => ({ groupsNames: [s.missing] }),
  ElectLeaders: (s) => ({ topicPartitions: [{ topic: s.name, partitions: [0] }], timeoutMs }),
  IncrementalAlterConfigs: (s) => to.retention(s, "86400000"),
  AlterPartitionReassignments: ({ name }) => ({ timeoutMs, topics: [{ name, partitions: [{ replicas: null }] }] }),
  ListPartitionReassignments: ({ name }) => ({ timeoutMs, topics: [{ name, partitionIndexes: [0] }] }),
  OffsetDelete: to.deleteOffset,
  DescribeClientQuotas: (s) => ({ components: [{ entityType: "client-id", matchType: 0, match: s.missing }] }),
  AlterClientQuotas: (s) => {
    const entity = [{ entityType: "client-id", entityName: s.missing }];
    return { entries: [{ entity, ops: [{ key: "producer_byte_rate", remove: true }] }], validateOnly: true };
  },
  DescribeUserScramCredentials: (s) => ({ users: [{ name: s.missing }] }),
  AlterUserScramCredentials: (s) => ({ deletions: [{ name: s.missing, mechanism: 1 }] }),
  DescribeQuorum: () => ({ topics: [{ topicName: "__cluster_metadata", partitions: [{ partitionIndex: 0 }] }] }),
  DescribeCluster: () => ({}),
  DescribeProducers: ({ name }) => ({ topics: [{ name, partitionIndexes: [0] }] }),
  DescribeTransactions: (s) => ({ transactionalIds: [s.name] }),
  ListTransactions: (s) => ({ producerIdFilters: [stranger(s).producerId] }),
  ConsumerGroupHeartbeat: heartbeat,
  ConsumerGroupDescribe: groups,
  GetTelemetrySubscriptions: () => ({}),
  PushTelemetry: (s) => ({ clientInstanceId: to.missingOf(s).topicId }),
  ListConfigResources: () => ({ resourceTypes: [16] }),
  DescribeTopicPartitions: ({ name }) => ({ topics: [{ name }] }),
  ShareGroupHeartbeat: heartbeat,
  ShareGroupDescribe: groups,
  ShareFetch: share,
  ShareAcknowledge: share,
  InitializeShareGroupState: shareState,
  ReadShareGroupState: shareState,
  WriteShareGroupState: shareState,
  DeleteShareGroupState: shareState,
  ReadShareGroupStateSummary: shareState,
  StreamsGroupHeartbeat: heartbeat,
  StreamsGroupDescribe: groups,
  DescribeShareGroupOffsets: (s) => ({
    groups: [{ groupId: s.missing, topics: [{ topicName: s.missing, partitions: [0] }] }],
  }),
  AlterShareGroupOffsets: (s) => ({ groupId: s.missing, topics: [{ topicName: s.missing, partitions: [{}] }] }),
  DeleteShareGroupOffsets: (s) => ({ groupId: s.missing, topics: [{ topicName: s.missing }] }),
  StreamsGroupTopologyDescriptionUpdate: (s) => ({ groupId: s.missing, memberId: stranger(s).memberId }),
};
