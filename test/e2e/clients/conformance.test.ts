import { expect, test, vi } from "vitest";
import { TEST_COMMANDS } from "../../../site/src/testing/commands.ts";
import { CLIENT_CHECKS } from "../../../src/conformance/client/index.ts";
import { compilePatterns } from "../../../src/conformance/shared/index.ts";
import { kwire } from "../../cli/run.ts";
import { elided } from "../../elided.ts";
import { longTest, sample } from "../../long.ts";
import { readText } from "../../source-file.ts";
import { LIBRARIES } from "./libraries.ts";

vi.setConfig({ testTimeout: 20 * 60_000 });

type Result = { id: string; result: string; ruleId: string };

/** These have at most one fault. */
const BASIC_CHECKS = [
  ..."records results connection routing idempotence transactions".split(" ").map((area) => `producer/${area}`),
  ..."records compaction transactions connection fetch offsets group mixed-group consumer-protocol"
    .split(" ")
    .map((area) => `consumer/${area}`),
];

async function runChecks(library: string, flags: string): Promise<Result[]> {
  const adapter = await LIBRARIES.find(({ name }) => name === library)!.prepare();
  const report = JSON.parse((await kwire(["test", "client", ...flags.split(" "), "--json", "--", ...adapter])).stdout);
  expect(report.error).toBeNull();
  return report.checks;
}

const isProblem = ({ result }: { result: string }) => !["pass", "note", "absent"].includes(result);

const describeResult = ({ result, id, ruleId }: Result) => `${result} ${id}: ${ruleId}`;

/** These depend on races in Java. `bench/client-losses.ts` shows the loss and the duplicate on real Kafka. */
const JAVA_RACES = [
  "fail producer/overlap/transactions/response-lost-rejected: sequence-not-reused",
  "fail producer/overlap/transactions/timed-out-rejected: sequence-not-reused",
  "fail producer/found/idempotent/later-batch-rejected: retry-unchanged",
];

test("Java passes each basic check, and otherwise only fails for its known bugs", async () => {
  const ids = sample(CLIENT_CHECKS, CLIENT_CHECKS.length / 11).map(({ id }) => id);
  const results = await runChecks("java", `--only ${ids}`);
  expect(results.map(({ id }) => id)).toEqual(expect.arrayContaining(ids));
  const others = results.filter((entry) => entry.result !== "pass" && !JAVA_RACES.includes(describeResult(entry)));
  const isBasic = compilePatterns(BASIC_CHECKS);
  expect(others.filter((entry) => isProblem(entry) || isBasic(entry.id))).toEqual([]);
  // Whether a second fault meets its request depends on the timing.
  expect(others.length, others.map(describeResult).join("\n")).toBeLessThan(6);
});

test("the page Test shows what kwire prints for a failure of kafkajs", async () => {
  const shown = readText("site/src/testing/client.txt");
  const flags = TEST_COMMANDS.client.split(" ").slice(1, -3);
  const adapter = await LIBRARIES.find(({ name }) => name === "kafkajs")!.prepare();
  const { stdout } = await kwire([...flags, "--", ...adapter]);
  expect(elided(stdout, shown)).toBe(shown);
});

/** It retries a failed commit after a newer one, if the timing allows that. */
const LIBRDKAFKA_RACE = "fail consumer/offsets/coordinator-moves: commit-in-order";

async function expectLibrdkafkaToPass(checks: string[]): Promise<void> {
  const problems = (await runChecks("librdkafka", `--only ${checks}`)).filter(isProblem).map(describeResult);
  expect(problems.filter((problem) => problem !== LIBRDKAFKA_RACE)).toEqual([]);
}

const PLAIN_RUN_CHECKS = ["producer/idempotence", "producer/transactions", "consumer/transactions", "consumer/group"];

test("librdkafka fails no check of idempotence, transactions or groups", () =>
  expectLibrdkafkaToPass(PLAIN_RUN_CHECKS));

longTest("librdkafka fails no other basic check, apart from its known race", () =>
  expectLibrdkafkaToPass(BASIC_CHECKS.filter((area) => !PLAIN_RUN_CHECKS.includes(area))),
);

const BASIC_IDS = CLIENT_CHECKS.map(({ id }) => id).filter(compilePatterns(BASIC_CHECKS));
const isNearKafkajsBug = compilePatterns(
  "*/leaders-merge,*/other-*,*/idempotence,*/one-partition-rejected,*/compaction,*/aborted-*".split(","),
);

test("kafkajs fails the checks of its known bugs, and no related check", async () => {
  const problems = (await runChecks("kafkajs", `--only ${BASIC_IDS.filter(isNearKafkajsBug)}`)).filter(isProblem);
  expect(problems.map(describeResult)).toEqual([
    "fail producer/routing/leaders-merge: confirm-only-stored",
    "fail producer/routing/other-partition-offline: partition-without-leader",
    "fail producer/idempotence/one-partition-rejected: sequence-not-reused",
    "fail producer/idempotence/duplicate-sequence: sequence-not-reused",
    "fail producer/transactions/one-partition-rejected: sequence-not-reused",
    "fail consumer/compaction/only-an-empty-batch: next-offset",
    "fail consumer/transactions/aborted-overlap: aborted-in-any-order",
    "fail consumer/mixed-group/other-topic: assign-to-subscribers",
  ]);
});

longTest("kafkajs fails no other basic check", async () => {
  const ids = BASIC_IDS.filter((id) => !isNearKafkajsBug(id));
  const results = await runChecks("kafkajs", `--only ${ids}`);
  expect(results.map(({ id }) => id)).toEqual(expect.arrayContaining(ids));
  expect(results.filter(isProblem).map(describeResult)).toEqual([]);
});
