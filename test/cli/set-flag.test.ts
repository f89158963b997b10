import { expect, test } from "vitest";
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
