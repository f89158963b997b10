import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { expect, onTestFinished, test } from "vitest";
import { MAIN } from "../../built.ts";
import { startExample } from "../../live/client/brokers.ts";
import { freePort } from "./sockets.ts";

const HEARTBEAT = { id: 1, rule: "Heartbeat error=REBALANCE_IN_PROGRESS times=1", hits: 0 };
const JOIN = { id: 2, rule: "api=JoinGroup group=billing silence", hits: 0 };

function reply(status: number, body: object): object {
  return { status, body };
}

function refusal(status: number, text: string): object {
  return reply(status, { error: expect.stringContaining(text) });
}

test("the routes below /faults add, list, await and remove rules, and SIGTERM ends the tap with 0", async () => {
  using broker = await startExample();
  const port = await freePort();
  const args = [MAIN, "tap", "--to", broker.to, "--listen", "0", "--control", `${port}`, "--quiet"];
  const tap = spawn(process.execPath, args, { env: { ...process.env, KWIRE_TOKEN: "secret" } });
  onTestFinished(() => void tap.kill());
  for await (const line of createInterface(tap.stderr)) if (line.startsWith("Control:")) break;
  tap.stderr.resume();
  const call = async (method: string, path: string, body?: string, token = "secret"): Promise<object> => {
    const headers = { authorization: `Bearer ${token}` };
    const response = await fetch(`http://127.0.0.1:${port}${path}`, { method, headers, body: body ?? null });
    return reply(response.status, (await response.json()) as object);
  };

  expect(await call("DELETE", "/faults")).toEqual(reply(200, { faults: [] }));
  expect(await call("POST", "/faults", HEARTBEAT.rule)).toEqual(reply(201, HEARTBEAT));
  expect(await call("POST", "/faults", JSON.stringify({ rule: JOIN.rule }))).toEqual(reply(201, JOIN));
  expect(await call("POST", "/faults", "Produce error=NO_SUCH_ERROR")).toEqual(refusal(400, "unknown error"));
  expect(await call("POST", "/faults", "Produce disconnect delay=1s")).toEqual(refusal(400, "delay and disconnect"));
  expect(await call("GET", "/faults")).toEqual(reply(200, { faults: [HEARTBEAT, JOIN] }));
  expect(await call("GET", "/faults/1")).toEqual(reply(200, HEARTBEAT));
  expect(await call("GET", "/faults/1/wait?hits=1&timeoutMs=10")).toEqual(refusal(408, "expected 1 hit, got 0"));
  expect(await call("GET", "/faults/1/wait?hit=1")).toEqual(refusal(400, "got hit=1"));
  expect(await call("DELETE", "/faults/1")).toEqual(reply(200, HEARTBEAT));
  expect(await call("GET", "/faults/1")).toEqual(refusal(404, "no rule has the ID 1"));
  expect(await call("PUT", "/faults")).toEqual(refusal(404, "expected GET, POST or DELETE /faults"));
  expect(await call("DELETE", "/faults")).toEqual(reply(200, { faults: [JOIN] }));
  expect(await call("GET", "/faults", undefined, "wrong")).toEqual(refusal(401, "Authorization: Bearer TOKEN"));

  tap.kill();
  expect(await once(tap, "exit")).toEqual([0, null]);
});
