import type { BasicResult } from "../../shared/index.ts";
import type { FaultRun } from "./fault-run.ts";
import { FAILOVER_FAULTS, NO_FAULT } from "./faults.ts";
import type { FaultFinding } from "./findings.ts";
import { FAILOVER_COLUMNS, FAILOVER_SYMPTOMS, type FailoverColumn, type FailoverSymptom } from "./symptoms.ts";

/** One column of one fault. */
export interface FailoverCheck {
  id: string;
  fault: string;
  column: FailoverColumn;
  rule: string;
}

/** A check with what it has found, worst first. */
export interface FailoverResult extends FailoverCheck, BasicResult {
  findings: FaultFinding[];
}

/** In the order of the report. Without a fault, there is no failover. */
export const FAILOVER_CHECKS: readonly FailoverCheck[] = FAILOVER_FAULTS.flatMap((fault) =>
  Object.entries(FAILOVER_COLUMNS)
    .filter(([column]) => fault !== NO_FAULT || column !== "failover")
    .map(([column, rule]) => ({
      id: `${fault.id}/${column}`,
      fault: fault.id,
      column: column as FailoverColumn,
      rule,
    })),
);

/** Whether a symptom only follows from another one. Without its partitions, a client can't read or run transactions either. */
function followsFromWrites(symptom: FailoverSymptom, { findings }: FaultRun): boolean {
  return (symptom === "reads-stop" || symptom === "transactions-stop") && findings.has("writes-stop");
}

/** Whether a finding counts against its fault. `control` is the run without a fault. */
export function isBlamed(symptom: FailoverSymptom, run: FaultRun, control: FaultRun): boolean {
  const isInControl = control.findings.has(symptom) && FAILOVER_SYMPTOMS[symptom].column !== "failover";
  return run === control || !(isInControl || followsFromWrites(symptom, run));
}

/** Returns a check's result from the run of its fault. */
export function judgeCheck(check: FailoverCheck, run: FaultRun, control: FaultRun): FailoverResult {
  const found = (Object.keys(FAILOVER_SYMPTOMS) as FailoverSymptom[])
    .filter((symptom) => FAILOVER_SYMPTOMS[symptom].column === check.column)
    .flatMap((symptom) => run.findings.get(symptom) ?? []);
  const findings = found.filter(({ symptom }) => isBlamed(symptom, run, control));
  const [worst] = findings;
  if (worst) {
    const { title, effect = [] } = FAILOVER_SYMPTOMS[worst.symptom];
    return { ...check, findings, result: "fail", reason: [`${title}.`, worst.story, effect].flat().join(" ") };
  }
  if (found.length === 0) return { ...check, findings, result: "pass", ...run.gaps[check.column] };
  const reason = "the same happens without a fault";
  return { ...check, findings, result: "skipped", reason, blockedBy: `${NO_FAULT.id}/${check.column}` };
}
