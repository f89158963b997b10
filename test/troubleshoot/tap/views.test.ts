import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, constants, existsSync, openSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { requests } from "../../../src/core/messages/index.ts";
import { encodeBatch } from "../../../src/core/records/index.ts";
import { MAIN } from "../../built.ts";
import { kwire } from "../../cli/run.ts";
import { exampleFixture } from "../../live/client/example-fixture.ts";
import { startRegistry } from "../../live/registry/stub-registry.ts";
import { posixTest } from "../../posix.ts";
import { batch } from "./scripted-link.ts";
import { ask, dial, freePort } from "./sockets.ts";

const POLL = { timeout: 40_000 };
const { broker, folder } = await exampleFixture();

/** Nothing reads its standard output until `stop`. */
async function startCommand(...flags: string[]) {
  const child = spawn(process.execPath, [MAIN, "tap", "--to", broker.to, "--listen", "0", ...flags]);
  onTestFinished(() => void child.kill("SIGKILL"));
  const output = { stdout: "", stderr: "" };
  child.stderr.on("data", (chunk) => (output.stderr += chunk));
  await expect.poll(() => output.stderr, POLL).toContain("Listening");
  const read = () => child.stdout.on("data", (chunk) => (output.stdout += chunk));
  const stop = async (signal: NodeJS.Signals = "SIGINT") => {
    child.kill(signal);
    return (await once(child, "close"))[0];
  };
  return { address: /Listening on (\S+)/.exec(output.stderr)![1]!, child, output, read, stop };
}

async function write(address: string, size = 10): Promise<number> {
  const topicData = [{ name: "orders", partitionData: [{ records: batch(-1, 0, size) }] }];
  const { responses } = await ask(address, requests.Produce(9), { acks: 1, topicData });
  return responses[0]!.partitionResponses[0]!.errorCode;
}
const createTopic = (address: string) => ask(address, requests.Metadata(12), { topics: [{ name: "orders" }] });
const jsonLines = (text: string) =>
  text
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line));

posixTest("rows and findings appear while the tap runs, and name the rule", async () => {
  const tap = await startCommand("--api", "produce", "--fault", "Produce error=MESSAGE_TOO_LARGE skip=1");
  tap.read();
  await createTopic(tap.address);
  expect([await write(tap.address), await write(tap.address)]).toEqual([0, 10]);
  await expect
    .poll(() => tap.output.stdout.split("\n").slice(1, -1), POLL)
    .toEqual([
      expect.stringMatching(/^ +2 .* test +Produce v9 .* orders$/),
      expect.stringMatching(
        /^ +3 .* MESSAGE_TOO_LARGE \(orders-0\), injected \(Produce error=MESSAGE_TOO_LARGE skip=1\)$/,
      ),
    ]);
  await expect.poll(() => tap.output.stderr, POLL).toMatch(/injected a fault here: Produce error=MESS.*\n +Fix: /);
  expect(await tap.stop()).toBe(0);
  expect(tap.output.stderr.match(/Fix: /g)).toHaveLength(1);
  expect(tap.output.stderr).toMatch(/Fix: .*\nTopic +written +group +read +lag +delay\norders +1 .*\n\n1 hit/s);
});

posixTest("the recording has the rows of --ndjson, after SIGTERM too", async () => {
  const file = join(folder, "all.pcapng");
  const tap = await startCommand("--ndjson", "--write", file, "--fault", "Produce disconnect times=1");
  tap.read();
  await createTopic(tap.address);
  await expect(write(tap.address)).rejects.toThrow();
  await write(tap.address);
  expect(await tap.stop("SIGTERM")).toBe(0);
  const rows = jsonLines(tap.output.stdout);
  expect(rows.map(({ warnings }) => warnings)).toEqual([
    [],
    ["no response", "closed by the broker", "injected (Produce disconnect times=1)"],
    [],
  ]);
  const { stdout, code } = await kwire(["capture", file, "--ndjson"]);
  expect([jsonLines(stdout), code]).toEqual([rows, 0]);
  expect(statSync(file).mode & 0o777).toBe(0o600);
});

/** Sends requests whose rows have 20 KB each, and returns when all have a response. */
async function flood(address: string, count: number): Promise<void> {
  const socket = dial(address);
  const header = { correlationId: 1, clientId: "x".repeat(20_000) };
  for (let i = 0; i < count; i++) {
    socket.write(requests.ApiVersions(0).encodeFrame(header, {}));
    await once(socket, "data");
  }
  socket.destroy();
}

posixTest("a full pipe doesn't stop the traffic: rows are dropped and counted", async () => {
  const tap = await startCommand("--ndjson");
  await flood(tap.address, 300);
  tap.read();
  expect(await tap.stop()).toBe(0);
  const dropped = Number(/dropped (\d+) rows/.exec(tap.output.stderr)?.[1]);
  expect(dropped).toBeGreaterThan(100);
  expect(jsonLines(tap.output.stdout)).toHaveLength(300 - dropped);
});

posixTest("a pipe that nobody reads doesn't keep the tap from ending", async () => {
  const tap = await startCommand("--ndjson");
  await flood(tap.address, 100);
  tap.child.kill();
  expect(await once(tap.child, "exit")).toEqual([null, "SIGTERM"]);
});

posixTest("a closed pipe doesn't stop the traffic", async () => {
  const tap = await startCommand();
  tap.child.stdout.destroy();
  await createTopic(tap.address);
  await expect.poll(() => tap.output.stderr, POLL).toContain("can't write to standard output");
  expect([await write(tap.address), await tap.stop()]).toEqual([0, 0]);
});

test.skipIf(!existsSync("/dev/full"))("a full disk stops the recording, not the traffic", async () => {
  const tap = await startCommand("--quiet", "--write", "/dev/full");
  tap.read();
  await createTopic(tap.address);
  expect([await write(tap.address), await tap.stop()]).toEqual([0, 1]);
  expect(tap.output.stderr).toContain("/dev/full: the disk is full. The recording has stopped");
});

posixTest("a recording that nobody reads doesn't keep the tap from ending", async () => {
  const fifo = join(folder, "fifo");
  execFileSync("mkfifo", [fifo]);
  const reader = openSync(fifo, constants.O_RDONLY | constants.O_NONBLOCK);
  onTestFinished(() => closeSync(reader));
  const tap = await startCommand("--quiet", "--write", fifo, "--fault", "Fetch silence");
  await write(tap.address, 1 << 20);
  await tap.stop("SIGTERM");
  expect(tap.output.stderr).toMatch(/fifo is incomplete.*0 hits/s);
});

posixTest("only its owner can read a recording, also if the file was there and empty", async () => {
  const file = join(folder, "empty.pcapng");
  writeFileSync(file, "", { mode: 0o644 });
  await (await startCommand("--quiet", "--write", file)).stop();
  expect(statSync(file).mode & 0o777).toBe(0o600);
});

test("an old recording isn't replaced, and a wrong path gets one line", async () => {
  const file = join(folder, "old.pcapng");
  writeFileSync(file, "old");
  const run = async (...flags: string[]) => kwire(["tap", "--to", `${await freePort()}`, "--listen", "0", ...flags]);
  expect((await run("--write", file)).stderr).toContain("the file exists");
  expect(readFileSync(file, "utf8")).toBe("old");
  expect((await run("--write", join(file, "new"))).stderr).toMatch(/^[^\n]*can't be written[^\n]*\n$/);
});

posixTest("--records keeps the order of records while it waits for a schema", async () => {
  const schemas = [{ id: 1, schema: '{"type":"record","name":"R","fields":[{"name":"city","type":"string"}]}' }];
  const registry = await startRegistry({ schemas, delayMs: 3000 });
  const tap = await startCommand("--records", "--registry", registry.url);
  tap.read();
  await createTopic(tap.address);
  const values = [Buffer.from("\0\0\0\0\x01\x08Bern"), Buffer.from("plain")];
  for (const value of values) {
    const records = encodeBatch({ records: [{ timestamp: 1n, key: null, value }] });
    await ask(tap.address, requests.Produce(9), {
      acks: 1,
      topicData: [{ name: "orders", partitionData: [{ records }] }],
    });
  }
  await expect.poll(registry.requests, POLL).toHaveLength(1);
  expect(await tap.stop()).toBe(0);
  expect(tap.output.stdout.match(/(?<=value {2}).*/g)).toEqual(['{"city":"Bern"}', "plain"]);
});

posixTest("--key lists only its records", async () => {
  const tap = await startCommand("--key", "b");
  tap.read();
  await createTopic(tap.address);
  const records = encodeBatch({
    baseTimestamp: -1,
    records: ["a", "b"].map((key) => ({ key: Buffer.from(key), value: null })),
  });
  await ask(tap.address, requests.Produce(9), {
    acks: 1,
    topicData: [{ name: "orders", partitionData: [{ records }] }],
  });
  expect(await tap.stop()).toBe(0);
  expect(tap.output.stdout.match(/(?<=key {4}).*/g)).toEqual(["b"]);
});

posixTest("with --ndjson, --key chooses the exchanges that have its record", async () => {
  const tap = await startCommand("--key", "b", "--key", "c", "--ndjson");
  tap.read();
  await createTopic(tap.address);
  for (const key of ["a", "b", "c"]) {
    const records = encodeBatch({ baseTimestamp: -1, records: [{ key: Buffer.from(key), value: null }] });
    await ask(tap.address, requests.Produce(9), {
      acks: 1,
      topicData: [{ name: "orders", partitionData: [{ records }] }],
    });
  }
  expect(await tap.stop()).toBe(0);
  const rows = tap.output.stdout
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line));
  expect(rows.map(({ number, apiName }) => [number, apiName])).toEqual([
    [3, "Produce"],
    [4, "Produce"],
  ]);
});
