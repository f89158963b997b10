import type { Judgement } from "../../../troubleshoot/verdict/index.ts";

/**
 * A sentence about how the program was run, with its weight.
 *
 * - `survivor`: the program may still run, so the verdict is `unknown`, even after a failure.
 * - `gap`: the verdict is `unknown`, unless committed input lacks its output.
 * - `excuse`: the tap may have stopped the program too early. A pass stays, and a failure without lasting harm becomes `unknown`.
 * - `failure`, `doubt`, `checked`: as in the verdict's own remarks.
 */
export type StopRemark = readonly [kind: "survivor" | "gap" | "excuse" | "failure" | "doubt" | "checked", text: string];

/** Adds remarks to a verdict, and changes it by their weight. */
export function addStopRemarks(
  judgement: Judgement,
  remarks: readonly StopRemark[],
  hasLastingHarm: boolean,
): Judgement {
  const select = (...kinds: StopRemark[0][]): string[] =>
    remarks.filter(([kind]) => kinds.includes(kind)).map(([, text]) => text);
  const checked = [...judgement.checked, ...select("checked")];
  if (judgement.verdict === "passed" && select("survivor", "gap", "failure", "doubt").length === 0) {
    const excuses = select("excuse");
    const { limits, notChecked } = judgement;
    return { ...judgement, checked, limits: [...excuses, ...limits], notChecked: [...excuses, ...notChecked] };
  }
  const hasFailure = judgement.verdict === "failed" || select("failure").length > 0;
  const mayBeUnfinished = select("gap").length > 0 || (select("excuse").length > 0 && !hasLastingHarm);
  const isExcused = select("survivor").length > 0 || (mayBeUnfinished && !judgement.hasCommittedLoss);
  const verdict = hasFailure && !isExcused ? "failed" : "unknown";
  const reasons = [...select("survivor", "gap", "excuse", "failure", "doubt"), ...judgement.reasons];
  return { ...judgement, verdict, checked, reasons };
}
