import type { ApiName } from "../../../core/messages/index.ts";
import { encodeMessageSet } from "../../../core/records/index.ts";
import { encodeUtf8 } from "../../../core/wire/index.ts";
import { SOFTWARE } from "../../../live/client/index.ts";
import type { RequestTo, SeriesState } from "../model/check.ts";
import * as to from "./bodies.ts";
import { timeoutMs } from "./bodies.ts";

/** A member and a producer that the broker doesn't know. Real ones belong to the level `behaviour`. */
const STRANGER = { memberId: "a3dpcmUtc3RyYW5nZXItMQ", generation: 1, producerId: 1n << 62n, producerEpoch: 0 };
const asStranger = (series: SeriesState): SeriesState => ({ ...series, ...STRANGER });
const heartbeat = ({ missing }: SeriesState) => ({ groupId: missing, memberId: STRANGER.memberId, memberEpoch: 1 });
const share = (series: SeriesState) => ({
  groupId: series.missing,
  memberId: STRANGER.memberId,
  shareSessionEpoch: 1,
  topics: [{ topicId: series.topicId, partitions: [{ partitionIndex: 0 }] }],
});
const shareState = (series: SeriesState) => ({
  groupId: series.missing,
  topics: [{ topicId: to.missingOf(series).topicId, partitions: [{ partition: 0 }] }],
});
const groups = (series: SeriesState) => ({ groupIds: [series.name] });
const hmac = encodeUtf8("not a token");

/**
 * A request for each API that is safe to send. It names only the run's own topics and groups. APIs that change brokers,
 * voters or features, or that create credentials, have none.
 */
export const REALISTIC: { readonly [Api in ApiName]?: (series: SeriesState, version: number) => RequestTo<Api> } = {
  Produce: (series, version) => {
    const records = [{ key: null, value: encodeUtf8("old"), timestamp: series.time }];
    return to.produce(
      series,
      version >= 3 ? to.batchOf(series, ["new"]) : encodeMessageSet({ magic: version === 2 ? 1 : 0, records }),
    );
  },
  Fetch: (series) => to.fetchFrom(series, 0),
  ListOffsets: (series) => to.listOffsets(series, -1),
  Metadata: (series, version) => (version >= 4 || series.mayWrite ? to.metadataOf([series.name]) : { topics: [] }),
  OffsetCommit: (series) => to.commit(series, 1),
  OffsetFetch: (series) => to.fetchOffsets(series),
  FindCoordinator: (series) => to.findCoordinator(series),
  JoinGroup: (series) => to.joinGroup(asStranger(series)),
  Heartbeat: (series) => to.memberOf(asStranger(series)),
  LeaveGroup: (series) => to.leaveGroup(asStranger(series)),
  SyncGroup: (series) => to.memberOf(asStranger(series)),
  DescribeGroups: ({ name }) => ({ groups: [name] }),
  ListGroups: () => ({}),
  SaslHandshake: () => ({ mechanism: "PLAIN" }),
  ApiVersions: () => SOFTWARE,
  CreateTopics: (series, version) => to.createTopic(series.named(`v${version}`)),
  DeleteTopics: (series, version) => to.deleteTopics([series.named(`v${version}`)]),
  DeleteRecords: (series) => to.deleteRecords(series, 0),
  InitProducerId: () => to.initIdempotence(timeoutMs),
  OffsetForLeaderEpoch: ({ name }) => ({ replicaId: -1, topics: [{ topic: name, partitions: [{ leaderEpoch: 0 }] }] }),
  AddPartitionsToTxn: (series) => to.addPartition(asStranger(series)),
  AddOffsetsToTxn: (series) => ({ ...to.producerOf(asStranger(series)), groupId: series.name }),
  EndTxn: (series) => to.producerOf(asStranger(series)),
  WriteTxnMarkers: ({ missing }) => ({
    markers: [{ producerId: STRANGER.producerId, topics: [{ name: missing, partitionIndexes: [0] }] }],
  }),
  TxnOffsetCommit: (series) => ({
    ...to.commit(to.missingOf(series), 1),
    groupId: series.name,
    ...to.producerOf(asStranger(series)),
  }),
  DescribeAcls: to.aclFilter,
  CreateAcls: ({ missing }) => {
    const allowed = { principal: `User:${missing}`, host: "*", operation: 8, permissionType: 3 };
    return {
      creations: [{ resourceType: to.TOPIC, resourceName: missing, resourcePatternType: 3, ...allowed }],
    };
  },
  DeleteAcls: (series) => ({ filters: [to.aclFilter(series)] }),
  DescribeConfigs: (series) => ({ ...to.retention(series), includeSynonyms: true, includeDocumentation: true }),
  AlterConfigs: (series) => to.retention(series, "86400000"),
  AlterReplicaLogDirs: ({ missing }) => ({
    dirs: [{ path: `/${missing}`, topics: [{ name: missing, partitions: [0] }] }],
  }),
  DescribeLogDirs: ({ name }) => ({ topics: [{ topic: name, partitions: [0] }] }),
  SaslAuthenticate: () => ({ authBytes: hmac }),
  CreatePartitions: ({ name }) => ({ ...to.growTo(name, 2), validateOnly: true }),
  RenewDelegationToken: () => ({ hmac }),
  ExpireDelegationToken: () => ({ hmac }),
  DescribeDelegationToken: ({ missing }) => ({ owners: [{ principalType: "User", principalName: missing }] }),
  DeleteGroups: ({ missing }) => ({ groupsNames: [missing] }),
  ElectLeaders: ({ name }) => ({ topicPartitions: [{ topic: name, partitions: [0] }], timeoutMs }),
  IncrementalAlterConfigs: (series) => to.retention(series, "86400000"),
  AlterPartitionReassignments: ({ name }) => ({ timeoutMs, topics: [{ name, partitions: [{ replicas: null }] }] }),
  ListPartitionReassignments: ({ name }) => ({ timeoutMs, topics: [{ name, partitionIndexes: [0] }] }),
  OffsetDelete: to.deleteOffset,
  DescribeClientQuotas: ({ missing }) => ({ components: [{ entityType: "client-id", matchType: 0, match: missing }] }),
  AlterClientQuotas: ({ missing }) => {
    const entity = [{ entityType: "client-id", entityName: missing }];
    return { entries: [{ entity, ops: [{ key: "producer_byte_rate", remove: true }] }], validateOnly: true };
  },
  DescribeUserScramCredentials: ({ missing }) => ({ users: [{ name: missing }] }),
  AlterUserScramCredentials: ({ missing }) => ({ deletions: [{ name: missing, mechanism: 1 }] }),
  DescribeQuorum: () => ({ topics: [{ topicName: "__cluster_metadata", partitions: [{ partitionIndex: 0 }] }] }),
  DescribeCluster: () => ({}),
  DescribeProducers: ({ name }) => ({ topics: [{ name, partitionIndexes: [0] }] }),
  DescribeTransactions: ({ name }) => ({ transactionalIds: [name] }),
  ListTransactions: () => ({ producerIdFilters: [STRANGER.producerId] }),
  ConsumerGroupHeartbeat: heartbeat,
  ConsumerGroupDescribe: groups,
  GetTelemetrySubscriptions: () => ({}),
  PushTelemetry: (series) => ({ clientInstanceId: to.missingOf(series).topicId }),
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
  DescribeShareGroupOffsets: ({ missing }) => ({
    groups: [{ groupId: missing, topics: [{ topicName: missing, partitions: [0] }] }],
  }),
  AlterShareGroupOffsets: ({ missing }) => ({ groupId: missing, topics: [{ topicName: missing, partitions: [{}] }] }),
  DeleteShareGroupOffsets: ({ missing }) => ({ groupId: missing, topics: [{ topicName: missing }] }),
  StreamsGroupTopologyDescriptionUpdate: ({ missing }) => ({ groupId: missing, memberId: STRANGER.memberId }),
};
