// A sample of bench/tap-verdict.ts and bench/tap-services.ts: the tap's verdict must agree with the log.
import { afterAll, beforeAll, expect, test } from "vitest";
import { Cluster } from "../../kafka/cluster.ts";
import { Builds } from "./services/builds.ts";
import { compareKnown } from "./services/compare.ts";
import { KNOWN_CASES } from "./services/known-cases.ts";
import { runKnown } from "./services/known-trial.ts";
import { SERVICES } from "./services/service-cases.ts";
import { runService } from "./services/service-trial.ts";
import { EXIT_CODES, harmsIn, wrongCounts } from "./verdict/compare.ts";
import type { Programs } from "./verdict/programs.ts";
import { prepare, runTrial } from "./verdict/trial.ts";

const cluster = new Cluster();
const builds = new Builds(cluster.directory);
let programs: Programs;

beforeAll(async () => {
  programs = await prepare(cluster);
  // A slow download must not count against a test's timeout.
  for (const program of [SERVICES.go, KNOWN_CASES["reused-sequence"].program!]) await builds.commandOf(program);
});
afterAll(() => cluster[Symbol.asyncDispose]());

test.concurrent.each([
  ["Java", "idempotent", "lost-responses"],
  ["librdkafka", "transactional", "moved-coordinator"],
  ["kafkajs", "idempotent", "leader-change"],
] as const)("%s (%s) passes %s", async (client, style, scenario) => {
  const trial = await runTrial(cluster, programs, { client, style, scenario, seed: 1 });
  expect(harmsIn(trial.truth)).toEqual([]);
  expect(trial).toMatchObject({ report: { verdict: "passed" }, exitCode: EXIT_CODES.passed });
  expect(wrongCounts(trial)).toEqual([]);
});

test.concurrent.each([
  ["franz-go", "idempotent", ["--expect", "count broker-restart.franz-go.* = 270"], "passed"],
  ["Java", "idempotent", [], "unknown"],
] as const)("%s (%s) with the flags %j ends an outage as %s", async (client, style, flags, verdict) => {
  const trial = await runTrial(cluster, programs, { client, style, scenario: "broker-restart", seed: 1 }, [...flags]);
  expect(harmsIn(trial.truth)).toEqual([]);
  expect(trial).toMatchObject({ report: { verdict }, exitCode: EXIT_CODES[verdict] });
  expect(wrongCounts(trial)).toEqual([]);
});

test.concurrent.each([
  ["Java", "no-retries", "leader-change", "givenUp"],
  ["librdkafka", "acks-0", "leader-change", "lost"],
  ["franz-go", "no-idempotence", "lost-responses", "writtenTwice"],
  ["kafkajs", "no-idempotence", "leader-change", "reordered"],
] as const)("%s (%s) fails %s without an expectation: %s", async (client, style, scenario, harm) => {
  const { report, exitCode, truth } = await runTrial(cluster, programs, { client, style, scenario, seed: 1 }, []);
  expect([report.verdict, exitCode]).toEqual(["failed", EXIT_CODES.failed]);
  // The counts can differ: a client can harm records before it sends them, and the tap doesn't see those.
  expect(report.records[harm]).toBeGreaterThan(0);
  expect(harmsIn(truth)).toContain(harm);
});

test.concurrent.each([
  ["go-eos", "lost-responses", "exactly-once", "passed", []],
  ["go", "crash-before-commit", "nothing", "failed", ["twice"]],
  ["python", "crash-before-commit", "at-least-once", "passed", ["twice"]],
  ["python-commit-first", "crash-after-commit", "at-least-once", "failed", ["missing"]],
] as const)("service %s under %s, expecting %s: %s", async (service, scenario, expects, verdict, harms) => {
  const { report, exitCode, truth, stderr } = await runService(cluster, builds, { service, scenario, expects });
  expect(Object.entries(truth).flatMap(([harm, count]) => (count > 0 ? harm : []))).toEqual(harms);
  expect([report.verdict, report.basis, exitCode], stderr).toEqual([verdict, "log", EXIT_CODES[verdict]]);
});

test.concurrent.each([
  "unsafe",
  "stop",
  "marker",
  "reused-sequence",
  "rewritten-batches",
  "sasl-with-config",
  "sasl-without-config",
] as const)("the known case %s gets its verdict", async (name) => {
  const run = await runKnown(cluster, builds, name);
  expect(compareKnown(KNOWN_CASES[name], run).disagreements, run.stderr).toEqual([]);
});
