import { type JunitCase, junitXml } from "../../io/junit-xml.ts";
import { failureDetails, failureLine, ruleLine } from "./failure-text.ts";
import type { RunOutcome, ShownCheck } from "./outcome.ts";

/** Returns the results as JUnit XML. Absent checks and known failures count as skipped. With `--strict`, skipped checks fail. */
export function junitOf({ address = "", checks, error, crashCommand }: RunOutcome): string {
  const cases = checks.map((check) => testCase(check.id, resultOf(check)));
  if (error) cases.push(testCase("run", { kind: "error", message: error.message, details: crashCommand ?? "" }));
  return junitXml(`kwire conformance ${address}`, cases);
}

function testCase(id: string, result: JunitCase["result"]): JunitCase {
  return { classname: id.split("/")[0]!, name: id, result };
}

function resultOf(check: ShownCheck): JunitCase["result"] {
  const { result, reason, failure, isProblem, command } = check;
  if (result === "pass") return undefined;
  if (!isProblem) return { kind: "skipped", message: `${failure ? "known failure" : result}: ${reason}` };
  if (!failure) return { kind: "failure", message: `skipped with --strict: ${reason}` };
  const lines = [ruleLine(failure), failureLine(check)];
  const details = [...lines, ...failureDetails(failure, 160), command].join("\n");
  return { kind: "failure", message: lines.join(" "), details };
}
