// A sample of bench/tap-verdict.ts: the tap's verdict must agree with the log and the producer's own count.
import { afterAll, beforeAll, expect, test } from "vitest";
import { Cluster } from "./cluster.ts";
import { EXIT_CODES, harmsIn, wrongCounts } from "./verdict/compare.ts";
import type { Programs } from "./verdict/programs.ts";
import { prepare, runTrial } from "./verdict/trial.ts";

const cluster = new Cluster();
let programs: Programs;

beforeAll(async () => {
  programs = await prepare(cluster);
});
afterAll(() => cluster[Symbol.asyncDispose]());

test.concurrent.each([
  ["Java", "idempotent", "lost-responses"],
  ["librdkafka", "transactional", "moved-coordinator"],
  ["franz-go", "idempotent", "broker-restart"],
  ["kafkajs", "idempotent", "leader-change"],
] as const)("%s (%s) passes %s", async (client, style, scenario) => {
  const trial = await runTrial(cluster, programs, { client, style, scenario, seed: 1 });
  expect(harmsIn(trial.truth)).toEqual([]);
  expect(trial).toMatchObject({ report: { verdict: "passed" }, exitCode: EXIT_CODES.passed });
  expect(wrongCounts(trial)).toEqual([]);
});

test.concurrent.each([
  ["Java", "no-retries", "leader-change", "givenUp"],
  ["librdkafka", "acks-0", "leader-change", "lost"],
  ["franz-go", "no-idempotence", "lost-responses", "writtenTwice"],
  ["kafkajs", "no-idempotence", "leader-change", "reordered"],
] as const)("%s (%s) fails %s: %s", async (client, style, scenario, harm) => {
  const { report, exitCode, truth } = await runTrial(cluster, programs, { client, style, scenario, seed: 1 });
  expect([report.verdict, exitCode]).toEqual(["failed", EXIT_CODES.failed]);
  // The counts can differ: a client can harm records before it sends them, and the tap doesn't see those.
  expect(report.records[harm]).toBeGreaterThan(0);
  expect(harmsIn(truth)).toContain(harm);
});
