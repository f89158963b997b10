import { escapeMarkup } from "../../../core/error/index.ts";
import { toPrintable } from "../../io/style.ts";
import { failureDetails, failureLine, ruleLine } from "./failure-text.ts";
import type { RunOutcome, ShownCheck } from "./outcome.ts";

/** Returns the results as JUnit XML. Absent checks and known failures count as skipped. With `--strict`, skipped checks fail. */
export function junitOf({ address = "", checks, error, crashCommand }: RunOutcome): string {
  const failures = checks.filter(({ isProblem }) => isProblem).length;
  const skipped = checks.filter(({ result }) => result !== "pass").length - failures;
  const cases = checks.map((check) => testCase(check.id, contentOf(check)));
  if (error)
    cases.push(testCase("run", `<error message="${escaped(error.message)}">${escaped(crashCommand ?? "")}</error>`));
  const counts = `tests="${cases.length}" failures="${failures}" errors="${error ? 1 : 0}" skipped="${skipped}"`;
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites><testsuite name="kwire conformance ${escaped(address)}" ${counts}>`,
    ...cases,
    "</testsuite></testsuites>\n",
  ].join("\n");
}

function testCase(id: string, content: string): string {
  return `<testcase classname="${id.split("/")[0]}" name="${id}">${content}</testcase>`;
}

function contentOf(check: ShownCheck): string {
  const { result, reason, failure, isProblem, command } = check;
  if (result === "pass") return "";
  if (!isProblem) return `<skipped message="${escaped(`${failure ? "known failure" : result}: ${reason}`)}"/>`;
  if (!failure) return `<failure message="${escaped(`skipped with --strict: ${reason}`)}"/>`;
  const lines = [ruleLine(failure), failureLine(check)];
  const details = [...lines, ...failureDetails(failure, 160), command].join("\n");
  return `<failure message="${escaped(lines.join(" "))}">${escaped(details)}</failure>`;
}

/** XML can't have control characters, U+FFFE or U+FFFF in any form. */
function escaped(text: string): string {
  return escapeMarkup(toPrintable(text, false).replace(/[\ufffe\uffff]/g, "\ufffd"));
}
