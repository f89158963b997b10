import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { requests } from "../../../src/core/messages/index.ts";
import { iterateRecords } from "../../../src/core/records/index.ts";
import { getRule } from "../../../src/core/rules/index.ts";
import { kwire } from "../../cli/run.ts";
import { listBrokenRequests } from "../../core/rules/broken-requests.ts";
import { ask } from "../../troubleshoot/tap/sockets.ts";
import { Cluster, until } from "./cluster.ts";
import { testFormats } from "./formats/test-formats.ts";
import { testClassicGroup } from "./reference/test-classic-group.ts";
import { testEdgeCases } from "./reference/test-edge-cases.ts";
import { testLostHeartbeats } from "./reference/test-lost-heartbeats.ts";
import { testNewVersions } from "./reference/test-new-versions.ts";
import { testShareGroupSettings, testTopicSettings } from "./reference/test-settings.ts";
import { testShareGroups } from "./reference/test-share-groups.ts";
import { testShareRequests } from "./reference/test-share-requests.ts";

const cluster = new Cluster();

beforeAll(async () => {
  await cluster.start(1, ["connection.failed.authentication.delay.ms=0"]);
  await cluster.createTopic();
  await until("the group's coordinator", async () => {
    await ask(cluster.address(), requests.FindCoordinator(4), { coordinatorKeys: ["g"] });
    return (await ask(cluster.address(), requests.OffsetFetch(7), { groupId: "g" })).errorCode === 0;
  });
});
afterAll(() => cluster[Symbol.asyncDispose]());

const brokenRequests = Object.groupBy(listBrokenRequests("orders-1"), ([id]) =>
  id === "offset-deltas" ? "stored" : "refused",
);

test("Kafka stores the wrong offset delta of an uncompressed batch", async () => {
  await kwire(["send", "-", "--to", cluster.address(), "--allow-changes"], Buffer.from(brokenRequests.stored![0]![1]));
  const topics = [{ topic: "orders-1", partitions: [{ partitionMaxBytes: 1000 }] }];
  const { responses } = await ask(cluster.address(), requests.Fetch(12), { topics });
  const records = iterateRecords(responses[0]!.partitions[0]!.records!);
  expect(Array.from(records, ({ offset }) => offset)).toEqual([1n]);
});

test.each(brokenRequests.refused!)("breaking %s has the effect that the rule names (%#)", async (id, frame) => {
  const { apis, effect } = getRule(id);
  const isForBroker = defaultCatalog().api(apis[0]!.name).listeners.includes("broker");
  const to = cluster.address(isForBroker ? "plain" : "controller");
  const [, error] = /returns ([A-Z_]+)/.exec(effect!) ?? [];
  const flags = ["--to", to, "--allow-changes", ...(error ? [] : ["--timeout", "2"])];
  const { stdout, stderr } = await kwire(["send", "-", ...flags], Buffer.from(frame));
  if (error) expect(stdout).toContain(`(${error})`);
  else expect([effect, stderr]).toEqual(["Kafka sends no response.", expect.stringMatching(/no response/i)]);
});

describe("formats inside bytes fields", () => testFormats(cluster, "orders-1"));
describe("topic settings", () => testTopicSettings(cluster));
describe("share group settings", () => testShareGroupSettings(cluster));
// These mostly wait for the coordinator's next assignment.
describe.concurrent("share groups", () => testShareGroups(cluster));
describe.concurrent("lost heartbeats", () => testLostHeartbeats(cluster));
describe("states of a classic group", () => testClassicGroup(cluster));
describe("share requests", () => testShareRequests(cluster));
describe("rules that no check covers", () => testEdgeCases(cluster));
describe("rules that begin with a version", () => testNewVersions(cluster));
