import { expect, test } from "vitest";
import { describeFinishLine } from "../../../src/cli/commands/conformance/broker/finish-line.ts";
import { USE_CHECKS } from "../../../src/conformance/broker/uses/uses.ts";

const FIX = { class: "must-fix", blocked: [] };
const OTHER = { class: "difference", blocked: [] };
const REMOVED = { class: "removed-version", blocked: [] };
const PASSES = USE_CHECKS.map(({ id }) => ({ id, cell: "passes", check: {} }));
const NO_PROOF =
  "That doesn't prove that an application works: kwire ran none, and a program can depend on any difference.";

function finish(causes: object[], facts: object = {}, flags: object = {}) {
  const report = {
    checks: [],
    stalledApis: [],
    baselineCommand: "kwire",
    listUses: () => PASSES,
    ...facts,
  };
  return describeFinishLine(report as never, causes as never, flags as never);
}

const withFirstCell = (cell: string, check: object = {}) => ({
  listUses: () => PASSES.with(0, { ...PASSES[0]!, cell, check }),
});

test.each([
  ["has 1 thing that you must fix", [FIX]],
  ["has 2 things that you must fix, and 1 other difference from Kafka", [FIX, FIX, OTHER]],
  ["has 1 thing that you must fix, and 2 other differences from Kafka", [FIX, OTHER, REMOVED]],
])("a broker that %s gets no baseline command", (answer, causes) => {
  expect(finish(causes)).toEqual({ answer });
});

test.each<[string, object]>([
  ["nothing that you must fix", {}],
  ["nothing that you must fix", withFirstCell("skipped", { isIntended: true })],
  [
    "nothing new that you must fix",
    { ...withFirstCell("stops", { isKnown: true }), checks: [{ result: "fail", isKnown: true }] },
  ],
  ["nothing that you must fix in the checks that ran", { checks: [{ kind: "durability", result: "skipped" }] }],
  ["nothing that you must fix in the checks that ran", { checks: [{ result: "skipped", blockedBy: "a" }] }],
])("a broker with only differences has %s", (text, facts) => {
  expect(finish([OTHER], facts)).toEqual({
    answer: `has ${text}, and 1 difference from Kafka`,
    limits: NO_PROOF,
    baselineCommand: "kwire",
  });
});

test.each<[string, object, object?]>([
  ["the run ended early", { error: new Error() }],
  ["it imitated no library", { listUses: () => [] }],
  ["it only ran some checks", {}, { only: ["uses"] }],
  ["uses/java/write has failed", withFirstCell("stops")],
  [
    "uses/java/write is unclear. Fix the cause, or try the real library and add `--skip uses/java/write`",
    withFirstCell("unclear"),
  ],
  ["uses/java/write is skipped", withFirstCell("skipped")],
])("kwire doesn't say that you are done if %s", (gap, facts, flags = {}) => {
  expect([finish([OTHER], facts, flags), finish([OTHER, REMOVED], facts, flags)]).toEqual([
    { answer: "has 1 difference from Kafka", limits: `kwire can't tell whether you must fix it, because ${gap}.` },
    { answer: "has 2 differences from Kafka", limits: `kwire can't tell whether you must fix them, because ${gap}.` },
  ]);
});

test("a check that two differences block counts once", () => {
  const causes = [["a"], ["a", "b"]].map((ids) => ({ ...OTHER, blocked: ids.map((id) => ({ id })) }));
  expect(finish(causes).limits).toBe(`${NO_PROOF} The differences also kept 2 checks from running.`);
});

test("a run with a baseline gets no command to write one", () => {
  expect(finish([OTHER], {}, { baseline: "a.txt" }).baselineCommand).toBeUndefined();
});
