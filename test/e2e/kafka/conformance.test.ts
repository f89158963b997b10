// `kwire send` and `kwire test broker` against a real Kafka.

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { NEWEST_RELEASE } from "../../../scripts/catalog/releases.ts";
import { listRecordedChecks } from "../../../scripts/record/evidence/proven-rules.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { requests } from "../../../src/core/messages/index.ts";
import { frameSpecimen } from "../../../src/core/protocol/index.ts";
import { prepareRequest } from "../../../src/inspect/edit/index.ts";
import { listSampleRequests } from "../../../src/inspect/samples/index.ts";
import { effectOf, splitRequests } from "../../../src/live/client/index.ts";
import { connect } from "../../../src/public/live.ts";
import { kwire } from "../../cli/run.ts";
import { startEditingProxy } from "../../conformance/broker/editing-proxy.ts";
import { sample } from "../../long.ts";
import { startWatchingProxy } from "../clients/uses/watching-proxy.ts";
import { APPLICATION_FAULTS } from "./application-faults.ts";
import { Cluster } from "./cluster.ts";
import { BUGS_OF_ONE_BROKER, BUGS_OF_TWO_BROKERS, type PlantedBug, startProxies } from "./planted-bugs.ts";

const cluster = new Cluster();
const inBroker = (file: string): string => join(cluster.directory, "1", file);
beforeAll(async () => {
  await cluster.start(1);
  await cluster.createTopic();
});
afterAll(() => cluster[Symbol.asyncDispose]());

function fileOf(name: string, text: string): string {
  writeFileSync(inBroker(name), text);
  return inBroker(name);
}

const send = (listener: "plain" | "sasl" | "tls", ...flags: string[]) =>
  kwire(["send", "Metadata", "--set", "topics=null", "--to", cluster.address(listener), ...flags]);

/** The topics, groups, ACLs and settings of the cluster. */
async function snapshot() {
  await using broker = await connect({ to: cluster.address() });
  const names = (await broker.send(requests.Metadata(12), { topics: null })).topics.map(({ name }) => name!).sort();
  const resources = [
    { resourceType: 4, resourceName: "1", configurationKeys: null },
    { resourceType: 2, resourceName: "orders-1", configurationKeys: null },
  ];
  const anyAcl = { resourceTypeFilter: 1, patternTypeFilter: 1, operation: 1, permissionType: 1 };
  const nulls = { resourceNameFilter: null, principalFilter: null, hostFilter: null };
  return {
    topics: names,
    groups: (await broker.send(requests.ListGroups(5), {})).groups,
    acls: (await broker.send(requests.DescribeAcls(3), { ...anyAcl, ...nulls })).resources,
    settings: (await broker.send(requests.DescribeConfigs(4), { resources })).results,
  };
}

test("send works with TLS, PLAIN, SCRAM and a token", async () => {
  const part = (json: object): string => Buffer.from(JSON.stringify(json)).toString("base64url");
  const now = Math.floor(Date.now() / 1000);
  const token = fileOf("token", `${part({ alg: "none" })}.${part({ sub: "alice", iat: now - 9, exp: now + 900 })}.`);
  for (const run of [
    await send("tls", "--config", inBroker("client-tls.properties")),
    await send("sasl", "--config", inBroker("client-plain.properties")),
    await send("sasl", "--config", inBroker("client-scram256.properties")),
    await send("sasl", "--token-file", token),
  ])
    expect(run).toMatchObject({ code: 0, stderr: "", stdout: expect.stringContaining('"orders-1"') });
});

test("a trust store of keytool works, and the error names the setting for its password", async () => {
  const settings = `security.protocol=SSL\nssl.truststore.location=${inBroker("tls/broker.p12")}`;
  const locked = fileOf("locked.properties", settings);
  const config = fileOf("store.properties", `${settings}\nssl.truststore.password=changeit`);
  expect((await send("tls", "--config", locked)).stderr).toContain("ssl.truststore.password");
  expect((await send("tls", "--config", config)).code).toBe(0);
});

test("a wrong connection gets one line with the cause", async () => {
  const wrong = ["--user", "alice", "--password-file", fileOf("wrong", "wrong")];
  for (const [run, cause] of [
    [await send("tls"), "needs TLS"],
    [await send("tls", "--tls"), "isn't trusted"],
    [await send("plain", "--tls"), "leave out --tls"],
    [await send("plain", ...wrong), "doesn't use SASL"],
    [await send("sasl", ...wrong), "SASL_AUTHENTICATION_FAILED"],
    [await send("sasl", ...wrong, "--sasl", "SCRAM-SHA-256"), "SASL_AUTHENTICATION_FAILED"],
    [await send("sasl", "--token-file", inBroker("wrong")), "login failed"],
    [await kwire(["test", "broker", cluster.address("sasl")]), "needs a login"],
  ] as const)
    expect([run.code, run.stderr.split("\n")]).toEqual([1, [expect.stringContaining(cause), ""]]);
});

test("the site's samples that only read, and have no placeholder, succeed without --allow-changes", async () => {
  const catalog = defaultCatalog();
  // Tokens need a login, and only a controller serves snapshots.
  const apis = catalog.liveApis.filter(({ name }) => name !== "DescribeDelegationToken" && name !== "FetchSnapshot");
  const all = apis.flatMap((api) =>
    [...api.versions].map((version) => {
      const { bytes } = frameSpecimen(catalog, api, "request", version);
      return prepareRequest(catalog, { kind: "reference", bytes, listSamples: listSampleRequests });
    }),
  );
  const complete = all.filter(
    ({ facts }) => facts!.changes.length > 0 && !facts!.remaining.some(({ isPlaceholder }) => isPlaceholder),
  );
  const reading = complete.filter(({ bytes }) => effectOf(splitRequests(bytes)[0]!) === undefined);
  expect(reading).toHaveLength(41);
  for (const hex of reading.map(({ bytes }) => bytes.toHex()))
    expect.soft(await kwire(["send", "--to", cluster.address(), "--bytes", hex]), hex).toMatchObject({
      code: 0,
      stderr: "",
    });
});

test("compat names the release", async () => {
  const { looksLike, brokers } = JSON.parse((await kwire(["compat", "--to", cluster.address(), "--json"])).stdout);
  expect([looksLike[0].release, brokers[0].reachable]).toEqual([NEWEST_RELEASE.name, true]);
});

test("Kafka passes, and only --allow-changes changes it: by its internal topics", async () => {
  const conformance = async (...flags: string[]) => {
    const { code, stdout } = await kwire(["test", "broker", "--to", cluster.address(), "--json", ...flags]);
    const { checks, counts, leftovers } = JSON.parse(stdout);
    expect([checks.filter(({ result }: { result: string }) => result === "fail"), leftovers]).toEqual([[], []]);
    expect([code, counts.note]).toEqual([flags.includes("--allow-changes") ? 0 : 1, 0]);
    return checks.flatMap(({ id, result }: { id: string; result: string }) => (result === "pass" ? id : []));
  };
  const before = await snapshot();
  expect((await conformance()).length).toBeGreaterThan(100);
  expect(await snapshot()).toEqual(before);
  const passedIds: string[] = await conformance("--allow-changes");
  expect(passedIds.length).toBeGreaterThan(700);
  // The reference calls these rules proven. The tests below pass all checks that need a login or a second broker.
  const hasPassed = ({ id }: { id: string }) =>
    passedIds.includes(id) || /^behaviour\/(login\/|wrong-|leader-move)/.test(id);
  const checksByRule = Map.groupBy(listRecordedChecks(), ({ rule }) => rule.ruleId);
  expect([...checksByRule].flatMap(([ruleId, checks]) => (checks.some(hasPassed) ? [] : ruleId))).toEqual([]);
  const withoutInternal = async () => {
    const after = await snapshot();
    return { ...after, topics: after.topics.filter((name) => !name.startsWith("__")) };
  };
  await expect.poll(withoutInternal, { timeout: 30_000 }).toEqual(before);
}, 300_000);

test("if old versions of InitProducerId fail, only the uses of kafkajs that need it fail", async () => {
  using proxy = await startWatchingProxy(cluster.address(), ({ api, version, body }) => {
    if (api.name === "InitProducerId" && version < 3) body.errorCode = -1;
  });
  const flags = ["--allow-changes", "--timeout", "30", "--only", "uses"];
  const { code, stdout } = await kwire(["test", "broker", proxy.to, ...flags]);
  expect(stdout).toContain(`has 1 thing that you must fix.
35 checks passed, 3 failed.

                       Java    librdkafka  kafkajs     franz-go
write                  passed  passed      passed      passed
read in a group        passed  passed      passed      passed
two members            passed  passed      passed      passed
idempotent write       passed  passed      failed (1)  passed
transaction            passed  passed      failed (1)  passed
create and describe    passed  passed      passed      passed
topics with settings   passed  passed      passed      passed
groups and offsets     passed  passed      passed      passed
read, process, write   passed  passed      failed (1)  passed
commit in a rebalance  passed  passed
kwire imitated these libraries. Numbers point to the list below.

 1. InitProducerId v1 returns UNKNOWN_SERVER_ERROR.`);
  expect(code).toBe(3);
});

async function playUses(address: string, only: string) {
  const flags = ["--allow-changes", "--json", "--only", only];
  const { code, stdout } = await kwire(["test", "broker", address, ...flags]);
  const { uses, causes } = JSON.parse(stdout);
  return {
    code,
    causes,
    cellCount: uses.length,
    others: uses.filter(({ cell }: { cell: string }) => cell !== "passes"),
  };
}

test("behind a proxy that changes nothing, every cell passes", async () => {
  using proxy = await startWatchingProxy(cluster.address());
  expect(await playUses(proxy.to, "uses")).toEqual({ code: 0, causes: [], cellCount: 38, others: [] });
});

test.each(sample(APPLICATION_FAULTS, 1))(
  "$name fails $row for $libraries",
  async ({ api, edit, row, libraries, blame }) => {
    using proxy = await startWatchingProxy(
      cluster.address(),
      (response) => response.api.name === api && edit(response.body),
    );
    const reason = expect.stringMatching(blame);
    expect(await playUses(proxy.to, `uses/*/${row}`)).toMatchObject({
      code: 3,
      others: libraries.split(" ").map((library) => ({ id: `uses/${library}/${row}`, cell: "stops", reason })),
      causes: [{ class: "must-fix", title: reason }],
    });
  },
);

async function runBehindProxies(nodes: readonly number[], check: string, bug?: PlantedBug): Promise<string[]> {
  using proxies = await startProxies(
    nodes.map((node) => cluster.address("plain", node)),
    bug,
  );
  const { stdout } = await kwire([
    "test",
    "broker",
    proxies.to,
    "--allow-changes",
    "--json",
    "--only",
    `behaviour/${check}`,
  ]);
  return JSON.parse(stdout).checks.map(({ result }: { result: string }) => result);
}

test.each(["plain", "scram256"])("Kafka refuses a wrong login with %s, as it was recorded", async (mechanism) => {
  const flags = ["--config", inBroker(`client-${mechanism}.properties`), "--allow-changes", "--json"];
  const { stdout } = await kwire(["test", "broker", cluster.address("sasl"), ...flags, "--only", "behaviour/login"]);
  expect(JSON.parse(stdout).counts).toEqual({ pass: 6, fail: 0, absent: 0, skipped: 0, note: 0 });
});

test("an unreadable response to CreateTopics doesn't leave the other checks without a topic", async () => {
  using proxy = await startEditingProxy(cluster.address(), ["CreateTopics"], (response) => {
    if (response.version === 7) Object.assign(response, { version: 6 });
  });
  const { stdout } = await kwire([
    "test",
    "broker",
    proxy.to,
    "--allow-changes",
    "--json",
    "--only",
    "behaviour/offsets/commit",
  ]);
  expect(JSON.parse(stdout)).toMatchObject({ checks: [{ result: "pass" }], leftovers: [] });
});

test.each(BUGS_OF_ONE_BROKER)("$check finds $name", async (bug) => {
  expect(await runBehindProxies([1], bug.check)).toEqual(["pass"]);
  expect(await runBehindProxies([1], bug.check, bug)).toEqual(["fail"]);
});

test("requests for the wrong broker need a second one, and then find its bugs", async () => {
  expect(new Set(await runBehindProxies([1], "wrong-coordinator"))).toEqual(new Set(["absent"]));
  await cluster.start(2);
  expect(new Set(await runBehindProxies([1, 2], "wrong-*,behaviour/leader-move"))).toEqual(new Set(["pass"]));
  for (const bug of BUGS_OF_TWO_BROKERS)
    expect(await runBehindProxies([1, 2], bug.check, bug), bug.name).toEqual(["fail"]);
});
