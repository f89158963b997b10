// The checks of what ordinary programs need, on a real Kafka: behind a proxy with one fault, and with ordinary settings.
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { Body } from "../../../src/conformance/broker/model/check.ts";
import { apiKeys, requests } from "../../../src/core/messages/index.ts";
import { connect } from "../../../src/public/live.ts";
import { kwire } from "../../cli/run.ts";
import { longTest } from "../../long.ts";
import { startWatchingProxy } from "../clients/uses/watching-proxy.ts";
import { Cluster, until } from "./cluster.ts";

const cluster = new Cluster();
beforeAll(() => cluster.start(1));
afterAll(() => cluster[Symbol.asyncDispose]());

type Edit = (response: Body, request: Body, history: Body[]) => unknown;

/** Runs some series of `behaviour` behind a proxy that changes the responses of one API. */
async function runBehindProxy(series: string, api = "", edit: Edit = () => {}) {
  const history: Body[] = [];
  using proxy = await startWatchingProxy(cluster.address(), (response, request) => {
    if (response.api.name === api) edit(response.body, request.body, history);
    history.push(request.body);
  });
  return await runChecks(proxy.to, series);
}

async function runChecks(address: string, series: string) {
  const only = series.split(" ").map((id) => `behaviour/${id}`);
  const flags = ["--allow-changes", "--timeout", "4", "--json", "--only", only.join()];
  const { code, stdout } = await kwire(["test", "broker", address, ...flags]);
  const { causes, leftovers } = JSON.parse(stdout);
  const listTitles = (kind: string) => causes.flatMap((cause: Body) => (cause.class === kind ? cause.title : []));
  return { code, causes, leftovers, toFix: listTitles("must-fix"), differences: listTitles("difference") };
}

const firstPartition = (body: Body): Body => (body.topics ?? body.responses)[0].partitions[0];
const isLookupIn = (compression: number, history: Body[]): boolean =>
  (history.findLast(({ topicData }) => topicData)!.topicData[0].partitionData[0].records[22] & 7) === compression;

// biome-ignore format: a table
test.each<[string, string, string, Edit]>([
  ["Metadata shows that a missing topic doesn't get created.", "auto-creation", "Metadata",
    ({ topics }) => Object.assign(topics[0] ?? {}, { errorCode: 3, partitions: [] })],
  ["Metadata lists no partition with a leader for a new topic.", "default-partitions", "Metadata",
    ({ topics }) => Object.assign(topics[0] ?? {}, { partitions: [] })],
  ["ApiVersions doesn't list DeleteGroups.", "common-apis", "ApiVersions",
    (body) => Object.assign(body, { apiKeys: body.apiKeys.filter(({ apiKey }: Body) => apiKey !== apiKeys.DeleteGroups) })],
  ["ApiVersions doesn't list Fetch v5.", "common-versions", "ApiVersions",
    (body) => Object.assign(body.apiKeys.find(({ apiKey }: Body) => apiKey === apiKeys.Fetch), { maxVersion: 4 })],
  ["ListOffsets returns the wrong `offset`.", "lookup-*", "ListOffsets",
    (body, _, history) => isLookupIn(3, history) && Object.assign(firstPartition(body), { offset: 0n })],
  ["JoinGroup returns INVALID_GROUP_ID.", "odd-group-id", "JoinGroup", (body) => Object.assign(body, { errorCode: 24 })],
  ["OffsetFetch returns the wrong number of `topics`.", "odd-group-id", "OffsetFetch", ({ groups }) => groups[0].topics.pop()],
  ["ListOffsets returns the wrong `offset`.", "many-acks-0", "ListOffsets",
    (body) => Object.assign(firstPartition(body), { offset: 256n })],
  ["CreateTopics returns INVALID_TOPIC_EXCEPTION.", "usual-topic-name", "CreateTopics",
    ({ topics }) => /[A-Z]/.test(topics[0].name) && Object.assign(topics[0], { errorCode: 17 })],
  ["JoinGroup returns the wrong `metadata`.", "own-assignor", "JoinGroup", ({ members }) => members[0].metadata.fill(0, 12)],
  ["SyncGroup returns the wrong `assignment`.", "own-assignor", "SyncGroup", ({ assignment }) => assignment.fill(0, 36)],
  ["JoinGroup returns UNKNOWN_MEMBER_ID.", "emptied-group", "JoinGroup",
    (body) => body.generationId > 1 && Object.assign(body, { errorCode: 25 })],
  ["ListOffsets returns the wrong `offset`.", "empty-log", "ListOffsets", (body) => Object.assign(firstPartition(body), { offset: -1n })],
  ["ListOffsets returns REQUEST_TIMED_OUT.", "empty-log", "ListOffsets",
    (body, { timeoutMs }) => timeoutMs === 0 && Object.assign(firstPartition(body), { errorCode: 7 })],
  ["Produce returns INVALID_RECORD.", "changelog-topic", "Produce",
    ({ responses }) => Object.assign(responses[0].partitionResponses[0], { errorCode: 87 })],
  ["Fetch returns the wrong number of `records`.", "repartition-topic", "Fetch",
    (body) => Object.assign(firstPartition(body), { records: new Uint8Array(0) })],
  ["ListOffsets returns the wrong number of `partitions`.", "many-partitions", "ListOffsets", ({ topics }) => topics[0].partitions.splice(8)],
  ["Produce returns the wrong `baseOffset`.", "reused-topic-name", "Produce",
    ({ responses }, _, history) => history.some(({ topicData }) => topicData) && Object.assign(responses[0].partitionResponses[0], { baseOffset: 2n })],
])("%s is the only entry of %s", async (title, series, api, edit) => {
  expect(await runBehindProxy(series, api, edit)).toMatchObject({ code: 3, toFix: [title] });
});

test("a proxy that stops rewriting addresses after writes with acks=0 gets an entry", async () => {
  using proxy = await startWatchingProxy(cluster.address(), ({ api, body }) => {
    const hasManyWrites = proxy.connections.at(-1)!.length > 300;
    if (api.name === "Metadata" && hasManyWrites) (body as Body).brokers[0].port++;
  });
  const { toFix } = await runChecks(proxy.to, "many-acks-0");
  expect(toFix).toEqual(["After 300 writes with acks=0, Metadata returns other addresses than before."]);
});

test("old records that return to a recreated topic get an entry", async () => {
  const returnOldRecords: Edit = (body, _, history) => {
    const { records } = history.find(({ topicData }) => topicData)!.topicData[0].partitionData[0];
    Object.assign(firstPartition(body), { records, highWatermark: 2n, lastStableOffset: 2n });
  };
  const { code, causes } = await runBehindProxy("reused-topic-name", "Fetch", returnOldRecords);
  expect([code, causes[0].class]).toEqual([3, "must-fix"]);
  expect(await runBehindProxy("reused-topic-name")).toMatchObject({ code: 0, causes: [], leftovers: [] });
});

longTest("a join that waits on after a dead member's session gets an entry", async () => {
  let joinCount = 0;
  const holdLastJoin = async ({ api }: Body) =>
    api.name === "JoinGroup" && ++joinCount === 4 ? sleep(15_000, undefined, { ref: false }) : undefined;
  using proxy = await startWatchingProxy(cluster.address(), undefined, holdLastJoin);
  const { causes } = await runChecks(proxy.to, "dead-member");
  expect(causes).toMatchObject([{ class: "must-fix", effect: expect.stringContaining("restarts after a crash") }]);
});

/** Changes the cluster's defaults, and waits until the broker lists them. */
async function setDefaults(compression: string, timestampType: string): Promise<void> {
  await using broker = await connect({ to: cluster.address(), write: true });
  const configs = [
    { name: "compression.type", value: compression },
    { name: "log.message.timestamp.type", value: timestampType },
  ];
  await broker.send(requests.IncrementalAlterConfigs(1), {
    resources: [{ resourceType: 4, resourceName: "", configs }],
  });
  const resources = [{ resourceType: 4, resourceName: "1", configurationKeys: configs.map(({ name }) => name) }];
  await until("the new defaults", async () => {
    const { results } = await broker.send(requests.DescribeConfigs(4), { resources });
    return results[0]!.configs.every(({ value }) => value === compression || value === timestampType);
  });
}

const OF_RECORDS =
  "records contents lookups lookup-* log-start idempotence batch-size clients-gzip compression-* reused-topic-name";

test.each([
  ["gzip", "CreateTime", 1],
  ["uncompressed", "CreateTime", 1],
  ["producer", "LogAppendTime", 1],
  ["zstd", "LogAppendTime", 2],
])("with %s and %s, Kafka fails only for its settings", async (compression, timestampType, settingCount) => {
  await setDefaults(compression, timestampType);
  expect(await runChecks(cluster.address(), OF_RECORDS)).toMatchObject({
    code: 3,
    toFix: [],
    differences: Array(settingCount).fill(expect.stringContaining("responds as Kafka does with")),
  });
});

// biome-ignore format: a table
test.each<[string, string, Edit]>([
  ["ListOffsets returns the wrong `offset`.", "ListOffsets", (body, request) => firstPartition(request).timestamp > 0n && firstPartition(body).offset++],
  ["Fetch returns the wrong `timestamp`.", "Produce", ({ responses }) => responses[0].partitionResponses[0].logAppendTimeMs++],
])("with those settings, a real bug still gets its entry: %s", async (title, api, edit) => {
  await setDefaults("zstd", "LogAppendTime");
  const { toFix, differences } = await runBehindProxy("records contents", api, edit);
  expect([...toFix, ...differences]).toContain(title);
  expect(toFix).not.toEqual([]);
});
