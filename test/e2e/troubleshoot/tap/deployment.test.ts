import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { requests } from "../../../../src/core/messages/index.ts";
import { ask } from "../../../troubleshoot/tap/sockets.ts";
import { Cluster } from "../../kafka/cluster.ts";
import { installLibraries } from "./clients.ts";
import { writeInput } from "./services/input.ts";
import { runTap } from "./verdict/run-tap.ts";

const SERVICE = ["python3", join(import.meta.dirname, "clients/services/stopped.py")];
const cluster = new Cluster();

beforeAll(() => Promise.all([cluster.start(1), installLibraries()]));
afterAll(() => cluster[Symbol.asyncDispose]());

test.concurrent.each([
  ["closes", "passed", "The log has 30 inputs and 30 outputs."],
  ["commits-at-stop", "failed", "no output with the same key"],
])("in a deployment, a service that %s gets the verdict %s", async (mode, verdict, reason) => {
  const [input, output] = [`${mode}-in`, `${mode}-out`];
  const topics = [input, output].map((name) => ({ name, numPartitions: 1, replicationFactor: 1 }));
  await ask(cluster.address(), requests.CreateTopics(7), { topics });
  await writeInput(cluster, mode, 0, 30);

  const expectation = ["--expect", `each ${input} -> ${output} by key`];
  const flags = ["--to", cluster.address(), "--scenario", "deployment", "--stop-when-idle", "2s", ...expectation];
  const { report, stderr } = await runTap(join(cluster.directory, mode), flags, [...SERVICE, mode, mode]);
  expect(stderr).toContain(reason);
  expect(report.verdict, stderr).toBe(verdict);
  expect(report.faults.map(({ hits }) => hits)).toEqual([1, 1]);
});
