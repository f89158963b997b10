import { type BrokerCrash, listSuspects, nameSuspects } from "../process/crash.ts";
import type { CheckFailure, CheckResult } from "../results/judge.ts";
import { type FailureSymptom, findCrashSymptom, findObstacleSymptom, findSymptom } from "../results/symptom.ts";
import { findStoryKey } from "./stories.ts";

/** One thing that is wrong in a check or a use. */
export interface BrokerFinding<Check extends CheckResult = CheckResult> {
  /** Its `failure` or `obstacle` is that of this finding. */
  check: Check;
  api: string;
  symptom: FailureSymptom;
}

/** A finding in a response that was compared with Kafka's. */
export type CheckFinding<Check extends CheckResult = CheckResult> = BrokerFinding<Check> & { failure: CheckFailure };

/** Returns a finding for each wrong field of a check. */
export function listCheckFindings<Check extends CheckResult>(result: Check): CheckFinding<Check>[] {
  if (!result.failure) return [];
  const others = (result.otherFailures ?? []).map(
    (failure): Check => ({
      ...result,
      failure,
      reason: failure.reason,
      ...(!failure.fault && { mistakes: undefined, malformed: undefined }),
    }),
  );
  return [result, ...others].map((check) => {
    const failure = check.failure!;
    const api = failure.culprit?.api ?? ((!failure.isUnwanted && check.api) || failure.step.api);
    return { check, failure, api, symptom: findSymptom(check) };
  });
}

/** Returns what has stopped a use, has left a check without its topic, or has crashed the broker outside a compared request. */
export function listObstacleFindings<Check extends CheckResult>(result: Check): BrokerFinding<Check>[] {
  const crashes = (!result.failure && result.crashes) || [];
  const ofCrashes = crashes.map((crash) => describeCrashFinding(result, crash));
  // Each entry's example only has its own evidence.
  const check =
    result.preparation || result.crashes ? { ...result, ...result.preparation, crashes: undefined } : result;
  const { obstacle, api = "The broker" } = check;
  return obstacle ? [...ofCrashes, { check, api, symptom: findObstacleSymptom(api, obstacle.symptom) }] : ofCrashes;
}

/** A crash after one API shares its entry with the checks that crash the broker with it. */
function describeCrashFinding<Check extends CheckResult>(result: Check, crash: BrokerCrash): BrokerFinding<Check> {
  const apis = [...new Set(listSuspects(crash).map(({ frame }) => frame?.api.name))];
  const api = (apis.length === 1 && apis[0]) || "The broker";
  const suspects = nameSuspects(crash);
  const text = `stopped${suspects.length > 0 ? ` after ${suspects.join(" or ")}` : ""}`;
  return {
    check: { ...result, crashes: [crash], failedRestart: undefined },
    api,
    symptom: { ...findCrashSymptom(api), text },
  };
}

/** Returns a key for each thing that is wrong in a result. Results with the same keys have no other causes. */
export function listSymptomKeys(result: CheckResult): string[] {
  if (result.story && !result.crashes) return [findStoryKey(result.story)];
  return [...listCheckFindings(result), ...listObstacleFindings(result)].map(({ symptom }) => symptom.key);
}
