import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { chooseVectorSets } from "../../../src/conformance/vectors/index.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { getRule } from "../../../src/core/rules/index.ts";
import { kwire } from "../../cli/run.ts";

// test/e2e/oracle/codec-vectors.test.ts lets Kafka's code judge every vector.
const folder = mkdtempSync(join(tmpdir(), "kwire-vectors-"));
afterAll(() => rmSync(folder, { recursive: true }));
const readLines = (path: string) =>
  readFileSync(join(folder, path), "utf8")
    .trimEnd()
    .split("\n")
    .map((line) => JSON.parse(line));
const sets = chooseVectorSets(defaultCatalog());

test("IDs are unique, and rules exist", () => {
  const vectors = sets.flatMap((set) => set.vectors);
  expect(new Set(vectors.map(({ id }) => id)).size).toBe(vectors.length);
  for (const ruleId of new Set(vectors.map((vector) => vector.ruleId))) expect(getRule(ruleId).id).toBe(ruleId);
});

test("a vector's bytes don't depend on the vectors that were made before it", () => {
  const make = () => chooseVectorSets(defaultCatalog(), { messages: ["FetchResponse:16"] })[0]!.vectors;
  const backwards = make()
    .toReversed()
    .map((vector) => vector.makeSample().bytes.join());
  expect(make().map((vector) => vector.makeSample().bytes.join())).toEqual(backwards.toReversed());
  expect(new Set(backwards).size).toBe(backwards.length);
});

test("a line has the ID, the bytes, the value and the rule", async () => {
  const args = ["generate", "vectors", "--out", join(folder, "chosen"), "--messages", "Heartbeat:1,records:2"];
  expect((await kwire(args)).code).toBe(0);
  expect(readdirSync(join(folder, "chosen"))).toEqual([
    "HeartbeatRequest.jsonl",
    "HeartbeatResponse.jsonl",
    "records.jsonl",
  ]);
  const lines = readLines("chosen/HeartbeatResponse.jsonl");
  expect(lines[1]).toEqual({
    format: 1,
    id: "Heartbeat/v1/response/negative/throttleTimeMs",
    rule: "integer-range",
    about: "throttleTimeMs is -1.",
    schema: "HeartbeatResponse",
    type: "response",
    apiKey: 12,
    version: 1,
    prefix: "0000000a00000001",
    hex: "ffffffff0000",
    valid: true,
    value: { throttleTimeMs: -1, errorCode: 0 },
  });
  expect(lines.at(-1)).toMatchObject({ id: "Heartbeat/v1/response/invalid-truncated", valid: false });
  expect((await kwire([...args, "--check"])).code).toBe(0);
});

test("the recorded vectors come last", async () => {
  await kwire(["generate", "vectors", "--out", join(folder, "recorded"), "--messages", "ApiVersionsResponse:3"]);
  const lines = readLines("recorded/ApiVersionsResponse.jsonl");
  expect(lines.at(-1)).toMatchObject({ version: 3, bodyVersion: 0, hex: "002300000001001200000004" });
  expect(lines.filter(({ id }) => id.includes("/real-"))).toHaveLength(1);
});

test("a fork with other fields doesn't get Kafka's recorded response", async () => {
  const fields = [{ name: "ErrorCode", type: "int16", versions: "0+" }];
  const schemas = mkdtempSync(join(folder, "schemas-"));
  for (const [type, name] of Object.entries({ request: "SyncGroupRequest", response: "SyncGroupResponse" }))
    writeFileSync(
      join(schemas, `${name}.json`),
      JSON.stringify({ apiKey: 14, type, name, validVersions: "0", flexibleVersions: "none", fields }),
    );
  const list = async (...flags: string[]) => {
    await kwire(["generate", "vectors", "--out", join(folder, "sync"), "--messages", "SyncGroup:0", ...flags]);
    return readLines("sync/SyncGroupResponse.jsonl").map(({ id }) => id);
  };
  expect(await list()).toContain("SyncGroup/v0/response/real-error");
  expect(await list("--schemas", schemas)).not.toContain("SyncGroup/v0/response/real-error");
});

test("a fork's message gets vectors", async () => {
  const fields = [
    { name: "Size", type: "int64", versions: "0+" },
    { name: "Zone", type: "string", versions: "0+", taggedVersions: "0+", tag: 0 },
  ];
  const schema = join(folder, "Shelf.json");
  writeFileSync(
    schema,
    JSON.stringify({ type: "data", name: "Shelf", validVersions: "0", flexibleVersions: "0+", fields }),
  );
  await kwire(["generate", "vectors", "--out", join(folder, "fork"), "--schemas", schema]);
  const byId = Object.fromEntries(readLines("fork/Shelf.jsonl").map((line) => [line.id, line]));
  expect(byId["Shelf/v0/max/size"]).toMatchObject({
    hex: "7fffffffffffffff00",
    value: { size: "9223372036854775807", zone: "" },
  });
  expect(byId["Shelf/v0/unknown-tag"].hex.slice(16)).toBe("026403010203650104");
});

test.each([
  ["Fetc", "similar names: Fetch"],
  ["records:3", "expected records v0-2, got v3"],
])("--messages %s is refused", async (name, error) => {
  expect((await kwire(["generate", "vectors", "--out", folder, "--messages", name])).stderr).toContain(error);
});

const OLD_VECTOR = '{"format":1,"id":"Vote/v0/response/plain","rule":"field-order","hex":"00","valid":false}';

/** Generates Vote's vectors into a folder that already has the second of their two files. */
async function generateOver(content: string, ...flags: string[]) {
  const out = mkdtempSync(join(folder, "occupied-"));
  const path = join(out, "VoteResponse.jsonl");
  writeFileSync(path, content);
  const result = await kwire(["generate", "vectors", "--out", out, "--messages", "Vote:0", ...flags]);
  return { ...result, names: readdirSync(out), content: readFileSync(path, "utf8") };
}

test.each(["my notes", '{"format":1,"id":"mine"}\n', `${OLD_VECTOR}\n{"mine":true}\n`])(
  "a file with other content stops the command before it writes anything: %j",
  async (content) => {
    const result = await generateOver(content);
    expect(result).toMatchObject({ code: 1, names: ["VoteResponse.jsonl"], content });
    expect(result.stderr).toContain("VoteResponse.jsonl: expected kwire's vectors");
    expect((await generateOver(content, "--check")).stderr).toContain("VoteResponse.jsonl is out of date");
  },
);

test.each([`${OLD_VECTOR}\n`, `${OLD_VECTOR}\r\n`, OLD_VECTOR.slice(0, -9), ""])(
  "an older, truncated or empty vector file is replaced: %j",
  async (content) => {
    const result = await generateOver(content);
    expect(result.code).toBe(0);
    expect(result.content).toContain('"schema":"VoteResponse"');
    expect((await generateOver(result.content)).code).toBe(0);
  },
);
