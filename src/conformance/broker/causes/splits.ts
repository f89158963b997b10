/** Finds out whether the version or the compression of a request decides if a symptom shows. @module */

import { groupsByKey, groupsOf } from "../../../core/collections/index.ts";
import { COMPRESSION_TYPES, type CompressionType } from "../../../core/compression/index.ts";
import type { DecodedFrame } from "../../../core/protocol/index.ts";
import { readBatches } from "../../../core/records/index.ts";
import { nameLookupCheck } from "../checks/first-programs.ts";
import type { Body } from "../model/check.ts";
import { isReading } from "../model/state-parts.ts";
import { listSuspects } from "../process/crash.ts";
import type { CheckResult } from "../results/judge.ts";
import type { BrokerFinding } from "./findings.ts";
import { needsRemovedVersion } from "./removed-versions.ts";
import { listHandled } from "./suspects.ts";

/** The values with which a request shows a symptom, and those with which it doesn't. */
export interface CauseSplit<Value> {
  failed: Value[];
  passed: Value[];
}

/** The part of a check's ID that only says in which version it sends its request. */
const VERSION_IN_ID = /(?:[/-]v\d+|-oldest)(?=\/|$)/;

/**
 * Returns null unless the version decides whether some requests show a symptom.
 * Other requests may show it in any version, because two bugs can look alike.
 */
export function splitVersions(
  group: readonly BrokerFinding[],
  allChecks: readonly CheckResult[],
): CauseSplit<number> | null {
  const { api, symptom } = group[0]!;
  if (group.some((finding) => finding.api !== api || finding.check.request?.api.name !== api)) return null;
  // Each write changes the values that the next version gets.
  if (symptom.field && !isReading(api)) return null;
  const passes = groupsByKey(
    allChecks.filter(({ result }) => result === "pass"),
    nameRequest,
  );
  const listPassed = (checks: readonly CheckResult[]): number[] =>
    listVersions(checks.flatMap((check) => passes.get(nameRequest(check)) ?? []));
  const checks = group.map(({ check }) => check);
  const inSeveralVersions = checks.filter((check) => VERSION_IN_ID.test(check.id) || passes.has(nameRequest(check)));
  const workingVersions = listPassed(inSeveralVersions);
  const telling = groupsOf(inSeveralVersions, nameRequest)
    .filter((ofRequest) => !listVersions(ofRequest).some((version) => workingVersions.includes(version)))
    .flat();
  const [failed, passed] = [listVersions(telling), listPassed(telling)];
  // A broker may refuse a write because it has just accepted the same one.
  const mayBeRepeated = symptom.errors && !isReading(api) && passed.length === 1 && passed[0]! < failed[0]!;
  return passed.length > 0 && !mayBeRepeated ? { failed, passed } : null;
}

function nameRequest({ id }: CheckResult): string {
  return id.replace(VERSION_IN_ID, "");
}

function listVersions(checks: readonly CheckResult[]): number[] {
  const versions = new Set(checks.flatMap(({ request }) => request?.version ?? []));
  return [...versions].sort((a, b) => a - b);
}

/**
 * Returns null unless a write or a lookup never passes with some compression types, and never shows the symptom with others.
 * @param handled the requests that the broker has understood
 */
export function splitCompression(
  group: readonly BrokerFinding[],
  allChecks: readonly CheckResult[],
  handled: readonly DecodedFrame[],
): CauseSplit<CompressionType> | null {
  if (group[0]!.api === "ListOffsets") return splitLookups(group, allChecks);
  // Wrong data can come from an earlier write.
  if (group.some(({ api, symptom }) => api !== "Produce" || symptom.field)) return null;
  const current = group.filter(({ check }) => !needsRemovedVersion(check));
  const failedTypes = collectCompressionTypes(current.flatMap(listFailedRequests));
  if (failedTypes.size === 0) return null;
  const passes = allChecks.filter((check) => check.result === "pass" && !needsRemovedVersion(check));
  const passedTypes = collectCompressionTypes(listHandled([], passes));
  const handledTypes = collectCompressionTypes(handled);
  const failed = COMPRESSION_TYPES.filter((type) => failedTypes.has(type));
  const passed = COMPRESSION_TYPES.filter((type) => handledTypes.has(type) && !failedTypes.has(type));
  const neverPassed = failed.filter((type) => !passedTypes.has(type));
  return neverPassed.length > 0 && passed.length > 0 ? { failed: neverPassed, passed } : null;
}

/** The same lookup by time runs on a batch of each compression type. */
function splitLookups(
  group: readonly BrokerFinding[],
  allChecks: readonly CheckResult[],
): CauseSplit<CompressionType> | null {
  const listTypes = (checks: readonly CheckResult[]): CompressionType[] =>
    COMPRESSION_TYPES.filter((type) => checks.some(({ id }) => id === nameLookupCheck(type)));
  const failed = listTypes(group.map(({ check }) => check));
  const passed = listTypes(allChecks.filter(({ result }) => result === "pass"));
  return failed.length > 0 && passed.length > 0 ? { failed, passed } : null;
}

function listFailedRequests({ check: { request, crashes } }: BrokerFinding): DecodedFrame[] {
  if (crashes) return crashes.flatMap(listSuspects).flatMap(({ frame }) => frame ?? []);
  return request ? [request] : [];
}

function collectCompressionTypes(requests: readonly DecodedFrame[]): Set<CompressionType> {
  const topics: Body[] = requests.flatMap(
    ({ api, body }) => (api.name === "Produce" && (body as Body).topicData) || [],
  );
  const partitions: Body[] = topics.flatMap(({ partitionData = [] }) => partitionData);
  const batches = partitions.flatMap(({ records }) => (records ? readBatches(records).batches : []));
  return new Set(batches.flatMap(({ compression }) => compression ?? []));
}
