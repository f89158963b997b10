import { expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { requests } from "../../../src/core/messages/index.ts";
import { encodeFrame } from "../../../src/core/protocol/index.ts";
import { presetValue } from "../../../src/inspect/edit/index.ts";
import { outgoingOf, splitRequests } from "../../../src/live/client/outgoing.ts";
import { effectOf } from "../../../src/live/client/read-only.ts";

const words = (text: string): string[] => text.trim().split(/\s+/);

const READS = words(`
  ApiVersions SaslHandshake SaslAuthenticate ListOffsets OffsetForLeaderEpoch OffsetFetch ListGroups DescribeGroups
  ConsumerGroupDescribe ShareGroupDescribe StreamsGroupDescribe ReadShareGroupStateSummary DescribeProducers
  DescribeTransactions ListTransactions DescribeAcls DescribeConfigs ListConfigResources DescribeLogDirs
  DescribeDelegationToken ListPartitionReassignments DescribeClientQuotas DescribeQuorum DescribeUserScramCredentials
  DescribeCluster DescribeTopicPartitions`);
const BY_VALUE = ["Metadata", "Fetch", "FetchSnapshot", "DescribeShareGroupOffsets"];
const WRITES = words(`
  Produce LeaderAndIsr StopReplica UpdateMetadata ControlledShutdown OffsetCommit FindCoordinator JoinGroup Heartbeat
  LeaveGroup SyncGroup CreateTopics DeleteTopics DeleteRecords InitProducerId AddPartitionsToTxn AddOffsetsToTxn EndTxn
  WriteTxnMarkers TxnOffsetCommit CreateAcls DeleteAcls AlterConfigs AlterReplicaLogDirs CreatePartitions
  CreateDelegationToken RenewDelegationToken ExpireDelegationToken DeleteGroups ElectLeaders IncrementalAlterConfigs
  AlterPartitionReassignments OffsetDelete AlterClientQuotas AlterUserScramCredentials Vote BeginQuorumEpoch
  EndQuorumEpoch AlterPartition UpdateFeatures Envelope BrokerRegistration BrokerHeartbeat UnregisterBroker
  AllocateProducerIds ConsumerGroupHeartbeat ControllerRegistration GetTelemetrySubscriptions PushTelemetry
  AssignReplicasToDirs ShareGroupHeartbeat ShareFetch ShareAcknowledge AddRaftVoter RemoveRaftVoter UpdateRaftVoter
  InitializeShareGroupState ReadShareGroupState WriteShareGroupState DeleteShareGroupState StreamsGroupHeartbeat
  AlterShareGroupOffsets DeleteShareGroupOffsets StreamsGroupTopologyDescriptionUpdate
  UnregisterController`);

const catalog = defaultCatalog();
const header = { correlationId: 1 };
const reads = (bytes: Uint8Array): boolean => effectOf(outgoingOf(bytes)) === undefined;

test("every API is classified", () => {
  expect([...READS, ...BY_VALUE, ...WRITES].sort()).toEqual(catalog.apis.map(({ name }) => name).sort());
});

test("each version of an API is in its class", () => {
  const wrong = catalog.apis.flatMap((api) =>
    catalog.versions(api.request.name).flatMap((version) => {
      const body = presetValue(catalog, catalog.layout(api.request.name, version), "realistic");
      const bytes = encodeFrame(catalog, { api, direction: "request", version, header, body });
      return BY_VALUE.includes(api.name) || reads(bytes) === READS.includes(api.name) ? [] : `${api.name} v${version}`;
    }),
  );
  expect(wrong).toEqual([]);
});

test("Metadata only reads if it can't create a topic", () => {
  const topics = [{ name: "orders" }];
  expect(reads(requests.Metadata(0).encodeFrame(header, { topics: [] }))).toBe(true);
  expect(reads(requests.Metadata(12).encodeFrame(header, { topics: null }))).toBe(true);
  expect(reads(requests.Metadata(4).encodeFrame(header, { topics, allowAutoTopicCreation: false }))).toBe(true);
  expect(reads(requests.Metadata(3).encodeFrame(header, { topics }))).toBe(false);
  expect(reads(requests.Metadata(12).encodeFrame(header, { topics }))).toBe(false);
});

test("Fetch only reads as a consumer without a session", () => {
  expect(reads(requests.Fetch(4).encodeFrame(header, {}))).toBe(true);
  expect(reads(requests.Fetch(17).encodeFrame(header, {}))).toBe(true);
  expect(reads(requests.Fetch(12).encodeFrame(header, { replicaId: 0 }))).toBe(false);
  expect(reads(requests.Fetch(17).encodeFrame(header, { replicaState: { replicaId: 2 } }))).toBe(false);
  expect(reads(requests.Fetch(12).encodeFrame(header, { sessionId: 7 }))).toBe(false);
  expect(reads(requests.Fetch(12).encodeFrame(header, { sessionEpoch: 0 }))).toBe(false);
});

test("DescribeShareGroupOffsets only reads if it names no topic", () => {
  const all = { groupId: "a", topics: null };
  const named = { groupId: "b", topics: [{ topicName: "orders", partitions: [0] }] };
  expect(reads(requests.DescribeShareGroupOffsets(1).encodeFrame(header, { groups: [all] }))).toBe(true);
  expect(reads(requests.DescribeShareGroupOffsets(1).encodeFrame(header, { groups: [all, named] }))).toBe(false);
});

test.each([0, 1] as const)("FetchSnapshot v%i only reads if it isn't from a replica", (version) => {
  expect(reads(requests.FetchSnapshot(version).encodeFrame(header, { replicaId: -1 }))).toBe(true);
  expect(reads(requests.FetchSnapshot(version).encodeFrame(header, { replicaId: 1 }))).toBe(false);
});

test.each([
  ["ListGroups v0", "0000000a 0010 0000 00000001 ffff", true],
  ["an unknown API", "0000000a 7fff 0000 00000001 ffff", false],
  ["an unknown version", "0000000a 0010 0063 00000001 ffff", false],
  ["a byte too many", "0000000b 0010 0000 00000001 ffff 00", false],
  ["a truncated frame", "0000000b 0010 0000 00000001 ffff", false],
  ["an unknown tag", "0000000f 0010 0003 00000001 ffff 00 01 07 01 ff", false],
  ["a second frame that writes", "0000000a 0010 0000 00000001 ffff 0000000e 002a 0000 00000002 ffff 00000000", false],
])("bytes: %s", (_, hex, isReadOnly) => {
  const frames = splitRequests(Buffer.from(hex.replaceAll(" ", ""), "hex"));
  expect(frames.every(({ bytes }) => reads(bytes))).toBe(isReadOnly);
});
