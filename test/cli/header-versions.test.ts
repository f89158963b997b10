import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test, vi } from "vitest";
import { readExtendedCatalog } from "../../src/cli/io/schemas-path.ts";
import { Conversation } from "../../src/core/conversation/index.ts";
import { checkHeaderVersions } from "../../src/core/schema/index.ts";
import { generateTs, generateWireshark } from "../../src/generate/index.ts";
import { withBlankHeader } from "../../src/live/record/blanked-frame.ts";
import { kwire } from "./run.ts";

/** Ping v1 has a RequestHeader v3, whose tag 0 is a UUID. */
const FORK = "test/cli/data/header-v3";
const PING_V1 = "00000023 03e8 0001 00000007 0001 61 01 00 10 0102030405060708090a0b0c0d0e0f10 00000005 00";
const DECLARED = '{ "0": "2", "1+": "3" }';

const directory = mkdtempSync(join(tmpdir(), "kwire-headers-"));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

function copyFork(file: string, before: string, after: string): string {
  const folder = mkdtempSync(join(directory, "fork"));
  cpSync(FORK, folder, { recursive: true });
  writeFileSync(join(folder, file), readFileSync(join(FORK, file), "utf8").replace(before, after));
  return folder;
}

test.each(["--schemas", "--add-schemas"])("%s reads the header that a schema declares", async (flag) => {
  const { stdout, stderr, code } = await kwire(["decode", flag, FORK], PING_V1);
  expect(stdout).toMatch(/RequestHeader v3.*01020304-0506.*Count int32 = 5/s);
  expect([stderr, code]).toEqual(["", 0]);
  expect((await kwire(["show", "Ping", "0", "--request", "--tree", flag, FORK])).stdout).toContain("RequestHeader v2");
});

test("a conversation finds the body after a declared header", () => {
  const conversation = new Conversation({ apis: readExtendedCatalog(FORK).catalog, onFault: "stop" });
  expect([...conversation.push("request", Buffer.from(PING_V1.replaceAll(" ", ""), "hex"))]).toMatchObject([
    { headerVersion: 3, bodyStart: 34 },
  ]);
});

test("a recording blanks the tagged field of a declared header", () => {
  const bytes = Buffer.from(PING_V1.replaceAll(" ", ""), "hex");
  const conversation = new Conversation({ apis: readExtendedCatalog(FORK).catalog, onFault: "stop" });
  const [frame] = conversation.push("request", bytes);
  const blanked = Buffer.from(withBlankHeader({ ...frame, direction: "request" } as never, bytes)).toString("hex");
  expect(blanked).toMatch(/^0000002303e8000100000007000161010010.{32}0000000500$/);
  expect(blanked).not.toContain("0102030405");
});

test("headerVersions pass the check, and stay in the output", async () => {
  expect(await kwire(["schema", "check", FORK])).toMatchObject({ stdout: "", code: 0 });
  for (const command of ["show PingRequest --schema", "catalog --json"]) {
    const { stdout } = await kwire([...command.split(" "), "--schemas", FORK]);
    expect(stdout.replace(/\s/g, "")).toContain('"headerVersions":{"0":"2","1+":"3"}');
  }
});

test("generator 3.9 doesn't know headerVersions", async () => {
  const { stdout } = await kwire(["schema", "check", "--generator", "3.9", FORK]);
  expect(stdout).toContain('unknown property "headerVersions"');
});

test.each([
  ['{ "1+": "2" }', "4:23: /headerVersions/1+: expected a range that starts at 0, got 1+: v0 has no header"],
  ['{ "0+": "2", "1+": "3" }', "4:34: /headerVersions/1+: expected one header for each version, but 1+ overlaps 0+"],
  ['{ "0-1": "2" }', "4:23: /headerVersions/0-1: expected 0+ as the last range, got 0-1"],
  ['{ "0": "3", "1+": "2" }', "4:33: /headerVersions/1+: expected header v3 or later, got v2"],
  [
    '{ "0": "2", "1+": "4" }',
    "4:39: /headerVersions/1+: expected RequestHeader v1-3, got v4; to add that version, define it in a RequestHeader in the same folder, and pass that folder",
  ],
  [
    '{ "0+": "1" }',
    "4:29: /headerVersions/0+: expected a flexible RequestHeader (2+) for the flexible versions 0+, got v1",
  ],
  ['{ "new": "2" }', '4:23: /headerVersions/new: expected a version range such as 3, 0-4 or 2+, got "new"'],
  ['{ "0+": null }', "4:23: /headerVersions/0+: expected a header version, got null"],
  ["[]", '4:21: /headerVersions: expected ranges such as { "0-1": "1", "2+": "2" }, got a list'],
])("%s is an error in a check and in use", async (declared, problem) => {
  const folder = copyFork("PingRequest.json", DECLARED, declared);
  const line = `${join(folder, "PingRequest.json")}:${problem}`;
  const checked = await kwire(["schema", "check", folder]);
  expect([checked.stdout.split("\n").filter((text) => text.includes("PingRequest.json")), checked.code]).toEqual([
    [line],
    1,
  ]);
  expect(() => readExtendedCatalog(folder)).toThrow(line);
});

test("a gap between ranges is an error", () => {
  const folder = copyFork("PingRequest.json", DECLARED, '{ "0": "2", "3+": "3" }');
  expect(() => readExtendedCatalog(folder)).toThrow(
    "4:33: /headerVersions/3+: expected a range that starts at 1, got 3+: v1-2 has no header",
  );
});

test("a range above the highest version fails the check, but loads", async () => {
  const folder = copyFork("PingRequest.json", DECLARED, '{ "0": "2", "1": "3", "2+": "3" }');
  const { stdout, code } = await kwire(["schema", "check", folder]);
  expect(stdout).toContain("4:43: /headerVersions/2+: expected a range that starts at v1, the highest valid version");
  expect([code, (await kwire(["decode", "--schemas", folder], PING_V1)).code]).toEqual([1, 0]);
});

test("a file is read once, however many problems it has", () => {
  const { catalog } = readExtendedCatalog(FORK);
  const schema = catalog.schema("PingRequest", 1);
  const readText = vi.fn(() => schema.source.text);
  const source = Object.defineProperty({ ...schema.source }, "text", { get: readText });
  const headerVersions = schema.headerVersions!.map((range) => ({ ...range, headerVersion: 7 }));
  const problems = checkHeaderVersions([{ ...schema, source, headerVersions }], [catalog.schema("RequestHeader", 2)]);
  expect(problems.map(({ path }) => path)).toEqual(["/headerVersions/0", "/headerVersions/1+"]);
  expect(readText).toHaveBeenCalledOnce();
});

test("without a header's schema, only Kafka's headers exist", async () => {
  const file = join(FORK, "PingRequest.json");
  expect((await kwire(["schema", "check", file])).stdout).toContain("expected RequestHeader v1-2, got v3");
  expect(() => readExtendedCatalog(file)).toThrow("got v3; to add that version, define it in a RequestHeader");
});

test("generated code has the declared header, also before a body that isn't flexible", () => {
  const { catalog } = readExtendedCatalog(
    copyFork("PingRequest.json", '"flexibleVersions": "0+"', '"flexibleVersions": "1+"'),
  );
  const [module] = generateTs(catalog, { messages: [{ name: "PingRequest", versions: [0, 1] }] });
  expect(module!.text).toMatch(/apiVersion: 0, headerVersion: 2 .*apiVersion: 1, headerVersion: 3 /s);
  expect(generateWireshark(catalog)).toContain("PingRequest 1000 0-1 flexible 1-1 long header 0-0\n");
});

test("a header with another untagged field is decoded, or refused by code that would misread it", async () => {
  const folder = copyFork("RequestHeader.json", '"taggedVersions": "3+", "tag": 0, ', "");
  const ping = "00000021 03e8 0001 00000007 0001 61 0102030405060708090a0b0c0d0e0f10 00 00000005 00";
  expect((await kwire(["decode", "--add-schemas", folder], ping)).stdout).toContain("Count int32 = 5");
  const { catalog } = readExtendedCatalog(folder);
  const refusal = "expected RequestHeader v3 to have int16, int16, int32, string, tagged fields";
  expect(() => [...generateTs(catalog, { messages: [{ name: "PingRequest", versions: [1] }] })]).toThrow(refusal);
  expect(() => generateWireshark(catalog)).toThrow(refusal);
  const { stderr, stdout } = await kwire(["capture", "examples/broker.pcap.gz", "--add-schemas", folder]);
  expect([stdout, stderr.replace(/\s+/g, " ")]).toEqual(["", expect.stringContaining(refusal)]);
});
