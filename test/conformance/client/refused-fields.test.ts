import { expect, test } from "vitest";
import { CLIENT_CHECKS } from "../../../src/conformance/client/cases/all.ts";
import { CheckState } from "../../../src/conformance/client/check-state.ts";
import { findRequestFlaws } from "../../../src/conformance/client/request-flaws.ts";
import { ScriptedCluster, startNewEpoch } from "../../../src/conformance/cluster/index.ts";
import { errorCodes } from "../../../src/core/messages/index.ts";
import { getRule } from "../../../src/core/rules/index.ts";
import { runScripted } from "../cluster/comparison/compare.ts";
import { listFieldTrials } from "../cluster/comparison/field-trials.ts";
import { readRecording } from "../cluster/comparison/recording.ts";
import { DirectClient, makeClient, testCluster } from "../cluster/direct-client.ts";

/** The trials in which Kafka's error or silence doesn't prove a bug. */
const BLAMELESS = [
  /acks=0$/,
  // A topic's ID isn't known yet, or a position must be reset.
  /^(Produce|Fetch|OffsetCommit|OffsetFetch)\/.*(topicId=0|fetchOffset=-1)$/,
  // The brokers and the other topics are still listed.
  /^Metadata\/.*name=empty$/,
  // A member joins for the first time, or leaves before it has joined.
  /^(JoinGroup|LeaveGroup)\/.*memberId=empty$|^ConsumerGroupHeartbeat\/join.*memberEpoch=-1$/,
  // The producer has been fenced.
  /^InitProducerId\/again.*producerEpoch=0$|^(AddPartitionsToTxn|EndTxn)\/.*roducerEpoch=0$/,
];
const JOIN = { protocols: [{ name: "range", metadata: Buffer.from("000000000000ffffffff", "hex") }] };
const FIRST_HEARTBEAT = { memberId: "m", rebalanceTimeoutMs: 1000, subscribedTopicNames: ["a"], topicPartitions: [] };

const listFailures = ({ lastCall }: DirectClient) =>
  findRequestFlaws(lastCall).filter(({ isTolerated }) => !isTolerated);
const listRules = (client: DirectClient) => listFailures(client).map(({ ruleId }) => ruleId);

test("a client fails for a blank field exactly if Kafka refuses it for good, and the reason names the field", async () => {
  const recording = readRecording();
  const isRefused = (id: string): boolean => /error|no response/.test(recording.get(id)![0]!);
  for (const trial of listFieldTrials().filter(({ id }) => !isRefused(id.replace(/ .*/, " unchanged")))) {
    const client = new DirectClient(new ScriptedCluster({}));
    await runScripted(trial, client);
    const { requestBytes, nodeId, refusedField, api } = client.lastCall;
    if (refusedField?.mayBeRace) for (const _ of [1, 2]) await client.sendBytes(requestBytes, nodeId);
    const [failure] = listFailures(client);
    expect
      .soft(failure !== undefined, trial.id)
      .toBe(isRefused(trial.id) && !BLAMELESS.some((ids) => ids.test(trial.id)));
    if (!failure) continue;
    expect
      .soft(
        getRule(failure.ruleId).apis.map(({ name }) => name),
        trial.id,
      )
      .toContain(api);
    // Those reasons describe the field in words, as `explain` does.
    if (["join-by-heartbeat", "transactional-id"].includes(failure.ruleId)) continue;
    expect
      .soft(failure.reason.toLowerCase(), trial.id)
      .toContain(/(?:v3AndBelow)?(\w+)(?:\[\])?=/.exec(trial.id)![1]!.toLowerCase());
  }
});

test.for([
  ["JoinGroup", 3, { ...JOIN, sessionTimeoutMs: 0 }, ["session-timeout-range"]],
  ["JoinGroup", 3, { ...JOIN, sessionTimeoutMs: 1 }, []],
  ["JoinGroup", 3, { protocols: [], sessionTimeoutMs: 1 }, ["name-group-protocol"]],
  ["InitProducerId", 4, { transactionTimeoutMs: 0 }, ["transaction-timeout-range"]],
  ["InitProducerId", 4, { transactionTimeoutMs: 1 }, []],
  ["ConsumerGroupHeartbeat", 1, { memberId: "m", memberEpoch: -2 }, ["leave-by-heartbeat"]],
  ["ConsumerGroupHeartbeat", 1, { memberId: "m", memberEpoch: -2, instanceId: "i" }, []],
  ["ListOffsets", 5, { topics: [{ name: "a", partitions: [{}, {}] }] }, ["list-partition-once"]],
] as const)("%s v%i at a limit (%#)", async ([api, version, fields, rules]) => {
  const client = makeClient();
  await client.askCoordinator(api, version, fields);
  expect(listRules(client)).toEqual(rules);
});

test.for([
  ["JoinGroup", 3, { ...JOIN, sessionTimeoutMs: 5999 }, "INVALID_SESSION_TIMEOUT", "group.min.session.timeout.ms"],
  ["JoinGroup", 3, { ...JOIN, sessionTimeoutMs: 6000 }, "NONE"],
  ["JoinGroup", 3, { ...JOIN, sessionTimeoutMs: 1_800_000 }, "NONE"],
  ["JoinGroup", 3, { ...JOIN, sessionTimeoutMs: 1_800_001 }, "INVALID_SESSION_TIMEOUT", "group.max.session.timeout.ms"],
  ["InitProducerId", 4, { transactionTimeoutMs: 900_000 }, "NONE"],
  ["InitProducerId", 4, { transactionTimeoutMs: 900_001, transactionalId: null }, "NONE"],
  ["InitProducerId", 4, { transactionTimeoutMs: 900_001 }, "INVALID_TRANSACTION_TIMEOUT", "transaction.max.timeout.ms"],
  ["ConsumerGroupHeartbeat", 1, { ...FIRST_HEARTBEAT, serverAssignor: "range" }, "NONE"],
  [
    "ConsumerGroupHeartbeat",
    1,
    { ...FIRST_HEARTBEAT, serverAssignor: "x" },
    "UNSUPPORTED_ASSIGNOR",
    "group.consumer.assignors",
  ],
] as const)(
  "a check accepts a %s that a broker's settings can allow (%#)",
  async ([api, version, fields, error, setting]) => {
    expect((await makeClient().askCoordinator(api, version, fields)).errorCode).toBe(errorCodes[error]);
    const client = new DirectClient(new CheckState(CLIENT_CHECKS[0]!).cluster);
    expect((await client.askCoordinator(api, version, fields)).errorCode).toBe(0);
    expect(findRequestFlaws(client.lastCall)).toMatchObject(
      setting ? [{ isTolerated: true, reason: expect.stringContaining(setting) }] : [],
    );
  },
);

test.for([
  [false, errorCodes.OFFSET_METADATA_TOO_LARGE],
  [true, 0],
] as const)("with raised limits %s, long metadata of a commit gets error %i", async ([hasRaisedLimits, errorCode]) => {
  const topics = [{ name: "a", partitions: [{ committedMetadata: "x".repeat(4097) }] }];
  const response = await makeClient({ hasRaisedLimits }).askCoordinator("OffsetCommit", 8, { topics });
  expect(response).toMatchObject({ topics: [{ partitions: [{ errorCode }] }] });
});

testCluster("a wrong coordinator only fails a client that has never asked with the right key type", async (client) => {
  for (const [keyType, rules] of [
    [0, ["coordinator-key-type"]],
    [1, []],
  ]) {
    await client.send("FindCoordinator", 3, { key: "t", keyType });
    const { errorCode } = await client.send("InitProducerId", 4, { transactionalId: "t" }, 2);
    expect([errorCode, listRules(client)]).toEqual([errorCodes.NOT_COORDINATOR, rules]);
  }
});

testCluster(
  "a member of the new protocol fails for an old OffsetCommit, and for epoch 0 at the third time",
  async (client) => {
    const { memberEpoch } = await client.askCoordinator("ConsumerGroupHeartbeat", 1, FIRST_HEARTBEAT);
    await client.commit(10n, { memberId: "m", generationIdOrMemberEpoch: memberEpoch }, 8);
    expect(listRules(client)).toEqual(["commit-version"]);
    for (const rules of [[], [], ["member-identity"]]) {
      await client.askCoordinator("OffsetFetch", 9, { groups: [{ groupId: "g", memberId: "m", memberEpoch: 0 }] });
      expect(listRules(client)).toEqual(rules);
    }
  },
);

testCluster("an old generation is no flaw, and neither is one that the member has reset", async (client, cluster) => {
  const { memberId, generationId } = await client.askCoordinator("JoinGroup", 3, JOIN);
  await client.askCoordinator("SyncGroup", 3, { memberId, generationId });
  cluster.getGroup("g").generation++;
  for (const generation of [1, 1, 1, 2, -1, -1, -1]) {
    const errorCode = await client.commit(10n, { memberId, generationIdOrMemberEpoch: generation });
    expect([errorCode, findRequestFlaws(client.lastCall)]).toEqual([
      generation === 2 ? 0 : errorCodes.ILLEGAL_GENERATION,
      [],
    ]);
  }
});

testCluster("blank commits that were sent together count as one try", async (client) => {
  const { memberId, generationId } = await client.askCoordinator("JoinGroup", 3, JOIN);
  await client.askCoordinator("SyncGroup", 3, { memberId, generationId });
  const rules: string[][] = [];
  for (const waitingCount of [3, 2, 1, 0, 0, 0]) {
    client.lastCall.connection.waitingCount = waitingCount;
    await client.commit(10n, { memberId: "", generationIdOrMemberEpoch: generationId });
    rules.push(listRules(client));
  }
  expect(rules).toEqual([[], [], [], [], [], ["member-identity"]]);
});

testCluster("a fenced producer has no flaw, unlike one that invents an epoch", async (client, cluster) => {
  const { producerId } = await client.askCoordinator("InitProducerId", 4);
  startNewEpoch(cluster.producers.get("t")!);
  for (const [producerEpoch, rules] of [
    [0, []],
    [2, ["producer-identity"]],
  ]) {
    const { errorCode } = await client.askCoordinator("EndTxn", 4, { producerId, producerEpoch });
    expect([errorCode, listRules(client)]).toEqual([errorCodes.PRODUCER_FENCED, rules]);
  }
});

testCluster("an error from the script is no flaw", async (client, { script }) => {
  script.refuse("JoinGroup", 1, errorCodes.INVALID_SESSION_TIMEOUT);
  const { errorCode } = await client.askCoordinator("JoinGroup", 3, JOIN);
  expect([errorCode, listRules(client)]).toEqual([errorCodes.INVALID_SESSION_TIMEOUT, []]);
});

testCluster("a blank heartbeat is no flaw until the member has its assignment", async (client) => {
  await client.askCoordinator("JoinGroup", 3, JOIN);
  for (const _ of [1, 2, 3]) {
    const { errorCode } = await client.askCoordinator("Heartbeat", 3, { generationId: -1 });
    expect([errorCode, findRequestFlaws(client.lastCall)]).toEqual([errorCodes.UNKNOWN_MEMBER_ID, []]);
  }
});
