// The proxy of docs/library.md, in front of a real Kafka 4.4.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, symlinkSync } from "node:fs";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { join } from "node:path";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { requests, responses } from "../../../src/public/messages.ts";
import { kwire } from "../../cli/run.ts";
import { longTest } from "../../long.ts";
import { readText } from "../../source-file.ts";
import { freePort } from "../../troubleshoot/tap/sockets.ts";
import { GuideReader } from "../package/guides/follow-guide.ts";
import { outputOf, ROOT } from "../package/packed.ts";
import { Cluster } from "./cluster.ts";

const cluster = new Cluster();
const project = join(cluster.directory, "project");

beforeAll(async () => {
  mkdirSync(join(project, "node_modules"), { recursive: true });
  symlinkSync(ROOT, join(project, "node_modules/kafka-wire"));
  symlinkSync(join(ROOT, "node_modules/@types"), join(project, "node_modules/@types"));
  (await GuideReader.create(project)).saveFiles("docs/library.md");
});
afterAll(() => cluster[Symbol.asyncDispose]());

test("the guide's programs compile, without any", async () => {
  const flags = "--noEmit --strict --module nodenext --target esnext --types node --allowImportingTsExtensions".split(
    " ",
  );
  const compiler = join(ROOT, "node_modules/.bin/tsc");
  const files = ["topics.mts", "record.mts", "proxy.mts"];
  expect(await outputOf(process.execPath, [compiler, ...flags, ...files], { cwd: project })).toBe("");
  expect(readText("docs/library.md")).not.toMatch(/(?::|\bas) any\b/);
});

longTest(
  "the proxy renames the topics of all checks, and fails none",
  async () => {
    await cluster.start(1);
    const port = await freePort();
    const proxy = [process.execPath, join(project, "proxy.mts"), `${port}`, cluster.address().split(":")[1]!];
    const flags = ["--allow-changes", "--keep", "--jobs", "4", "--skip", "durability/term,durability/kill", "--json"];
    const { checks, counts, prefix } = JSON.parse(
      (await kwire(["test", "broker", `127.0.0.1:${port}`, ...flags, "--", ...proxy])).stdout,
    );
    const failedIds = checks.flatMap(({ id, result }: { id: string; result: string }) => (result === "fail" ? id : []));
    expect(failedIds).toEqual([]);
    expect(counts.pass).toBeGreaterThan(1400);
    const { stdout } = await kwire(["send", "Metadata", "--set", "topics=null", "--to", cluster.address(), "--json"]);
    expect([stdout.includes(`"shop-${prefix}`), stdout.includes(`"${prefix}`)]).toEqual([true, false]);
  },
  400_000,
);

const MIB = 1024 * 1024;
const HEADER = { correlationId: 1 };

/** Starts the proxy in front of a server that the test plays, and connects to it. */
async function connectThroughProxy(): Promise<{ client: Socket; broker: Socket; port: number }> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const port = await freePort();
  const proxy = spawn(process.execPath, [
    join(project, "proxy.mts"),
    `${port}`,
    `${(server.address() as AddressInfo).port}`,
  ]);
  onTestFinished(() => {
    proxy.kill();
    server.close();
  });
  await once(proxy.stdout, "data");
  const client = connect(port, "127.0.0.1").on("error", () => {});
  const [broker] = await once(server, "connection");
  return { client, broker: broker.on("error", () => {}), port };
}

function receivesData(socket: Socket): Promise<boolean> {
  return new Promise((resolve) => socket.on("data", () => resolve(true)).on("close", () => resolve(false)));
}

test.each([
  [3, true],
  [5, false],
])("the proxy forwards a request of %i MiB: %s", async (size, isForwarded) => {
  const { client, broker } = await connectThroughProxy();
  const partitionData = [{ records: new Uint8Array(size * MIB) }];
  client.write(requests.Produce(9).encodeFrame(HEADER, { topicData: [{ partitionData }] }));
  expect(await receivesData(broker)).toBe(isForwarded);
});

test("the proxy asks for 4 MiB of records, but forwards a larger batch", async () => {
  const { client, broker } = await connectThroughProxy();
  client.write(requests.Fetch(12).encodeFrame(HEADER, { maxBytes: 50 * MIB }));
  const [request] = await once(broker, "data");
  expect(requests.Fetch(12).decodeFrame(request).body.maxBytes).toBe(4 * MIB);
  const partitions = [{ records: new Uint8Array(10 * MIB) }];
  broker.write(responses.Fetch(12).encodeFrame(HEADER, { responses: [{ partitions }] }));
  expect(await receivesData(client)).toBe(true);
});

test("the proxy refuses a large response without records", async () => {
  const { client, broker } = await connectThroughProxy();
  client.write(requests.Metadata(4).encodeFrame(HEADER, {}));
  await once(broker, "data");
  broker.write(responses.Metadata(4).encodeFrame(HEADER, { topics: Array(5000).fill({ name: "a".repeat(1000) }) }));
  expect(await receivesData(client)).toBe(false);
});

test("the proxy closes connection 101", async () => {
  const { port } = await connectThroughProxy();
  const clients = Array.from({ length: 100 }, () => connect(port, "127.0.0.1").on("error", () => {}));
  expect(await Promise.race(clients.map(receivesData))).toBe(false);
});
