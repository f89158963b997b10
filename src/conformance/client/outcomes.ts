import { hasFailed } from "../shared/index.ts";
import type { ClientResult } from "./check.ts";
import type { PropertyFlaw } from "./properties.ts";

/** Splits a result into how the check's story ended, and one failure for each flaw. */
export function listOutcomes({ others = [], ...first }: ClientResult): ClientResult[] {
  return [first, ...others];
}

/** Makes a check's result. Wrong data decides it first, then a flaw, and then anything else. */
export function joinOutcomes(outcomes: readonly ClientResult[]): ClientResult {
  const rank = (outcome: ClientResult): number => {
    if (outcome.judgement?.flaw) return 1;
    return hasFailed(outcome) && !outcome.judgement?.isStop ? 0 : 2;
  };
  const [first, ...others] = outcomes.toSorted((a, b) => rank(a) - rank(b));
  return others.length > 0 ? { ...first!, others } : first!;
}

/** Returns the properties that were wrong in a check. */
export function listFlaws(result: ClientResult): PropertyFlaw[] {
  return listOutcomes(result).flatMap(({ judgement }) => judgement?.flaw ?? []);
}

/** Returns the result that a check would have without its flaws. */
export function getStoryOutcome(result: ClientResult): ClientResult {
  return listOutcomes(result).find(({ judgement }) => !judgement?.flaw)!;
}
