import { type BasicResult, hasFailed, type TestReport } from "./report.ts";
import { compileSelection } from "./selection.ts";

/** A check of the baseline that no longer passes. */
export interface LostCheck {
  id: string;
  result: BasicResult["result"];
  reason: string | undefined;
}

/** How a run differs from a baseline. */
export interface BaselineChanges {
  lost: LostCheck[];
  /** These pass or have a note, but aren't in the baseline. */
  gained: string[];
  /** These failed, but aren't in the baseline or a file of known failures. They don't fail the run. */
  failedOutside: string[];
  /** The checks of the baseline that have a note. They stay in it. */
  notes: string[];
  /** How many checks of the baseline weren't chosen, or are known failures. They stay in it too. */
  notCompared: number;
}

/**
 * Compares a complete run with a baseline. Known failures are neither lost nor gained, because they may come and go.
 * @param passed the baseline's checks, each with the number of its line
 */
export function compareWithBaseline(report: TestReport, passed: ReadonlyMap<string, number>): BaselineChanges {
  const isChosen = compileSelection(report.options);
  const results = new Map(report.checks.map((check) => [check.id, check]));
  const existingIds = new Set(report.allChecks.map(({ id }) => id));
  const gained = report.checks
    .filter(({ result }) => result === "pass" || result === "note")
    // With `--fail-on-notes`, a note is a failure.
    .filter(({ isProblem, failsOutsideBaseline }) => !isProblem && !failsOutsideBaseline)
    .filter(({ id }) => !passed.has(id) && !report.isKnown(id))
    .map(({ id }) => id);
  const failedOutside = report.checks
    .filter(({ id, failsOutsideBaseline }) => failsOutsideBaseline && !passed.has(id))
    .map(({ id }) => id);
  const changes: BaselineChanges = { lost: [], gained, failedOutside, notes: [], notCompared: 0 };
  for (const [id, line] of passed) {
    const check = results.get(id);
    // A run also reports a failed check that a chosen one needs.
    const isWanted = isChosen(id) || (check !== undefined && hasFailed(check));
    const mayComeAndGo = report.isKnown(id) || (check?.blockedBy !== undefined && report.isKnown(check.blockedBy));
    if (!isWanted || mayComeAndGo || (check && report.isLeftOut(check))) changes.notCompared++;
    else if (!check) {
      // A broker only gets the checks for the versions that it advertises.
      const reason = existingIds.has(id)
        ? "This run lacks the check. Is its version still offered?"
        : `Line ${line} names an unknown check.`;
      changes.lost.push({ id, result: "absent", reason });
    } else if (check.result === "note") changes.notes.push(id);
    else if (check.result !== "pass") changes.lost.push({ id, result: check.result, reason: findReason(check) });
  }
  return changes;
}

/** Returns why a check didn't pass. */
export function findReason({ reason, deviation }: BasicResult): string | undefined {
  return reason ?? deviation?.reason;
}
