import { spawn } from "node:child_process";
import { once } from "node:events";
import { get } from "node:http";
import { beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { newTopicId, requests } from "../../../src/core/messages/index.ts";
import { startTap } from "../../../src/troubleshoot/tap/index.ts";
import type { TestPlan } from "../../../src/troubleshoot/verdict/index.ts";
import { MAIN } from "../../built.ts";
import { kwire } from "../../cli/run.ts";
import { startExample, startServer } from "../../live/client/brokers.ts";
import { posixTest } from "../../posix.ts";
import { aftermathOf, CLOSING_FAULTS } from "./after-close.ts";
import { batch, produce } from "./scripted-link.ts";
import { ask, dial, freePort } from "./sockets.ts";

const POLL = { timeout: 30_000 };
let to: string;
beforeAll(async () => {
  const broker = await startExample();
  to = broker.to;
  return () => broker[Symbol.dispose]();
});

const metadata = (address: string) => ask(address, requests.Metadata(12), { topics: [{ name: "orders" }] });

async function write(address: string, size = 10): Promise<number> {
  const topicData = [{ name: "orders", partitionData: [{ records: batch(-1, 0, size) }] }];
  const { responses } = await ask(address, requests.Produce(9), { acks: 1, topicData });
  return responses[0]!.partitionResponses[0]!.errorCode;
}

test("a client that follows Metadata stays with the tap", async () => {
  await using tap = await startTap({ to });
  const { host, port } = (await metadata(tap.address)).brokers[0]!;
  const fault = tap.faults.add("Produce topic=orders error=NOT_LEADER_OR_FOLLOWER times=1");
  const hit = fault.waitForHits();
  expect([await write(`${host}:${port}`), await write(`${host}:${port}`)]).toEqual([6, 0]);
  await hit;
  await expect(fault.waitForHits(2)).rejects.toThrow("expected 2 hits, got 1");
});

test("a consumer that jumps over records after a fault fails the verdict", async () => {
  await using tap = await startTap({ to, faults: ["Fetch error=OFFSET_OUT_OF_RANGE times=1"] });
  const topic = "skipped";
  await ask(tap.address, requests.Metadata(12), { topics: [{ name: topic }] });
  const topicData = [{ name: topic, partitionData: [{ records: batch() }] }];
  for (let i = 0; i < 3; i++) await ask(tap.address, requests.Produce(9), { acks: 1, topicData });
  for (const fetchOffset of [1n, 3n])
    await ask(tap.address, requests.Fetch(12), { topics: [{ topic, partitions: [{ fetchOffset }] }] });
  expect(tap.report()).toMatchObject({
    verdict: "failed",
    reasons: [expect.stringContaining("skipped 2 offsets"), expect.stringContaining("Fetch, with OFFSET_OUT_OF_RANGE")],
    rows: [{ name: topic, verdict: "failed" }],
  });
});

describe("the wait for an idle service", () => {
  async function startWriting(plan: TestPlan = {}) {
    const tap = await startTap({ to, expect: ["count orders = 1"], ...plan });
    onTestFinished(() => tap.close());
    await metadata(tap.address);
    await write(tap.address);
    return tap;
  }

  test("passes a producer that has finished", async () => {
    const { verdict, checked } = await (await startWriting()).finalReport({ idleMs: 100 });
    expect([verdict, checked.at(-1)]).toEqual(["passed", "The tap judged the service after 0.1 s without work."]);
  });

  test("ends with the tap, with the time limit, and with the test", async () => {
    const [closed, late, replaced] = [
      await startWriting(),
      await startWriting({ timeLimitMs: 500 }),
      await startWriting(),
    ];
    const reports = Promise.allSettled([closed, late, replaced].map((tap) => tap.finalReport({ idleMs: 600_000 })));
    await closed.close();
    replaced.startTest();
    expect(await reports).toMatchObject([
      {
        value: {
          verdict: "unknown",
          reasons: expect.arrayContaining(["The tap was closed before the service was idle."]),
        },
      },
      { value: { verdict: "failed", reasons: expect.arrayContaining([expect.stringContaining("time limit")]) } },
      { reason: { message: "another test started before the service was idle" } },
    ]);
  });

  test.each([
    [{ idleMs: "5s" }, 'idleMs: expected milliseconds as a number, such as 60000, got "5s"'],
    [{ idleMs: 0 }, "got 0"],
    [{ idle: 5000 }, 'unknown key "idle"'],
  ])("refuses %j", async (options, message) => {
    await using tap = await startTap({ to });
    await expect(tap.finalReport(options as never)).rejects.toThrow(message);
  });
});

test("the addresses to listen on, to advertise and to dial are separate", async () => {
  const { nodeId } = (await metadata(to)).brokers[0]!;
  const [port, unused] = [await freePort(), `127.0.0.1:${await freePort()}`];
  await using tap = await startTap({
    to: unused,
    dial: { [unused]: to },
    advertise: "tap",
    brokerPorts: { [nodeId]: port },
  });
  expect((await metadata(tap.address)).brokers).toMatchObject([{ host: "tap", port }]);
  expect(await write(`127.0.0.1:${port}`)).toBe(0);
});

test.each([
  [Buffer.from("GET / HTTP/1.1\r\n\r\n"), "expected Kafka, got an HTTP request"],
  [produce(1).subarray(0, 30), "the client closed the connection in the middle of a frame"],
])("bad input %# gets one line, and the tap goes on", async (bytes, cause) => {
  const lines: string[] = [];
  await using tap = await startTap({ to, onWarning: (line) => lines.push(line) });
  await new Promise((resolve) => dial(tap.address).end(bytes).resume().on("close", resolve));
  expect([await write(tap.address), lines]).toEqual([0, [expect.stringContaining(cause)]]);
});

test("stalled clients get a line each, and others go on", async () => {
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
  onTestFinished(() => void vi.useRealTimers());
  const lines = new Set<string>();
  await using tap = await startTap({ to, onWarning: (line) => lines.add(line.split(": ")[1]!) });
  await write(tap.address, 1 << 20);
  const fetch = { topics: [{ topic: "orders", partitions: [{ partitionMaxBytes: 1 << 24 }] }] };
  const [deaf, slow] = [dial(tap.address), dial(tap.address)];
  for (let correlationId = 0; correlationId < 40; correlationId++)
    deaf.write(requests.Fetch(12).encodeFrame({ correlationId }, fetch));
  slow.write(produce(1).subarray(0, 30));
  const later = (): string[] => vi.advanceTimersByTime(10_000) && [...lines];
  await expect
    .poll(later, { ...POLL, interval: 300 })
    .toEqual(
      expect.arrayContaining(["the client has stopped in the middle of a frame", "the client has stopped reading"]),
    );
  expect(await write(tap.address)).toBe(0);
  for (const socket of [deaf, slow]) socket.destroy();
});

test("a half-open broker gets a line, and is closed after 10 minutes", async () => {
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
  onTestFinished(() => void vi.useRealTimers());
  using broker = await startServer((socket) => Object.assign(socket, { allowHalfOpen: true }).resume());
  const lines: string[] = [];
  await using tap = await startTap({ to: broker.to, onWarning: (line) => lines.push(line) });
  const closed = once(dial(tap.address).end().resume(), "close");
  await expect
    .poll(() => vi.advanceTimersByTime(10_000) && lines, { ...POLL, interval: 300 })
    .toEqual([expect.stringContaining("the client has closed the connection, but the other side keeps it open")]);
  vi.advanceTimersByTime(600_000);
  await closed;
});

test("at its end, the tap counts the requests that topic= couldn't check", async () => {
  const lines: string[] = [];
  const tap = await startTap({ to, faults: ["Produce topic=orders error=6"], onWarning: (line) => lines.push(line) });
  await ask(tap.address, requests.Produce(13), { acks: 1, topicData: [{ topicId: newTopicId() }] }).catch(() => {});
  await tap.close();
  expect(lines.at(-1)).toContain("topic= couldn't check 1 request");
});

test("a client gets a reset if its broker is down", async () => {
  await using tap = await startTap({ to: `${await freePort()}`, onWarning: () => {} });
  expect(await once(dial(tap.address).resume(), "error")).toMatchObject([{ code: "ECONNRESET" }]);
});

test("a tap doesn't dial itself", async () => {
  const lines: string[] = [];
  const listen = `127.0.0.1:${await freePort()}`;
  await using tap = await startTap({ to: listen, listen, onWarning: (line) => lines.push(line) });
  await expect(write(tap.address)).rejects.toThrow();
  expect(lines).toEqual([`${listen} is the tap's own address`]);
});

test("the command refuses wrong flags", async () => {
  const errorOf = async (...flags: string[]) => (await kwire(["tap", "--quiet", "--to", to, ...flags])).stderr;
  expect(await errorOf("--listen", to)).toContain("the port is in use");
  expect(await errorOf("--dial", "a")).toContain("expected HOST:PORT=HOST:PORT");
  expect(await errorOf("--tls-ca", "package.json")).toContain("PEM format");
});

posixTest("the command takes rules over HTTP, and lists their hits at SIGTERM", async () => {
  const flags = ["--to", to, "--listen", "0", "--control", "0", "--quiet", "--fault", "Fetch silence"];
  const child = spawn(process.execPath, [MAIN, "tap", ...flags]);
  onTestFinished(() => void child.kill());
  let stderr = "";
  child.stderr.on("data", (chunk) => (stderr += chunk));
  await expect.poll(() => stderr, POLL).toContain("token");
  const [, address, url, token] = /Listening on (\S+).*Control: (\S+) token (\w+)/s.exec(stderr)!;
  const authorization = `Bearer ${token}`;
  const call = async (method: string, path = "", body: string | null = null) => {
    const response = await fetch(url + path, { method, body, headers: { authorization } });
    return [response.status, await response.json()];
  };
  const refused = [{}, { authorization, origin: "http://other.test" }, { authorization, host: "other.test" }];
  const statuses = refused.map(
    async (headers) => (await once(get(url!, { headers }), "response"))[0].resume().statusCode,
  );
  expect(await Promise.all(statuses)).toEqual([401, 403, 421]);
  expect(await call("DELETE")).toEqual([200, { faults: [{ id: 1, rule: "Fetch silence", hits: 0 }] }]);
  expect(await call("POST", "", '{"rule": "error=6"}')).toEqual([201, { id: 2, rule: "error=6", hits: 0 }]);
  expect(await call("POST", "", "Fetch silense")).toEqual([400, { error: expect.stringContaining('"silence"?') }]);
  expect((await call("GET", "/2/wait?timeoutMs=1"))[0]).toBe(408);
  expect(await Promise.all([call("GET", "/2/wait?hits=1"), write(address!)])).toMatchObject([[200, { hits: 1 }], 6]);
  for (const rule of ["silence", "disconnect"]) await call("POST", "", rule);
  await call("DELETE", "/3");
  expect(await call("GET")).toMatchObject([200, { faults: [{ id: 2 }, { id: 4 }] }]);
  await call("POST", "", "ShareFetch silence optional");
  child.kill();
  expect(await once(child, "close")).toEqual([0, null]);
  expect(stderr).toContain("1 hit: error=6\n0 hits, then removed: silence\n0 hits: disconnect\n");
  expect(stderr).not.toContain("0 hits: ShareFetch");
});

// test/e2e/troubleshoot/tap/closing.ts gets the same result from Kafka.
posixTest.each(CLOSING_FAULTS)("after %s with acks=%i, the client's second write fails", async (rule, acks) => {
  await using tap = await startTap({ to, faults: [rule], onWarning: () => {} });
  expect(await aftermathOf(tap.address, produce(1, [batch()], acks))).toEqual({ reading: "end", writes: 1 });
});
