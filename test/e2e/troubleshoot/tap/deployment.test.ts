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
  ["closes", "passed", 60, "The log has 60 inputs and 60 outputs.", [1, 1, 1]],
  // Its input can run out before the third stop.
  ["commits-at-stop", "failed", 30, "no output with the same key", [1, 1, expect.any(Number)]],
  ["drops-record", "failed", 30, "no output with the same key", [1, 1, 1]],
])("in a deployment, a service that %s gets the verdict %s", async (mode, verdict, inputCount, reason, hitCounts) => {
  const service = `deployment-${mode}`;
  const [input, output] = [`${service}-in`, `${service}-out`];
  const topics = [input, output].map((name) => ({ name, numPartitions: 1, replicationFactor: 1 }));
  await ask(cluster.address(), requests.CreateTopics(7), { topics });
  await writeInput(cluster, service, 0, inputCount);

  const expectation = ["--expect", `each ${input} -> ${output} by key`];
  const flags = ["--to", cluster.address(), "--scenario", "deployment", "--stop-when-idle", "2s", ...expectation];
  const { report, stderr } = await runTap(join(cluster.directory, service), flags, [...SERVICE, service, mode]);
  expect(stderr).toContain(reason);
  expect(report.verdict, stderr).toBe(verdict);
  expect(report.faults.map(({ hits }) => hits)).toEqual(hitCounts);
});
