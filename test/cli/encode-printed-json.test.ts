// `kwire encode` reads the JSON that it prints, and says how to change what `--set` can't reach.
import { expect, test } from "vitest";
import { runPipeline } from "./pipeline.ts";
import { kwire } from "./run.ts";

const BATCH_AS_JSON = "kwire show RecordBatch --bytes | kwire decode --json";

async function encodePrinted(printWords: string, ...flags: string[]): ReturnType<typeof kwire> {
  const { stdout } = await kwire(["encode", ...printWords.split(" "), "--print-json"]);
  return kwire(["encode", ...flags], stdout);
}

test.each([
  // The size, API key 18, version 0, correlation ID 0, and an empty client ID.
  ["ApiVersions 0", ["--frame"], "0000000a 0012 0000 00000000 0000"],
  // The size, correlation ID 0, error 35, and no API keys.
  ["ApiVersionsResponse 0 --set errorCode=35", ["--frame", "--response"], "0000000a 00000000 0023 00000000"],
  ["ApiVersionsResponse 0 --set errorCode=35", ["ApiVersions", "0"], "0023 00000000"],
  // Only the group's name, without the record's type before it.
  ["GroupMetadataKey 0 --set group=g", ["--body"], "0001 67"],
])("the JSON of %s names its message for %j", async (printWords, flags, hex) => {
  expect(await encodePrinted(printWords, ...flags)).toEqual({
    code: 0,
    stdout: `${hex.replaceAll(" ", "")}\n`,
    stderr: "",
  });
});

test("--frame keeps a header that the JSON has", async () => {
  const json = { message: "ApiVersionsRequest", version: 0, requestHeader: { correlationId: 7 }, request: {} };
  expect((await kwire(["encode", "--frame"], JSON.stringify(json))).stdout).toBe("0000000a00120000000000070000\n");
});

test.each([
  ["GroupMetadataKey 0", "--frame", "GroupMetadataKey has no header"],
  ["ApiVersions 0", "--print-json", "reads no JSON"],
  ["ApiVersions 0", "--sample", "--sample needs a message name"],
  ["ApiVersions 0", "--preset=realistic", "--preset needs a message name"],
  ["ApiVersions 0", "--response", "expected a response, got ApiVersionsRequest"],
])("the JSON of %s doesn't fit %s", async (printWords, flag, reason) => {
  expect(await encodePrinted(printWords, flag)).toMatchObject({
    code: 2,
    stdout: "",
    stderr: expect.stringContaining(reason),
  });
});

test.each(["", "\n", "{}", '{"voterId": 3}'])("--frame needs a name if the input is %j", async (input) => {
  const { code, stderr } = await kwire(["encode", "--frame"], input);
  expect([code, stderr]).toEqual([2, expect.stringContaining("--frame needs a message name and a version")]);
});

test.each(["RecordBatch 2 --preset realistic", "batch", "RecordBatches", "--binary Record 2"])(
  "encode %s leads to JSON that it can write",
  async (words) => {
    const { code, stderr } = await kwire(["encode", ...words.split(" ")]);
    expect([code, stderr]).toEqual([1, expect.stringContaining(`Try this:\n  ${BATCH_AS_JSON}\n`)]);
    const edited = (await runPipeline(BATCH_AS_JSON)).replace("hello", "edited");
    const { stdout } = await kwire(["encode"], edited);
    expect((await kwire(["decode"], stdout)).stdout).toContain('"edited"');
  },
);

test("decode RecordBatch leads to a call without the name", async () => {
  const { stderr } = await kwire(["decode", "RecordBatch", "2"]);
  expect(await runPipeline(/kwire show .*/.exec(stderr)![0])).toContain('"hello"');
});

test("--set points to the JSON for a path inside records", async () => {
  const path = "topicData[0].partitionData[0].records[0].records[0].headers";
  const { code, stderr } = await kwire(["encode", "Produce", "9", "--preset", "realistic", "--set", `${path}=[]`]);
  expect(code).toBe(1);
  expect(stderr).toContain(`${path}: can't set a field inside a record batch\n  save the message as JSON`);
});

test("--set isn't ignored for a record batch", async () => {
  const run = await kwire(["encode", "--set", "baseOffset=5"], await runPipeline(BATCH_AS_JSON));
  expect(run).toEqual({ code: 1, stdout: "", stderr: "--set can't change a record batch\n  edit its JSON instead\n" });
});

test.each([
  ["--frame", '{"magic": 2}'],
  ["--body", '{"baseOffset": 0}'],
  ["--response", '{"raw": "AA==", "error": "truncated"}'],
])("%s asks for no name for the record batch %s", async (flag, json) => {
  const { code, stderr } = await kwire(["encode", flag], json);
  expect([code, stderr]).toEqual([2, expect.stringContaining(`${flag}: expected a message, got a record batch`)]);
});

test.each([
  ["MessageSet 0", { magic: 0 }],
  ["MessageSet v0", { magic: 0 }],
  ["MessageSet 1", { magic: 1 }],
  ["ControlBatch", { magic: 2, control: true }],
  ["RecordHeader", { magic: 2, control: false }],
])("encode %s leads to a batch with %j", async (words, fields) => {
  const { stderr } = await kwire(["encode", ...words.split(" ")]);
  const json = await runPipeline(/kwire show .*/.exec(stderr)![0]);
  const encoded = await kwire(["encode"], json);
  const decoded = await kwire(["decode", "--json"], encoded.stdout);
  expect(JSON.parse(decoded.stdout)).toMatchObject(fields);
});

test.each([
  ["Record", true],
  ["RecordHeader", true],
  ["RecordBatch", false],
])("decode %s says that it needs a whole batch: %s", async (name, needsBatch) => {
  const { stderr } = await kwire(["decode", name]);
  expect(stderr.includes("inside a whole")).toBe(needsBatch);
  expect(stderr).toMatch(/(?:^|RecordBatch\. )Leave out the name/m);
});

test.each(["decode records --nothing", "decode Fetsh 12 records", "encode batch --lines", "diff RecordBatch 1 2"])(
  "%s gets no advice on batches",
  async (call) => {
    const { code, stderr } = await kwire(call.split(" "));
    expect(code).not.toBe(0);
    expect(stderr).not.toContain("--bytes |");
  },
);

test.each([
  ['{"records": []}', 'add "magic": 2'],
  ['{"voterId": 3}', "name the message"],
])("the error for %s says: %s", async (json, advice) => {
  expect((await kwire(["encode"], json)).stderr).toContain(advice);
});

test("a batch without lastOffset and maxTimestamp gets them from its records", async () => {
  const { lastOffset, maxTimestamp, ...batch } = JSON.parse(await runPipeline(BATCH_AS_JSON));
  batch.records.push({ value: "added", timestamp: maxTimestamp + 5 });
  const encoded = await kwire(["encode"], JSON.stringify(batch));
  const decoded = await kwire(["decode", "--json"], encoded.stdout);
  expect(JSON.parse(decoded.stdout)).toMatchObject({ lastOffset: lastOffset + 1, maxTimestamp: maxTimestamp + 5 });
});

test.each([
  ["ApiVersions 0", { response: { errorCode: 35 } }, "0023 00000000"],
  // With both directions, an API's name means its request, which has no fields in v0.
  ["ApiVersions 0", { request: {}, response: { errorCode: 35 } }, ""],
  // Without --body, the record's type comes first.
  ["GroupMetadataKey 0", { group: "g" }, "0002 0001 67"],
])("encode %s writes %j", async (words, json, hex) => {
  const { stdout } = await kwire(["encode", ...words.split(" ")], JSON.stringify(json));
  expect(stdout).toBe(`${hex.replaceAll(" ", "")}\n`);
});

test.each([
  ["topics.topicName", "topics is an array: add an index, such as [0]"],
  ["voterId.host", "voterId has no fields, because its type is int32"],
])("--set %s says why the path ends", async (path, reason) => {
  expect((await kwire(["encode", "Vote", "2", "--set", `${path}=x`])).stderr).toContain(reason);
});
