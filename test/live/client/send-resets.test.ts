import { split } from "shlex";
import { expect, onTestFinished, test } from "vitest";
import { relayTo } from "../../../src/cli/server/broker-relay.ts";
import { startLocalServer } from "../../../src/cli/server/local-server.ts";
import { type Message, responses } from "../../../src/core/messages/index.ts";
import { targetOf } from "../../../src/live/client/index.ts";
import { kwire } from "../../cli/run.ts";
import { startScripted } from "./brokers.ts";

type Setting = [name: string, value: string | null, source: number, storedName?: string];

const RETENTION: Setting = ["retention.ms", "-1", 1];
/** AlterConfigs v0 for the topic `a`, without settings. */
const RAW = "000000170021000000000001ffff" + "00000001" + "02" + "000161" + "00000000" + "00";

async function startBroker(settings: Setting[], { errorCode = 0, maxVersion = 4 } = {}) {
  const altered: Message<"AlterConfigsRequest", 2>[] = [];
  const configs = settings.map(([name, value, source, storedName]) => ({
    name,
    value,
    configSource: source,
    synonyms: storedName ? [{ name: storedName, value, source }] : [],
  }));
  const apiKeys = [32, 33].map((apiKey) => ({ apiKey, maxVersion: apiKey === 32 ? maxVersion : 2 }));
  const broker = await startScripted((request) => {
    if (request.is("ApiVersions")) return responses.ApiVersions(4).encodeFrame(request, { apiKeys });
    if (request.is("DescribeConfigs"))
      return responses.DescribeConfigs(4).encodeFrame(request, { results: [{ errorCode, configs }] });
    altered.push(request.decode() as Message<"AlterConfigsRequest", 2>);
    return responses.AlterConfigs(request.apiVersion as 2).encodeFrame(request, {});
  });
  onTestFinished(broker[Symbol.dispose]);
  const send = (...args: string[]) => kwire(["send", ...args, "--to", broker.to, "--allow-changes"]);
  const alter = (resourceType: number, resourceName: string, ...args: string[]) => {
    const resource = { resourceType, resourceName, configs: [{ name: "listed", value: "1" }] };
    return send("AlterConfigs", "--set", `resources[0]=${JSON.stringify(resource)}`, ...args);
  };
  return { to: broker.to, altered, send, alter };
}

const listFlags = (stderr: string) => split(stderr.match(/--set .*/g)?.join(" ") ?? "");

test.each([
  ["a topic", 2, "a", 1],
  ["a broker", 4, "1", 2],
  ["all brokers", 4, "", 3],
  ["client metrics", 16, "a", 7],
  ["a group", 32, "a", 8],
])("AlterConfigs of %s is refused, and keeps its own settings with the printed flags", async (_, type, name, own) => {
  const sources = [1, 2, 3, 4, 5, 7, 8].map((source): Setting => [`from-${source}`, `it's "${source}"`, source]);
  const { alter, altered } = await startBroker([["listed", "0", own], ...sources, ["last", "", own]]);
  const refusal = await alter(type, name);
  expect([refusal.code, altered]).toEqual([2, []]);
  expect(refusal.stderr).toMatch(/^not sent: AlterConfigs would reset 2 settings[\s\S]*IncrementalAlterConfigs/);
  expect((await alter(type, name, ...listFlags(refusal.stderr))).code).toBe(0);
  expect(altered[0]?.resources[0]?.configs).toMatchObject([
    { name: "listed", value: "1" },
    { name: `from-${own}`, value: `it's "${own}"` },
    { name: "last", value: "" },
  ]);
});

test("a setting is named once, as it's stored", async () => {
  const { alter } = await startBroker(["ms", "hours"].map((unit) => [`log.roll.${unit}`, "5", 2, "log.roll.ms"]));
  const flag = 'resources[0].configs[1]={"name":"log.roll.ms","value":"5"}';
  expect(listFlags((await alter(4, "1")).stderr)).toEqual(["--set", flag]);
});

test("the flag for a hidden value fails until you fill it in", async () => {
  const { alter, altered } = await startBroker([["ssl.key.password", null, 2]]);
  const { stderr } = await alter(4, "1");
  expect(stderr).toContain("Replace VALUE");
  expect((await alter(4, "1", ...listFlags(stderr))).code).not.toBe(0);
  expect(altered).toEqual([]);
});

test.each([
  [{ errorCode: 29 }, "TOPIC_AUTHORIZATION_FAILED"],
  [{ maxVersion: 0 }, "lacks DescribeConfigs v1"],
])("nothing is sent if the settings can't be read: %j", async (options, reason) => {
  const { alter, altered } = await startBroker([], options);
  expect(await alter(2, "a")).toMatchObject({ code: 1, stderr: expect.stringContaining(reason) });
  expect(altered).toEqual([]);
});

test("the broker itself reports an unknown topic", async () => {
  const { alter } = await startBroker([], { errorCode: 3 });
  expect((await alter(2, "a")).code).toBe(0);
});

test("a preset is refused too, but validation and raw bytes are sent", async () => {
  const { alter, send, altered } = await startBroker([RETENTION]);
  expect((await send("AlterConfigs", "2", "--preset", "realistic")).code).toBe(2);
  expect((await alter(2, "a", "--set", "validateOnly=true")).code).toBe(0);
  expect((await send("--bytes", RAW)).code).toBe(0);
  expect(altered).toHaveLength(2);
});

test.each([
  [[RETENTION], 403, /retention\.ms=-1.*IncrementalAlterConfigs/],
  [[], 200, /^/],
])("with the settings %j, the page's confirmed request gets status %i", async (settings, status, text) => {
  const { to, altered } = await startBroker(settings);
  const { entry, listener } = relayTo(targetOf({ to, write: true }), { broker: { to } });
  const { url, close } = await startLocalServer(listener, { port: 0 });
  onTestFinished(close);
  const headers = { authorization: `Bearer ${/#(\w+)/.exec(entry)![1]}` };
  const body = Uint8Array.fromHex(RAW);
  const response = await fetch(`${url}broker/send?confirmed`, { method: "POST", headers, body });
  expect([response.status, altered.length]).toEqual([status, status === 200 ? 1 : 0]);
  expect(await response.text()).toMatch(text);
});
