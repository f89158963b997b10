import { EXIT_CODES } from "../verdict/compare.ts";
import type { TapRun } from "../verdict/run-tap.ts";
import type { KnownCase } from "./known-cases.ts";
import { isShareCase, type ServiceCase } from "./service-cases.ts";
import type { ServiceTrial } from "./service-trial.ts";

type Verdict = TapRun["report"]["verdict"];

/** The tap's verdict next to the truth. */
export interface Comparison {
  verdict: Verdict;
  isHarmed: boolean;
  truth: string;
  /** Empty if the tap is right. */
  disagreements: string[];
}

function compare({ report, exitCode }: TapRun, truth: string, right: Verdict[], basis = report.basis): Comparison {
  const { verdict, reasons } = report;
  const disagreements = [];
  if (!right.includes(verdict)) disagreements.push(`expected ${right.join(" or ")}, got ${verdict}`, ...reasons);
  if (exitCode !== EXIT_CODES[verdict])
    disagreements.push(`exit code: expected ${EXIT_CODES[verdict]}, got ${exitCode}`);
  if (report.basis !== basis) disagreements.push(`basis: expected ${basis}, got ${report.basis}`);
  return { verdict, isHarmed: right.includes("failed"), truth, disagreements };
}

/** Throws if the run didn't go as planned, because the right verdict is then unknown. */
export function compareKnown(one: KnownCase, run: TapRun & { truth: string }): Comparison {
  if (!one.truth.test(run.truth)) throw new Error(`expected the truth ${one.truth}, got "${run.truth}"`);
  return compare(run, run.truth, one.verdicts, one.basis);
}

/** Duplicates are no harm if the tester has allowed them. A share group keeps no order. Without an expectation, nothing passes. */
export function compareService(one: ServiceCase, trial: ServiceTrial): Comparison {
  const { missing, twice, reordered } = trial.truth;
  const isHarmed =
    missing > 0 || (reordered > 0 && !isShareCase(one)) || (twice > 0 && one.expects !== "at-least-once");
  return compare(
    trial,
    `${missing} missing, ${twice} twice, ${reordered} reordered`,
    one.expects === "nothing"
      ? [...(isHarmed ? (["failed"] as const) : []), "unknown"]
      : [isHarmed ? "failed" : "passed"],
    "log",
  );
}
