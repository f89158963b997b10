// Which results fail a run.
import { expect, test } from "vitest";
import { type BasicResult, type ReportOptions, TestReport } from "../../../src/conformance/shared/index.ts";

class MadeUpReport extends TestReport {
  readonly allChecks = [{ id: "a" }, { id: "b" }];
  run = async (): Promise<void> => {};
  toJson = (): object => ({});

  failsWith(result: Omit<BasicResult, "id">): boolean {
    this.add({ id: "a", ...result });
    this.add({ id: "b", result: "fail" });
    return this.checks[0]!.isProblem || this.listMissed().length > 0;
  }
}

const NOTES = { failOnNotes: true };

test.each<[Omit<BasicResult, "id">, Partial<ReportOptions>, string, boolean]>([
  [{ result: "pass" }, NOTES, "", false],
  [{ result: "absent" }, NOTES, "", false],
  [{ result: "fail" }, {}, "b", true],
  [{ result: "fail" }, {}, "a", false],
  [{ result: "fail" }, {}, "note a", true],
  [{ result: "timeout" }, {}, "", true],
  [{ result: "timeout" }, {}, "a", false],
  [{ result: "skipped", blockedBy: "b" }, {}, "", true],
  [{ result: "skipped", blockedBy: "b" }, {}, "b", false],
  [{ result: "skipped" }, {}, "b", true],
  [{ result: "skipped" }, {}, "", true],
  [{ result: "skipped" }, {}, "a", false],
  [{ result: "skipped", isIntended: true }, {}, "", false],
  [{ result: "note" }, {}, "", false],
  [{ result: "note" }, NOTES, "note b", true],
  [{ result: "note" }, NOTES, "note a", false],
  [{ result: "note" }, NOTES, "a", false],
])("%j with %j and the known failures %j fails the run: %s", (result, options, knownFailures, isProblem) => {
  const report = new MadeUpReport(options);
  report.setKnownFailures(knownFailures);
  expect(report.failsWith(result)).toBe(isProblem);
});

test.each<[BasicResult["result"], string[] | "updating", boolean]>([
  ["fail", ["a"], true],
  ["note", ["a"], true],
  ["skipped", ["a"], true],
  ["fail", ["b"], false],
  ["note", ["b"], false],
  ["skipped", ["b"], false],
  ["skipped", [], false],
  ["fail", "updating", false],
  ["note", "updating", true],
  ["skipped", "updating", false],
])("with --fail-on-notes, %s with the baseline %j fails the run: %s", (result, baseline, isProblem) => {
  const report = new MadeUpReport(NOTES);
  report.baseline = baseline === "updating" ? baseline : new Set(baseline);
  expect(report.failsWith({ result })).toBe(isProblem);
  expect(report.checks[0]!.failsOutsideBaseline).toBe(!isProblem && result !== "skipped");
});
