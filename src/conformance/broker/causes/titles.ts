import { capital, counted } from "../../../core/text/index.ts";
import { splitRequests } from "../../../live/client/index.ts";
import { UNACKNOWLEDGED_WRITES } from "../checks/first-programs.ts";
import type { CheckFailure } from "../results/judge.ts";
import type { BrokerFinding } from "./findings.ts";
import type { FailedTrait } from "./traits.ts";

const NAMED_APIS = 3;

/** Says what the broker does, without a full stop. */
export function formatTitle(
  { check: { failure, reason, preparation, isAfterRestart }, api, symptom }: BrokerFinding,
  sharing: readonly BrokerFinding[],
): string {
  if (preparation && symptom.harm === "missing-api") return `The broker doesn't advertise ${api}`;
  if (preparation) return `${api} ${symptom.text} when kwire creates a topic`;
  if (!failure && symptom.harm === "crash")
    return `${isAfterRestart ? "After a restart, the" : "The"} broker ${symptom.text}`;
  if (!failure) return capital(reason!);
  const subject = failure.step.connection?.kind === "frames" && !failure.isUnwanted ? nameFrames(failure) : api;
  const otherApis = listApis(sharing.filter((other) => other.api !== api && other.symptom.text === symptom.text));
  return `${subject} ${symptom.text}${otherApis ? ` (also ${otherApis})` : ""}`;
}

/** Says which requests the broker fails, without a full stop. */
export function formatTraitTitle(
  { trait, failedCount, sentCount }: FailedTrait,
  findings: readonly BrokerFinding[],
): string {
  const share = failedCount === sentCount ? "All" : `${failedCount} of`;
  return `${share} ${sentCount} requests ${trait.text} fail (${listApis(findings)})`;
}

/** Names a check's own frames in the singular. The details list them. */
function nameFrames({ request, sent, step }: CheckFailure): string {
  if (step.rule === "acks-0") return "Produce with acks=0";
  if (step.rule === "many-acks-0") return `After ${UNACKNOWLEDGED_WRITES} writes with acks=0, Metadata`;
  return splitRequests(request).length === 1 ? sent : "One of several requests on a connection";
}

function listApis(findings: readonly BrokerFinding[]): string {
  const apis = [...new Set(findings.map(({ api }) => api))];
  const more = apis.length > NAMED_APIS ? ` and ${counted(apis.length - NAMED_APIS, "more API")}` : "";
  return apis.slice(0, NAMED_APIS).join(", ") + more;
}
