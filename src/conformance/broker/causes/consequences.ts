/** Tells the findings that need a fix of their own from those that follow from another. @module */

import { groupsByKey, groupsOf } from "../../../core/collections/index.ts";
import { errorCodes } from "../../../core/messages/index.ts";
import { toHex } from "../../../core/wire/index.ts";
import { isErrorIn, ROUTING_ERRORS } from "../model/error-names.ts";
import { isInvalidRequest } from "../model/plan.ts";
import { findSubject, isReading, listNeeds } from "../model/state-parts.ts";
import { isErrorRow } from "../results/judge.ts";
import { type BrokerHarm, isTooLow, MISSING_ENTRY, SHORT_LOG } from "../results/symptom.ts";
import type { CheckFinding } from "./findings.ts";

/** No earlier failure excuses these. */
const GRAVE_HARMS: readonly BrokerHarm[] = ["crash", "open-access", "unreadable"];
const LOG_POSITIONS = [
  "Produce baseOffset",
  "Fetch records",
  "Fetch highWatermark",
  "Fetch lastStableOffset",
  "ListOffsets offset",
];
const LEADER_LOOKUPS = ["Metadata brokers", "Metadata leaderId"];
const COORDINATOR_LOOKUPS = ["Metadata brokers", "FindCoordinator coordinators", "FindCoordinator nodeId"];
const COMPARED_SPARE_BYTES = 32;

/**
 * Returns the origin of each finding that is only a consequence.
 * @param findings in the order of their steps
 * @param breaksRule tells the two classes apart. Another series never changes the class of a consequence.
 */
export function findOrigins<Found extends CheckFinding>(
  findings: readonly Found[],
  breaksRule: (finding: Found) => boolean = () => false,
): Map<Found, Found> {
  const origins = findMisreadValues(findings);
  const sequels = findSequels(findings.filter((finding) => !origins.has(finding)));
  const independent = findings.filter((finding) => !origins.has(finding) && !sequels.has(finding));
  const byKey = groupsByKey(independent, ({ symptom }) => symptom.key);
  for (const [sequel, origin] of sequels) {
    // A symptom that also shows by itself is the better explanation, unless the step reads back what the origin did.
    const readsBack = haveSameRule(origin, sequel) && !isReading(origin.api);
    const root = origins.get(origin) ?? origin;
    const alike = byKey.get(sequel.symptom.key)?.[0];
    origins.set(sequel, alike && !readsBack && breaksRule(alike) === breaksRule(root) ? alike : root);
  }
  for (const finding of independent) {
    const origin = findOriginElsewhere(finding, independent);
    if (origin) origins.set(finding, origin);
  }
  for (const [finding, origin] of origins) origins.set(finding, origins.get(origin) ?? origin);
  return origins;
}

/** Returns the origin of each finding that follows from an earlier step. Only the steps of a behaviour depend on each other. */
function findSequels<Found extends CheckFinding>(findings: readonly Found[]): Map<Found, Found> {
  const dependent = findings.filter(({ check }) => check.kind === "behaviour");
  const sequels = new Map<Found, Found>();
  for (const ofSeries of groupsOf(dependent, ({ failure }) => failure.series.id)) {
    const earlier: Found[] = [];
    for (const finding of ofSeries) {
      const origin = earlier.findLast((candidate) => leadsTo(candidate, finding));
      if (origin) sequels.set(finding, origin);
      // The first wrong value of a response is the most harmful one.
      if (earlier.at(-1)?.check.id !== finding.check.id || earlier.at(-1)!.failure.spareBytes) earlier.push(finding);
    }
  }
  return sequels;
}

/** Some symptoms say less than one that another series shows. */
function findOriginElsewhere<Found extends CheckFinding>(
  { api, symptom, failure }: Found,
  findings: readonly Found[],
): Found | undefined {
  const isMisrouted = ({ errors }: Found["symptom"]): boolean => isErrorIn(errors?.got, ROUTING_ERRORS);
  if (symptom.field === MISSING_ENTRY) {
    const ofApi = findings.filter(
      (other) => other.api === api && other.symptom.field !== MISSING_ENTRY && !isMisrouted(other.symptom),
    );
    return (
      ofApi.find((other) => other.failure.row?.endsWith(".length") && other.symptom.field !== "records") ??
      ofApi.find((other) => other.symptom.harm === "refused" && other.failure.row === "errorCode")
    );
  }
  const mayLackRecords = isTooLow(failure) || (failure.relation && api === "Produce");
  // A short log only explains other series if it shows after a plain write.
  if (mayLackRecords && LOG_POSITIONS.includes(`${api} ${symptom.field}`))
    return findings.find((other) => other.symptom.field === SHORT_LOG && other.failure.series.hasPlainWrites);
  // An extra topic also has a name that the request doesn't have.
  if (failure.relation && symptom.field === "name" && failure.field!.startsWith("topics["))
    return findings.find(
      (other) => other.api === api && other.failure.row === "topics.length" && !isTooLow(other.failure),
    );
  if (!isMisrouted(symptom)) return undefined;
  // kwire has sent the request where a wrong lookup pointed.
  const lookups = isErrorIn(symptom.errors!.got, [errorCodes.NOT_COORDINATOR]) ? COORDINATOR_LOOKUPS : LEADER_LOOKUPS;
  return findings.find((other) => lookups.includes(`${other.api} ${other.symptom.field}`));
}

/**
 * Spare bytes can also mean that the response has an extra field, so that the values after it are misread.
 * They are only spare if the same ones follow a response whose errors and lists are right.
 */
function findMisreadValues<Found extends CheckFinding>(findings: readonly Found[]): Map<Found, Found> {
  const responses = groupsOf(findings, ({ check }) => check.id).filter(([first]) => first.failure.spareBytes);
  const describeEnd = ({ api, check, failure }: Found): string =>
    `${api} v${check.version} ${toHex(failure.spareBytes!.subarray(0, COMPARED_SPARE_BYTES))}`;
  const isStructural = ({ failure: { row = "" } }: Found): boolean => isErrorRow(row) || row.endsWith(".length");
  const witnesses = responses.filter(
    (ofResponse) => ofResponse[0].check.kind === "behaviour" && !ofResponse.some(isStructural),
  );
  const harmlessEnds = new Set(witnesses.map(([spare]) => describeEnd(spare)));
  const misread = responses.filter(([spare]) => !harmlessEnds.has(describeEnd(spare)));
  return new Map(misread.flatMap(([spare, ...values]) => values.map((value) => [value, spare] as const)));
}

/** Whether an earlier step of the same series has left another state than on Kafka, which a later one can see. */
function leadsTo(earlier: CheckFinding, later: CheckFinding): boolean {
  const { step, hasDoneItsWork, relation } = earlier.failure;
  if (hasDoneItsWork || earlier.check.id === later.check.id || GRAVE_HARMS.includes(later.symptom.harm)) return false;
  // Invalid requests run last, whatever their place in the series.
  if (isInvalidRequest(step) && !isInvalidRequest(later.failure.step)) return false;
  // A refusal changes nothing, whichever error it has.
  const { errors } = earlier.symptom;
  if (errors && errors.expected !== "NONE" && errors.got !== "NONE") return false;
  // A relation holds in any state, and a detour has built the state again.
  if (relation || later.failure.relation || earlier.failure.wasBypassed) return false;
  // Whatever went wrong before, the broker has acknowledged these records.
  if (later.failure.hidesRecords && !earlier.symptom.losesData) return false;
  // A reading request only shows that something hasn't happened. Another such request may show it again.
  if (haveSameRule(earlier, later) && (!isReading(earlier.api) || isReading(later.api))) return true;
  const changedPart = isErrorIn(errors?.expected, [errorCodes.NON_EMPTY_GROUP]) ? "members" : findSubject(step);
  const hasLeftOtherState = !isReading(earlier.api) && listNeeds(later.failure.step).includes(changedPart);
  return hasLeftOtherState && (later.symptom.field !== undefined || later.symptom.harm === "refused");
}

/** Checks of all kinds share the rule `each-entry`. */
function haveSameRule({ failure: a }: CheckFinding, { failure: b }: CheckFinding): boolean {
  return a.step.rule === b.step.rule && a.step.rule !== "each-entry";
}

/**
 * Whether a symptom is only another side of the same fault. Then it never shows without the leading one.
 * And either that never shows without it, or both values are always wrong in the same way.
 */
export function isCompanion(companion: readonly CheckFinding[], leading: readonly CheckFinding[]): boolean {
  if (leading[0]!.failure.fault || companion[0]!.failure.fault || leading[0]!.api !== companion[0]!.api) return false;
  const leadingByCheck = new Map(leading.map((finding) => [finding.check.id, finding]));
  if (!companion.every(({ check }) => leadingByCheck.has(check.id))) return false;
  const isAlike = (finding: CheckFinding): boolean => areWrongAlike(finding, leadingByCheck.get(finding.check.id)!);
  return new Set(companion.map(({ check }) => check.id)).size === leadingByCheck.size || companion.every(isAlike);
}

function areWrongAlike(a: CheckFinding, b: CheckFinding): boolean {
  const [first, second] = [a, b].map(({ failure: { row = "", rows, kafka } }) => ({
    got: Number(rows[row]),
    distance: Number(rows[row]) - Number(kafka?.rows[row]),
  }));
  return first!.got === second!.got || first!.distance === second!.distance;
}
