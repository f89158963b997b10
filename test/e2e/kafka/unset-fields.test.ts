// Sends each reading API to a real Kafka with only the fields that a person would think of.
import { statSync, writeFileSync } from "node:fs";
import { split } from "shlex";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { kwire } from "../../cli/run.ts";
import { Cluster, until } from "./cluster.ts";

const cluster = new Cluster();
const ORDERS = "--set topics[0].name=orders";
/** Partition 0 stays empty, so a request for the wrong partition gets a wrong response. */
const PARTITION = 1;
const CLUSTER_ID = "AAAAAAAAAAAAAAAAAAAAAQ";
const UNKNOWN_TOPIC_OR_PARTITION = 3;
const BOB_MAY_READ = { principal: "User:bob", host: "*", operation: 3, permissionType: 3 };
const LITERAL = 3;
const PREFIXED = 4;
const ACLS = { ord: PREFIXED, orders: LITERAL, refunds: LITERAL };
const QUOTAS = { bob: 1_000_000, carol: 2_000_000 };
const RETENTION = { name: "retention.ms", value: "86400000" };
const TOPICS = ["__consumer_offsets", "__share_group_state", "__transaction_state", "orders"];
const ALL_BATCHES = ["first", "second", "uncommitted"].map((value, offset) => ({ records: [{ offset, value }] }));
const COMMITTED = { partitions: [{ partitionIndex: PARTITION, committedOffset: 1 }] };
const SHARE_OFFSETS = { topicName: "orders", partitions: [{ partitionIndex: PARTITION, startOffset: 1 }] };

let topicId: string;
let tokenId: string;
let producer: { producerId: number; producerEpoch: number };

/** `TOPIC_ID` in the line stands for the ID of topic `orders`. */
async function send(line: string, json?: object) {
  const args = ["send", ...split(line.replace("TOPIC_ID", topicId)), "--to", cluster.address("sasl"), "--json"];
  const login = ["--sasl", "PLAIN", "--user", "alice", "--password-file", `${cluster.directory}/password`];
  const { stdout, stderr, code } = await kwire([...args, ...login], json && JSON.stringify(json));
  return { response: stdout === "" ? undefined : JSON.parse(stdout).response, stderr, code };
}

/** Returns the response to a command that must succeed at once, without a note. */
async function read(line: string) {
  const { response, stderr, code } = await send(line);
  expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
  return response;
}

/** Repeats a command while the broker returns an error code, as it does until a coordinator has loaded. */
function change(line: string, json?: object) {
  return until(line, async () => {
    const { response, stderr, code } = await send(`${line} --allow-changes`, json);
    if (code !== 0 && code !== 3) throw new Error(stderr);
    return code === 0 && response;
  });
}

/** Sets neither a timestamp nor acks. */
async function produce(value: string, batch = {}, transactionalId?: string): Promise<void> {
  const records = [{ magic: 2, ...batch, records: [{ value }] }];
  const topicData = [{ name: "orders", partitionData: [{ index: PARTITION, records }] }];
  await change("Produce", { transactionalId, topicData });
}

async function createOrders(): Promise<void> {
  const created = await change("CreateTopics", {
    topics: [{ name: "orders", numPartitions: 2, configs: [RETENTION] }],
  });
  topicId = created.topics[0].topicId;
  await produce("first");
  await produce("second");
}

async function createAccessRules(): Promise<void> {
  for (const [resourceName, resourcePatternType] of Object.entries(ACLS))
    await change("CreateAcls", {
      creations: [{ ...BOB_MAY_READ, resourceType: 2, resourceName, resourcePatternType }],
    });
  for (const [entityName, value] of Object.entries(QUOTAS)) {
    const entity = [{ entityType: "user", entityName }];
    await change("AlterClientQuotas", { entries: [{ entity, ops: [{ key: "producer_byte_rate", value }] }] });
  }
  const token = await change("CreateDelegationToken --set maxLifetimeMs=-1");
  tokenId = token.tokenId;
}

async function createGroups(): Promise<void> {
  await change("FindCoordinator --set key=billing");
  await change("OffsetCommit", { groupId: "billing", topics: [{ name: "orders", ...COMMITTED }] });
  await change("AlterShareGroupOffsets", { groupId: "shares", topics: [SHARE_OFFSETS] });
  const member = { memberId: "first-member", memberEpoch: 0, rebalanceTimeoutMs: 600_000 };
  await change("ConsumerGroupHeartbeat", {
    ...member,
    groupId: "shipping",
    subscribedTopicNames: ["orders"],
    topicPartitions: [],
  });
  await change("StreamsGroupHeartbeat", {
    ...member,
    groupId: "totals",
    processId: "first-process",
    endpointInformationEpoch: 0,
    topology: { epoch: 0, subtopologies: [{ subtopologyId: "0", sourceTopics: ["orders"] }] },
    activeTasks: [],
    standbyTasks: [],
    warmupTasks: [],
  });
}

async function openTransaction(): Promise<void> {
  await change("FindCoordinator --set key=open --set keyType=1");
  const begun = await change("InitProducerId", { transactionalId: "open", transactionTimeoutMs: 600_000 });
  producer = { producerId: begun.producerId, producerEpoch: begun.producerEpoch };
  await produce("uncommitted", { ...producer, baseSequence: 0, transactional: true }, "open");
}

/** Kafka returns most lists in no fixed order. */
function sortBy<Item extends Record<string, unknown>>(key: string, items: Item[]): Item[] {
  return items.toSorted((a, b) => (String(a[key]) < String(b[key]) ? -1 : 1));
}

function listSorted(key: string, items: Record<string, unknown>[]): unknown[] {
  return sortBy(key, items).map((item) => item[key]);
}

beforeAll(async () => {
  writeFileSync(`${cluster.directory}/password`, "alice-secret");
  await cluster.start(1, [
    "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    "super.users=User:alice;User:ANONYMOUS",
    "delegation.token.secret.key=test",
    "auto.create.topics.enable=true",
    // The members send only one heartbeat.
    ...["consumer", "streams"].flatMap((type) => [
      `group.${type}.session.timeout.ms=600000`,
      `group.${type}.max.session.timeout.ms=600000`,
    ]),
  ]);
  await createOrders();
  await createAccessRules();
  await createGroups();
  await openTransaction();
}, 300_000);
afterAll(() => cluster[Symbol.asyncDispose](), 60_000);

describe("topics", () => {
  test.each(["Metadata", "DescribeTopicPartitions"])("%s lists all topics", async (line) => {
    const { topics } = await read(line);
    expect(listSorted("name", topics)).toEqual(TOPICS);
  });

  test.each([`Metadata ${ORDERS}`, "Metadata --set topics[0].topicId=TOPIC_ID", `DescribeTopicPartitions ${ORDERS}`])(
    "%s describes that topic",
    async (line) => {
      const { topics } = await read(line);
      expect(topics).toMatchObject([{ name: "orders", topicId }]);
      expect(sortBy("partitionIndex", topics[0].partitions)).toMatchObject([
        { partitionIndex: 0, leaderId: 1, isrNodes: [1] },
        { partitionIndex: 1, leaderId: 1, isrNodes: [1] },
      ]);
    },
  );

  test("Metadata doesn't create a misspelt topic", async () => {
    const { response, stderr, code } = await send("Metadata --set topics[0].name=odrers");
    expect(code).toBe(3);
    expect(stderr).toContain("UNKNOWN_TOPIC_OR_PARTITION");
    expect(response.topics).toMatchObject([{ name: "odrers", errorCode: UNKNOWN_TOPIC_OR_PARTITION }]);
    // The controller knows a new topic before the broker lists it.
    const creation = await send("CreateTopics --set topics[0].name=odrers --set validateOnly=true --allow-changes");
    expect(creation.response.topics).toMatchObject([{ name: "odrers", errorCode: 0 }]);
  });

  test("DescribeLogDirs lists all topics, with the size of their files", async () => {
    const { results } = await read("DescribeLogDirs");
    expect(listSorted("name", results[0].topics)).toEqual(TOPICS);
    const { size } = statSync(`${cluster.directory}/1/data/orders-${PARTITION}/00000000000000000000.log`);
    const { partitions } = sortBy("name", results[0].topics).at(-1)!;
    expect(partitions).toContainEqual(expect.objectContaining({ partitionIndex: PARTITION, partitionSize: size }));
  });
});

describe("records", () => {
  const listOffsets = `ListOffsets ${ORDERS} --set topics[0].partitions[0].partitionIndex=${PARTITION}`;

  test.each([
    ["", 3],
    ["--set isolationLevel=1", 2],
    ["--set topics[0].partitions[0].timestamp=-2", 0],
  ])("ListOffsets with the flags '%s' returns offset %i", async (flags, offset) => {
    const { topics } = await read(`${listOffsets} ${flags}`);
    expect(topics).toMatchObject([{ name: "orders", partitions: [{ partitionIndex: PARTITION, offset }] }]);
  });

  test("a record that Produce wrote without a timestamp or acks is stored, and has a timestamp", async () => {
    const line = `Fetch --set topics[0].topic=orders --set topics[0].partitions[0].partition=${PARTITION}`;
    const { responses } = await read(line);
    const [batch] = responses[0].partitions[0].records;
    expect(batch).toMatchObject({ timestampType: "CreateTime", records: [{ offset: 0, value: "first" }] });
    // Retention would delete a record with timestamp 0 at once.
    expect(batch.records[0].timestamp).toBeGreaterThan(0);
    const { topics } = await read(`${listOffsets} --set topics[0].partitions[0].timestamp=1`);
    expect(topics[0].partitions).toMatchObject([{ offset: 0, timestamp: batch.records[0].timestamp }]);
  });
});

describe("groups and transactions", () => {
  test.each([
    ["OffsetFetch --set groupId=billing", { topics: [{ name: "orders", ...COMMITTED }] }],
    ["OffsetFetch --set groups[0].groupId=billing", { groups: [{ groupId: "billing", topics: [COMMITTED] }] }],
    ["DescribeGroups --set groups[0]=billing", { groups: [{ groupId: "billing", groupState: "Empty", members: [] }] }],
    [
      "ConsumerGroupDescribe --set groupIds[0]=shipping",
      { groups: [{ groupId: "shipping", members: [{ memberId: "first-member", subscribedTopicNames: ["orders"] }] }] },
    ],
    [
      "StreamsGroupDescribe --set groupIds[0]=totals",
      { groups: [{ groupId: "totals", members: [{ memberId: "first-member", processId: "first-process" }] }] },
    ],
    ["ShareGroupDescribe --set groupIds[0]=shares", { groups: [{ groupId: "shares", groupState: "Empty" }] }],
    [
      "DescribeShareGroupOffsets --set groups[0].groupId=shares --allow-changes",
      { groups: [{ groupId: "shares", topics: [SHARE_OFFSETS] }] },
    ],
    ["FindCoordinator --set key=billing --allow-changes", { nodeId: 1 }],
    [
      "FindCoordinator --set coordinatorKeys[0]=billing --allow-changes",
      { coordinators: [{ key: "billing", nodeId: 1 }] },
    ],
    ["ListTransactions", { transactionStates: [{ transactionalId: "open", transactionState: "Ongoing" }] }],
  ])("%s", async (line, expected) => {
    expect(await read(line)).toMatchObject(expected);
  });

  test("ListGroups lists the groups of every type", async () => {
    const { groups } = await read("ListGroups");
    expect(sortBy("groupId", groups)).toMatchObject([
      { groupId: "billing", groupType: "classic" },
      { groupId: "shares", groupType: "share" },
      { groupId: "shipping", groupType: "consumer" },
      { groupId: "totals", groupType: "streams" },
    ]);
  });

  test("DescribeTransactions returns the producer and its partitions", async () => {
    const { transactionStates } = await read("DescribeTransactions --set transactionalIds[0]=open");
    const topics = [{ topic: "orders", partitions: [PARTITION] }];
    expect(transactionStates).toMatchObject([{ ...producer, transactionState: "Ongoing", topics }]);
  });
});

describe("settings and access", () => {
  test.each([
    ["DescribeAcls", ["ord", "orders", "refunds"]],
    ["DescribeAcls --set principalFilter=User:bob", ["ord", "orders", "refunds"]],
    ["DescribeAcls --set resourceNameFilter=orders", ["ord", "orders"]],
    ["DescribeAcls --set resourceTypeFilter=2 --set resourceNameFilter=orders", ["ord", "orders"]],
  ] as const)("%s finds the ACLs for %j", async (line, names) => {
    const { resources } = await read(line);
    const expected = names.map((name) => ({ resourceName: name, patternType: ACLS[name], acls: [BOB_MAY_READ] }));
    expect(sortBy("resourceName", resources)).toMatchObject(expected);
  });

  test.each([
    ["DescribeClientQuotas", ["bob", "carol"]],
    ["DescribeClientQuotas --set components[0].entityType=user", ["bob", "carol"]],
    ["DescribeClientQuotas --set components[0].entityType=user --set components[0].match=bob", ["bob"]],
  ] as const)("%s finds the quotas of %j", async (line, names) => {
    const { entries } = await read(line);
    const expected = names.map((entityName) => ({
      entity: [{ entityType: "user", entityName }],
      values: [{ key: "producer_byte_rate", value: QUOTAS[entityName] }],
    }));
    expect(entries).toHaveLength(names.length);
    expect(entries).toEqual(expect.arrayContaining(expected));
  });

  test("DescribeConfigs returns a topic's own settings, and its defaults", async () => {
    const { results } = await read("DescribeConfigs --set resources[0].resourceName=orders");
    expect(results[0].configs).toContainEqual(expect.objectContaining(RETENTION));
    expect(results[0].configs).toContainEqual(expect.objectContaining({ name: "cleanup.policy", value: "delete" }));
  });

  test("DescribeConfigs needs a broker's name, and then returns its settings", async () => {
    const line = "DescribeConfigs --set resources[0].resourceType=4";
    const refusal = await send(line);
    expect(refusal).toMatchObject({ code: 2, response: undefined });
    expect(refusal.stderr).toContain("--set 'resources[0].resourceName=TEXT'");
    const { results } = await read(`${line} --set resources[0].resourceName=1`);
    const logDirs = { name: "log.dirs", value: `${cluster.directory}/1/data` };
    expect(results[0].configs).toContainEqual(expect.objectContaining(logDirs));
  });

  test("ListConfigResources lists topics and brokers", async () => {
    const { configResources } = await read("ListConfigResources");
    expect(configResources).toContainEqual({ resourceType: 2, resourceName: "orders" });
    expect(configResources).toContainEqual({ resourceType: 4, resourceName: "1" });
  });

  test("DescribeUserScramCredentials lists all users", async () => {
    const { results } = await read("DescribeUserScramCredentials");
    expect(listSorted("user", results)).toEqual(["alice", "bob"]);
  });

  test.each(["", " --set owners[0].principalName=alice"])(
    "DescribeDelegationToken%s finds the token",
    async (flags) => {
      const { tokens } = await read(`DescribeDelegationToken${flags} --show-secrets`);
      expect(tokens).toMatchObject([{ tokenId, principalName: "alice" }]);
      const { response, stderr } = await send(`DescribeDelegationToken${flags}`);
      expect(response.tokens).toEqual([{ ...tokens[0], hmac: btoa("x".repeat(atob(tokens[0].hmac).length)) }]);
      expect(stderr).toContain("--show-secrets");
    },
  );
});

describe("the cluster", () => {
  const partitions = [{ partitionIndex: 0, leaderId: 1, currentVoters: [{ replicaId: 1 }] }];
  const quorum = { topics: [{ topicName: "__cluster_metadata", partitions }] };

  test.each([
    ["ApiVersions", { apiKeys: expect.arrayContaining([expect.objectContaining({ apiKey: 18, minVersion: 0 })]) }],
    ["DescribeCluster", { clusterId: CLUSTER_ID, brokers: [{ brokerId: 1, host: "127.0.0.1" }] }],
    ["DescribeQuorum", quorum],
    ["DescribeQuorum --set topics[0].topicName=__cluster_metadata", quorum],
    // Without a metrics plugin, Kafka serves this API but doesn't advertise it.
    ["GetTelemetrySubscriptions 0 --allow-changes", { requestedMetrics: [], pushIntervalMs: 300_000 }],
    // One node has nowhere to move a replica.
    ["ListPartitionReassignments", { topics: [] }],
  ])("%s", async (line, expected) => {
    expect(await read(line)).toMatchObject(expected);
  });
});

describe("a request without a partition", () => {
  const fetched = { responses: [{ partitions: [{ partitionIndex: PARTITION, records: ALL_BATCHES }] }] };
  const latest = { topics: [{ name: "orders", partitions: [{ partitionIndex: PARTITION, offset: 3 }] }] };
  const epochEnd = { topics: [{ topic: "orders", partitions: [{ partition: PARTITION, endOffset: 3 }] }] };
  const activeProducers = [{ lastSequence: 0, currentTxnStartOffset: 2 }];
  const producers = { topics: [{ name: "orders", partitions: [{ partitionIndex: PARTITION, activeProducers }] }] };
  const shareState = { results: [{ partitions: [{ partition: PARTITION, startOffset: 1 }] }] };
  const shares = "--set groupId=shares --set topics[0].topicId=TOPIC_ID";

  test.each([
    ["Fetch", fetched],
    ["Fetch --set topics[0].topic=orders", fetched],
    ["Fetch --set topics[0].topicId=TOPIC_ID", fetched],
    ["ListOffsets", latest],
    [`ListOffsets ${ORDERS}`, latest],
    ["OffsetForLeaderEpoch", epochEnd],
    ["OffsetForLeaderEpoch --set topics[0].topic=orders", epochEnd],
    ["DescribeProducers", producers],
    [`DescribeProducers ${ORDERS}`, producers],
    [`OffsetFetch --set groupId=billing ${ORDERS}`, { topics: [COMMITTED] }],
    [
      "OffsetFetch --set groups[0].groupId=billing --set groups[0].topics[0].name=orders",
      { groups: [{ topics: [COMMITTED] }] },
    ],
    [
      "DescribeShareGroupOffsets --set groups[0].groupId=shares --set groups[0].topics[0].topicName=orders --allow-changes",
      { groups: [{ topics: [SHARE_OFFSETS] }] },
    ],
    [`ReadShareGroupStateSummary ${shares}`, shareState],
    [`ReadShareGroupState ${shares} --set topics[0].partitions[0].leaderEpoch=0 --allow-changes`, shareState],
    [
      "DescribeLogDirs --set topics[0].topic=orders",
      { results: [{ topics: [{ name: "orders", partitions: [{ partitionIndex: PARTITION }] }] }] },
    ],
    [`ListPartitionReassignments ${ORDERS}`, { topics: [] }],
  ])("%s is refused, and works with the suggested flags", async (line, expected) => {
    const refusal = await send(line);
    expect(refusal).toMatchObject({ code: 2, response: undefined });
    const suggested = refusal.stderr.match(/--set \S+/g)?.join(" ") ?? "";
    expect(suggested).toMatch(/partition\S*=NUMBER/);
    const flags = suggested
      .replace("=TEXT", "=orders")
      .replace("Epoch=NUMBER", "Epoch=0")
      .replace("=NUMBER", `=${PARTITION}`);
    expect(await read(`${line} ${flags}`)).toMatchObject(expected);
  });
});
