/** Says how a broker's author can do without a feature, instead of fixing it. @module */

import {
  type BrokerCause,
  type CheckResult,
  findSymptom,
  hasShownHarm,
  isAdminApi,
  listFailedUses,
  nameOfferCheck,
  USE_CHECKS,
} from "../../../../conformance/broker/index.ts";
import { compilePatterns } from "../../../../conformance/shared/index.ts";
import { groupsOf } from "../../../../core/collections/index.ts";
import type { ConformanceFlags } from "../flags.ts";
import { LONGEST_SKIP } from "../report-parts.ts";
import { formatVersions } from "./cause-text.ts";

/** You can't decline connecting, writing or reading. */
const BASIC_APIS = ["ApiVersions", "Metadata", "Produce", "Fetch"];
/** Consumers need each of these, so leaving out one repairs nothing. */
const CONSUMER_APIS = /^(?:ListOffsets|FindCoordinator|(?:Join|Sync|Leave)Group|Heartbeat|Offset(?:Commit|Fetch))$/;

/** Returns the sentence for a thing to fix, or nothing if it can't be declined. */
export function describeDeclining(
  cause: BrokerCause,
  checks: readonly CheckResult[],
  { only, verbose }: ConformanceFlags,
): string | undefined {
  if (hasShownHarm(cause)) return describeSkippedCells(listCellsToSkip(cause));
  const { example, brokenRule } = cause;
  const featureSkip = example.failure?.step.skipToDecline;
  if (featureSkip && brokenRule?.id === example.failure!.step.rule) return describeSkippedCells([featureSkip]);
  // Without the API, that check would fail instead.
  const offerCheck = checks.find(({ id, result }) => id === nameOfferCheck(example.api!) && result === "pass");
  if (!brokenRule?.isUnserved) {
    const isOptional = example.api === "ConsumerGroupHeartbeat" || isAdminApi(example.api!);
    const end = offerCheck ? `, and add --skip '${offerCheck.id}'` : ".";
    return isOptional ? `To do without it, stop advertising ${example.api}${end}` : undefined;
  }
  const failedIds = listChecksOfFeature(cause).map(({ id }) => id);
  // A few checks don't show what else works.
  const skip = (only ? failedIds : listPatternsToSkip(failedIds, checks)).join();
  const offer = only || (offerCheck && !cause.versions) ? undefined : nameFailingOffer(cause, checks);
  const fits = verbose || skip.length <= LONGEST_SKIP;
  const skipping = fits ? `add --skip '${skip}'` : "skip its checks: --verbose prints the --skip for them.";
  return `Kafka handles this request. To do without it, ${offer ? `stop advertising ${offer}, or ` : ""}${skipping}`;
}

/** InitProducerId serves two features, and a broker may only want one. */
function describeSkippedCells(patterns: readonly string[]): string | undefined {
  const transactional = patterns.filter(isTransactional);
  const others = patterns.filter((pattern) => !isTransactional(pattern));
  if (transactional.length > 0 && others.some((pattern) => pattern.endsWith("/idempotent-write")))
    return `To do without transactions, add --skip '${transactional}'. To do without idempotence too, add --skip '${others}'`;
  return patterns.length > 0 ? `To do without it, add --skip '${patterns}'` : undefined;
}

function isTransactional(pattern: string): boolean {
  return /\/(?:transaction|read-process-write)$/.test(pattern);
}

/** Returns the patterns for the cells that a missing feature fails. */
function listCellsToSkip(cause: BrokerCause): string[] {
  if (cause.harm !== "missing-api" || BASIC_APIS.includes(cause.example.api!)) return [];
  const rows = groupsOf(listFailedUses(cause), ({ use }) => use);
  return rows.flatMap((cells) => {
    const [{ use }] = cells;
    const isWholeRow = USE_CHECKS.every((cell) => cell.use !== use || cells.includes(cell));
    return isWholeRow ? `uses/*/${use.name}` : cells.map(({ id }) => id);
  });
}

/** If Kafka refuses a request too, the same error there is another fault, unless it follows from a step of the feature. */
function listChecksOfFeature({ checks }: BrokerCause): CheckResult[] {
  const isRefusedByKafka = (check: CheckResult): boolean =>
    check.failure !== undefined && ["wrong-error", "invalid-request"].includes(findSymptom(check).harm);
  const seriesIds = new Set(
    checks.filter((check) => !isRefusedByKafka(check)).map(({ failure }) => failure?.series.id),
  );
  return checks.filter(({ failure }) => seriesIds.has(failure?.series.id));
}

/** Returns a few patterns that match these checks, and no other check that has run. */
function listPatternsToSkip(failedIds: readonly string[], checks: readonly CheckResult[]): string[] {
  const judged = checks.filter(({ result }) => result !== "skipped" && result !== "absent");
  const otherIds = judged.map(({ id }) => id).filter((id) => !failedIds.includes(id));
  const patterns: string[] = [];
  const countMatches = (pattern: string): number => failedIds.filter(compilePatterns([pattern])).length;
  for (const id of failedIds) {
    if (compilePatterns(patterns)(id)) continue;
    const safePatterns = listPatterns(id).filter((pattern) => !otherIds.some(compilePatterns([pattern])));
    const [widest = id] = safePatterns.sort((a, b) => countMatches(b) - countMatches(a));
    patterns.push(widest);
  }
  return patterns;
}

/** Returns patterns that match an ID. The ID itself comes first. */
function listPatterns(id: string): string[] {
  const parts = id.split("/");
  const beginnings = parts.slice(1).map((_, index) => parts.slice(0, parts.length - index).join("/"));
  const inAnyVersion = beginnings.map((beginning) => beginning.replace(/-v\d+/, "-v*"));
  const inAnySeries = beginnings.flatMap((beginning) => [
    beginning.replace(/^behaviour\/[^/]+\//, "*/"),
    beginning.replace(/^bytes\//, "*/"),
  ]);
  return [...new Set([...beginnings, ...inAnyVersion, ...inAnySeries])];
}

/** Names what a broker can leave out of ApiVersions without losing anything that works. */
function nameFailingOffer(cause: BrokerCause, checks: readonly CheckResult[]): string | undefined {
  const { example, versions } = cause;
  // At the level `bytes`, a request also passes if it is refused.
  const working = checks.filter(
    ({ api, kind, result }) => api === example.api && kind !== "bytes" && result === "pass",
  );
  if (cause.checks.some(({ api }) => api !== example.api)) return undefined;
  // The level `bytes` often gets an error response, so a successful one may still decode.
  const showsWholeApi = cause.harm === "refused" || cause.checks.some(({ kind }) => kind === "behaviour");
  const isNeeded = BASIC_APIS.includes(example.api!) || CONSUMER_APIS.test(example.api!);
  const canDropApi = showsWholeApi && working.length === 0 && !isNeeded;
  if (!versions) return canDropApi ? example.api : undefined;
  // A broker advertises a range. It can't drop the lowest versions, because librdkafka detects features by v0.
  const firstFailed = versions.failed[0]!;
  const areHighest = firstFailed === versions.passed.at(-1)! + 1;
  const hasWorkingVersion = working.some(({ version }) => version! >= firstFailed);
  return areHighest && !hasWorkingVersion ? `${example.api} ${formatVersions(versions.failed)}` : undefined;
}
