// What the verdict assumes of Kafka's share groups, tried with librdkafka's share consumer.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { requests } from "../../../../src/core/messages/index.ts";
import { ask } from "../../../troubleshoot/tap/sockets.ts";
import { Cluster } from "../../kafka/cluster.ts";
import { installLibraries } from "./clients.ts";
import { configureShareGroup, writeInput } from "./services/input.ts";
import { runTap } from "./verdict/run-tap.ts";

const SERVICE = ["python3", join(import.meta.dirname, "clients/shares/service.py")];
const EACH = "each *-in -> *-out by key";
const cluster = new Cluster();

beforeAll(async () => {
  const settings = ["group.share.min.heartbeat.interval.ms=500", "group.share.heartbeat.interval.ms=500"];
  await Promise.all([cluster.start(1, settings), installLibraries()]);
});
afterAll(() => cluster[Symbol.asyncDispose]());

test("asking for all offsets of a share group creates no internal topic", async () => {
  const hasStateTopic = () => existsSync(join(cluster.directory, "1/data/__share_group_state-0"));
  await expect
    .poll(async () => (await ask(cluster.address(), requests.FindCoordinator(3), { key: "none" })).errorCode, {
      timeout: 20_000,
    })
    .toBe(0);
  const request = { groups: [{ groupId: "none", topics: null }] };
  const describe = async () => (await ask(cluster.address(), requests.DescribeShareGroupOffsets(1), request)).groups[0];
  await expect.poll(describe, { timeout: 20_000 }).toMatchObject({ errorCode: 0, topics: [] });
  expect(hasStateTopic()).toBe(false);
});

/** By default, Kafka copies neither the key nor the value. */
async function addDeadLetterTopic(group: string): Promise<void> {
  const configs = [{ name: "errors.deadletterqueue.group.enable", value: "true" }];
  const topics = [{ name: `dlq.${group}`, numPartitions: 1, replicationFactor: 1, configs }];
  await ask(cluster.address(), requests.CreateTopics(7), { topics });
  await configureShareGroup(cluster, group, { "errors.deadletterqueue.topic.name": `dlq.${group}` });
}

test.concurrent.each([
  ["correct", ["--expect", EACH, "--expect", "lag * = 0"], "passed", "has no lag"],
  ["quits", ["--expect", "lag * = 0"], "failed", "has a lag of 10 records"],
  ["poison", [], "failed", "Offset 7 of poison-in-0 was delivered 3 times, and its member released it"],
  ["ack-first", ["--expect", EACH, "--scenario", "crash-after-commit"], "failed", "10 inputs have no output"],
  ["blinded", ["--expect", EACH, "--fault", "ShareFetch disconnect after times=8"], "unknown", "may have used up"],
  ["dead-letter", ["--expect", "each *-in -> *-out,dlq.* by key"], "passed", "The log has 20 inputs and 20 outputs."],
])("the share consumer %s", async (name, flags, verdict, reason) => {
  const topics = ["in", "out"].map((end) => ({ name: `${name}-${end}`, numPartitions: 1, replicationFactor: 1 }));
  await ask(cluster.address(), requests.CreateTopics(7), { topics });
  await configureShareGroup(cluster, name, { "share.delivery.count.limit": "3" });
  if (name === "dead-letter") await addDeadLetterTopic(name);
  // A member gets whole batches.
  for (const first of [0, 10]) await writeInput(cluster, name, first, first + 10);

  const stop = name === "quits" ? [] : ["--stop-when-idle", "1s"];
  const program = [...SERVICE, name, join(cluster.directory, "stop"), name === "dead-letter" ? "poison" : name];
  const { report, stderr } = await runTap(
    join(cluster.directory, name),
    ["--to", cluster.address(), ...stop, ...flags],
    program,
  );
  expect(stderr.replaceAll(/\s+/g, " ")).toContain(reason);
  expect(report.verdict, stderr).toBe(verdict);
});
