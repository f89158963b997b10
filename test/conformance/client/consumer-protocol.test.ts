import { expect, test } from "vitest";
import { CLIENT_CHECKS } from "../../../src/conformance/client/cases/all.ts";
import { listClientCauses } from "../../../src/conformance/client/causes.ts";
import type { ClientResult } from "../../../src/conformance/client/check.ts";
import { CheckRun } from "../../../src/conformance/client/check-run.ts";
import { compareWithControls } from "../../../src/conformance/client/controls.ts";
import { runHistory, type Step, testHistories, wait } from "./made-up-client.ts";
import type { Quirk } from "./model/library.ts";
import { withModelAdapter } from "./model/model-adapter.ts";

const NO_CONTROLS = { isChosen: () => false, isWatched: () => false, getResult: async () => undefined };
const STALE_OFFSET_FETCH = "consumer/consumer-protocol/stale-offset-fetch";

function runModel(id: string, quirk: Quirk): Promise<ClientResult> {
  const check = CLIENT_CHECKS.find((candidate) => candidate.id === id)!;
  const { signal } = new AbortController();
  return withModelAdapter(() => new CheckRun(check, { command: [quirk], timeoutMs: 5000, signal }).run());
}

test.each([
  ["fenced-returns", "keeps-when-fenced", "the consumer doesn't have that partition"],
  ["expired-returns", "keeps-when-fenced", "the consumer doesn't have that partition"],
  ["fenced-returns", "keeps-positions", "the consumer must begin at offset 207, the group's commit"],
  ["expired-returns", "keeps-positions", "the consumer must begin at offset 207, the group's commit"],
] as const)("%s fails a member that %s", async (name, quirk, fact) => {
  expect(await runModel(`consumer/consumer-protocol/${name}`, quirk)).toMatchObject({
    result: "fail",
    ruleId: "rejoin-when-fenced",
    reason: `Offset 205 of partition \`a-2\` was delivered, but ${fact}.`,
  });
});

test("STALE_MEMBER_EPOCH doesn't mean that nothing is committed", async () => {
  expect(await runModel(STALE_OFFSET_FETCH, "stale-is-none")).toMatchObject({
    result: "fail",
    ruleId: "offset-fetch-error",
    reason: "Offset 0 of partition `a-0` was delivered, but the consumer must begin at offset 2, the group's commit.",
  });
});

const FULL = { rebalanceTimeoutMs: 5000, subscribedTopicNames: ["a"], topicPartitions: [] };
const heartbeat =
  (memberEpoch: number, fields: object = {}): Step =>
  (client) =>
    client.askCoordinator("ConsumerGroupHeartbeat", 1, { memberId: "m", memberEpoch, ...fields });
const join = heartbeat(0, FULL);

test("a member that waits for a new epoch after STALE_MEMBER_EPOCH gets one", async () => {
  const seen: unknown[] = [];
  const member = { groupId: "g", memberId: "m", memberEpoch: 2 };
  await runHistory(STALE_OFFSET_FETCH, [
    join,
    async (client) => {
      seen.push((await client.askCoordinator("OffsetFetch", 9, { groups: [member] })).groups![0]!.errorCode);
      seen.push((await client.askCoordinator("ConsumerGroupHeartbeat", 1, member)).memberEpoch);
    },
  ]);
  expect(seen).toEqual([113, 3]);
});

testHistories(STALE_OFFSET_FETCH, [
  [
    "no member ID",
    [join, (client) => client.askCoordinator("OffsetFetch", 8, { groups: [{ groupId: "g" }] }), wait()],
    "absent: The client's OffsetFetch request names no member.",
  ],
]);

test("a timeout after a lost heartbeat names the rule, if the member only sends changes", async () => {
  const run = await runModel("consumer/overlap/consumer/consumer-group-heartbeat-failing", "only-changes");
  expect(listClientCauses([await compareWithControls(run, NO_CONTROLS)])).toMatchObject([
    {
      ruleId: "full-heartbeat",
      title: "The consumer stalls after a heartbeat fails, and it doesn't send all fields again.",
    },
  ]);
});

const refuseNext: Step = ({ cluster }) => cluster.script.refuse("ConsumerGroupHeartbeat", 1, 14);
const failOnce = [join, refuseNext, heartbeat(2)];

test.each([
  ["an error, and then only changes", [...failOnce, heartbeat(2)], ["full-heartbeat"]],
  [
    "an error, and then no rebalance timeout",
    [...failOnce, heartbeat(2, { ...FULL, rebalanceTimeoutMs: -1 })],
    ["full-heartbeat"],
  ],
  ["an error, and then all fields once", [...failOnce, heartbeat(2, FULL), heartbeat(2)], undefined],
  ["an error, and then no heartbeat", failOnce, undefined],
  ["no error", [join, heartbeat(2)], undefined],
])("a stall only names full-heartbeat if the member has broken it: %s", async (_, steps, rules) => {
  const { result, judgement } = await runHistory("consumer/consumer-protocol/join", steps);
  expect([result, judgement!.observedRules]).toEqual(["timeout", rules]);
});
