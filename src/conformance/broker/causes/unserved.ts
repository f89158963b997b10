/** Decides which valid requests a broker needn't serve. @module */

import { errorCodes } from "../../../core/messages/index.ts";
import { getProtections } from "../../../core/rules/index.ts";
import { isErrorIn } from "../model/error-names.ts";
import { nameError } from "../results/judge.ts";
import type { CheckFinding } from "./findings.ts";

/** The rules of a request that isn't served, unless its check is about that. */
export const SERVING_RULES = { refused: "serve-advertised-versions", unreadable: "response-version" } as const;
/** The first version of DeleteTopics with TOPIC_DELETION_DISABLED. */
const NAMES_DISABLED_DELETION = 3;

/** Whether Kafka refuses the request too, by a policy, or no common program sends it. */
export function mayRefuse({ api, check, failure, symptom }: CheckFinding): boolean {
  if (symptom.harm !== "refused") return false;
  const hasOldDeletion = api === "DeleteTopics" && check.version! < NAMES_DISABLED_DELETION;
  const disabledDeletion = hasOldDeletion ? errorCodes.INVALID_REQUEST : errorCodes.TOPIC_DELETION_DISABLED;
  const isByPolicy = isErrorIn(symptom.errors?.got, [disabledDeletion, errorCodes.POLICY_VIOLATION]);
  // No client logs in on a port without SASL.
  const isMisplacedLogin = isErrorIn(nameError(failure.kafka?.rows.errorCode ?? ""), [errorCodes.ILLEGAL_SASL_STATE]);
  const isRare = getProtections()[SERVING_RULES.refused]!.rareChecks!.includes(check.id);
  return isByPolicy || isMisplacedLogin || isRare || failure.needsMissingTransactions === true;
}
