import { parse } from "node:path";
import { expect, test } from "vitest";
import { CLIENT_CHECKS } from "../../../src/conformance/client/index.ts";
import { groupChecksByRule } from "../../../src/conformance/rule-checks.ts";
import { getRule } from "../../../src/core/rules/index.ts";
import { listFolder } from "../../../src/live/folders/index.ts";
import { kwire } from "../../cli/run.ts";
import { readText } from "../../source-file.ts";

test("each check has its own ID, and tests a rule for senders whose page lists it", () => {
  expect(new Set(CLIENT_CHECKS.map(({ id }) => id)).size).toBe(CLIENT_CHECKS.length);
  const checksByRule = groupChecksByRule();
  for (const { id, rule } of CLIENT_CHECKS) {
    expect(getRule(rule).who, id).not.toBe("receiver");
    expect(checksByRule.get(rule)!.flatMap(({ ids }) => ids)).toContain(id);
  }
});

test("the contract's page has each feature that a check needs", () => {
  const page = readText("docs/adapters-reference.md");
  expect(CLIENT_CHECKS.flatMap(({ needs }) => needs!).filter((feature) => !page.includes(`\`${feature}\``))).toEqual(
    [],
  );
});

test.each(listFolder(new URL("../../../adapters/client", import.meta.url)))("%s says how to run it", async (file) => {
  const { stdout } = await kwire(["test", "client", "--print-adapter", parse(file).name]);
  expect(stdout.split("\n").slice(0, 15).join("\n")).toContain("kwire test client --");
});

test.each([
  ["client", "expected an adapter, a small program"],
  ["client node adapter.mjs", "kwire test client -- node adapter.mjs"],
  ["-- node adapter.mjs", "kwire test client -- node adapter.mjs"],
  ["client --keep -- node", "unknown option '--keep'"],
  ["client --serve --only producer", "expected one check"],
  ["client --serve -- node", "leave out its command"],
  ["client --explore 5 -- node", "expected a time such as 90s"],
  ["client --seed 1 -- node", "--seed needs --explore"],
  ["codec --serve", "unknown option '--serve'"],
  ["broker --list --save out", "unknown option '--save'"],
  ["client --only producer/records/plan -- node", "Did you mean producer/records/plain?"],
  ["client --print-adapter ../../package", "expected one of aiokafka"],
])("test %s is wrong usage", async (words, message) => {
  const { stderr, code } = await kwire(["test", ...words.split(" ")]);
  expect([stderr, code]).toEqual([expect.stringContaining(message), 2]);
});
