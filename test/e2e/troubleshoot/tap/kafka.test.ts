import { execFile } from "node:child_process";
import { cpSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { requests } from "../../../../src/core/messages/index.ts";
import { startTap, type TapOptions } from "../../../../src/public/live.ts";
import { longTest } from "../../../long.ts";
import { ask } from "../../../troubleshoot/tap/sockets.ts";
import { Cluster } from "../../kafka/cluster.ts";
import { makeCertificate } from "./certificate.ts";
import { CLIENT_ENV, CLIENT_NAMES, type Clients, RECORD_COUNT, startClients } from "./clients.ts";
import { testClosing } from "./closing.ts";
import { INTACT, produceDuring, produceUnder, RETRIABLE } from "./experiments.ts";

const ROOT = join(import.meta.dirname, "../../../..");
const cluster = new Cluster();
let clients: Clients;

beforeAll(async () => {
  await cluster.start(1);
  clients = await startClients();
});
afterAll(async () => {
  clients?.[Symbol.dispose]();
  await cluster[Symbol.asyncDispose]();
});

testClosing(cluster);

describe.concurrent.each(CLIENT_NAMES)("%s", (name) => {
  test.each(RETRIABLE)("writes each record once and in order under %s", async (rule) => {
    expect(await produceUnder(cluster, clients, name, rule)).toMatchObject({ result: INTACT, hits: 3 });
  });

  test("reads each record once in a group, under errors", async () => {
    const { topic } = await produceUnder(cluster, clients, name, "Produce throttle=100ms times=1");
    const faults = [
      `Fetch topic=${topic} partition=1 error=NOT_LEADER_OR_FOLLOWER skip=1 times=3`,
      `JoinGroup group=${topic} error=NOT_COORDINATOR times=1`,
    ];
    await using tap = await startTap({ to: cluster.address(), faults, onWarning: () => {} });
    const read = await clients.run(name, { action: "consume", address: tap.address, topic });
    expect([read.length, new Set(read).size]).toEqual([RECORD_COUNT, RECORD_COUNT]);
    expect(tap.faults.list().map(({ hits }) => hits)).toEqual([3, 1]);
  });
});

test("Java stops at a wrong CRC in a Fetch response", async () => {
  const { topic } = await produceUnder(cluster, clients, "Java", "Produce delay=1ms");
  await using tap = await startTap({ to: cluster.address(), faults: ["Fetch wrong-crc"], onWarning: () => {} });
  expect(await clients.run("Java", { action: "consume", address: tap.address, topic })).toEqual([]);
  expect(tap.faults.list()[0]!.hits).not.toBe(0);
});

async function expectDelivery(options: TapOptions, settings: string[]): Promise<void> {
  await using tap = await startTap(options);
  const fault = tap.faults.add(RETRIABLE[0]!);
  const done = await clients.run("librdkafka", {
    action: "produce",
    address: tap.address,
    topic: await cluster.createTopic(),
    settings,
  });
  expect([done.length, fault.hits]).toEqual([RECORD_COUNT, 3]);
}

test.concurrent.each(["PLAIN", "SCRAM-SHA-256", "OAUTHBEARER"])("%s passes through", (mechanism) => {
  const login =
    mechanism === "OAUTHBEARER"
      ? ["enable.sasl.oauthbearer.unsecure.jwt=true", "sasl.oauthbearer.config=principal=alice"]
      : ["sasl.username=alice", "sasl.password=alice-secret"];
  return expectDelivery({ to: cluster.address("sasl") }, [
    "security.protocol=SASL_PLAINTEXT",
    `sasl.mechanism=${mechanism}`,
    ...login,
  ]);
});

test.concurrent("both sides can use TLS", () => {
  const { cert, key, path } = makeCertificate(cluster.directory);
  const ca = readFileSync(join(cluster.directory, "1/tls/ca.pem"), "utf8");
  return expectDelivery({ to: cluster.address("tls"), tls: { ca }, listenTls: { cert, key } }, [
    "security.protocol=SSL",
    `ssl.ca.location=${path}`,
  ]);
});

test.each([
  ["tls", false, "add --tls"],
  ["tls", true, "isn't trusted"],
  ["plain", true, "leave out --tls"],
] as const)("a %s port with tls=%s gets the advice: %s", async (listener, tls, advice) => {
  const lines: string[] = [];
  await using tap = await startTap({ to: cluster.address(listener), tls, onWarning: (line) => lines.push(line) });
  await expect(ask(tap.address, requests.Metadata(12), {})).rejects.toThrow();
  expect(lines).toEqual([expect.stringContaining(advice)]);
});

test("the examples pass with the built package", async () => {
  const cwd = join(cluster.directory, "examples");
  cpSync(join(ROOT, "examples/tap"), cwd, { recursive: true });
  mkdirSync(join(cwd, "node_modules"));
  const packages = {
    "kafka-wire": ROOT,
    vitest: join(ROOT, "node_modules/vitest"),
    kafkajs: join(CLIENT_ENV.NODE_PATH, "kafkajs"),
  };
  for (const [name, path] of Object.entries(packages)) symlinkSync(path, join(cwd, "node_modules", name));
  writeFileSync(join(cwd, "kwire"), `#!/bin/sh\nexec "${process.execPath}" "${ROOT}/dist/bin/kwire.cjs" "$@"\n`, {
    mode: 0o755,
  });
  const options = { cwd, env: { ...CLIENT_ENV, KAFKA: cluster.address(), PATH: `${cwd}:${process.env.PATH}` } };
  const run = promisify(execFile);
  expect((await run("python3", ["-m", "pytest", "test_retry.py"], options)).stdout).toContain("2 passed");
  expect((await run(process.execPath, ["node_modules/vitest/vitest.mjs", "run"], options)).stdout).toContain(
    "1 passed",
  );
});

describe("three brokers", () => {
  beforeAll(async () => void (await Promise.all([cluster.start(2), cluster.start(3)])));

  longTest("no client leaves the tap when the leader moves", async () => {
    const runs = await produceDuring(cluster, clients, 400, (topics) =>
      Promise.all(topics.map((topic) => cluster.moveLeader(topic, [3, 2, 1]))),
    );
    expect(runs).toEqual(CLIENT_NAMES.map((name) => ({ name, result: INTACT, bypassed: 0, wentOn: true })));
  });
});
