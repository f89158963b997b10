import { afterAll, beforeAll, expect, test } from "vitest";
import { requests } from "../../../src/core/messages/index.ts";
import { kwire } from "../../cli/run.ts";
import { batch, range, Script } from "../../troubleshoot/diagnosis/script.ts";
import { ask } from "../../troubleshoot/tap/sockets.ts";
import { Cluster, until } from "./cluster.ts";

const cluster = new Cluster();

beforeAll(() => cluster.start(1));
afterAll(() => cluster[Symbol.asyncDispose]());

/** Makes up a late capture in which client `test` on this host is stuck, and fetches a topic by its ID. */
function captureOf(topicId: string, clusterId: string): Buffer {
  const script = new Script();
  const app = script.connect("test").speaks({ Fetch: 13 }).ask(0, "Metadata", {}, { clusterId });
  const responses = [{ topicId, partitions: [{ highWatermark: 9n, records: batch() }] }];
  for (const at of range(40))
    app.ask(at, "Fetch", { maxWaitMs: 500, topics: [{ topicId, partitions: [{}] }] }, { responses });
  return Buffer.from(script.bytes().toString("latin1").replaceAll("\x0a\0\0\x64", "\x7f\0\0\x01"), "latin1");
}

test("a broker gives a capture the name of a topic ID and the group of a client", async () => {
  const to = cluster.address();
  const name = await cluster.createTopic();
  const { clusterId, topics } = await ask(to, requests.Metadata(12), { topics: [{ name }] });
  await until("a member of the group", async () => {
    await ask(to, requests.FindCoordinator(4), { coordinatorKeys: ["billing"] });
    const join = { groupId: "billing", rebalanceTimeoutMs: 60_000, subscribedTopicNames: [name], topicPartitions: [] };
    return (await ask(to, requests.ConsumerGroupHeartbeat(0), join)).errorCode === 0;
  });
  const diagnosed = async (id: string) =>
    JSON.parse((await kwire(["diagnose", "-", "--to", to, "--json"], captureOf(topics[0]!.topicId, id))).stdout);

  expect(await diagnosed(clusterId!)).toMatchObject({
    findings: [{ subjects: [name, "billing", "test"] }],
    fromCluster: [`The name of topic \`${name}\`.`, "Client `test` is in group `billing` now."],
  });
  expect((await diagnosed("staging")).notChecked[0]).toContain(`but kwire reached cluster \`${clusterId}\``);
});
