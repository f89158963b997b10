// A task fails in a real Connect worker. Its trace goes to `kwire explain`, and the printed fixes must make it run.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect } from "vitest";
import { requests } from "../../../../src/core/messages/index.ts";
import { encodeBatch, iterateRecords } from "../../../../src/public/records.ts";
import { kwire } from "../../../cli/run.ts";
import { longTest } from "../../../long.ts";
import { ask } from "../../../troubleshoot/tap/sockets.ts";
import { Cluster } from "../../kafka/cluster.ts";
import { type ConnectorConfig, ConnectWorker } from "./connect-worker.ts";
import { startTools } from "./tools.ts";

const cluster = new Cluster();
const worker = new ConnectWorker(cluster.directory);

beforeAll(async () => {
  await Promise.all([cluster.start(1), worker.install()]);
  // Without these, the worker doesn't start on one broker.
  const replicas = settingsIn(await explained("too-few-brokers"));
  const own = Object.entries(replicas).filter(([name]) => name.includes(".storage."));
  await worker.start(
    cluster.address(),
    own.map(([name, value]) => `${name}=${value}`),
  );
});

afterAll(async () => {
  worker[Symbol.dispose]();
  await cluster[Symbol.asyncDispose]();
});

longTest("a source writes a record of 5,000,000 bytes after the fixes for its producer and its topic", async () => {
  using tools = startTools(cluster.directory);
  const topic = await cluster.createTopic();
  const config = { "connector.class": "Connectors$Source", topic, bytes: "5000000" };
  const printed = await explained(await failureOf("large", config));
  const command = /kafka-configs\.sh .*/.exec(printed)![0];
  const { code } = await tools.run(command.replace("HOST:PORT", cluster.address()).replace("TOPIC", topic));
  expect(code).toBe(0);
  await runsWith("large", { ...config, ...settingsIn(printed) });
  await expect.poll(async () => (await valuesIn(topic))[0]?.length).toBeGreaterThan(5_000_000);
});

longTest("a sink reads plain JSON after the fix for its converter", async () => {
  const { config, received } = await sinkOf(['{"id":1}']);
  const printed = await explained(await failureOf("plain", config));
  await runsWith("plain", { ...config, ...settingsIn(printed) });
  await expect.poll(received).toBe("{id=1}\n");
});

longTest("a sink keeps a bad record in a dead letter topic, on a cluster with one broker", async () => {
  const { config, received } = await sinkOf(["not JSON", '{"schema":{"type":"string"},"payload":"good"}']);
  const trace = await failureOf("mixed", config);
  const { "errors.deadletterqueue.topic.replication.factor": replicas, ...others } = settingsIn(await explained(trace));
  expect(replicas).toBe("1");
  // If you leave that setting out, the next trace leads to it.
  const printed = await explained(await failureOf("mixed", { ...config, ...others }, trace));
  await runsWith("mixed", { ...config, ...others, ...settingsIn(printed) });
  await expect.poll(received).toBe("good\n");
  await expect.poll(() => valuesIn(others["errors.deadletterqueue.topic.name"]!)).toEqual(["not JSON"]);
});

longTest("a sink without an offset starts after the fix for its consumer", async () => {
  const sink = await sinkOf(['{"schema":{"type":"string"},"payload":"first"}']);
  const config = { ...sink.config, "consumer.override.auto.offset.reset": "none" };
  const printed = await explained(await failureOf("new", config));
  await runsWith("new", { ...config, ...settingsIn(printed) });
  await expect.poll(sink.received).toBe("first\n");
});

async function explained(text: string): Promise<string> {
  const { stdout, code } = await kwire(["explain", text]);
  expect(code).toBe(0);
  return stdout;
}

/** Returns the lines under the steps that are settings. */
function settingsIn(printed: string): ConnectorConfig {
  return Object.fromEntries(Array.from(printed.matchAll(/^ {7}([\w.]+)=(\S+)/gm), ([, name, value]) => [name, value]));
}

/** Configures a connector, and returns the stack trace with which its task fails. */
async function failureOf(name: string, config: ConnectorConfig, earlier?: string): Promise<string> {
  await worker.configure(name, config);
  return (await worker.task(name, ({ state, trace }) => state === "FAILED" && trace !== earlier)).trace!;
}

async function runsWith(name: string, config: ConnectorConfig): Promise<void> {
  await worker.configure(name, config);
  await worker.task(name, ({ state }) => state === "RUNNING");
}

/** Writes values to a new topic. Returns a sink for it, and a function that says what the sink has got. */
async function sinkOf(values: readonly string[]): Promise<{ config: ConnectorConfig; received: () => string }> {
  const topic = await cluster.createTopic();
  const records = encodeBatch({
    baseTimestamp: -1,
    records: values.map((value) => ({ key: null, value: Buffer.from(value) })),
  });
  const topicData = [{ name: topic, partitionData: [{ index: 0, records }] }];
  await ask(cluster.address(), requests.Produce(9), { acks: 1, timeoutMs: 30_000, topicData });
  const file = join(cluster.directory, `${topic}.txt`);
  writeFileSync(file, "");
  return {
    config: { "connector.class": "Connectors$Sink", topics: topic, file },
    received: () => readFileSync(file, "utf8"),
  };
}

async function valuesIn(topic: string): Promise<string[]> {
  const topics = [{ topic, partitions: [{ partition: 0, partitionMaxBytes: 1 << 24 }] }];
  const { responses } = await ask(cluster.address(), requests.Fetch(12), { topics });
  const records = responses[0]!.partitions[0]!.records ?? new Uint8Array();
  return Array.from(iterateRecords(records), ({ value }) => Buffer.from(value!).toString());
}
