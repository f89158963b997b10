import { expect, test } from "vitest";
import { fc } from "../fast-check.ts";
import { kwire } from "./run.ts";

async function encode(name: string, assignment: string) {
  const { stdout } = await kwire(["encode", name, "1", "--set", assignment, "--print-json"]);
  return JSON.parse(stdout).body;
}

test.each([
  ["3600000", "3600000"],
  ["1.50", "1.50"],
  ["true", "true"],
  ["[1]", "[1]"],
  ["compact", "compact"],
  ['"null"', "null"],
  ["null", null],
])("a string field takes %s as %j", async (text, value) => {
  const body = await encode("IncrementalAlterConfigs", `resources[0].configs[0].value=${text}`);
  expect(body.resources[0].configs[0].value).toBe(value);
});

test.each([
  ["groups[0]=7", { groups: ["7"] }],
  ['groups=["7"]', { groups: ["7"] }],
])("a list of strings takes %s", async (assignment, body) => {
  expect(await encode("DescribeGroups", assignment)).toEqual(body);
});

test("a field of another type still takes JSON", async () => {
  expect((await encode("IncrementalAlterConfigs", "validateOnly=true")).validateOnly).toBe(true);
});

/** SaslAuthenticate v1 has only a length and its bytes. */
const encodeBytes = (text: string) => kwire(["encode", "SaslAuthenticate", "1", "--set", `authBytes=${text}`]);

test("hex after 0x is hex, and hex alone is refused with two spellings that work", async () => {
  const digits = fc.stringMatching(/^(?:[0-9a-f]{2}){4,40}$/);
  const property = fc.asyncProperty(digits, async (hex) => {
    const refusal = await encodeBytes(hex);
    expect(refusal).toMatchObject({ code: 2, stdout: "" });
    const spellings = /write (\S+), or .*: (\S+)/.exec(refusal.stderr)!.slice(1);
    expect(spellings).toEqual([`0x${hex}`, Buffer.from(hex, "hex").toString("base64")]);
    for (const text of [...spellings, `0x${hex.toUpperCase()}`])
      expect((await encodeBytes(text)).stdout).toBe(`${(hex.length / 2).toString(16).padStart(8, "0")}${hex}\n`);
  });
  await fc.assert(property, { numRuns: 10, examples: [["12345678"], ["1234e567"], ["00000000"]] });
});

test.each([
  ["0x", "00000000\n"],
  ["abcd", "0000000369b71d\n"],
  ["AAAAAAAA", "00000006000000000000\n"],
  ["0x12345", ""],
  ["123456789", ""],
])("bytes take %s as %j", async (text, stdout) => {
  expect((await encodeBytes(text)).stdout).toBe(stdout);
});

test("hex counts inside a value's JSON too, but not in a string or a file", async () => {
  const protocols = [{ name: "0x00ff", metadata: "0x00ff" }];
  const body = await encode("JoinGroup", `protocols=${JSON.stringify(protocols)}`);
  expect(body.protocols).toEqual([{ name: "0x00ff", metadata: "AP8=" }]);
  const refusal = await kwire(["encode", "JoinGroup", "1", "--set", 'protocols[0]={"metadata":"00000000"}']);
  expect(refusal.stderr).toMatch(/^protocols\[0\]\.metadata: expected base64 or hex after 0x/);
  const fromFile = await kwire(["encode", "SaslAuthenticate", "1"], '{"authBytes": "00000000"}');
  expect(fromFile.stdout).toBe("00000006d34d34d34d34\n");
});
