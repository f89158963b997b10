// What a verdict takes from the diagnosis of the traffic.
import type { WrittenFinding } from "../../traffic/diagnosis/index.ts";
import { isJudged } from "./plan/read-plan.ts";
import type { Evidence, Remark } from "./remarks.ts";

/** Leaves out the findings of earlier tests, those that the log has settled, and those that only describe a rule. */
export function wireFindingsOf(findings: readonly WrittenFinding[], evidence: Evidence): WrittenFinding[] {
  const { ledger, exchangesBefore, log, history } = evidence;
  const compared = history.batches.start > 0 ? [] : Array.from(log?.compared ?? [], ({ topic }) => topic);
  return findings.filter(({ id, severity, subjects, evidence: numbers }) => {
    if (exchangesBefore > 0 && numbers.every((number) => number <= exchangesBefore)) return false;
    if (id === "lost-writes") return !compared.some((topic) => subjects.includes(topic));
    const isInjected = numbers.length > 0 && numbers.every((number) => ledger.injected.has(number));
    if (id === "persistent-error") return severity !== "note" || !isInjected;
    const blamesBroker = id === "slow-responses" || id === "slow-replica";
    return !blamesBroker || !numbers.some((number) => ledger.injected.has(number));
  });
}

/** Records that a consumer jumps over because of a fault are lost to it. Without a fault, the jump may be on purpose. */
export function* findingRemarks(
  findings: readonly WrittenFinding[],
  evidence: Evidence,
  lost: number,
): Generator<Remark> {
  const { ledger, criteria, exchangesBefore } = evidence;
  const judged = findings.filter(
    ({ subjects }) => criteria.topics.length === 0 || subjects.some((subject) => isJudged(subject, criteria)),
  );
  for (const { id, severity, summary, evidence: numbers } of judged) {
    const isSkip = severity === "problem" && (id === "skipped-records" || id === "offset-reset");
    if (isSkip && numbers.some((number) => number > exchangesBefore && ledger.injected.has(number)))
      yield ["failure", `${summary}.`];
  }
  if (lost === 0 && judged.some(({ id }) => id === "lost-writes"))
    yield ["doubt", "A broker gave out the offsets of confirmed records again. They may be lost."];
}
