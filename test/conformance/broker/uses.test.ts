// The table of uses for brokers that lack something. `played-uses.test.ts` has whole conversations.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { CLIENT_PROFILES } from "../../../src/conformance/broker/imitation/profiles.ts";
import { chooseVersion, listSharedVersions } from "../../../src/conformance/broker/imitation/versions.ts";
import "../../../src/cli/commands/conformance/broker/broker-command.ts";
import "../../../src/conformance/broker/model/recorded.json" with { type: "json" };
import { kwire } from "../../cli/run.ts";
import { ADDRESS, MadeUpBroker, type MadeUpReply, type MadeUpRequest, withoutWaiting } from "./made-up-broker.ts";

const WRITING = "Metadata CreateTopics DeleteTopics Produce:3-9 Fetch";

function play(only: string, ...flags: string[]): ReturnType<typeof kwire> {
  const args = ["test", "broker", ADDRESS, "--allow-changes", "--only", only, ...flags];
  return withoutWaiting(() => kwire(args, "", { columns: 80 }));
}

async function playOne(id: string): Promise<{ code: number | null; cell: string; reason: string | null }> {
  const { code, stdout } = await play(id, "--json");
  const [{ cell, reason }] = JSON.parse(stdout).uses;
  return { code, cell, reason };
}

async function describeCells(only: string): Promise<string[]> {
  const uses: { cell: string; reason: string | null }[] = JSON.parse((await play(only, "--json")).stdout).uses;
  return uses.map(({ cell, reason }) => (reason ? `${cell}: ${reason}` : cell));
}

function accept({ body }: MadeUpRequest, partition: object = {}): object {
  return { responses: [{ name: body.topicData[0].name, partitionResponses: [{ index: 0, ...partition }] }] };
}

function startWritable(apis = WRITING): MadeUpBroker {
  const broker = new MadeUpBroker(apis);
  broker.replies.Metadata = () => ({ clusterId: "one" });
  broker.replies.Produce = (request) => accept(request);
  return broker;
}

test("a broker with only ApiVersions stops every use, and the report names what is missing", async () => {
  new MadeUpBroker("Vote:0-0 Produce");
  const { code, stdout } = await play("uses");
  expect(code).toBe(3);
  expect(stdout).toMatch(/^127\.0\.0\.1:1 has 1 thing that you must fix\.\n0 checks passed, 38 failed\.\n/);
  expect(stdout).toContain(" 1. The broker doesn't advertise Metadata.");
  expect(stdout).toContain("Fails uses/java/write and 37 more\n");
});

test("the table has a column for each client, and a reason for each cell that doesn't pass", async () => {
  const broker = startWritable(`${WRITING} InitProducerId`);
  broker.replies.InitProducerId = ({ version }) => ({ producerId: 7n, errorCode: version < 3 ? -1 : 0 });
  broker.replies.Produce = (request) => ({ ...accept(request), throttleTimeMs: request.version === 7 ? 30_001 : 0 });
  const { code, stdout } = await play("uses/*/write,uses/*/idempotent-write", "--skip", "uses/franz-go/write");
  expect(stdout.replaceAll(/(?<=conformance-)\w{8}|(?<=--bytes )\w+/g, "…")).toMatchInlineSnapshot(`
    "127.0.0.1:1 has 1 thing that you must fix, and 1 other difference from Kafka.
    5 checks passed, 1 failed, 1 unclear, 1 skipped.

                      Java    librdkafka  kafkajs     franz-go
    write             passed  passed      unclear     skipped
    idempotent write  passed  passed      failed (1)  passed
    kwire imitated these libraries. Numbers point to the list below.

     1. InitProducerId v1 returns UNKNOWN_SERVER_ERROR.
        Fails uses/kafkajs/idempotent-write

    Other differences from Kafka:
      - Produce v7 has a throttleTimeMs of 30001. kwire doesn't know whether the
        real library accepts that, so try it.
        Seen in uses/kafkajs/write

    1. FAIL uses/kafkajs/idempotent-write
      InitProducerId v1 returns UNKNOWN_SERVER_ERROR.
      Request: InitProducerId v1 {transactionalId: null, transactionTimeoutMs:
      60000}
      Response: {throttleTimeMs: 0, errorCode: -1, producerId: 7, producerEpoch: 0}
      kwire send --to 127.0.0.1:1 --allow-changes --bytes …
      kwire test broker 127.0.0.1:1 --allow-changes --only uses/kafkajs/idempotent-write

    UNCLEAR uses/kafkajs/write
      Produce v7 has a throttleTimeMs of 30001.
      Request: Produce v7 {transactionalId: null, acks: -1, timeoutMs: 30000,
      topicData: [{name: "kwire-conformance-…-kafkajs-write", partitionData:
      [{index: 0, records: <88 bytes>}]}]}
      Response: {responses: [{name: "kwire-conformance-…-kafkajs-write",
      partitionResponses: [{index: 0, errorCode: 0, baseOffset: 0, logAppendTimeMs:
      -1, logStartOffset: -1}]}], throttleTimeMs: 30001}
      kwire test broker 127.0.0.1:1 --allow-changes --only uses/kafkajs/write

    1 skipped: left out with --skip
    "
  `);
  expect([code, broker.topics.size]).toEqual([3, 0]);
});

test("a known stop is marked, and is no thing to fix", async () => {
  new MadeUpBroker("Vote:0-0 Produce");
  const file = join(mkdtempSync(join(tmpdir(), "kwire-")), "known.txt");
  onTestFinished(() => rmSync(dirname(file), { recursive: true }));
  writeFileSync(file, "uses/*/write\n");
  const { stdout } = await play("uses/*/write", "--known-failures", file);
  expect(stdout).toMatchInlineSnapshot(`
    "127.0.0.1:1 has no new failure.
    0 checks passed, 4 known failures.

           Java           librdkafka     kafkajs        franz-go
    write  known failure  known failure  known failure  known failure
    kwire imitated these libraries.
    "
  `);
});

test("without --allow-changes, kwire plays no use and prints no table", async () => {
  const broker = startWritable();
  const flags = ["--only", "uses,manners/null-client-id"];
  const { code, stdout } = await withoutWaiting(() => kwire(["test", "broker", ADDRESS, ...flags]));
  expect([code, broker.list("Produce"), broker.list("CreateTopics")]).toEqual([1, [], []]);
  expect(stdout).toMatch(/\n1 check passed, 38 skipped\.\n\n38 skipped: needs --allow-changes\n$/);
});

describe("a write", () => {
  const NOT_LEADER = 6;
  test.each<[string, (request: MadeUpRequest, count: number) => MadeUpReply, string, string | null]>([
    ["succeeds", (request) => accept(request), "passes", null],
    [
      "gets a passing error",
      (request, count) => accept(request, { errorCode: count < 90 ? NOT_LEADER : 0 }),
      "passes",
      null,
    ],
    [
      "gets a lasting error",
      (request) => accept(request, { errorCode: NOT_LEADER }),
      "stops",
      "Produce v9 returns NOT_LEADER_OR_FOLLOWER",
    ],
    [
      "is refused once",
      (request, count) => accept(request, { errorCode: count === 1 ? 87 : 0 }),
      "stops",
      "Produce v9 returns INVALID_RECORD",
    ],
    ["loses two connections", (request, count) => (count < 3 ? "closed" : accept(request)), "passes", null],
    [
      "loses three connections",
      (request, count) => (count < 4 ? "closed" : accept(request)),
      "stops",
      "Produce v9 closes the connection",
    ],
    [
      "gets no response for a short time",
      () => "silent",
      "unclear",
      "Produce v9 had no response yet when kwire's time was up",
    ],
    [
      "gets another partition's result",
      (request) => accept(request, { index: 1 }),
      "stops",
      "Produce v9 lacks the partition",
    ],
    ["is throttled for 30 s", (request) => ({ ...accept(request), throttleTimeMs: 30_000 }), "passes", null],
    [
      "is throttled for longer",
      (request) => ({ ...accept(request), throttleTimeMs: 30_001 }),
      "unclear",
      "Produce v9 has a `throttleTimeMs` of 30001",
    ],
  ])("that %s", async (_what, reply, cell, reason) => {
    startWritable().replies.Produce = reply;
    expect(await playOne("uses/java/write")).toEqual({ code: cell === "stops" ? 3 : 0, cell, reason });
  });

  test.each(["java", "librdkafka"])("whose response is truncated stops %s", async (client) => {
    startWritable().replies.Produce = () => new Uint8Array([0, 2]);
    expect(await playOne(`uses/${client}/write`)).toMatchObject({
      cell: "stops",
      reason: expect.stringContaining("doesn't decode"),
    });
  });

  test("without a permission is skipped", async () => {
    startWritable().replies.Produce = (request) => accept(request, { errorCode: request.version === 7 ? 0 : 29 });
    const { checks } = JSON.parse((await play("uses/java/write,uses/kafkajs/write", "--json")).stdout);
    expect(checks).toMatchObject([
      { result: "skipped", reason: "no permission: TOPIC_AUTHORIZATION_FAILED" },
      { result: "pass" },
    ]);
  });

  test("never goes to an advertised address of another cluster", async () => {
    const broker = startWritable();
    broker.nodeIds = [2];
    broker.replies.Metadata = ({ nodeId }) => ({ clusterId: `cluster ${nodeId}` });
    const reason = "the broker advertises 127.0.0.1:2, which has another cluster ID";
    expect(await playOne("uses/java/write")).toEqual({ code: 3, cell: "stops", reason });
    expect(broker.list("Produce")).toEqual([]);
  });

  test("that ends the broker is unclear, and the table is still printed", async () => {
    const broker = startWritable();
    broker.replies.Produce = () => {
      broker.isDead = true;
      return "closed";
    };
    const { code, stdout, stderr } = await play("uses/*/write");
    expect(stdout).toMatch(/^The run ended early: .*\nwrite( +unclear \(1\)){4}\n/s);
    expect(stdout).toMatch(/ 1\. The broker stopped after Produce v/);
    expect([code, stderr]).toEqual([
      1,
      expect.stringContaining("the broker stopped responding to the imitated clients"),
    ]);
  });
});

test.each([
  ["java", [5, 1]],
  ["kafkajs", [2, 1]],
])("if ApiVersions is refused, %s tries the versions %j", async (client, versions) => {
  const broker = startWritable();
  // This is v0: UNSUPPORTED_VERSION, and one entry for ApiVersions v0 to v1.
  broker.replies.ApiVersions = ({ version }) =>
    version > 1 ? Buffer.from("002300000001001200000001", "hex") : undefined;
  expect((await playOne(`uses/${client}/write`)).cell).toBe("passes");
  expect(
    broker
      .list("ApiVersions")
      // kwire's own two connections come first.
      .slice(2, 4)
      .map(({ version }) => version),
  ).toEqual(versions);
});

test("only Java reads a successful response to ApiVersions that is in v0", async () => {
  // No error, then Produce v3 to v9, Metadata v0 to v12, and ApiVersions v0 to v5.
  const inV0 = Buffer.from("0000 00000003 000000030009 00030000000c 001200000005".replaceAll(" ", ""), "hex");
  startWritable().replies.ApiVersions = ({ version }) => (version === 5 ? inV0 : undefined);
  const [java, franzGo] = await describeCells("uses/java/write,uses/franz-go/write");
  expect([java, franzGo!.split(":")[0]]).toEqual(["passes", "unclear"]);
});

const NOT_IN_V0 = "stops: ApiVersions v5 is refused with a response that doesn't decode as v0";

// biome-ignore format: a table
test.each([
  // librdkafka's mock counts its one entry in a single byte.
  ["java", "0023 01 001200000002 00000000", "stops: ApiVersions v5 gets a refusal that isn't in v0. The client reads it as a `throttleTimeMs` of 1179648. The client closes the idle connection before that ends"],
  ["franz-go", "0023 01 001200000002 00000000", NOT_IN_V0],
  ["librdkafka", "0023 01 001200000002 00000000", "passes"],
  ["kafkajs", "0023 01 001200000002 00000000", "passes"],
  // This is the request's version, without a throttle.
  ["java", "0023 02 001200000001 00 00000000 00", "passes"],
  ["franz-go", "0023 02 001200000001 00 00000000 00", NOT_IN_V0],
  // The list is null.
  ["java", "0023 ffffffff", NOT_IN_V0],
  ["franz-go", "0023 ffffffff", "passes"],
  // This is v1, which is v0 and a throttle.
  ["java", "0023 00000001 001200000001 00000000", "passes"],
  ["franz-go", "0023 00000001 001200000001 00000000", "passes"],
  ["franz-go", "0023 00000001 001200000005", "unclear: ApiVersions v5 is refused, but the response offers v5"],
])("if %s gets the refusal %s to ApiVersions, its write %s", async (client, hex, cell) => {
  startWritable().replies.ApiVersions = ({ version }) =>
    version > 1 ? Buffer.from(hex.replaceAll(" ", ""), "hex") : undefined;
  expect(await describeCells(`uses/${client}/write`)).toEqual([cell]);
});

test.each([
  [540_000, ["unclear", "unclear"]],
  [540_001, ["stops", "unclear"]],
])("if ApiVersions throttles for %i ms, the writes of Java and franz-go are %j", async (throttleTimeMs, cells) => {
  startWritable().replies.ApiVersions = () => ({ throttleTimeMs });
  expect(await describeCells("uses/java/write,uses/franz-go/write")).toEqual(
    cells.map((cell) =>
      expect.stringContaining(`${cell}: ApiVersions v5 has a \`throttleTimeMs\` of ${throttleTimeMs}`),
    ),
  );
});

test("only kafkajs needs the controller for a producer ID", async () => {
  const broker = startWritable(`${WRITING} InitProducerId`);
  broker.replies.Metadata = () => ({ controllerId: 0 });
  broker.replies.InitProducerId = () => ({ producerId: 7n });
  expect(await describeCells("uses/*/idempotent-write")).toEqual([
    "passes",
    "passes",
    "stops: Metadata v6 doesn't name one of its brokers as the controller",
    "passes",
  ]);
});

test("an error only stops the clients that act on its field", async () => {
  // kwire's own requests, which prepare the topic, forbid the broker to create it.
  startWritable().replies.Metadata = ({ body }) => ({ errorCode: body.allowAutoTopicCreation ? -1 : 0 });
  expect(await describeCells("uses/java/write,uses/librdkafka/write")).toEqual([
    "unclear: Metadata v13 returns UNKNOWN_SERVER_ERROR",
    "stops: Metadata v13 returns UNKNOWN_SERVER_ERROR",
  ]);
});

describe("creating a topic", () => {
  /** The made-up broker lists no topics by itself. */
  function startCreating(created: object, listed: object = {}): MadeUpBroker {
    const broker = startWritable();
    const partitions = [0, 1].map((partitionIndex) => ({
      partitionIndex,
      leaderId: 1,
      replicaNodes: [1],
      isrNodes: [1],
    }));
    broker.replies.CreateTopics = ({ body }) => ({
      topics: [{ name: body.topics[0].name, numPartitions: 2, replicationFactor: 1, ...created }],
    });
    broker.replies.Metadata = () => ({
      clusterId: "one",
      topics: [...broker.topics].map((name) => ({ name, partitions, ...listed })),
    });
    return broker;
  }

  test("with null configs stops only Java", async () => {
    startCreating({ configs: null });
    expect(await describeCells("uses/java/topics,uses/franz-go/topics")).toEqual([
      "stops: CreateTopics v7 has null `configs`, which the client can't handle",
      "passes",
    ]);
  });

  test.each([{ topicConfigErrorCode: 29 }, { numPartitions: -1 }])(
    "with null configs and %o passes",
    async (fields) => {
      startCreating({ configs: null, ...fields });
      expect(await describeCells("uses/java/topics")).toEqual(["passes"]);
    },
  );

  test("stops franz-go, but not Java, if ApiVersions can't have a cluster ID", async () => {
    startCreating({}).replies.ApiVersions = ({ body }) => (body.clusterId ? "closed" : undefined);
    expect(await describeCells("uses/java/topics,uses/franz-go/topics")).toEqual([
      "passes",
      "stops: ApiVersions v5 closes the connection",
    ]);
  });

  test("is unclear if the list has it with an error", async () => {
    startCreating({}, { errorCode: -1 });
    expect(await describeCells("uses/java/topics")).toEqual(["unclear: Metadata v13 returns UNKNOWN_SERVER_ERROR"]);
  });
});

test.each([
  ["librdkafka", "Metadata Produce:3-9", "unclear", "without Fetch v4, the client writes message sets"],
  ["kafkajs", "Metadata Produce:0-2 Fetch", "unclear", "without Produce v3, the client writes message sets"],
  ["java", "Metadata:0-0 Produce:3-9", "stops", "the broker has Metadata v0, but Java has v1 to v13"],
  ["java", "Metadata:1-9 Produce:3-13", "unclear", "Metadata lacks the topic's ID, which Produce v13 needs"],
])("a write of %s to a broker with %s is %s", async (client, apis, cell, reason) => {
  startWritable(`${apis} CreateTopics DeleteTopics`);
  expect(await playOne(`uses/${client}/write`)).toMatchObject({ cell, reason: expect.stringContaining(reason) });
});

test("a transaction is unclear if FindCoordinator can't name its type", async () => {
  startWritable(`${WRITING} InitProducerId EndTxn FindCoordinator:0-0`);
  const reason = "FindCoordinator v0 lacks the key type that a transaction needs";
  expect(await playOne("uses/java/transaction")).toMatchObject({ cell: "unclear", reason });
});

test("a coordinator with a negative node ID isn't named in ApiVersions", async () => {
  const broker = startWritable(`${WRITING} InitProducerId AddPartitionsToTxn EndTxn FindCoordinator:0-3`);
  broker.replies.FindCoordinator = () => ({ nodeId: -1, host: "127.0.0.1", port: 1 });
  broker.replies.ApiVersions = ({ body }) => (body.clusterId && body.nodeId < 0 ? { errorCode: 42 } : undefined);
  broker.replies.InitProducerId = () => ({ producerId: 7n });
  broker.replies.AddPartitionsToTxn = ({ body }) => ({
    resultsByTopicV3AndBelow: [{ name: body.v3AndBelowTopics[0].name, resultsByPartition: [{ partitionIndex: 0 }] }],
  });
  expect(await playOne("uses/java/transaction")).toEqual({ code: 0, cell: "passes", reason: null });
});

test("librdkafka joins a group if the broker only has versions of LeaveGroup that it can't send", async () => {
  const broker = startWritable(
    `${WRITING} FindCoordinator JoinGroup SyncGroup Heartbeat OffsetFetch ListOffsets OffsetCommit LeaveGroup:3-5`,
  );
  broker.replies.FindCoordinator = () => ({ nodeId: 1, host: "127.0.0.1", port: 1 });
  await playOne("uses/librdkafka/read-in-group");
  expect(broker.list("JoinGroup")).not.toEqual([]);
});

test("librdkafka needs LeaveGroup to read in a group", async () => {
  startWritable(`${WRITING} FindCoordinator JoinGroup SyncGroup Heartbeat OffsetFetch ListOffsets OffsetCommit`);
  expect(await playOne("uses/librdkafka/read-in-group")).toMatchObject({
    cell: "stops",
    reason: "the broker doesn't advertise LeaveGroup",
  });
});

test.each([
  [0, 2, [[], [2, 1, 0], [2, 1, 0], [2, 1, 0]]],
  [12, 13, [[13, 12], [], [7, 6, 5, 4, 3, 2, 1, 0], [13, 12]]],
])("with Produce v%i to v%i, the clients can send %j", (minVersion, maxVersion, versions) => {
  const advertised = { errorCode: 0, apiKeys: [{ apiKey: 0, minVersion, maxVersion }] };
  expect(CLIENT_PROFILES.map((profile) => listSharedVersions(profile, advertised, "Produce"))).toEqual(versions);
});

test.each([
  [29, "skipped", "no permission: TOPIC_AUTHORIZATION_FAILED"],
  [44, "note", "no client can create a topic: CreateTopics v7 returns POLICY_VIOLATION"],
])("if CreateTopics gets error %i in the preparation, a write is %s", async (errorCode, result, reason) => {
  // The made-up broker creates the topics that the request still has.
  startWritable().replies.CreateTopics = ({ body }) => ({ topics: [{ name: body.topics.pop().name, errorCode }] });
  const { checks } = JSON.parse((await play("uses/java/write", "--json")).stdout);
  expect(checks).toMatchObject([{ id: "uses/java/write", result, reason }]);
});

test.each([
  ["an API", []],
  ["a version", [{ apiKey: 0, minVersion: 99, maxVersion: 99 }]],
])("the lack of %s stops a use, even if the broker has crashed since", (_, apiKeys) => {
  expect(() => chooseVersion(CLIENT_PROFILES[0]!, { apiKeys } as never, "Produce")).toThrow(
    expect.objectContaining({ cell: "stops", details: { api: "Produce", symptom: { kind: "missing-api" } } }),
  );
});

test.each<[MadeUpReply, string, string]>([
  ["closed", "stops", "ApiVersions closes the connection."],
  ["silent", "stops", "ApiVersions gets no response."],
  [new Uint8Array(1), "unclear", "ApiVersions returns bytes that don't decode."],
])("a broker whose only reply is %j still gets its table and its list", async (reply, cell, title) => {
  startWritable().replies.ApiVersions = () => reply;
  const { code, stdout } = await play("uses/java", "--json");
  expect(code).toBe(1);
  expect(JSON.parse(stdout)).toMatchObject({
    uses: Array(10).fill({ cell }),
    causes: [{ title, uses: { length: 10 } }],
  });
});

test("a stopped use joins the entry of a check with the same symptom, which then comes first", async () => {
  const broker = startWritable(`${WRITING} ListGroups:1-1`);
  broker.replies.ListGroups = () => new Uint8Array(6);
  broker.replies.Produce = (request) => (request.version < 7 ? accept(request) : "closed");
  const { stdout } = await play("uses/java/write,bytes/ListGroups,bytes/Produce/v8,bytes/Produce/v9", "--json");
  expect(JSON.parse(stdout).causes).toMatchObject([
    { uses: ["uses/java/write"], checks: ["bytes/Produce/v9", "bytes/Produce/v8"] },
    { harm: "unreadable" },
  ]);
});

test("a run that ends early says that it wrote no baseline", async () => {
  startWritable().replies.ApiVersions = () => "closed";
  const file = join(mkdtempSync(join(tmpdir(), "kwire-")), "baseline.txt");
  onTestFinished(() => rmSync(dirname(file), { recursive: true }));
  const flags = ["--baseline", file, "--update-baseline"];
  expect((await play("uses", ...flags)).stdout).toMatch(/^The run ended early: closed\nkwire wrote no baseline/);
  expect((await play("uses", ...flags, "--json")).stderr).toContain("kwire wrote no baseline");
});

test("a broker that freezes at kwire's first Metadata request gets that blamed", async () => {
  const broker = startWritable("Metadata:0-4");
  broker.replies.Metadata = () => {
    broker.isDead = true;
    return "silent";
  };
  const { causes } = JSON.parse((await play("uses/java", "--json")).stdout);
  expect(causes).toMatchObject([{ harm: "crash", title: "The broker stopped after Metadata v4." }]);
});
