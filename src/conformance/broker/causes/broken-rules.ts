/** Finds the rule that a failure breaks, if that rule protects an ordinary program. @module */

import { errorCodes } from "../../../core/messages/index.ts";
import { getProtections } from "../../../core/rules/index.ts";
import { isErrorIn } from "../model/error-names.ts";
import { isInvalidRequest } from "../model/plan.ts";
import { nameError } from "../results/judge.ts";
import { MISSING_ENTRY } from "../results/symptom.ts";
import { findOrigins } from "./consequences.ts";
import { type CheckFinding, listCheckFindings } from "./findings.ts";
import { needsRemovedVersion } from "./removed-versions.ts";
import { listSigns, UNSERVED } from "./signs.ts";

/** The rules of a request that isn't served, unless its check is about that. */
const SERVING_RULES = { refused: "serve-advertised-versions", unreadable: "response-version" } as const;
/** The first version of DeleteTopics with TOPIC_DELETION_DISABLED. */
const NAMES_DISABLED_DELETION = 3;

/** A rule without which a program goes wrong. */
export interface BrokenRule {
  id: string;
  /** What the program's user sees. */
  failure: string;
  /** Whether a valid request isn't served. */
  isUnserved: boolean;
}

/** Returns undefined if a finding is only a difference. */
export function findBrokenRule(finding: CheckFinding): BrokenRule | undefined {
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

/** Whether the very thing that a check waits or looks for isn't there. */
function isOmission({ failure: { step, kafka, row = "" }, symptom: { field } }: CheckFinding): boolean {
  if (field === MISSING_ENTRY) return kafka?.rows[row] !== "null";
  return field === step.rule || field === "lateResponse";
}

/** Whether Kafka refuses the request too, by a policy, or no common program sends it. */
function mayRefuse({ api, check, failure, symptom }: CheckFinding): boolean {
  if (symptom.harm !== "refused") return false;
  const hasOldDeletion = api === "DeleteTopics" && check.version! < NAMES_DISABLED_DELETION;
  const disabledDeletion = hasOldDeletion ? errorCodes.INVALID_REQUEST : errorCodes.TOPIC_DELETION_DISABLED;
  const isByPolicy = isErrorIn(symptom.errors?.got, [disabledDeletion, errorCodes.POLICY_VIOLATION]);
  // No client logs in on a port without SASL.
  const isMisplacedLogin = isErrorIn(nameError(failure.kafka?.rows.errorCode ?? ""), [errorCodes.ILLEGAL_SASL_STATE]);
  const isRare = getProtections()[SERVING_RULES.refused]!.rareChecks!.includes(check.id);
  return isByPolicy || isMisplacedLogin || isRare || failure.needsMissingTransactions === true;
}

/** With `--only`, a failure can follow from a step that isn't reported. A whole run would list it under that step. */
function findUnreportedOrigin(finding: CheckFinding): CheckFinding | undefined {
  const earlierFindings = (finding.check.unreportedFailures ?? []).flatMap(listCheckFindings);
  return findOrigins([...earlierFindings, finding]).get(finding);
}
