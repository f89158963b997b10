import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { Catalog, defaultCatalog } from "../../src/core/catalog/index.ts";
import { loadSchema } from "../../src/core/schema/index.ts";
import { toHex } from "../../src/core/wire/index.ts";
import { fillDoc, findExchange, type RecordedExchange } from "../../src/inspect/samples/index.ts";
import { listFolder } from "../../src/live/folders/index.ts";
import { kwire, kwireBytes } from "./run.ts";

const FOLDER = new URL("../../catalog/exchanges/", import.meta.url);
const exchanges = listFolder(FOLDER).flatMap((file) =>
  (JSON.parse(readFileSync(new URL(file, FOLDER), "utf8")) as RecordedExchange<string>[]).map((exchange) => ({
    ...exchange,
    api: file.replace(".json", ""),
  })),
);
const vote = exchanges.find(({ api, version, preset }) => api === "Vote" && version === 2 && preset === "recorded")!;
const run = (line: string) => kwire(line.split(" "));

test("the JSON of every recorded frame encodes to the recorded bytes", async () => {
  for (const exchange of exchanges)
    for (const direction of ["request", "response"] as const) {
      const message = `${exchange.api} ${exchange.version} --${direction}`;
      const json = (await run(`show ${message} --preset ${exchange.preset} --json`)).stdout;
      const { stdout } = await kwire(`encode ${message.replace(" --request", "")} --from-json -`.split(" "), json);
      expect(stdout, `${message} ${exchange.preset}`).toBe(`${exchange[direction]}\n`);
    }
});

test.each([
  ["smallest", ""],
  ["realistic", ""],
  ["recorded", [{ magic: 2, records: [{ key: "order-1001", value: "2 coffees" }, { key: "order-1002" }] }]],
])("the records in the JSON of the preset %s are %j", async (preset, records) => {
  const { request } = JSON.parse((await run(`show Produce 13 --preset ${preset} --json`)).stdout);
  expect(request.topicData[0].partitionData[0]).toMatchObject({ records });
});

test("encode writes every recorded frame byte for byte", async () => {
  expect(exchanges.length).toBeGreaterThan(300);
  for (const { api, version, preset, request, response } of exchanges) {
    const line = `encode ${api} ${version} --preset ${preset} --frame`;
    expect((await run(line)).stdout, line).toBe(`${request}\n`);
    expect((await run(`${line} --response`)).stdout, line).toBe(`${response}\n`);
  }
});

test("without --frame, encode writes the body, and --set changes it", async () => {
  const body = vote.response.slice(2 * 9);
  expect((await run("encode VoteResponse 2 --preset recorded")).stdout).toBe(`${body}\n`);
  expect((await run("encode VoteResponse 2 --preset recorded --set errorCode=6")).stdout).toBe(
    `0006${body.slice(4)}\n`,
  );
});

test("show says what happened, and has the recorded bytes and sizes", async () => {
  const page = (await run("show Vote 2 --preset recorded --response")).stdout.replace(/\s+/g, " ");
  expect(page).toContain(
    `${vote.text.replaceAll("`", "")} The request is from ${vote.sender}, and the response from Kafka 4.4.0.`,
  );
  expect(page).toContain(`Request size ${vote.request.length / 2} bytes`);
  expect(page).toContain("VoteGranted bool = true");
  expect(page).not.toMatch(/smallest|sample element|VoteRequest struct/);
  expect(toHex((await kwireBytes("show Vote 2 --preset recorded --bytes".split(" "))).stdout)).toBe(
    vote.request + vote.response,
  );
  expect(JSON.parse((await run("show JoinGroup 9 --preset refused --json")).stdout).response.errorCode).toBe(79);
});

test("show calls the values of the preset realistic made up", async () => {
  expect((await run("show TopicRecord 0 --preset realistic")).stdout).toMatch(/made-up values.*Name string = "\w+"/s);
});

test.each([
  [
    "encode InitProducerId 6 --preset recorded",
    "InitProducerId v6 has no recorded exchange. There is one for v0-5",
    "show InitProducerId 6 --preset realistic",
  ],
  [
    "show TopicRecord --preset recorded",
    "TopicRecord v0 has no recorded exchange",
    "show TopicRecord 0 --preset realistic",
  ],
  [
    "show DescribeCluster 1 --preset refused",
    "DescribeCluster v1 has no recorded refusal",
    "show DescribeCluster 1 --preset recorded",
  ],
])("%s names a command that works", async (line, message, command) => {
  const { stdout, stderr, code } = await run(line);
  expect([stdout, code]).toEqual(["", 2]);
  expect(stderr).toContain(`${message}\n`);
  expect(stderr).toContain(`kwire ${command}\n`);
  expect((await run(command)).code).toBe(0);
});

test("the hint also names the newest version with a recording", async () => {
  expect((await run("encode InitProducerId 6 --preset refused")).stderr).toContain(
    "kwire show InitProducerId 5 --preset refused\n",
  );
});

test("a narrow terminal gets a line for each cell of a usage table", async () => {
  const show = async (columns: number) => (await kwire(["show", "ShareFetch"], "", { columns })).stdout;
  expect(await show(80)).toContain("  First\n    ShareSessionEpoch: 0\n    Topics: all partitions\n");
  expect(await show(200)).toMatch(/ {2}First +0 +all partitions/);
});

test("without a version, show takes the newest one that was recorded", async () => {
  const { stdout } = await run("show InitProducerId --preset recorded --json");
  expect(JSON.parse(stdout).requestHeader.requestApiVersion).toBe(5);
});

test.each(["RecordBatch", "NOT_LEADER_OR_FOLLOWER", "Fetch.maxWaitMs"])("%s has no presets", async (name) => {
  expect((await run(`show ${name} --preset recorded`)).stderr).toContain("--preset needs an API or a message");
});

test.each([
  ["the same API", (text: string) => text, true],
  ["other fields", (text: string) => text.replaceAll("int32", "int64"), false],
  ["another API with that key", (text: string) => text.replaceAll('"VoteRe', '"PingRe'), false],
])("a fork only has Vote's recording if it is Vote: %s", (_fork, change, hasRecording) => {
  const schemas = ["VoteRequest", "VoteResponse"].map((name) =>
    loadSchema(change(defaultCatalog().message(name).source.text), name),
  );
  expect(
    findExchange(
      new Catalog([...schemas, ...["RequestHeader", "ResponseHeader"].map((name) => defaultCatalog().message(name))]),
      { schema: schemas[0]!, version: 2 },
      "recorded",
    ) !== undefined,
  ).toBe(hasRecording);
});

test.each([true, false])("the workbench keeps its framing if sizePrefix is %s", (sizePrefix) => {
  const { doc } = fillDoc(
    defaultCatalog(),
    { kind: "frame", api: "Vote", direction: "response", version: 2, sizePrefix },
    "recorded",
  );
  expect(toHex(doc.bytes)).toBe(vote.response.slice(sizePrefix ? 0 : 8));
});

test("a preset can't be combined with --sample, or with a field", async () => {
  expect((await run("encode Vote 2 --sample --preset recorded")).code).toBe(2);
  expect((await run("show Produce acks --preset recorded")).stderr).toContain('got "Produce acks"');
});

test("show lists the fields of an empty array as left out", async () => {
  expect((await run("show Produce 8 --preset recorded --response")).stdout).toContain(
    "\nFields that this sample leaves out\n+-- Responses[0].PartitionResponses[0].RecordErrors[0].BatchIndex",
  );
});
