import { expect, test } from "vitest";
import { formatOverview, shorten } from "../../../src/cli/commands/conformance/overview/overview-text.ts";

const PASSED = { result: "pass" };
const SKIPPED = { result: "skipped" };

function format(results: object[], facts: object = {}): string[] {
  const checks = results.map((result, index) => ({ id: `${index}`, ...result }));
  const report = { scope: "case files", checks, listMissed: () => checks.filter((check) => "isMissed" in check) };
  const overview = { subject: "It", entries: [], caveats: [], table: [], ...facts };
  return formatOverview(report as never, overview as never, {} as never, 200).split("\n");
}

test.each<[string, object[], object?]>([
  ["has no failure", [PASSED, SKIPPED]],
  ["has no failure in the checks that ran", [PASSED], { hasGaps: true }],
  ["has no new failure", [PASSED, { result: "fail", isKnown: true }]],
  [
    "has failures, but only outside its baseline",
    [PASSED, { result: "fail", isKnown: true, failsOutsideBaseline: true }],
  ],
  ["wasn't checked", [SKIPPED, { result: "absent" }]],
  ["wasn't checked completely", [PASSED, { ...SKIPPED, isMissed: true }]],
  [
    "has failed",
    [
      { ...SKIPPED, isMissed: true },
      { result: "fail", isProblem: true },
    ],
  ],
  ["no longer passes 2 checks of its baseline", [PASSED], { lostCount: 2 }],
])("the first line says: %s", (answer, results, facts = {}) => {
  expect(format(results, facts)[0]).toContain(`It ${answer} (case files).`);
});

test.each([
  [0, 6],
  [35, 5],
  [36, 4],
  [60, 1],
])("with %i lines of caveats, a broker's report has room for %i entries", (caveatCount, entryCount) => {
  const entries = Array(6).fill({ title: "Wrong.", explanation: "", example: { id: "a" }, checks: [] });
  const finishLine = { answer: "has faults", differences: [] };
  const lines = format([PASSED], { entries, finishLine, caveats: Array(caveatCount).fill("Note.") });
  expect(lines.filter((line) => line.includes("Wrong."))).toHaveLength(entryCount);
});

test("a long text ends after a whole word", () => {
  expect(shorten(`${"word ".repeat(30)}${"a".repeat(150)}`)).toMatch(/ word…$/);
});
