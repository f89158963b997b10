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

test("suite 1 keeps its checks and their strictness, so a new or harsher one needs a higher suite", async () => {
  const { stdout } = await kwire(["conformance", "--client", "--list", "--json"]);
  expect(
    JSON.parse(stdout)
      .map(({ id, rule }: Record<string, string>) => `${id} ${/\bmust\b/.test(rule!) ? "must" : "should"}\n`)
      .join(""),
  ).toBe(readText("test/conformance/client/suite-1.txt"));
});

test("the contract's page has each feature that a check needs", () => {
  const page = readText("docs/adapters-reference.md");
  expect(CLIENT_CHECKS.flatMap(({ needs }) => needs!).filter((feature) => !page.includes(`\`${feature}\``))).toEqual(
    [],
  );
});

test.each(listFolder(new URL("../../../adapters/client", import.meta.url)))("%s says how to run it", async (file) => {
  const { stdout } = await kwire(["conformance", "--client", "--print-adapter", parse(file).name]);
  expect(stdout.split("\n").slice(0, 15).join("\n")).toContain("kwire test client --");
});

test.each([
  ["--client", "expected an adapter's command"],
  ["--client node adapter.mjs", "Put -- before"],
  ["-- node adapter.mjs", "add --client"],
  ["--client --keep -- node", "--keep is for a broker"],
  ["--client --serve --only producer", "expected one check"],
  ["--client --serve -- node", "leave out its command"],
  ["--client --explore 5 -- node", "expected a time such as 90s"],
  ["--client --explore 5m --suite 2 -- node", "--suite"],
  ["--client --seed 1 -- node", "--seed needs --explore"],
  ["--codec --serve", "--serve needs --client"],
  ["--list --save out", "--save needs --client"],
  ["--client --suite 99 -- node", "--suite: expected 1"],
  ["--client --only producer/records/plan -- node", "Did you mean producer/records/plain?"],
  ["--client --print-adapter ../../package", "expected one of aiokafka"],
])("conformance %s is wrong usage", async (words, message) => {
  const { stderr, code } = await kwire(["conformance", ...words.split(" ")]);
  expect([stderr, code]).toEqual([expect.stringContaining(message), 2]);
});
