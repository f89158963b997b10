import { expect, onTestFinished, test } from "vitest";
import { sendFrames } from "../../../src/conformance/broker/checks/connections.ts";
import { Cluster } from "../../../src/conformance/broker/connections/cluster.ts";
import { Links } from "../../../src/conformance/broker/connections/links.ts";
import { recordedExpectations, runConformance } from "../../../src/conformance/broker/index.ts";
import type { CheckSeries, CheckStep } from "../../../src/conformance/broker/model/check.ts";
import { needsTopicId } from "../../../src/conformance/broker/model/request-frame.ts";
import { HangWatch } from "../../../src/conformance/broker/preparation/hang-watch.ts";
import { RunRelations } from "../../../src/conformance/broker/relations/run-relations.ts";
import { sentText } from "../../../src/conformance/broker/series/sent-text.ts";
import { SeriesRun } from "../../../src/conformance/broker/series/series-run.ts";
import { type RequestFrame, responses } from "../../../src/core/messages/index.ts";
import { outgoingOf, targetOf } from "../../../src/live/client/index.ts";
import { startScripted } from "../../live/client/brokers.ts";

type Respond = (request: RequestFrame) => Uint8Array | undefined;

/** Connects to a broker that has Heartbeat v0 to v3, and the feature `f` at level 1. */
async function linksTo(respond: Respond, write = true): Promise<Links> {
  const apiKeys = [12, 18].map((apiKey) => ({ apiKey, minVersion: 0, maxVersion: 3 }));
  const finalizedFeatures = [{ name: "f", maxVersionLevel: 1 }];
  const broker = await startScripted((request) =>
    request.is("ApiVersions")
      ? responses
          .ApiVersions(request.apiVersion as 3)
          .encodeFrame(request, request.apiVersion === 3 ? { apiKeys, finalizedFeatures } : { apiKeys })
      : respond(request),
  );
  const links = new Links(targetOf({ to: broker.to, write }));
  onTestFinished(() => {
    links.close();
    broker[Symbol.dispose]();
  });
  await links.start();
  return links;
}

/** Responds to Heartbeat with each code in turn, and then with 0. */
const withCodes =
  (...codes: number[]): Respond =>
  (request) =>
    responses.Heartbeat(request.apiVersion as 0).encodeFrame(request, { errorCode: codes.shift() ?? 0 });

const beat = (more: Partial<CheckStep> = {}): CheckStep => ({
  name: "heartbeat",
  rule: "check-generation",
  text: "Kafka accepts a heartbeat.",
  api: "Heartbeat",
  body: () => ({}),
  ...more,
});

async function resultsOf(links: Links, own: Partial<CheckSeries>, versionsBack = 0, isRecorded = true) {
  const series: CheckSeries = { id: "bytes", kind: "bytes", page: "guides/", steps: [beat()], ...own };
  const expectations = () =>
    isRecorded ? [{ release: "4", rows: { "(outcome)": "a response", errorCode: "NONE (0)" } }] : [];
  const cluster = new Cluster(links, undefined);
  const run = new SeriesRun(
    {
      links,
      cluster,
      relations: new RunRelations(links),
      hangs: new HangWatch(links, { prefix: "n", allTraces: [] }),
      expectations,
      versionsBack,
      silences: new Map(),
    },
    series,
    "n",
  );
  await run.prepare();
  const results = [];
  for (const one of series.steps) results.push(await run.run(one));
  return results;
}

const GROUP = "behaviour/classic-group";

test.each<[string, number[], Partial<CheckSeries>, string[]]>([
  ["any error is fine as bytes", [25], {}, ["pass"]],
  [
    "a behaviour needs Kafka's error",
    [25],
    { id: GROUP, kind: "behaviour", steps: [beat(), beat()] },
    ["fail", "pass"],
  ],
  ["a behaviour waits for its coordinator", [14, 16], { id: GROUP, kind: "behaviour" }, ["pass"]],
  [
    "a step waits until it is ready",
    [27],
    { id: GROUP, kind: "behaviour", steps: [beat({ until: (body) => !body.errorCode })] },
    ["pass"],
  ],
  [
    "a failed step can skip the rest",
    [25],
    { id: GROUP, kind: "behaviour", steps: [beat({ stopsSeries: true }), beat()] },
    ["fail", "skipped"],
  ],
  [
    "an absent step that stops the series makes the later ones absent",
    [],
    { steps: [beat(), beat({ stopsSeries: true, versions: [4] }), beat()] },
    ["pass", "absent", "absent"],
  ],
  [
    "an alternative replaces an absent step",
    [],
    { steps: [beat({ versions: [4], alternatives: [{ versions: [0] }] })] },
    ["pass"],
  ],
  [
    "the alternative of a skipped step isn't sent",
    [],
    { steps: [beat({ versions: [4], alternatives: [{ versions: [0] }], outcome: { result: "skipped", reason: "" } })] },
    ["skipped"],
  ],
  ["an optional API can be turned off", [35], { id: GROUP, kind: "behaviour", optional: true }, ["absent"]],
  ["another API can't", [35], { id: GROUP, kind: "behaviour" }, ["fail"]],
  ["a feature at its level is enough", [], { feature: ["f", 1] }, ["pass"]],
  ["a feature below its level is absent", [], { feature: ["f", 2] }, ["absent"]],
  [
    "only the chosen fields count",
    [25],
    { id: GROUP, kind: "behaviour", steps: [beat({ only: () => ({ errorCode: 0 }) })] },
    ["pass"],
  ],
])("%s", async (_, codes, series, expected) => {
  const results = await resultsOf(await linksTo(withCodes(...codes)), series);
  expect(results.map(({ result }) => result)).toEqual(expected);
});

test.each<[Partial<CheckSeries>, number, number]>([
  [{}, 0, 3],
  [{}, 1, 2],
  [{}, 9, 0],
  [{ steps: [beat({ versions: [1, 2] })] }, 0, 2],
  [{ steps: [beat({ versions: [1, 2] })], oldest: true }, 0, 1],
])("a check takes its version from the range: case %#", async (series, versionsBack, version) => {
  expect(await resultsOf(await linksTo(withCodes()), series, versionsBack)).toMatchObject([{ version }]);
});

test.each([
  [false, "expected a response, got a closed connection"],
  [true, "the broker stopped responding"],
])("a check without a response fails, and names a crash: %s", async (isGone, reason) => {
  const links = await linksTo(() => undefined);
  if (isGone) links.deathOf = async () => "connection refused";
  expect(await resultsOf(links, {})).toMatchObject([{ result: "fail", reason }]);
});

test.each<[string, Respond, string]>([
  ["a wrong value", (request) => withCodes(25)(request), "check-generation"],
  ["another version", (request) => responses.Heartbeat(0).encodeFrame(request, {}), "response-version"],
  ["another correlation ID", () => responses.Heartbeat(3).encodeFrame({ correlationId: -7 }, {}), "response-version"],
])("a response with %s names the rule that it breaks", async (_, respond, ruleId) => {
  expect(await resultsOf(await linksTo(respond), { id: GROUP, kind: "behaviour" })).toMatchObject([
    { failure: { rule: { ruleId } } },
  ]);
});

test("in a step with its own frames, another correlation ID breaks that step's rule", async () => {
  const links = await linksTo(() => responses.Heartbeat(3).encodeFrame({ correlationId: -7 }, {}));
  expect(
    await resultsOf(links, { id: GROUP, kind: "behaviour", steps: [beat({ connection: sendFrames() })] }),
  ).toMatchObject([{ failure: { fault: "order", rule: { ruleId: "check-generation" } } }]);
});

test("a check without a recorded response is skipped, not passed", async () => {
  expect(await resultsOf(await linksTo(withCodes()), { id: GROUP, kind: "behaviour" }, 0, false)).toMatchObject([
    { result: "skipped" },
  ]);
});

test("a request that isn't a check leaves out a version whose response was broken", async () => {
  const versions: number[] = [];
  const links = await linksTo((request) => {
    versions.push(request.apiVersion);
    return responses.Heartbeat(request.apiVersion === 3 ? 0 : 2).encodeFrame(request, {});
  });
  await links.ask("Heartbeat", {});
  await links.ask("Heartbeat", {});
  expect(versions).toEqual([3, 2, 2]);
});

test("without write, a request that isn't a check is refused too", async () => {
  await expect((await linksTo(withCodes(), false)).ask("Heartbeat", {})).rejects.toThrow("add --allow-changes");
});

test("recorded responses are those of the version, the newest release first", async () => {
  const expectations = await recordedExpectations();
  const releases = (version: number) => expectations("bytes/Metadata/v1", version, {}).map(({ release }) => release[0]);
  expect([releases(1), releases(2)]).toEqual([["4", "3"], []]);
});

test("an interrupted run skips the remaining checks", async () => {
  const { target } = await linksTo(withCodes(), false);
  const stop = new AbortController();
  const { checks, error } = await runConformance(target, {
    expectations: () => [],
    isWanted: (id) => id.startsWith("bytes/ApiVersions/"),
    signal: stop.signal,
    onResult: () => stop.abort(),
  });
  expect(checks.map(({ reason }) => reason)).toEqual([undefined, "interrupted", "interrupted", "interrupted"]);
  expect(error?.reason).toBe("interrupted");
});

test.each([
  ["Fetch", 12, false],
  ["Fetch", 13, true],
  ["Produce", 13, true],
  ["Metadata", 12, false],
] as const)("%s v%i needs a topic ID: %s", (api, version, isNeeded) => {
  expect(needsTopicId(api, version)).toBe(isNeeded);
});

test.each([
  [[0, 1, 2], undefined, "Heartbeat v0, then Heartbeat v1, then Heartbeat v2"],
  [[0, 0], 1, "2 requests (Heartbeat v0) in pieces of 1 byte"],
])("the versions %j in pieces of %s are named: %s", (versions, split, text) => {
  const frames = versions.map((version) => outgoingOf(Buffer.from(`00000008000c000${version}00000001`, "hex")));
  expect(sentText(frames, split)).toBe(text);
});

test("an ApiVersions response of more than 64 KiB ends the run", async () => {
  const apiKeys = Array.from({ length: 11_000 }, (_, apiKey) => ({ apiKey }));
  using broker = await startScripted((request) => responses.ApiVersions(0).encodeFrame(request, { apiKeys }));
  await expect(runConformance(targetOf({ to: broker.to }), { expectations: () => [] })).rejects.toThrow(
    "at most 64 KiB",
  );
});
