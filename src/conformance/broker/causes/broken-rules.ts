/** Finds the rule that a failure breaks, if that rule protects an ordinary program. @module */

import { getProtections } from "../../../core/rules/index.ts";
import { isInvalidRequest } from "../model/plan.ts";
import { MISSING_ENTRY } from "../results/symptom.ts";
import { findOrigins } from "./consequences.ts";
import { type CheckFinding, listCheckFindings } from "./findings.ts";
import { needsRemovedVersion } from "./removed-versions.ts";
import { listSigns, UNSERVED } from "./signs.ts";
import { mayRefuse, SERVING_RULES } from "./unserved.ts";

/** A rule without which a program goes wrong. */
export interface BrokenRule {
  id: string;
  /** What the program's user sees. */
  failure: string;
  /** Whether a valid request isn't served. */
  isUnserved: boolean;
}

/** Returns the rule that a finding breaks. A mere difference has none. */
export function findBrokenRule(finding: CheckFinding): BrokenRule | undefined {
  if (finding.failure.setting) return undefined;
  const origin = findUnreportedOrigin(finding) ?? finding;
  if (isInvalidRequest(origin.failure.step) || needsRemovedVersion(origin.check) || mayRefuse(origin)) return undefined;
  const signs = listSigns(origin);
  const id = chooseRule(origin, signs);
  const failure = id && getProtections()[id]?.failure;
  return failure ? { id, failure, isUnserved: signs.includes(UNSERVED) } : undefined;
}

/** A check compares every field, so the field that is wrong may belong to another rule. */
function chooseRule(finding: CheckFinding, signs: readonly string[]): string | undefined {
  const { failure, symptom } = finding;
  const protections = getProtections();
  const hasSign = (listed: readonly string[] = []): boolean => listed.some((sign) => signs.includes(sign));
  if (hasSign(protections[failure.rule.ruleId]?.about) || isOmission(finding)) return failure.rule.ruleId;
  if (symptom.harm === "refused" || symptom.harm === "unreadable") return SERVING_RULES[symptom.harm];
  return Object.keys(protections).find((id) => hasSign(protections[id]!.owns));
}

/** Whether the check waited or looked for something that never came. */
function isOmission({ failure: { step, kafka, row = "" }, symptom: { field } }: CheckFinding): boolean {
  if (field === MISSING_ENTRY) return kafka?.rows[row] !== "null";
  return field === step.rule || field === "lateResponse";
}

/** With `--only`, a failure can follow from a step that isn't reported. A whole run would list it under that step. */
function findUnreportedOrigin(finding: CheckFinding): CheckFinding | undefined {
  const earlierFindings = (finding.check.unreportedFailures ?? []).flatMap(listCheckFindings);
  if (earlierFindings.length === 0) return undefined;
  return findOrigins([...earlierFindings, finding]).get(finding);
}
