import type { ClientResult } from "../../../../conformance/client/index.ts";
import { getRule } from "../../../../core/rules/index.ts";
import type { JunitCase } from "../../../io/junit-xml.ts";
import { type AdapterCheck, type AdapterRun, hasFailed } from "../adapter-run.ts";

/** A result with what the command adds. */
export interface ReportedCheck extends ClientResult, AdapterCheck {
  /** Repeats the check. */
  command: string;
  /** The file that `--save` wrote. */
  capture: string | undefined;
}

/** The results of a client. */
export type ClientRun = AdapterRun<ReportedCheck>;

/** Returns the checks of `--json`. */
export function formatClientJson({ checks }: ClientRun): object {
  return {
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
  };
}

/** A note passes, and a timeout is an error. */
export function toJunitCase(reported: ReportedCheck): JunitCase {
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
