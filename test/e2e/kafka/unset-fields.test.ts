// Follows each note of `kwire send` on a real Kafka, as a person would who only sets the fields that they think of.
import { writeFileSync } from "node:fs";
import { split } from "shlex";
import { afterAll, beforeAll, expect, test } from "vitest";
import { kwire } from "../../cli/run.ts";
import { Cluster, until } from "./cluster.ts";

const cluster = new Cluster();
const ORDERS = "--set topics[0].name=orders";
const ACL = { resourceType: 2, principal: "User:bob", host: "*", operation: 3, permissionType: 3 };

async function send(line: string, json?: object) {
  const args = ["send", ...split(line), "--to", cluster.address("sasl"), "--allow-changes", "--json"];
  const login = ["--sasl", "PLAIN", "--user", "alice", "--password-file", `${cluster.directory}/password`];
  const { stdout, stderr } = await kwire([...args, ...login], json && JSON.stringify(json));
  const advice = Array.from(stderr.matchAll(/, add:\n +(.*)/g), ([, flags]) => flags).join(" ");
  return { response: stdout && JSON.stringify(JSON.parse(stdout).response), stderr, advice };
}

async function followAdvice(line: string, remainingSteps = 3): Promise<string> {
  const { response, advice } = await send(line);
  if (advice === "") return response;
  expect(remainingSteps).toBeGreaterThan(0);
  return followAdvice(`${line} ${advice}`, remainingSteps - 1);
}

async function succeed(line: string, json?: object): Promise<string> {
  return until(line, async () => {
    const { response } = await send(line, json);
    return !/"errorCode":[^0]/.test(response) && response;
  });
}

async function produce(value: string, producer = {}, transactionalId: string | null = null): Promise<void> {
  const records = [{ magic: 2, ...producer, records: [{ value, timestamp: Date.now() }] }];
  const topicData = [{ name: "orders", partitionData: [{ index: 0, records }] }];
  await succeed("Produce 12", { transactionalId, acks: -1, timeoutMs: 5000, topicData });
}

beforeAll(async () => {
  writeFileSync(`${cluster.directory}/password`, "alice-secret");
  await cluster.start(1, [
    "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    "super.users=User:alice;User:ANONYMOUS",
    "delegation.token.secret.key=test",
  ]);
  await succeed("CreateTopics", { topics: [{ name: "orders", numPartitions: 1, replicationFactor: 1 }] });
  await produce("first");
  await produce("second");
  await succeed("FindCoordinator --set key=billing");
  const offsets = [{ name: "orders", partitions: [{ partitionIndex: 0, committedOffset: 1 }] }];
  await succeed("OffsetCommit", { groupId: "billing", topics: offsets });
  const literal = { ...ACL, resourceName: "orders", resourcePatternType: 3 };
  await succeed("CreateAcls", { creations: [literal, { ...ACL, resourceName: "ord", resourcePatternType: 4 }] });
  const entity = [{ entityType: "user", entityName: "bob" }];
  await succeed("AlterClientQuotas", { entries: [{ entity, ops: [{ key: "producer_byte_rate", value: 1e6 }] }] });
  await succeed("CreateDelegationToken");
  await succeed("FindCoordinator --set key=shares");
  const starts = [{ topicName: "orders", partitions: [{ partitionIndex: 0, startOffset: 1 }] }];
  await succeed("AlterShareGroupOffsets", { groupId: "shares", topics: starts });
  await succeed("FindCoordinator --set key=open --set keyType=1");
  const begun = await succeed("InitProducerId", { transactionalId: "open", transactionTimeoutMs: 600_000 });
  const { producerId, producerEpoch } = JSON.parse(begun);
  await produce("uncommitted", { producerId, producerEpoch, baseSequence: 0, transactional: true }, "open");
}, 300_000);
afterAll(() => cluster[Symbol.asyncDispose](), 60_000);

test.each([
  ["Metadata", /"name":"orders"/],
  ["OffsetFetch --set groupId=billing", /"committedOffset":1,/],
  [`OffsetFetch --set groupId=billing ${ORDERS}`, /"committedOffset":1,/],
  ["OffsetFetch --set groups[0].groupId=billing", /"committedOffset":1,/],
  ["OffsetFetch --set groups[0].groupId=billing --set groups[0].topics[0].name=orders", /"committedOffset":1,/],
  ["DescribeShareGroupOffsets --set groups[0].groupId=shares", /"startOffset":1,/],
  [
    "DescribeShareGroupOffsets --set groups[0].groupId=shares --set groups[0].topics[0].topicName=orders",
    /"startOffset":1,/,
  ],
  ["DescribeLogDirs", /"partitionSize"/],
  ["DescribeLogDirs --set topics[0].topic=orders", /"partitionSize"/],
  ["DescribeDelegationToken", /"tokenId"/],
  ["DescribeQuorum", /"leaderId":1/],
  ["DescribeQuorum --set topics[0].topicName=__cluster_metadata", /"leaderId":1/],
  [`DescribeProducers ${ORDERS}`, /"currentTxnStartOffset":2/],
  ["Fetch --set topics[0].topic=orders", /"second"/],
  ["Fetch --set topics[0].topic=orders --set topics[0].partitions[0].partition=0", /"second"/],
  [`ListOffsets ${ORDERS}`, /"offset":3/],
  [`ListOffsets ${ORDERS} --set topics[0].partitions[0].timestamp=-1 --set isolationLevel=1`, /"offset":2/],
  ["OffsetForLeaderEpoch --set topics[0].topic=orders", /"endOffset":3/],
  ["DescribeAcls", /^(?=.*"resourceName":"ord")(?=.*"resourceName":"orders")/],
  [
    "DescribeAcls --set resourceTypeFilter=2 --set resourceNameFilter=orders",
    /^(?=.*"resourceName":"ord")(?=.*"resourceName":"orders")/,
  ],
  ["DescribeClientQuotas --set components[0].entityType=user", /"entityName":"bob"/],
  ["DescribeConfigs --set resources[0].resourceName=orders", /"retention.ms"/],
  ["CreateTopics --set topics[0].name=new --set validateOnly=true", /"errorCode":0/],
  ["InitProducerId --set transactionalId=other", /"errorCode":0/],
  ["InitProducerId", /"errorCode":0/],
  [`CreatePartitions ${ORDERS} --set topics[0].count=2 --set validateOnly=true`, /"errorCode":0/],
])("send %s misses %s, and gets it with the notes' flags", async (line, answer) => {
  expect((await send(line)).response).not.toMatch(answer);
  expect(await followAdvice(line)).toMatch(answer);
});

test("the state of a share group needs a partition", async () => {
  const { topics } = JSON.parse(await succeed(`Metadata ${ORDERS}`));
  const line = `ReadShareGroupStateSummary --set groupId=shares --set topics[0].topicId=${topics[0].topicId}`;
  expect((await send(line)).response).not.toContain('"startOffset":1');
  expect(await followAdvice(line)).toContain('"startOffset":1');
});

test("Kafka accepts the advice for reassignments", async () => {
  expect(await followAdvice(`ListPartitionReassignments ${ORDERS}`)).toContain('"errorCode":0');
});

test.each([
  ["ApiVersions", /"apiKey":18/],
  ["ListGroups", /"billing"/],
  ["DescribeGroups --set groups[0]=billing", /"groupState":"Empty"/],
  ["ShareGroupDescribe --set groupIds[0]=shares", /"groupState":"Empty"/],
  ["ConsumerGroupDescribe --set groupIds[0]=billing", /not a consumer group/],
  ["StreamsGroupDescribe --set groupIds[0]=billing", /not a streams group/],
  ["FindCoordinator --set key=billing", /"nodeId":1/],
  ["ListTransactions", /"open"/],
  ["DescribeTransactions --set transactionalIds[0]=open", /"Ongoing"/],
  ["DescribeConfigs --set resources[0].resourceType=2 --set resources[0].resourceName=orders", /"retention.ms"/],
  ["DescribeConfigs --set resources[0].resourceType=4 --set resources[0].resourceName=1", /"log.dirs"/],
  ["ListConfigResources", /"orders"/],
  ["ListPartitionReassignments", /"errorCode":0,.*"topics":\[\]/],
  ["DescribeClientQuotas", /"entityName":"bob"/],
  ["DescribeClientQuotas --set components[0].entityType=user --set components[0].match=bob", /"entityName":"bob"/],
  ["DescribeUserScramCredentials", /"user":"alice"/],
  ["DescribeCluster", /"brokerId":1/],
  ["DescribeTopicPartitions", /"name":"orders"/],
])("send %s gets %s at once, without a note", async (line, answer) => {
  const { response, stderr } = await send(line);
  expect([response, stderr]).toEqual([expect.stringMatching(answer), ""]);
});

test.each([
  ["ElectLeaders", /"replicaElectionResults":\[\]/],
  ["ElectLeaders --set topicPartitions[0].topic=orders", /"partitionResult":\[\]/],
  [`DeleteRecords ${ORDERS}`, /"topics":\[\]/],
  [`OffsetDelete --set groupId=billing ${ORDERS}`, /^(?!.*partitionIndex)\{/],
  ['DeleteAcls --set \'filters=[{"resourceTypeFilter":1,"operation":1,"permissionType":1}]\'', /"matchingAcls":\[\]/],
  ["DeleteAcls --set filters[0].resourceNameFilter=orders", /^$/],
  ["CreateAcls --set creations[0].resourceName=orders", /^$/],
  ["IncrementalAlterConfigs --set resources[0].resourceName=orders", /"errorCode":42/],
  ["AlterConfigs --set resources[0].resourceName=orders", /"errorCode":42/],
  ["DescribeConfigs --set resources[0].resourceType=4", /^(?!.*log.dirs)\{/],
])("send %s does nothing, and the note suggests no value", async (line, answer) => {
  const { response, stderr } = await send(line);
  expect(response).toMatch(answer);
  expect(stderr).toContain("By default, ");
  expect(stderr).not.toContain("--set");
});
