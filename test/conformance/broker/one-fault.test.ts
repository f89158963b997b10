// One fault of a broker doesn't hide its others.
import { expect, test } from "vitest";
import type { Body } from "../../../src/conformance/broker/check.ts";
import { recordedExpectations } from "../../../src/conformance/broker/expectations.ts";
import { runConformance } from "../../../src/conformance/broker/run.ts";
import { errorCodes, responses } from "../../../src/core/messages/index.ts";
import { targetOf } from "../../../src/live/client/index.ts";
import { kwire } from "../../cli/run.ts";
import { startExample, startScripted } from "../../live/client/brokers.ts";
import { startEditingProxy } from "./editing-proxy.ts";

async function listResults(to: string, suite: string, only: string): Promise<string[]> {
  const { stdout } = await kwire(["conformance", to, "--allow-changes", "--json", "--suite", suite, "--only", only]);
  return JSON.parse(stdout).checks.map(({ result }: Body) => result);
}

test("from suite 3 on, a write with a wrong field still counts, unless it was refused or misplaced", async () => {
  using broker = await startExample();
  let change: Body = { logStartOffset: -1n };
  using proxy = await startEditingProxy(broker.to, ["Produce"], ({ body }: Body) =>
    Object.assign(body.responses[0].partitionResponses[0], change),
  );
  const only = "behaviour/read-versions/produce,behaviour/read-versions/metadata/v4";
  expect(await listResults(proxy.to, "3", only)).toEqual(["fail", "pass"]);
  expect(await listResults(proxy.to, "2", only)).toEqual(["fail", "skipped"]);
  for (change of [{ errorCode: 2 }, { baseOffset: 5n }])
    expect(await listResults(proxy.to, "3", only)).toEqual(["fail", "skipped"]);
});

test.each([
  ["has failed if it stops its series", "lookups", ["produce", "unknown-timestamp"], { 0: 2 }, ["fail", "skipped"]],
  [
    "has failed if its series goes on",
    "record-errors",
    ["produce-unknown-partition", "nothing-stored"],
    { 3: 0 },
    ["fail", "pass"],
  ],
  [
    "keeps its pass after an accepted invalid request",
    "record-errors",
    ["wrong-crc", "produce-unknown-partition", "nothing-stored"],
    { 2: 0, 3: 0 },
    ["fail", "pass", "pass"],
  ],
])("a step that fails in its rerun %s", async (_, series, names, changedErrors: Record<number, number>, results) => {
  using broker = await startExample();
  let hasCleanedUp = false;
  using proxy = await startEditingProxy(broker.to, ["Produce", "DeleteTopics"], ({ api, body }: Body) => {
    const result = body.responses[0].partitionResponses?.[0];
    if (api.name === "DeleteTopics") hasCleanedUp = true;
    else if (hasCleanedUp) result.errorCode = changedErrors[result.errorCode] ?? result.errorCode;
  });
  const only = names.map((name) => `behaviour/${series}/${name}`).join();
  const { stdout } = await kwire([
    "conformance",
    proxy.to,
    "--allow-changes",
    "--json",
    "--suite",
    "3",
    "--only",
    only,
  ]);
  const { checks } = JSON.parse(stdout);
  expect(checks.map(({ result }: Body) => result)).toEqual(results);
  expect(checks[0].reason.includes("It passed at first")).toBe(names[0] !== "wrong-crc");
});

test("a check is skipped if the run is interrupted while it waits for the broker", async () => {
  const interruption = new AbortController();
  using broker = await startExample();
  using proxy = await startEditingProxy(broker.to, ["Produce"], ({ body }: Body) => {
    body.responses[0].partitionResponses[0].errorCode = errorCodes.NOT_LEADER_OR_FOLLOWER;
    interruption.abort();
  });
  const { checks } = await runConformance(targetOf({ to: proxy.to, write: true }), {
    expectations: await recordedExpectations(),
    suite: 3,
    isWanted: (id) => id === "behaviour/lookups/produce",
    signal: interruption.signal,
  });
  expect(checks).toEqual([{ id: "behaviour/lookups/produce", result: "skipped", reason: "interrupted" }]);
});

test("a controller is named, and isn't asked for a broker's behaviour", async () => {
  const apiKeys = [{ apiKey: 18 }, { apiKey: 52 }, { apiKey: 1, maxVersion: 17 }];
  using controller = await startScripted((request) =>
    request.is("ApiVersions") ? responses.ApiVersions(0).encodeFrame(request, { apiKeys }) : undefined,
  );
  const { code, stdout } = await kwire([
    "conformance",
    controller.to,
    "--allow-changes",
    "--only",
    "behaviour,bytes/ApiVersions",
  ]);
  expect([code, stdout]).toEqual([
    0,
    expect.stringMatching(/1 check passed, none failed\n\nThis port is a KRaft controller's/),
  ]);
});

test("what kwire can't delete is named", async () => {
  using broker = await startExample();
  using proxy = await startEditingProxy(broker.to, ["ApiVersions"], ({ body }: Body) => {
    body.apiKeys = body.apiKeys.filter(({ apiKey }: Body) => apiKey !== 20);
  });
  const flags = ["--allow-changes", "--suite", "3", "--only", "behaviour/two-topics"];
  const { stderr } = await kwire(["conformance", proxy.to, ...flags]);
  expect(stderr).toMatch(/could not remove 2 of .*\n {2}topic kwire-conformance-\w+-(\d+), -\1-second\n/s);
});
