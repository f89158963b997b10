import { expect, test } from "vitest";
import { listSeries } from "../../../src/conformance/broker/checks/all.ts";
import { recordedExpectations } from "../../../src/conformance/broker/index.ts";
import type { Body, CheckStep } from "../../../src/conformance/broker/model/check.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { readBatches } from "../../../src/core/records/index.ts";
import { STATE } from "./series-state.ts";

const catalog = defaultCatalog();
const apiKeys = catalog.liveApis.map(({ apiKey, versions }) => ({
  apiKey,
  minVersion: versions.lowest,
  maxVersion: versions.highest,
}));
const ALL_SERIES = listSeries({ errorCode: 0, apiKeys });

const stepsOf = (id: string): readonly CheckStep[] => ALL_SERIES.find((one) => one.id === `behaviour/${id}`)!.steps;
const stepOf = (id: string, name: string): CheckStep => stepsOf(id).find((one) => one.name === name)!;

test("each check has Kafka's response in each version that it can send", async () => {
  const findResponses = await recordedExpectations();
  const missing: string[] = [];
  for (const { id, steps } of ALL_SERIES.filter(({ oldest }) => !oldest))
    for (const { name, api, versions: [first, last = Infinity] = [0] } of steps.filter(
      ({ connection }) => connection?.kind !== "background",
    ))
      for (const version of catalog.api(api).versions) {
        const isSent =
          version >= first && version <= last && findResponses(`bytes/${api}/v${version}`, version, {}).length > 0;
        if (isSent && findResponses(`${id}/${name}`, version, {}).length === 0)
          missing.push(`${id}/${name} v${version}`);
      }
  expect(missing).toEqual([]);
});

test("each series has the kind that its ID names, and those about waiting measure time", () => {
  for (const { id, kind, measuresTime = false } of ALL_SERIES)
    expect([kind, measuresTime], id).toEqual([id.split("/")[0], /^behaviour\/wa(?:it|k)ing/.test(id)]);
});

test("only the two series about records have plain writes", () => {
  const plain = ALL_SERIES.filter((series) => series.hasPlainWrites);
  expect(plain.map(({ id }) => id)).toEqual(["behaviour/records", "behaviour/records-oldest"]);
});

test("the batches of the idempotence checks have the epochs and sequences that their names say", () => {
  const writes = stepsOf("idempotence").filter(({ api }) => api === "Produce");
  const lines = writes.map(({ name, body }) => {
    const [batch] = readBatches(body(STATE).topicData[0].partitionData[0].records).batches;
    return `${name} ${batch!.producerEpoch} ${batch!.baseSequence}`;
  });
  expect(lines).toEqual([
    "first-batch 2 0",
    "retry 2 0",
    "second-batch 2 2",
    "retry-of-earlier-batch 2 0",
    "gap-in-sequence 2 9",
    "new-epoch 3 0",
    "old-epoch 2 4",
  ]);
});

test.each<[string, string, Body]>([
  ["transaction-commit", "produce", { transactionalId: "own", acks: -1 }],
  ["transaction-commit", "hidden-while-open", { isolationLevel: 1 }],
  ["transaction-commit", "commit", { committed: true, producerId: 7n, producerEpoch: 2 }],
  ["transaction-abort", "abort", { committed: false }],
  ["transaction-offsets", "unstable-while-open", { requireStable: true }],
  ["topics", "fewer-partitions", { topics: [{ name: "own", count: 1 }] }],
  ["topics", "more-partitions", { topics: [{ name: "own", count: 3 }] }],
  ["admin-errors", "validate-only", { validateOnly: true }],
  ["admin-errors", "metadata-creates-no-topic", { topics: [{ name: "own-missing" }], allowAutoTopicCreation: false }],
  ["consumer-group", "commit", { generationIdOrMemberEpoch: 3, memberId: "me" }],
  ["consumer-group", "leave", { memberEpoch: -1 }],
])("%s/%s sends what its name says", (id, name, expected) => {
  expect(stepOf(id, name).body(STATE)).toMatchObject(expected);
});

const stableAt = (lastStableOffset: bigint): Body => ({ responses: [{ partitions: [{ lastStableOffset }] }] });
const committedAt = (committedOffset: bigint): Body => ({ topics: [{ partitions: [{ committedOffset }] }] });
const ledBy = (...ids: number[]): Body => ({ topics: [{ partitions: ids.map((leaderId) => ({ leaderId })) }] });
const assigned = (...topicPartitions: object[]): Body => ({ errorCode: 0, assignment: { topicPartitions } });

test.each<[string, string, Body, Body]>([
  ["transaction-commit", "fetch-after-end", stableAt(2n), stableAt(3n)],
  ["transaction-offsets", "offset-after-end", committedAt(-1n), { groups: [committedAt(7n)] }],
  ["topics", "metadata", ledBy(0, -1), ledBy(0, 1)],
  ["topics", "metadata-after-delete", ledBy(0), ledBy()],
  ["consumer-group", "assignment", assigned(), assigned({})],
])("%s/%s waits until the broker has done its work", (id, name, early, ready) => {
  expect([early, ready].map((response) => stepOf(id, name).until!(response, STATE))).toEqual([false, true]);
});

test.each([
  [["own-neighbour1.0", "own-neighbour2.1", "own"], "true"],
  [["own-neighbour1.0", "own"], "false"],
])("a description of the transactions %j names each ID: %s", (ids, fact) => {
  const response = { transactionStates: ids.map((transactionalId) => ({ transactionalId })) };
  expect(stepOf("several-transactions", "describe").facts!(response, STATE)).toEqual({ "(names each ID)": fact });
});

test("the level `bytes` has each advertised version, and says why it leaves one out", () => {
  const apiKeys = [
    { apiKey: 12, minVersion: 3, maxVersion: 999 },
    { apiKey: 57, minVersion: 0, maxVersion: 0 },
  ];
  const { steps } = listSeries({ errorCode: 0, apiKeys })[0]!;
  const outcomes = Object.fromEntries(steps.map(({ name, outcome }) => [name, outcome ?? "sent"]));
  expect(outcomes).toMatchObject({
    "Heartbeat/v3": "sent",
    "Heartbeat/v999": {
      result: "skipped",
      reason: "no Kafka release that kwire knows has this version",
      isIntended: true,
    },
    UpdateFeatures: { result: "skipped", reason: expect.stringMatching(/^never sent/), isIntended: true },
    Produce: { result: "absent", reason: "the broker doesn't advertise Produce", isIntended: false },
  });
  expect(["Heartbeat/v2", "Vote"].filter((name) => name in outcomes)).toEqual([]);
});
