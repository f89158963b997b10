import { apis, type Subject } from "./catalog.ts";

/** A complete client needs only ten APIs. Here they are in the order it calls them. */
const FIRST =
  "ApiVersions Metadata InitProducerId Produce FindCoordinator ConsumerGroupHeartbeat OffsetFetch ListOffsets Fetch OffsetCommit";

const GROUPS: Readonly<Record<string, string>> = {
  "Produce and consume":
    "Produce Fetch ListOffsets Metadata DescribeTopicPartitions InitProducerId OffsetForLeaderEpoch DeleteRecords",
  "Consumer groups":
    "FindCoordinator ConsumerGroupHeartbeat JoinGroup SyncGroup Heartbeat LeaveGroup OffsetCommit OffsetFetch OffsetDelete ConsumerGroupDescribe DescribeGroups ListGroups DeleteGroups",
  "Share and Streams groups":
    "ShareGroupHeartbeat ShareGroupDescribe ShareFetch ShareAcknowledge DescribeShareGroupOffsets AlterShareGroupOffsets DeleteShareGroupOffsets InitializeShareGroupState ReadShareGroupState WriteShareGroupState DeleteShareGroupState ReadShareGroupStateSummary StreamsGroupHeartbeat StreamsGroupDescribe StreamsGroupTopologyDescriptionUpdate",
  Transactions:
    "AddPartitionsToTxn AddOffsetsToTxn TxnOffsetCommit EndTxn WriteTxnMarkers DescribeTransactions ListTransactions DescribeProducers",
  "Connection and security":
    "ApiVersions SaslHandshake SaslAuthenticate DescribeAcls CreateAcls DeleteAcls CreateDelegationToken RenewDelegationToken ExpireDelegationToken DescribeDelegationToken DescribeUserScramCredentials AlterUserScramCredentials",
  "Topics and configuration":
    "CreateTopics DeleteTopics CreatePartitions DescribeConfigs AlterConfigs IncrementalAlterConfigs ListConfigResources DescribeClientQuotas AlterClientQuotas GetTelemetrySubscriptions PushTelemetry",
};

/** These come first among the cluster's APIs. */
const QUORUM = "Vote BeginQuorumEpoch EndQuorumEpoch DescribeQuorum";

const byName = new Map(apis.map((subject) => [subject.name, subject]));
const named = (names: string): Subject[] => names.split(" ").flatMap((name) => byName.get(name) ?? []);

/** The APIs to begin with. */
export const firstApis: readonly Subject[] = named(FIRST);

/** All APIs by what they are for. The APIs that no group names are the cluster's own, renamed or removed. */
export const apiGroups: readonly { id: string; title: string; apis: readonly Subject[] }[] = grouped().map((group) => ({
  id: group.title.toLowerCase().replaceAll(" ", "-"),
  ...group,
}));

function grouped(): { title: string; apis: Subject[] }[] {
  const groups = Object.entries(GROUPS).map(([title, names]) => ({
    title,
    apis: named(names).filter(({ isLive }) => isLive),
  }));
  const taken = new Set(groups.flatMap((group) => group.apis));
  const left = [...new Set([...named(QUORUM), ...apis])].filter((subject) => !taken.has(subject));
  return [
    ...groups,
    { title: "Cluster and KRaft", apis: left.filter(({ isLive }) => isLive) },
    { title: "Old names", apis: left.filter(({ rename }) => rename) },
    { title: "Removed", apis: left.filter(({ isLive, rename }) => !isLive && !rename) },
  ].filter((group) => group.apis.length > 0);
}
