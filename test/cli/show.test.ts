import { expect, test } from "vitest";
import { types } from "../../src/inspect/encodings/index.ts";
import { kwire } from "./run.ts";

const show = (line: string) => kwire(["show", ...line.split(" ")]);

test("a page lists the tagged fields that its sample lacks, with their own fields", async () => {
  const { stdout } = await show("Fetch 18");
  expect(stdout).toMatch(/^\+-- ClusterId \(string, nullable, tag 0, default null\) \w/m);
  expect(stdout).toMatch(/^\+-- Responses\[0\]\.Partitions\[0\]\.DivergingEpoch .*tag 0.*\n\| {3}\+-- Epoch \(int32/m);
  expect((await show("Fetch 11")).stdout).not.toContain("this sample leaves out");
});

test.each([
  ["RecordBatch", /crc uint32 = .* \[0x0011, 4B\] CRC-32C.*\n5 +control/s],
  ["record --tree", /^Record .*\n\+-- length varint = 24 \[0x0000, 1B\]/],
  ["RecordHeader --hex", /0000 {2}0c 73 6f 75 72 63 65 06 77 65 62\n/],
  ["ControlBatch", /type int16 = 1 \(COMMIT\)/],
  ["MessageSet 0", /magic int8 = 0/],
  ["COMPACT_STRING", /"foo" +04 66 6f 6f/],
  ["COMPACT_NULLABLE_ARRAY", /^COMPACT_ARRAY\n.*\nnull +00\n/s],
  ["NULLABLE_RECORDS", /^RECORDS\n.*\nnull +ff ff ff ff\n/s],
  ["RecordBatch --rules", /^For .*Source: DefaultRecordBatch/s],
  ["types", /^BOOLEAN\n.*\nVARLONG\n/s],
])("show %s prints an encoding that has no schema", async (line, expected) => {
  expect(await show(line)).toEqual({ code: 0, stderr: "", stdout: expect.stringMatching(expected) });
});

test("each type of the site has its own page", async () => {
  for (const { slug, name } of types) expect((await show(slug)).stdout.split("\n")[0]).toBe(name);
});

test.each([
  ["RecordBatch 1", "expected RecordBatch v2, got v1"],
  ["RecordBatch --schema", "--schema needs an API or a message"],
  ["int32 2", "a type has no versions"],
])("show %s is an error", async (line, error) => {
  expect(await show(line)).toMatchObject({ stdout: "", stderr: expect.stringContaining(error) });
});

test.each([
  ["how are tagged fields encoded", "tagged-fields"],
  ["How do I decode a compact string?", "compact-string"],
  ["what's the format of record batches", "RecordBatch"],
  ["what does a fetch request look like", "FetchRequest"],
  ["what is an api versions request", "ApiVersionsRequest"],
  ["kmsg.FetchRequest", "FetchRequest"],
  ["my fetch request is slow", undefined],
])("explain points from '%s' to the page %s", async (question, page) => {
  expect(/kwire show (.*)/.exec((await kwire(["explain", question])).stdout)?.[1]).toBe(page);
});

test("a control record's key and value each have a version", async () => {
  const { stdout } = await kwire(["show", "ControlBatch", "--tree"]);
  expect(stdout.match(/version of .*/g)).toEqual(["version of this key", "version of the message that follows"]);
});

test("in a terminal, a page ends with the flag for its fields", async () => {
  const hint = "\nTo see only the fields, add --fields.\n";
  const onScreen = (line: string) => kwire(line.split(" "), "", { isTTY: true, columns: 80 });
  expect((await onScreen("show FetchRequest")).stdout.endsWith(hint)).toBe(true);
  expect((await onScreen("show Fetch --tree")).stdout).not.toContain(hint);
  expect((await kwire(["show", "Fetch"])).stdout).not.toContain(hint);
});

test.each([
  ["apis", "kwire list"],
  ["errors", "kwire errors"],
])("kwire show %s names the command with the table, but only in a terminal", async (kind, command) => {
  expect((await kwire(["show", kind], "", { isTTY: true })).stderr).toContain(`run: ${command}\n`);
  expect((await show(kind)).stderr).toBe("");
});

test.each([
  ["LeaderChangeMessage", 0],
  ["GroupMetadataValue", 3],
])("%s opens at v%i, which Kafka writes, although a newer version exists", async (name, version) => {
  expect((await kwire(["show", name])).stdout).toContain(`\n${name} v${version}, `);
  expect((await kwire(["encode", name, "--sample"])).stderr).toContain(`kwire encode ${name} ${version} --sample`);
});

test("a made-up control record has its own version", async () => {
  const { stdout } = await kwire(["show", "LeaderChangeMessage", "0", "--preset", "realistic"]);
  expect(stdout).toContain("Version int16 = 0 ");
});
