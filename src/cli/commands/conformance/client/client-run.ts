import { getRule } from "../../../../core/rules/index.ts";
import type { ClientResult } from "../../../../live/client-checks/index.ts";
import { type JunitCase, junitXml } from "../../../io/junit-xml.ts";

/** A result with what the command adds. */
export interface ReportedCheck extends ClientResult {
  id: string;
  /** Whether it is in the file of known failures. */
  isKnown: boolean;
  /** Whether it makes the command exit with 3. */
  isProblem: boolean;
  /** Repeats the check. */
  command: string;
  /** The file that `--save` wrote. */
  capture: string | undefined;
}

/** The results of an adapter, and the error that ended its run early. */
export interface ClientRun {
  adapter: readonly string[];
  suite: number;
  checks: ReportedCheck[];
  error: Error | undefined;
}

/** Whether a result fails the run, unless it is a known failure. */
export function hasFailed({ result }: ClientResult): boolean {
  return result === "fail" || result === "timeout";
}

/** Counts the checks by their result. */
export function countResults(checks: readonly ClientResult[]): Record<ClientResult["result"], number> {
  const counts = { pass: 0, note: 0, fail: 0, timeout: 0, absent: 0, skipped: 0 };
  for (const { result } of checks) counts[result]++;
  return counts;
}

/** Returns the output of `--json`. */
export function formatClientJson({ adapter, suite, checks, error }: ClientRun): object {
  return {
    adapter,
    suite,
    counts: countResults(checks),
    checks: checks.map(
      ({ id, result, reason, check, ruleId, remarks, exchanges, stderr, isKnown, command, capture }) => ({
        id,
        result,
        reason,
        ruleId,
        rule: getRule(ruleId).text,
        page: getRule(ruleId).page,
        latent: check.isLatent === true,
        remarks: remarks?.length ? remarks : undefined,
        ...(exchanges && { known: isKnown, story: check.story, exchanges, stderr, command, capture }),
      }),
    ),
    error: error?.message ?? null,
  };
}

/** Returns the results as JUnit XML. A note passes, and a timeout is an error. */
export function formatClientJunit({ checks, error }: ClientRun): string {
  const cases = checks.map(toJunitCase);
  if (error) cases.push({ classname: "run", name: "run", result: { kind: "error", message: error.message } });
  return junitXml("kwire conformance --client", cases);
}

function toJunitCase(reported: ReportedCheck): JunitCase {
  const { id, result, reason = "", isProblem, check, ruleId, exchanges = [], stderr = [], command } = reported;
  const names = { classname: id.split("/").slice(0, 2).join("."), name: id };
  if (result === "pass" || result === "note") return { ...names, result: undefined, output: reason };
  if (!isProblem)
    return {
      ...names,
      result: { kind: "skipped", message: `${hasFailed(reported) ? "known failure" : result}: ${reason}` },
    };
  const details = [getRule(ruleId).text, check.story, ...exchanges, ...stderr, command].join("\n");
  return { ...names, result: { kind: result === "timeout" ? "error" : "failure", message: reason, details } };
}
