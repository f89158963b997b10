// A service can give a record up, and then make another one with a new ID or time. Only an expectation shows that.
import { listDemandedTopics } from "../plan/expectation.ts";
import { fitsAny } from "../plan/name-patterns.ts";
import type { CaseGroup } from "../records/tally.ts";
import type { Evidence } from "../remarks.ts";
import type { CheckedExpectation } from "./check-expectations.ts";
import { listSourceTopics } from "./expected-ranges.ts";

/** The records that were given up and have a substitute, and those that may have one. */
export type Substitutes = Record<"remade" | "unsettled", CaseGroup[]>;

/** Sorts the records that were given up by what the expectations for their topic prove. */
export function findSubstitutes(evidence: Evidence, results: readonly CheckedExpectation[]): Substitutes {
  const substitutes: Substitutes = { remade: [], unsettled: [] };
  for (const group of evidence.tally.groups.filter(({ kind }) => kind === "givenUp")) {
    const ofTopic = results.filter(({ expectation }) => fitsAny(group.topic, listDemandedTopics(expectation)));
    if (ofTopic.some(({ verdict }) => verdict === "failed")) continue;
    const hasSource = listSourceTopics([group.topic], evidence).length > 0;
    // A producer without an input only makes its records again if it starts again.
    const mayBeRemade = hasSource ? ofTopic.length > 0 : evidence.restartTimes.length > 0;
    if (ofTopic.some(({ proof }) => proof === "complete")) substitutes.remade.push(group);
    else if (mayBeRemade) substitutes.unsettled.push(group);
  }
  return substitutes;
}
