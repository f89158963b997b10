import { named } from "../../core/text/index.ts";
import { isInternal } from "./groups/group-work.ts";
import { isDemanded, listDemandedTopics } from "./plan/expectation.ts";
import { spellExpectation } from "./plan/plan-syntax.ts";
import type { Evidence, Remark } from "./remarks.ts";

/** During an outage, records can expire inside a producer. The tap never sees those, so the tester must count them. */
export function* outageRemarks(evidence: Evidence): Generator<Remark> {
  const { hadOutage, hasCheckResult, syntax } = evidence;
  if (!hadOutage || hasCheckResult) return;
  const topics = listUncountedTopics(evidence);
  if (topics.length === 0 && !hasUnseenWriter(evidence)) return;
  const records = topics.length > 0 ? `records for ${named("topic", topics)}` : "records";
  const expectation = spellExpectation(`count ${topics.join(",") || "TOPIC"} = N`, syntax);
  const check = syntax === "flags" ? ", or --check with a command that tests the results" : "";
  yield [
    "doubt",
    `A broker couldn't be reached, so ${records} may have expired inside a producer. Add an expectation such as ${expectation}${check}.`,
  ];
}

/** Lists the topics that may lack records without failing an expectation. */
function listUncountedTopics(evidence: Evidence): string[] {
  const { history, groups, criteria } = evidence;
  const written = new Set(Array.from(history.writers.values(), ({ partition }) => partition.topic));
  if (!hasDemand(evidence)) return [...written.union(findUnreadTopics(evidence))];
  // The outputs of a Kafka Streams application stand for its internal topics.
  return [...written].filter(
    (topic) => !isDemanded(topic, criteria.expectations) && !groups.some(({ group }) => isInternal(topic, group)),
  );
}

/** A producer looks its topic up, even if it never gets a write through. */
function findUnreadTopics({ roles, ledger, isJudged }: Evidence): Set<string> {
  const read = ledger.readings.filter(({ readers }) => readers.length > 0).map((reading) => reading.named.topic);
  return new Set([...roles.lookedUp.difference(new Set(read))].filter(isJudged));
}

/** Whether a producer has started, and nothing says what it had to write. */
function hasUnseenWriter(evidence: Evidence): boolean {
  return evidence.roles.producers === "started" && !hasDemand(evidence);
}

function hasDemand({ criteria }: Evidence): boolean {
  return criteria.expectations.flatMap(listDemandedTopics).length > 0;
}
