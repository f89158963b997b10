/** Says which checks have no result, and how to run them or leave them out. @module */

import { type BasicResult, findReason, type TestReport } from "../../../conformance/shared/index.ts";
import { KwireError } from "../../../core/error/index.ts";
import { counted } from "../../../core/text/index.ts";
import { shellFlag } from "../../io/shell-word.ts";
import { oneLine } from "../../io/style.ts";
import type { ConformanceFlags } from "./flags.ts";
import { LONGEST_SKIP } from "./report-parts.ts";

/** Returns the error of a run in which a check has no result. */
export function describeMissed(report: TestReport, { verbose }: ConformanceFlags): KwireError | undefined {
  const missed = report.listMissed();
  const example = missed.find(({ needsConsent }) => needsConsent) ?? missed[0];
  if (!example) return undefined;
  const isOne = missed.length === 1;
  const subject = isOne
    ? `${example.id} has no result`
    : `${counted(missed.length, "check")} have no result, such as ${example.id}`;
  const patterns = listCoveringPatterns(missed, report.checks).join();
  const skip =
    verbose || patterns.length <= LONGEST_SKIP ? shellFlag("--skip", patterns) : "the --skip that --verbose prints";
  const hint = oneLine(`To leave ${isOne ? "it" : "them"} out, add ${skip}`);
  return new KwireError(oneLine(`${subject}: ${findReason(example)}`), { code: "invalid-value", hint });
}

/** Returns the shortest paths that cover these checks, but no check that has run. */
function listCoveringPatterns(missed: readonly BasicResult[], all: readonly BasicResult[]): string[] {
  const judged = all.filter(({ result }) => result !== "skipped" && result !== "absent");
  const judgedPaths = new Set(judged.flatMap(({ id }) => listPaths(id)));
  const paths = missed.map(({ id }) => listPaths(id).find((path) => !judgedPaths.has(path)) ?? id);
  return [...new Set(paths)];
}

/** Returns `a`, `a/b` and `a/b/c` for `a/b/c`. */
function listPaths(id: string): string[] {
  return id.split("/").map((_, index, parts) => parts.slice(0, index + 1).join("/"));
}
