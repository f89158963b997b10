/** Decides whether a broker fails a request that it advertises, and that Kafka 4 serves. @module */

import { defaultCatalog } from "../../../core/catalog/index.ts";
import { errorCodes } from "../../../core/messages/index.ts";
import { isErrorIn } from "../model/error-names.ts";
import { isInvalidRequest } from "../model/plan.ts";
import { isReading } from "../model/state-parts.ts";
import { type CheckFailure, type CheckResult, nameError } from "../results/judge.ts";
import { isTooLow } from "../results/symptom.ts";
import type { CheckFinding } from "./findings.ts";

/** The lists in which a response has one result for each entry of its request. */
const RESULT_COUNT = /^(?:responses|results|topics)(?:\[\d+\]\.(?:partitions|partitionResponses))?\.length$/;

/** Whether a valid request is refused, or gets no response that a client can use. */
export function isUnserved(finding: CheckFinding): boolean {
  const { check, failure, symptom } = finding;
  if (isInvalidRequest(failure.step) || needsRemovedVersion(check)) return false;
  if (symptom.harm === "refused") return !isMisplacedLogin(failure);
  return symptom.harm === "unreadable" || lacksResult(finding);
}

/** No client logs in on a port without SASL. */
function isMisplacedLogin({ kafka }: CheckFailure): boolean {
  return isErrorIn(nameError(kafka?.rows.errorCode ?? ""), [errorCodes.ILLEGAL_SASL_STATE]);
}

/**
 * Without its result, a client doesn't learn whether a change has happened.
 * @source `KafkaAdminClient.completeUnrealizedFutures`
 */
function lacksResult({ api, failure }: CheckFinding): boolean {
  return !isReading(api) && RESULT_COUNT.test(failure.row ?? "") && isTooLow(failure);
}

/** Whether a check sends a version that Kafka 4 has removed, or reads what such a version has written. */
export function needsRemovedVersion(check: CheckResult): boolean {
  return isRemoved(check) || (isReading(check.api ?? "") && isRemoved(check.failure?.earlierSteps.at(-1) ?? {}));
}

function isRemoved({ api = "", version }: { api?: string; version?: number | undefined }): boolean {
  const versions = defaultCatalog().findApi(api)?.versions;
  return version !== undefined && versions !== undefined && version >= 0 && version < versions.lowest;
}
