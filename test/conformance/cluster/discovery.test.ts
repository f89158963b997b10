import { setTimeout as sleep } from "node:timers/promises";
import { expect } from "vitest";
import { errorCodes } from "../../../src/core/messages/index.ts";
import { type DirectClient, encodeRequest, makeClient, testCluster } from "./direct-client.ts";

const TOKEN = Buffer.from("\0kwire\0conformance");
const findRefusal = async (client: DirectClient, ...request: Parameters<typeof encodeRequest>) =>
  (await client.sendBytes(encodeRequest(...request))).refusal;

testCluster("ApiVersions lists the versions and features that the traits choose", async (client) => {
  const { apiKeys, supportedFeatures, finalizedFeatures } = await client.send("ApiVersions", 4);
  expect(apiKeys!.map(({ apiKey, minVersion, maxVersion }) => `${apiKey}:${minVersion}-${maxVersion}`).join(" ")).toBe(
    "0:0-13 1:4-18 2:1-11 3:0-13 8:2-10 9:1-10 10:0-6 11:0-9 12:0-4 13:0-5 14:0-5 17:0-1 18:0-5 22:0-5 23:2-4 24:0-3 26:0-5 36:0-2 68:0-1 69:0-1",
  );
  expect(supportedFeatures).toContainEqual({ name: "group.version", minVersion: 0, maxVersion: 1 });
  expect(finalizedFeatures).toContainEqual({ name: "transaction.version", minVersionLevel: 2, maxVersionLevel: 2 });
  expect((await client.send("ApiVersions", 3)).supportedFeatures).toEqual([]);
  const older = await makeClient({ transactionVersion: 0, maxVersions: { Produce: -1, Fetch: 12 } }).send(
    "ApiVersions",
    3,
  );
  expect([older.apiKeys![0], older.finalizedFeatures]).toEqual([{ apiKey: 1, minVersion: 4, maxVersion: 12 }, []]);
});

testCluster(
  "a version that isn't offered closes the connection, except in ApiVersions",
  async (client) => {
    const { responseBytes } = await client.sendBytes(encodeRequest("ApiVersions", 3));
    expect([...responseBytes!]).toEqual([0, 0, 0, 16, 0, 0, 0, 7, 0, 35, 0, 0, 0, 1, 0, 18, 0, 0, 0, 2]);
    expect(client.lines).toEqual(["→ UNSUPPORTED_VERSION"]);
    expect((await client.send("ApiVersions", 2)).apiKeys![1]!.maxVersion).toBe(12);
    for (const [version, refusal] of [
      [3, "version"],
      [4, undefined],
      [10, undefined],
      [11, "api"],
      [12, "version"],
    ] as const)
      expect(await findRefusal(client, "Fetch", version)).toBe(refusal);
    expect([await findRefusal(client, "ListGroups", 0), client.lastCall.delivery]).toEqual(["api", "close"]);
  },
  { maxVersions: { ApiVersions: 2, Fetch: 10 }, extraVersions: 2 },
);

testCluster("Metadata describes the topics that a request names", async (client, cluster) => {
  const describe = async (topics: object[] | null, version = 12) =>
    (await client.send("Metadata", version, { topics })).topics;
  const { topicId } = cluster.topics.get("a")!;
  cluster.logs[1]!.moveLeader(-1);
  cluster.forbiddenTopics.add("c");
  const partitions = [
    { errorCode: 0, leaderId: 1, leaderEpoch: 5, replicaNodes: [1, 2, 3], isrNodes: [1, 2, 3] },
    { errorCode: errorCodes.LEADER_NOT_AVAILABLE, leaderId: -1, isrNodes: [] },
  ];
  for (const topics of [null, [{ name: "a" }, { name: "a" }], [{ name: null, topicId }]])
    expect(await describe(topics)).toMatchObject([{ name: "a", topicId, partitions }]);
  expect(client.lines).toEqual(["topic a → leaders 1, -1"]);
  expect([await describe([], 0), await describe([], 1)]).toMatchObject([[{ name: "a" }], []]);
  for (const version of [0, 12])
    expect(await describe([{ name: "x" }, { name: "c" }], version)).toMatchObject([
      { name: "x", errorCode: errorCodes.UNKNOWN_TOPIC_OR_PARTITION },
      { errorCode: errorCodes.TOPIC_AUTHORIZATION_FAILED },
    ]);
  expect(client.lines).toEqual(["topic c → TOPIC_AUTHORIZATION_FAILED"]);
  cluster.createTopic("a", [0n]);
  expect(await describe([{ name: null, topicId }])).toMatchObject([
    { name: null, topicId, errorCode: errorCodes.UNKNOWN_TOPIC_ID },
  ]);
});

testCluster(
  "Metadata only creates a new topic, and only if the request allows it",
  async (client, cluster) => {
    await client.send("Metadata", 4, { topics: [{ name: "x" }], allowAutoTopicCreation: false });
    await client.send("Metadata", 3, { topics: [{ name: "y" }, { name: "a" }] });
    expect(cluster.logs.map(({ name }) => name)).toEqual(["a-0", "a-1", "y-0"]);
  },
  { createsTopics: true },
);

testCluster(
  "the first node takes over from a stopped one",
  async (client, cluster) => {
    cluster.script.refuse("FindCoordinator", 1, errorCodes.COORDINATOR_NOT_AVAILABLE);
    expect(await client.send("FindCoordinator", 0)).toEqual({
      errorCode: errorCodes.COORDINATOR_NOT_AVAILABLE,
      nodeId: -1,
      host: "",
      port: -1,
    });
    expect([(await client.send("FindCoordinator", 3)).nodeId, client.lines]).toEqual([2, ["→ node 2"]]);
    cluster.stopNode(2);
    expect((await client.send("FindCoordinator", 4, { coordinatorKeys: ["g"] })).coordinators).toMatchObject([
      { key: "g", nodeId: 0 },
    ]);
    expect(await client.send("Metadata", 9, { topics: null })).toMatchObject({
      brokers: [{ nodeId: 0 }, { nodeId: 3 }],
      topics: [{ partitions: [{ leaderEpoch: 5 }, { errorCode: 0, leaderId: 0, leaderEpoch: 6, isrNodes: [0, 3] }] }],
    });
  },
  { nodeIds: [0, 2, 3] },
);

testCluster(
  "a login needs a handshake and the password, and it expires",
  async (client) => {
    const authenticate = (authBytes: Uint8Array) => client.send("SaslAuthenticate", 1, { authBytes });
    expect((await makeClient().send("SaslHandshake", 1, { mechanism: "PLAIN" })).errorCode).toBe(
      errorCodes.ILLEGAL_SASL_STATE,
    );
    expect([await findRefusal(client, "ApiVersions", 0), await findRefusal(client, "Metadata", 1)]).toEqual([
      undefined,
      "no-login",
    ]);
    expect((await authenticate(TOKEN)).errorCode).toBe(errorCodes.ILLEGAL_SASL_STATE);
    for (const [mechanism, errorCode] of [
      ["GSSAPI", errorCodes.UNSUPPORTED_SASL_MECHANISM],
      ["PLAIN", 0],
    ])
      expect(await client.send("SaslHandshake", 1, { mechanism })).toEqual({ errorCode, mechanisms: ["PLAIN"] });
    expect((await authenticate(TOKEN.subarray(0, -1))).errorCode).toBe(errorCodes.SASL_AUTHENTICATION_FAILED);
    expect([(await authenticate(Buffer.from(`kwire${TOKEN}`))).sessionLifetimeMs, client.lines]).toEqual([
      1000n,
      ["→ a session of 1000 ms"],
    ]);
    await sleep(1000);
    expect(await findRefusal(client, "Metadata", 1)).toBeUndefined();
    await sleep(1);
    expect(await findRefusal(client, "Metadata", 1)).toBe("expired");
  },
  { sessionLifetimeMs: 1000 },
);

testCluster(
  "after SaslHandshake v0, the token has no header",
  async (client) => {
    await client.send("SaslHandshake", 0, { mechanism: "PLAIN" });
    expect(await client.sendBytes(Uint8Array.of(0, 0, 0, 1, 0))).toMatchObject({
      api: "A SASL token",
      refusal: "no-login",
    });
    const { responseBytes } = await client.sendBytes(Uint8Array.of(0, 0, 0, TOKEN.length, ...TOKEN));
    expect([[...responseBytes!], client.lines]).toEqual([[0, 0, 0, 0], ["→ logged in"]]);
    await sleep(10_000);
    expect(await findRefusal(client, "Metadata", 1)).toBeUndefined();
  },
  { sessionLifetimeMs: 0 },
);

testCluster("a script adds an unknown tag to the header or the body", async (client, { script }) => {
  script.before("Heartbeat", 1, (_, call) => Object.assign(call, { unknownTags: "header" }));
  script.after("any", 2, (_, call) => Object.assign(call, { unknownTags: "body" }));
  for (const hex of ["01ac0203010203 00000000 0010 00", "00 00000000 0010 01ac0203010203", "00 00000000 0010 00"]) {
    const { responseBytes } = await client.sendBytes(encodeRequest("Heartbeat", 4));
    expect(Buffer.from(responseBytes!).toString("hex", 8)).toBe(hex.replaceAll(" ", ""));
  }
});

testCluster(
  "the admin APIs describe the brokers, or have the script's error",
  async (client, { script }) => {
    expect((await client.send("DescribeCluster", 1)).brokers!.map(({ brokerId }) => brokerId)).toEqual([1, 2, 3]);
    expect((await client.send("DescribeLogDirs", 4)).results).toMatchObject([{ logDir: "/data" }]);
    expect((await client.send("DescribeConfigs", 4, { resources: [{ resourceName: "a" }] })).results).toMatchObject([
      { resourceName: "a", configs: [] },
    ]);
    expect((await client.send("DescribeClientQuotas", 1)).entries).toEqual([]);
    for (const [api, version] of [
      ["DescribeCluster", 1],
      ["DescribeLogDirs", 4],
      ["DescribeClientQuotas", 1],
      ["ListGroups", 5],
    ] as const) {
      script.refuse(api, "each", errorCodes.CLUSTER_AUTHORIZATION_FAILED);
      expect((await client.send(api, version)).errorCode).toBe(errorCodes.CLUSTER_AUTHORIZATION_FAILED);
    }
  },
  { hasAdminApis: true },
);

testCluster(
  "an unknown API is named by its key, and an API with only v0 is listed",
  async (client) => {
    expect(await client.sendBytes(encodeRequest("Heartbeat", 0).fill(200, 5, 6).subarray(0, 12))).toMatchObject({
      api: "API 200",
      refusal: "api",
    });
    expect((await client.send("ApiVersions", 0)).apiKeys).toContainEqual({ apiKey: 12, minVersion: 0, maxVersion: 0 });
  },
  { maxVersions: { Heartbeat: 0 } },
);
