import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { expect, onTestFinished, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { apiKeys, errorCodes, requests, responses } from "../../../src/core/messages/index.ts";
import { CAP_NOTICE, capVersions } from "../../../src/troubleshoot/tap/addresses.ts";
import { startTap } from "../../../src/troubleshoot/tap/index.ts";
import { MAIN } from "../../built.ts";
import { startScripted, type TestBroker } from "../../live/client/brokers.ts";
import { scriptedLink } from "./scripted-link.ts";
import { ask } from "./sockets.ts";

const header = { correlationId: 1 };
const highestOf = (name: string): number => defaultCatalog().api(name).versions.highest;
const HEARTBEAT = highestOf("Heartbeat");

/** Each response has a higher version, as in a rolling upgrade. */
function startNewerBroker(): Promise<TestBroker> {
  let maxVersion = 90;
  return startScripted((request) => {
    if (request.apiKey !== apiKeys.ApiVersions) return undefined;
    maxVersion++;
    const entries = [apiKeys.Heartbeat, apiKeys.Metadata].map((apiKey) => ({ apiKey, maxVersion }));
    return responses.ApiVersions(request.apiVersion as 3).encodeFrame(request, { apiKeys: entries });
  });
}

async function offeredHeartbeat(address: string): Promise<number> {
  const response = await ask(address, requests.ApiVersions(3), {});
  return response.apiKeys[0]!.maxVersion;
}

test.each([
  ["a newer version is capped", apiKeys.Heartbeat, 0, 99, [HEARTBEAT], 1],
  ["the highest known version stays", apiKeys.Heartbeat, 0, HEARTBEAT, [HEARTBEAT], 0],
  ["a single known version is enough", apiKeys.Heartbeat, HEARTBEAT, 99, [HEARTBEAT], 1],
  ["an unknown API stays", 999, 0, 99, [99], 0],
  ["an API that Kafka has removed stays", 4, 0, 7, [7], 0],
  ["an API without a known version stays", apiKeys.Heartbeat, 98, 99, [99], 0],
  ["such an API is removed if it has addresses", apiKeys.Metadata, 98, 99, [], 1],
])("with rules, %s", (_, apiKey, minVersion, maxVersion, offered, lineCount) => {
  const body = { apiKeys: [{ apiKey, minVersion, maxVersion }] };
  expect(capVersions(body, false)).toHaveLength(lineCount);
  expect(body.apiKeys.map((entry) => entry.maxVersion)).toEqual(offered);
});

test("features and unknown tags pass with the capped versions", () => {
  const { client, broker, got } = scriptedLink();
  const others = {
    finalizedFeatures: [{ name: "transaction.version", minVersionLevel: 9, maxVersionLevel: 9 }],
    unknownTaggedFields: [{ tag: 50, data: new Uint8Array(2) }],
  };
  client(requests.ApiVersions(3).encodeFrame(header, {}));
  const body = { ...others, apiKeys: [{ apiKey: apiKeys.Heartbeat, maxVersion: 99 }] };
  broker(responses.ApiVersions(3).encodeFrame(header, body));
  const response = responses.ApiVersions(3).decodeFrame(got.client[0]!).body;
  expect(response).toMatchObject({ ...others, apiKeys: [{ maxVersion: HEARTBEAT }] });
});

test("a broker's UNSUPPORTED_VERSION is capped too, and stays v0", () => {
  const { client, broker, got } = scriptedLink();
  const errorCode = errorCodes.UNSUPPORTED_VERSION;
  client(requests.ApiVersions(3).encodeFrame(header, {}));
  const body = { errorCode, apiKeys: [{ apiKey: apiKeys.Heartbeat, maxVersion: 99 }] };
  broker(responses.ApiVersions(0).encodeFrame(header, body));
  const response = responses.ApiVersions(0).decodeFrame(got.client[0]!).body;
  expect(response).toMatchObject({ errorCode, apiKeys: [{ maxVersion: HEARTBEAT }] });
});

test("a newer ApiVersions request gets the same warning as a newer broker, and no rule has missed it", () => {
  const { client, events, injector } = scriptedLink(["delay=1ms"]);
  client(requests.ApiVersions(3).encodeFrame(header, {}).with(7, 99));
  expect(events).toEqual([CAP_NOTICE]);
  expect(injector.rules.list()[0]!.unread).toBeUndefined();
});

test("startTap caps before it has a rule, and warns once for all APIs and connections", async () => {
  using broker = await startNewerBroker();
  const lines: string[] = [];
  await using tap = await startTap({ to: broker.to, watch: false, onWarning: (line) => lines.push(line) });
  expect([await offeredHeartbeat(tap.address), await offeredHeartbeat(tap.address)]).toEqual([HEARTBEAT, HEARTBEAT]);
  expect(lines).toEqual([CAP_NOTICE]);
});

test.each([
  [[], false],
  [["--fault", "Produce silence"], true],
  [["--control", "0"], true],
])("the command with %j caps Heartbeat: %s", async (flags, isCapped) => {
  using broker = await startNewerBroker();
  const args = [MAIN, "tap", "--to", broker.to, "--listen", "0", "--quiet", "--ready-json", ...flags];
  const child = spawn(process.execPath, args);
  onTestFinished(() => void child.kill("SIGKILL"));
  const [readyLine] = await once(createInterface(child.stdout), "line");
  const offered = await offeredHeartbeat(JSON.parse(readyLine).bootstrap);
  expect(offered === HEARTBEAT).toBe(isCapped);
});
