/** Decides which valid requests a broker needn't serve. @module */

import { errorCodes } from "../../../core/messages/index.ts";
import { getProtections } from "../../../core/rules/index.ts";
import { isErrorIn } from "../model/error-names.ts";
import { nameError } from "../results/judge.ts";
import type { CheckFinding } from "./findings.ts";

/** A request that isn't served breaks one of these rules, unless its check's own rule covers that. */
export const SERVING_RULES = { refused: "serve-advertised-versions", unreadable: "response-version" } as const;
/** The first version of DeleteTopics with TOPIC_DELETION_DISABLED. */
const FIRST_VERSION_WITH_DISABLED_ERROR = 3;

/** Whether a broker may refuse the request: a policy can make Kafka refuse it too, or no common program sends it. */
export function mayRefuse({ api, check, failure, symptom }: CheckFinding): boolean {
  if (symptom.harm !== "refused") return false;
  const hasOldDeletion = api === "DeleteTopics" && check.version! < FIRST_VERSION_WITH_DISABLED_ERROR;
  const disabledDeletion = hasOldDeletion ? errorCodes.INVALID_REQUEST : errorCodes.TOPIC_DELETION_DISABLED;
  const isByPolicy = isErrorIn(symptom.errors?.got, [disabledDeletion, errorCodes.POLICY_VIOLATION]);
  // No client logs in on a port without SASL.
  const isMisplacedLogin = isErrorIn(nameError(failure.kafka?.rows.errorCode ?? ""), [errorCodes.ILLEGAL_SASL_STATE]);
  const isRare = getProtections()[SERVING_RULES.refused]!.rareChecks!.includes(check.id);
  return isByPolicy || isMisplacedLogin || isRare || failure.needsMissingTransactions === true;
}
