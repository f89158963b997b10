import { describe, expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { type Message, responses } from "../../../src/core/messages/index.ts";
import { iterateRecords } from "../../../src/core/records/index.ts";
import { prepareRequest } from "../../../src/inspect/edit/index.ts";
import { kwire } from "../../cli/run.ts";
import { startScripted } from "./brokers.ts";

const API_KEYS = [
  { apiKey: 0, minVersion: 3, maxVersion: 13 },
  { apiKey: 1, minVersion: 4, maxVersion: 18 },
  { apiKey: 20, minVersion: 1, maxVersion: 6 },
];
const JOIN = "JoinGroup 9 --set groupId=g --set sessionTimeoutMs=10000 --set protocolType=consumer";
const METADATA_LOG = {
  topicId: "AAAAAAAAAAAAAAAAAAAAAQ",
  partitions: [{ currentLeaderEpoch: 0, lastFetchedEpoch: 0 }],
};

/** Only the tests of Produce read single fields. */
type SentRequest = Message<"ProduceRequest", 12> & { version: number };

/** Runs `kwire send`, and also returns the request that the broker got. */
async function send(line: string, input?: string, apiKeys = API_KEYS) {
  let sent: SentRequest | undefined;
  using broker = await startScripted((request) => {
    const { api, apiVersion } = request;
    if (api === "ApiVersions") return responses.ApiVersions(apiVersion as 4).encodeFrame(request, { apiKeys });
    sent = { version: apiVersion, ...(request.decode() as Message<"ProduceRequest", 12>) };
    return responses[api as "Produce"](apiVersion as 12).encodeFrame(request, {});
  });
  const run = await kwire(["send", ...line.split(" "), "--allow-changes", "--to", broker.to], input);
  return { ...run, sent };
}

const listFlags = (stderr: string) => [...stderr.matchAll(/--set '?([^'\n]+)/g)].map(([, assignment]) => assignment);

describe("an unset field gets a careful client's value", () => {
  // biome-ignore format: a table
  test.each([
    ["Metadata 12", { topics: null, allowAutoTopicCreation: false }],
    ["ListPartitionReassignments 0", { topics: null }],
    ["DeleteTopics --set topicNames[0]=a", { version: 5 }],
    ["DeleteTopics --set topics[0].name=a", { version: 6 }],
    ["DeleteTopics --set topics[0].topicId=q1Sh-9_ISia_zwGINzRvyQ", { topics: [{ name: null }] }],
    ["DescribeConfigs 4 --set resources[0].resourceName=a", { resources: [{ resourceType: 2, configurationKeys: null }] }],
    ['AlterClientQuotas 1 --set entries=[{"entity":[{"entityType":"user","entityName":"a"}],"ops":[{"key":"b","remove":true}]}]', { entries: [{ ops: [{ remove: true }] }] }],
    ["Metadata 0", { topics: [] }],
    ["OffsetFetch 7 --set groupId=billing", { topics: null }],
    ['OffsetFetch 8 --set groups=[{"groupId":"a","topics":[]},{"groupId":"b"}]', { groups: [{ topics: [] }, { topics: null }] }],
    ["Fetch 12 --set sessionId=7 --set maxWaitMs=0 --set minBytes=0", { topics: [] }],
    ["Fetch --set topics[0].topic=a --set topics[0].partitions[0].partition=0", { version: 12, topics: [{ partitions: [{ currentLeaderEpoch: -1, lastFetchedEpoch: -1 }] }] }],
    ["Fetch --set topics[0].topic=__cluster_metadata --set topics[0].partitions[0].partition=0", { version: 18, topics: [METADATA_LOG] }],
    ["Fetch 13 --set topics[0].topicId=AAAAAAAAAAAAAAAAAAAAAQ --set topics[0].partitions[0].partition=0", { topics: [METADATA_LOG] }],
    ["Fetch --set topics[0].topic=__cluster_metadata", { version: 18, topics: [{ partitions: [{ partition: 0, currentLeaderEpoch: 0 }] }] }],
    ["Fetch 12 --set topics[0].topic=__cluster_metadata", { topics: [{ partitions: [{ partition: 0, currentLeaderEpoch: 0 }] }] }],
    [`${JOIN} --set protocols[0].name=range --set protocols[0].metadata=`, { rebalanceTimeoutMs: 60_000, protocols: [{ metadata: { length: 0 } }] }],
    ["LeaveGroup 5 --set groupId=g --set members[0].groupInstanceId=a", { members: [{ memberId: "" }] }],
    ["ListOffsets 7 --set topics[0].name=a --set topics[0].partitions[0].partitionIndex=2", { replicaId: -1, topics: [{ partitions: [{ partitionIndex: 2, timestamp: -1n }] }] }],
    ["CreateTopics 7 --set topics[0].name=a", { timeoutMs: 30_000, topics: [{ numPartitions: -1, replicationFactor: -1 }] }],
    ["CreatePartitions 3 --set topics[0].name=a --set topics[0].count=5", { topics: [{ assignments: null }] }],
    ["DescribeClientQuotas 1 --set components[0].entityType=user", { components: [{ matchType: 2, match: null }] }],
    ["DescribeClientQuotas 1 --set components[0].entityType=user --set components[0].match=bob", { components: [{ matchType: 0 }] }],
    ["DescribeQuorum 2", { topics: [{ topicName: "__cluster_metadata", partitions: [{ partitionIndex: 0 }] }] }],
    ["DescribeDelegationToken 3 --set owners[0].principalName=bob", { owners: [{ principalType: "User" }] }],
    ["CreateDelegationToken 3 --set maxLifetimeMs=-1", { ownerPrincipalType: null, ownerPrincipalName: null }],
    ["CreateDelegationToken 3 --set maxLifetimeMs=-1 --set ownerPrincipalName=bob", { ownerPrincipalType: "User" }],
    ['IncrementalAlterConfigs 1 --set resources=[{"resourceType":2,"resourceName":"a","configs":[{"name":"b","configOperation":1}]}]', { resources: [{ configs: [{ value: null }] }] }],
  ])("%s", async (line, body) => {
    expect(await send(line)).toMatchObject({ code: 0, stderr: "", sent: body });
  });

  test.each([
    ["OffsetFetch 7", '{"groupId": "billing"}'],
    ["-", '{"message": "OffsetFetchRequest", "version": 7, "request": {"groupId": "billing"}}'],
  ])("send %s with the input %s", async (line, input) => {
    expect((await send(line, input)).sent).toMatchObject({ topics: null });
  });

  test("the metadata log's name in JSON becomes its ID", async () => {
    const input = '{"topics": [{"topic": "__cluster_metadata", "partitions": [{}]}]}';
    expect((await send("Fetch", input)).sent).toMatchObject({ version: 18, topics: [METADATA_LOG] });
  });

  test("the metadata log keeps its name if the broker has no Fetch with IDs", async () => {
    const apiKeys = [{ apiKey: 1, minVersion: 4, maxVersion: 12 }];
    const line = "Fetch --set topics[0].topic=__cluster_metadata --set topics[0].partitions[0].partition=0";
    const run = await send(line, undefined, apiKeys);
    expect(run).toMatchObject({ stderr: "", sent: { version: 12, topics: [{ topic: "__cluster_metadata" }] } });
  });
});

test.each(["--json", "--kafka-json", "--hex"])("--binary with %s sends nothing", async (flag) => {
  expect(await send(`Metadata 12 --binary ${flag}`)).toMatchObject({ code: 2, sent: undefined });
});

test.each([
  ["Metadata 12 --set topics=[] --set allowAutoTopicCreation=true", "", { topics: [], allowAutoTopicCreation: true }],
  ["ListOffsets 7 --set topics=[] --set replicaId=0", "", { replicaId: 0 }],
  ["OffsetFetch 7", '{"groupId": "billing", "topics": []}', { topics: [] }],
  ["DeleteRecords 2 --sample", "", { timeoutMs: 0, topics: [{ name: "", partitions: [{ partitionIndex: 0 }] }] }],
  ["-", "0000000e 0003 0001 00000001 ffff 00000000", { topics: [] }],
])("a set value, a preset and raw bytes stay as they are: %s %s", async (line, input, body) => {
  expect((await send(line, input)).sent).toMatchObject(body);
});

test("encode keeps Kafka's defaults", async () => {
  // No topics, automatic creation, no authorized operations, and no tagged fields.
  expect((await kwire(["encode", "Metadata", "12"])).stdout).toBe("01010000\n");
});

describe("without a safe value, nothing is sent", () => {
  // biome-ignore format: a table
  test.each([
    ["OffsetCommit 9 --set groupId=g --set topics[0].name=a --set topics[0].partitions[0].partitionIndex=0", ["topics[0].partitions[0].committedOffset=NUMBER"]],
    ["DeleteRecords 2 --set topics[0].name=a", ["topics[0].partitions[0].partitionIndex=NUMBER", "topics[0].partitions[0].offset=NUMBER"]],
    ["Fetch 12", ["topics[0].topic=TEXT", "topics[0].partitions[0].partition=NUMBER"]],
    ["Fetch 13", ["topics[0].topicId=UUID", "topics[0].partitions[0].partition=NUMBER"]],
    ["Fetch 13 --set topics[0].topicId=AAAAAAAAAAAAAAAAAAAAAQ --set topics[0].partitions[0].fetchOffset=9", ["topics[0].partitions[0].lastFetchedEpoch=NUMBER"]],
    ["OffsetFetch 1 --set groupId=g", ["topics[0].name=TEXT", "topics[0].partitionIndexes[0]=NUMBER"]],
    ["DescribeProducers 0 --set topics[0].name=a --set topics[0].partitionIndexes[1]=7", ["topics[0].partitionIndexes[0]=NUMBER"]],
    [JOIN, ["protocols[0].name=TEXT", "protocols[0].metadata=BASE64"]],
    [`${JOIN} --set protocols[0].name=range`, ["protocols[0].metadata=BASE64"]],
    ["LeaveGroup 5 --set groupId=g", ["members[0].memberId=TEXT"]],
    ["LeaveGroup 2 --set groupId=g", ["memberId=TEXT"]],
    ["CreateTopics 7", ["topics[0].name=TEXT"]],
    ["DeleteGroups 2", ["groupsNames[0]=TEXT"]],
    ["DeleteTopics", ["topics[0].name=TEXT"]],
    ["DescribeGroups 5", ["groups[0]=TEXT"]],
    ["DescribeConfigs 4 --set resources[0].resourceType=4", ["resources[0].resourceName=TEXT"]],
    ["AlterConfigs 2 --set resources[0].resourceType=2 --set resources[0].resourceName=a", ["resources[0].configs[0].name=TEXT", "resources[0].configs[0].value=TEXT"]],
    ["ElectLeaders 2 --set electionType=0", ["topicPartitions[0].topic=TEXT", "topicPartitions[0].partitions[0]=NUMBER"]],
    ["DeleteAcls 3 --set filters[0].operation=1 --set filters[0].permissionType=1 --set filters[0].resourceTypeFilter=1 --set filters[0].patternTypeFilter=1", ["filters[0].resourceNameFilter=TEXT", "filters[0].principalFilter=TEXT", "filters[0].hostFilter=TEXT"]],
    ["AlterPartitionReassignments 0 --set topics[0].name=a --set topics[0].partitions[0].partitionIndex=0", ["topics[0].partitions[0].replicas[0]=NUMBER"]],
    ["EndTxn 3 --set transactionalId=t --set producerId=1 --set producerEpoch=0", ["committed=BOOLEAN"]],
  ])("%s", async (line, flags) => {
    const { code, stdout, stderr, sent } = await send(line);
    expect([code, stdout, sent, listFlags(stderr)]).toEqual([2, "", undefined, flags]);
  });

  test("if kwire chooses the version, it asks for a topic's name instead of its ID", async () => {
    const { stderr } = await send("Produce --set topicData[0].partitionData[0].index=0");
    expect(listFlags(stderr)).toEqual(["topicData[0].name=TEXT", "topicData[0].partitionData[0].records=BASE64"]);
    expect(stderr).toContain("To write records as JSON, see: kwire send --help");
  });

  test("one incomplete request holds back the others in its file", async () => {
    const group = (body: object) => JSON.stringify({ message: "DescribeGroupsRequest", version: 5, body });
    expect(await send("-", `${group({ groups: ["a"] })}\n${group({})}`)).toMatchObject({ code: 2, sent: undefined });
  });

  test("the error for many partitions stays short", async () => {
    const { stderr } = await send("Fetch 12 --set topics[0].topic=a --set topics[0].partitions[999].partition=1");
    expect(listFlags(stderr)).toHaveLength(100);
    expect(stderr).toMatch(/lacks 999 values[\s\S]*and 899 more/);
  });
});

describe("records", () => {
  const produce = (batch: object) =>
    send(
      "Produce 12",
      JSON.stringify({ topicData: [{ name: "a", partitionData: [{ index: 0, records: [{ magic: 2, ...batch }] }] }] }),
    );
  const listRecords = (sent?: SentRequest) => [...iterateRecords(sent!.topicData[0]!.partitionData[0]!.records!)];

  test("get acks=-1 and the current time", async () => {
    const start = Date.now();
    const { sent } = await produce({ records: [{ value: "a" }, { value: "b", timestamp: 5 }] });
    const [current, given] = listRecords(sent).map(({ timestamp }) => Number(timestamp));
    expect([sent?.acks, sent?.timeoutMs, given]).toEqual([-1, 30_000, 5]);
    expect(current).toBeGreaterThanOrEqual(start);
  });

  test.each(["baseTimestamp", "maxTimestamp"])("get their batch's %s", async (key) => {
    const { sent } = await produce({ [key]: 1000, records: [{ value: "a" }] });
    expect(Number(listRecords(sent)[0]?.timestamp)).toBe(1000);
  });

  test("only delete a key with an explicit null", async () => {
    expect(await produce({ records: [{ key: "a" }] })).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('a record has a "key" but no "value"'),
      sent: undefined,
    });
    expect(listRecords((await produce({ records: [{ key: "a", value: null }] })).sent)[0]?.value).toBeNull();
  });
});

describe("a name is sent, or the command fails", () => {
  const PARTITION = '--set topicData[0].partitionData=[{"index":0,"records":""}]';
  const TOPIC_ID = "--set topicData[0].topicId=q1Sh-9_ISia_zwGINzRvyQ";
  const DROPPED = "topicData[0].name would be left out, because ProduceRequest v13 has topicId instead";

  test.each([
    [`--set topicData[0].name=2024 ${PARTITION}`, { version: 12, topicData: [{ name: "2024" }] }],
    [`--preset realistic ${TOPIC_ID}`, { version: 13 }],
  ])("Produce %s is sent", async (flags, sent) => {
    expect(await send(`Produce ${flags}`)).toMatchObject({ code: 0, sent });
  });

  test.each([
    ["Produce --preset realistic --set topicData[0].name=orders", DROPPED],
    ["Produce 13 --preset realistic --set topicData[0].name=2024", DROPPED],
    [`Produce --set topicData[0].name=orders ${TOPIC_ID} ${PARTITION}`, DROPPED],
    ["DeleteTopics --preset realistic --set topicNames[0]=mine", "topicNames would be left out"],
  ])("%s is refused", async (line, reason) => {
    expect(await send(line)).toMatchObject({ code: 2, stderr: expect.stringContaining(reason), sent: undefined });
  });

  test.each([
    [["--preset", "realistic", "--set", "topicData[0].name=orders"], ""],
    [[], '{"topicData": [{"name": "orders", "topicId": "q1Sh-9_ISia_zwGINzRvyQ"}]}'],
  ])("encode Produce 13 %j %s is refused", async (flags, input) => {
    expect(await kwire(["encode", "Produce", "13", ...flags], input)).toEqual({
      code: 2,
      stdout: "",
      stderr: expect.stringContaining(DROPPED),
    });
  });
});

describe("a value that differs from its default is sent, or the command fails", () => {
  const COMMIT = "--set groupId=g --set topics=[]";
  const apiKeys = [{ apiKey: 8, minVersion: 2, maxVersion: 9 }];
  const DROPPED = "retentionTimeMs would be left out, because OffsetCommitRequest v9";

  test.each([
    ["--set retentionTimeMs=5", { version: 4, retentionTimeMs: 5n }],
    ["--set retentionTimeMs=-1", { version: 9 }],
  ])("OffsetCommit %s is sent", async (flags, sent) => {
    expect(await send(`OffsetCommit ${COMMIT} ${flags}`, "", apiKeys)).toMatchObject({ code: 0, sent });
  });

  test.each([`9 ${COMMIT}`, "--preset realistic"])("OffsetCommit %s refuses a retention time", async (flags) => {
    const run = await send(`OffsetCommit ${flags} --set retentionTimeMs=5`, "", apiKeys);
    expect(run).toMatchObject({ code: 2, stderr: expect.stringContaining(DROPPED), sent: undefined });
  });

  test("encode still leaves it out", async () => {
    const run = await kwire(["encode", "OffsetCommit", "9", "--set", "retentionTimeMs=5"]);
    // An empty group, generation -1, an empty member ID, no instance ID, no topics and no tagged fields.
    expect(run.stdout).toBe("01ffffffff01000100\n");
  });
});

test("no hint asks for a whole struct", () => {
  const catalog = defaultCatalog();
  const wholeStructs = catalog.liveApis.flatMap(({ request: { name } }) =>
    catalog.versions(name).flatMap((version) => {
      const json = { message: name, version, requestHeader: {} };
      const { unset } = prepareRequest(catalog, { kind: "json", json });
      return unset.flatMap(({ path, type }) => (type.kind === "struct" ? `${name} ${path}` : []));
    }),
  );
  expect([...new Set(wholeStructs)]).toEqual([]);
});
