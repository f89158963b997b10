import { groupsByKey, type Some } from "../../../core/collections/index.ts";
import { listSenders } from "../census/senders.ts";
import type { CheckResult } from "../judge.ts";
import { isInvalidRequest } from "../plan.ts";
import { describeEffect, findFieldEffect } from "./effects.ts";
import { findSuspectShapes, listCommonSenders } from "./suspects.ts";
import { BROKER_HARMS, type BrokerHarm, type FailureSymptom, findSymptom } from "./symptom.ts";

/** Failed checks that show the same fault. */
export interface BrokerCause<Check extends CheckResult = CheckResult> {
  harm: BrokerHarm;
  /** What the broker does. */
  summary: string;
  /** What that breaks. */
  effect: string;
  /** What all its requests have, and no request that passed. It is a hint, and proves nothing. */
  shapes: string[];
  /** The clients of the census that send each of these shapes, and a version that failed. Without shapes, it is empty. */
  clients: string[];
  /** The first one shows the fault best. */
  checks: Some<Check>;
}

/** A failed check with its symptom. */
interface Finding<Check extends CheckResult = CheckResult> {
  check: Check;
  api: string;
  symptom: FailureSymptom;
}

/** No earlier failure excuses these. */
const GRAVE_HARMS: readonly BrokerHarm[] = ["crash", "open-access", "unreadable"];
/** These APIs change nothing that a later step reads. */
const READING_APIS = /Describe|^List|^(?:Offset)?Fetch$|^(?:Metadata|FindCoordinator|OffsetForLeaderEpoch|Heartbeat)$/;

/** Groups failures by their symptom, and puts the most harmful first. A failure that follows from another joins it. */
export function listCauses<Check extends CheckResult>(
  failed: readonly Check[],
  allChecks: readonly CheckResult[],
): BrokerCause<Check>[] {
  const findings = failed.map((check) => ({
    check,
    api: check.api ?? check.failure!.step.api,
    symptom: findSymptom(check),
  }));
  const independent: Finding<Check>[] = [];
  const sequels: { sequel: Finding<Check>; origin: Finding<Check> }[] = [];
  for (const finding of findings) {
    const origin = independent.findLast((earlier) => leadsTo(earlier, finding));
    if (origin) sequels.push({ sequel: finding, origin });
    else independent.push(finding);
  }
  const groups = groupsByKey(independent.toSorted(compareUrgency), ({ symptom }) => symptom.key);
  const causes = new Map([...groups].map(([key, group]) => [key, describeCause(group, allChecks)]));
  for (const { sequel, origin } of sequels) {
    // A symptom that also shows by itself is the better explanation, unless the step reads back what the origin did.
    const readsBack = haveSameRule(origin, sequel) && !READING_APIS.test(origin.api);
    const cause = (!readsBack && causes.get(sequel.symptom.key)) || causes.get(origin.symptom.key)!;
    cause.checks = [...cause.checks, sequel.check];
  }
  return [...causes.values()];
}

/** Within a harm, wrong values with a known effect and missing refusals come first, then the APIs of most clients. */
function compareUrgency(a: Finding, b: Finding): number {
  const weigh = ({ api, symptom }: Finding): number =>
    Number(findFieldEffect(api, symptom) !== undefined || symptom.errors?.got === "NONE");
  return (
    BROKER_HARMS.indexOf(a.symptom.harm) - BROKER_HARMS.indexOf(b.symptom.harm) ||
    weigh(b) - weigh(a) ||
    listSenders(b.api).length - listSenders(a.api).length
  );
}

/** Whether an earlier step of the same series has left another state than on Kafka, which a later one can see. */
function leadsTo(earlier: Finding, later: Finding): boolean {
  const [firstSeries, secondSeries] = [earlier, later].map(({ check }) => check.id.split("/", 2).join());
  const { step, hasDoneItsWork, relation } = earlier.check.failure!;
  if (firstSeries !== secondSeries || GRAVE_HARMS.includes(later.symptom.harm)) return false;
  // Invalid requests run last, whatever their place in the series.
  if (isInvalidRequest(step) && !isInvalidRequest(later.check.failure!.step)) return false;
  // A refusal changes nothing, whichever error it has.
  const { errors } = earlier.symptom;
  if (errors && errors.expected !== "NONE" && errors.got !== "NONE") return false;
  // A relation holds in any state.
  if (relation || later.check.failure!.relation) return false;
  if (!hasDoneItsWork && haveSameRule(earlier, later)) return true;
  const hasLeftOtherState = (!hasDoneItsWork || step.keep !== undefined) && !READING_APIS.test(earlier.api);
  return hasLeftOtherState && (later.symptom.field !== undefined || later.symptom.harm === "refused");
}

/** Checks of all kinds share the rule `each-entry`. */
function haveSameRule(a: Finding, b: Finding): boolean {
  const { rule } = a.check.failure!.step;
  return rule === b.check.failure!.step.rule && rule !== "each-entry";
}

function describeCause<Check extends CheckResult>(
  group: readonly Finding<Check>[],
  allChecks: readonly CheckResult[],
): BrokerCause<Check> {
  const { check, api, symptom } = group[0]!;
  const { step, sent } = check.failure!;
  const checks: Some<Check> = [check, ...group.slice(1).map((finding) => finding.check)];
  const shapes = findSuspectShapes(checks, symptom.harm, allChecks);
  return {
    harm: symptom.harm,
    // Without the check, it would read as if the API always did that.
    summary: `${step.connection?.kind === "frames" ? sent : api} ${symptom.text}, in ${check.id}.`,
    effect: describeEffect(api, symptom),
    shapes,
    clients: listCommonSenders(shapes, checks),
    checks,
  };
}
