import { expect, test } from "vitest";
import { describeSurvival } from "../../../src/cli/commands/conformance/broker/survival-text.ts";
import { type BrokerReport, DURABILITY_CHECKS, IGNORES_SIGTERM } from "../../../src/conformance/broker/index.ts";

const PASS = { result: "pass" };
const failAfter = (...signals: string[]) => ({ result: "fail", story: { signals } });

function describeResults(results: Record<string, object>, command = ["./broker"]): string | undefined {
  const checks = Object.entries(results).map(([id, outcome]) => ({
    id: `durability/${id}`,
    reason: "its reason",
    ...outcome,
  }));
  return describeSurvival({ checks, options: { command } } as unknown as BrokerReport);
}

test.each<[string, Record<string, object>]>([
  ["SIGTERM and SIGKILL: records survived as far as tested.", { "term/records": PASS, "kill/records": PASS }],
  [
    "SIGTERM: records survived as far as tested. SIGKILL: records failed.",
    { "term/records": PASS, "kill/records": PASS, "kill/batches": failAfter("SIGKILL") },
  ],
  [
    "SIGKILL: records survived as far as tested; producers failed.",
    { "kill/records": PASS, "kill/retry": failAfter("SIGKILL") },
  ],
  [
    "SIGKILL: records survived as far as tested.",
    { "kill/records": PASS, "kill/retry": { result: "absent" }, "kill/commits": { result: "skipped" } },
  ],
  ["SIGTERM: records failed.", { "kill/after-term/records": failAfter("SIGTERM") }],
  ["SIGKILL: records failed.", { "kill/after-term/records": failAfter("SIGTERM", "SIGKILL") }],
])("the line on what survived can be '%s'", (text, results) => {
  expect(describeResults(results)).toBe(`${text} This tests neither fsync nor replication.`);
});

test.each([
  ["pass", "commits survived."],
  ["absent", "commits survived."],
  ["skipped", "commits survived as far as tested."],
])("if all checks of a kind pass, and the last has the result %s: %s", (result, text) => {
  const ofCommits = DURABILITY_CHECKS.filter(({ script }) => script.data === "commits");
  const passes = Object.fromEntries(ofCommits.map(({ id }) => [id.replace("durability/", ""), PASS]));
  expect(describeResults({ ...passes, "kill/commits": { result } })).toContain(`SIGKILL: ${text}`);
});

test.each<[string, Record<string, object>]>([
  ["no check has a restart", { "running/segments": PASS }],
  ["you have left the checks out", { "kill/records": { result: "skipped", isIntended: true } }],
])("there is no line if %s", (_, results) => {
  expect(describeResults(results)).toBeUndefined();
});

test.each<[string, Record<string, object>]>([
  ["the broker lacks a version", { "kill/records": { result: "absent" } }],
  ["all checks are skipped", { "kill/records": { result: "skipped" } }],
  [
    "the broker only ignores SIGTERM",
    { "term/records": { result: "fail", story: { signals: ["SIGTERM"], key: IGNORES_SIGTERM } } },
  ],
  ["a check fails before its first restart", { "kill/records": failAfter() }],
])("the line says that nothing was tested if %s", (_, results) => {
  expect(describeResults(results)).toBe(
    `kwire couldn't test what survives a restart. durability/${Object.keys(results)}: its reason.`,
  );
});

test("without a command, the line says how to add one", () => {
  expect(describeResults({ "kill/records": { result: "absent" } }, [])).toContain("add -- and the command");
});
