import { request } from "node:http";
import { expect, onTestFinished, test } from "vitest";
import { relayTo } from "../../../src/cli/server/broker-relay.ts";
import { startLocalServer } from "../../../src/cli/server/local-server.ts";
import { targetOf } from "../../../src/live/client/index.ts";
import { kwire } from "../../cli/run.ts";
import { startServer } from "./brokers.ts";

const LIST_GROUPS = "0000000a0010000000000001ffff";
const DELETE_GROUPS = "0000000e002a000000000001ffff00000000";
const RESPONSE = "0000000a00000001000000000000";

async function start(write: boolean) {
  const received: string[] = [];
  const broker = await startServer((socket) =>
    socket.on("data", (chunk) => {
      received.push(chunk.toString("hex"));
      socket.write(Buffer.from(RESPONSE, "hex"));
    }),
  );
  const options = { to: broker.to, write };
  const { entry, listener } = relayTo(targetOf(options), { broker: options });
  const { url, close } = await startLocalServer(listener, { port: 0 });
  onTestFinished(async () => {
    broker.stop();
    await close();
  });
  const post = (hex: string, { query = "", headers = {} } = {}) =>
    new Promise<[number, Buffer]>((resolve) => {
      const all = { authorization: `Bearer ${/#(\w+)/.exec(entry)![1]}`, ...headers };
      request(`${url}broker/send${query}`, { method: "POST", headers: all }, async (response) =>
        resolve([response.statusCode!, Buffer.concat(await response.toArray())]),
      ).end(Buffer.from(hex, "hex"));
    });
  return { post, received, broker, url, token: /#(\w+)/.exec(entry)![1] };
}

test("a request gets the broker's bytes, or the reason why not", async () => {
  const { post, broker } = await start(false);
  expect(await post(LIST_GROUPS)).toEqual([200, Buffer.from(RESPONSE, "hex")]);
  broker.stop();
  expect(String(await post(LIST_GROUPS))).toBe(`502,cannot connect to ${broker.to}: connection refused\n`);
});

test("a request needs the token, and the server's own host and origin", async () => {
  const { post, received } = await start(true);
  expect((await post(LIST_GROUPS, { headers: { authorization: "Bearer 0" } }))[0]).toBe(401);
  expect((await post(LIST_GROUPS, { headers: { origin: "http://other.example" } }))[0]).toBe(403);
  expect((await post(LIST_GROUPS, { headers: { host: "other.example" } }))[0]).toBe(421);
  expect(received).toEqual([]);
});

test("only the token reveals the broker's address", async () => {
  const { url, token, broker } = await start(false);
  const get = (given: unknown) => fetch(`${url}broker/address`, { headers: { authorization: `Bearer ${given}` } });
  expect(await (await get(token)).text()).toBe(broker.to);
  expect((await get(0)).status).toBe(401);
});

test("only the command line permits writes", async () => {
  const { post, received } = await start(false);
  expect((await post(DELETE_GROUPS, { query: "?confirmed" }))[0]).toBe(403);
  expect((await post(LIST_GROUPS + DELETE_GROUPS))[0]).toBe(403);
  expect((await post(DELETE_GROUPS, { query: "?write" }))[0]).toBe(404);
  expect(received).toEqual([]);
});

test("with --allow-changes, a write must be confirmed", async () => {
  const { post, received } = await start(true);
  expect([(await post(DELETE_GROUPS))[0], received.length]).toEqual([409, 0]);
  expect([(await post(DELETE_GROUPS, { query: "?confirmed" }))[0], received]).toEqual([200, [DELETE_GROUPS]]);
});

test("kwire serve --allow-changes needs a broker", async () => {
  expect(await kwire(["serve", "--allow-changes"])).toMatchObject({
    code: 2,
    stderr: expect.stringContaining("needs --to"),
  });
});
