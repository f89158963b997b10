// Bugs that users of other brokers have reported. Each must get a number, although it fails no cell.
import { expect, test } from "vitest";
import { chooseExample } from "../../../src/conformance/broker/causes/example.ts";
import type { Body } from "../../../src/conformance/broker/model/check.ts";
import type { ApiName } from "../../../src/core/messages/index.ts";
import { readBatches } from "../../../src/core/records/index.ts";
import { makeApplicationBroker } from "./applications/application-broker.ts";
import { edit, offerUpTo, respond } from "./applications/faults.ts";
import { runVirtually } from "./durability/virtual-run.ts";
import { editResponses, insertBytes, type RoughFault, testRoughBroker } from "./rough-broker.ts";

const WITH_ADMIN_APIS = { hasAdminApis: true };

const close = (name: ApiName, isBroken: (version: number) => boolean = () => true): RoughFault => ({
  intercept: ({ api, version }) => api.name === name && isBroken(version) && "closed",
});

function refuse(name: ApiName, isBroken: (request: Body, version: number) => boolean, response: Body): RoughFault {
  return {
    intercept: (request) =>
      isBroken(request.body, request.version) && respond(name, () => response).intercept!(request),
  };
}

function refuseCompression(...types: string[]): RoughFault {
  return respond("Produce", ({ topicData: [{ name, topicId, partitionData }] }) => {
    const { compression } = readBatches(partitionData[0].records).batches[0]!;
    const partitionResponses = [{ index: 0, errorCode: 2, baseOffset: -1n }];
    return types.includes(compression!) && { responses: [{ name, topicId, partitionResponses }] };
  });
}

const offerOldCommits = edit("ApiVersions", ({ apiKeys }) => {
  apiKeys.find(({ apiKey }: Body) => apiKey === 8).minVersion = 1;
});

/** Returns the causes that a fault adds to those of the scripted cluster. */
async function findCauses(ids: string, ...faults: RoughFault[]) {
  const { titles } = await testRoughBroker(ids, [], WITH_ADMIN_APIS);
  const { causes } = await testRoughBroker(ids, faults, WITH_ADMIN_APIS);
  return causes.filter(({ title }) => !titles.includes(title));
}

// biome-ignore format: a table
test.each<[string, string, string, RoughFault]>([
  ["a closed connection", "must-fix", "bytes/ListOffsets", close("ListOffsets", (version) => version === 3)],
  ["an error", "must-fix", "valid-requests/InitProducerId", refuse("InitProducerId", () => true, { errorCode: -1 })],
  ["a spare byte", "must-fix", "bytes/Heartbeat", insertBytes("Heartbeat", 1)],
  ["a change without its result", "must-fix", "topics/create", edit("CreateTopics", (body) => body.topics.pop())],
  ["a commit without its partition", "must-fix", "offsets/commit", edit("OffsetCommit", ({ topics }) => topics[0].partitions.pop())],
  ["a change with two results", "difference", "topics/create", edit("CreateTopics", ({ topics }) => topics.push(topics[0]))],
  ["a closed connection in a removed version", "removed-version", "bytes/OffsetCommit", {
    ...close("OffsetCommit", (version) => version < 2), ...offerOldCommits }],
  ["a spare byte after an invalid request", "difference", "record-errors/wrong-crc", insertBytes("Produce", 1)],
])("%s has the class %s", async (_what, expected, ids, fault) => {
  expect((await findCauses(ids, fault)).map((cause) => cause.class)).toEqual([expected]);
});

test("a broker may close the connection at a login on a port without SASL", async () => {
  const causes = await findCauses("bytes/SaslHandshake", offerUpTo("SaslHandshake", 1), close("SaslHandshake"));
  expect(causes.map((cause) => cause.class)).toEqual(["difference"]);
});

const refuseOldInit = refuse("InitProducerId", (_, version) => version < 3, { errorCode: -1 });
const refuseOwnId = refuse("InitProducerId", ({ producerId = -1n }) => producerId >= 0n, { errorCode: -1 });

test("an entry shows and names the versions that fail, even if another bug has the same error", async () => {
  const [cause, ...others] = await findCauses("found-fenced valid-requests/InitProducerId", refuseOldInit, refuseOwnId);
  expect([others, cause!.example.id, cause!.versions!.failed, cause!.versions!.passed[0]]).toEqual([
    [],
    "behaviour/valid-requests/InitProducerId/v0",
    [0, 1, 2],
    3,
  ]);
  expect(cause!.checks.some(({ id }) => id.includes("found-fenced"))).toBe(true);
});

test("the versions of a request count together, although each has its own series", async () => {
  const refuseOldJoin = refuse("JoinGroup", (_, version) => version < 4, { errorCode: 79 });
  const [cause] = await findCauses("classic-group/join classic-group-oldest/join join-v*", refuseOldJoin);
  expect(cause!.versions).toEqual({ failed: [0, 1, 2, 3], passed: [9] });
});

test("a write that only works the first time doesn't blame its versions", async () => {
  const [cause] = await findCauses(
    "valid-requests/InitProducerId",
    refuse("InitProducerId", (_, version) => version > 0, { errorCode: -1 }),
  );
  expect(cause!.versions).toBeNull();
});

test.each([
  [["snappy"], { failed: ["snappy"], passed: ["none", "gzip", "lz4", "zstd"] }],
  [["lz4", "zstd"], { failed: ["lz4", "zstd"], passed: ["none", "gzip", "snappy"] }],
  [["none", "gzip", "snappy", "lz4", "zstd"], null],
])("an entry for refused batches of %j has the compression %j", async (types, compression) => {
  const [cause] = await findCauses("compression-*/produce", refuseCompression(...types));
  expect(cause!.compression).toEqual(compression);
});

test("a broker without snappy only fails the cell of franz-go", async () => {
  const broker = makeApplicationBroker(refuseCompression("snappy"));
  expect((await runVirtually("uses/*/write", broker, { broker: undefined })).failed).toEqual(["uses/franz-go/write"]);
});

test("franz-go's cell sends a raw block of snappy, as that library does", async () => {
  const batches: Buffer[] = [];
  const watch = respond("Produce", ({ topicData: [{ partitionData }] }) => {
    batches.push(Buffer.from(partitionData[0].records));
    return false;
  });
  await runVirtually("uses/franz-go/write", makeApplicationBroker(watch), { broker: undefined });
  expect(batches.map((bytes) => [readBatches(bytes).batches[0]!.compression, bytes.includes("SNAPPY")])).toEqual([
    ["snappy", false],
  ]);
});

const listSettings = (configs: Body[]): RoughFault =>
  respond("DescribeConfigs", ({ resources }) => ({ results: [{ ...resources[0], configs }] }));
const SETTINGS = ["num.partitions", "default.replication.factor", "message.max.bytes"].map((name) => ({
  name,
  value: "3",
}));

test.each([
  [[], SETTINGS],
  [["broker-settings/num.partitions"], SETTINGS.slice(1)],
  [["broker-settings/message.max.bytes"], SETTINGS.with(2, { name: "message.max.bytes", value: "" })],
])("the checks %j fail for the settings %j", async (ids, configs) => {
  const { failed, causes } = await testRoughBroker("broker-settings", [listSettings(configs)], WITH_ADMIN_APIS);
  expect([failed, causes.map((cause) => cause.class)]).toEqual([ids, ids.map(() => "must-fix")]);
});

test.each(["CompletingRebalance", "PreparingRebalance"])(
  "a spare byte for a group in %s must be fixed",
  async (state) => {
    const fault: RoughFault = {
      rewrite: (bytes) => (bytes.includes(state) ? Buffer.concat([bytes, Buffer.of(0)]) : bytes),
    };
    const causes = await findCauses("group-states/describe", fault);
    expect(causes.map((cause) => [cause.class, cause.example.id])).toEqual([
      ["must-fix", `behaviour/group-states/describe/${state.replace("Rebalance", "-rebalance").toLowerCase()}`],
    ]);
  },
);

const shiftLatest = (change: bigint) =>
  editResponses("ListOffsets", "topics.partitions", (partition) => {
    partition.offset += change;
  });
const shiftWrites = editResponses("Produce", "responses.partitionResponses", (partition) => {
  partition.baseOffset -= partition.baseOffset > 0n ? 1n : 0n;
});

// biome-ignore format: a table
test.each<[string, boolean, string, RoughFault[]]>([
  ["is at the last record", true, "records/latest-offset", [shiftLatest(-1n)]],
  ["is too high", false, "records/latest-offset", [shiftLatest(1n)]],
  ["is below Kafka's, but after this broker's last record", false, "records/latest-offset", [shiftLatest(-1n), shiftWrites]],
])("a latest offset that %s loses data: %s", async (_what, losesData, ids, faults) => {
  const causes = await findCauses(ids, ...faults);
  expect(causes.filter(({ example }) => example.api === "ListOffsets").map((cause) => cause.losesData)).toEqual([losesData]);
});

test("an entry shows a refused valid request, even if a use's version only has a wrong error", () => {
  const makeFinding = (harm: string, version: number, more: object = {}) => ({
    api: "Fetch",
    check: { id: `${harm}/v${version}`, api: "Fetch", version, reason: "", ...more },
    failure: { step: { rule: "made-up" } },
    symptom: { harm },
  });
  const direct = [makeFinding("refused", 12), makeFinding("wrong-error", 11)];
  const stop = makeFinding("refused", 11, { result: "fail" });
  expect(chooseExample(direct as never, [stop] as never).check.id).toBe("refused/v12");
});
