// What a verdict takes from the diagnosis of the traffic.
import { errorCodes } from "../../core/messages/index.ts";
import type { WrittenFinding } from "../diagnosis/index.ts";
import { about, type Evidence, type Remark } from "./remarks.ts";
import type { Trial } from "./rule-remarks.ts";

/** These send you to the cluster's settings or to another instance, although the tap has caused them. */
const BLAMES_OTHERS = ["slow-responses", "slow-replica", "not-enough-replicas", "producer-fenced"];

const NO_FIX =
  "If an injected fault explains this finding, change nothing. To check that, run the test without faults.";

/** Leaves out the findings of earlier tests, and those that the log has settled. A finding that a rule explains is a note. */
export function wireFindingsOf(
  findings: readonly WrittenFinding[],
  evidence: Evidence,
  rules: Trial["rules"],
): WrittenFinding[] {
  const { ledger, exchangesBefore, log, history } = evidence;
  const compared = history.batches.start > 0 ? [] : Array.from(log?.compared ?? [], ({ topic }) => topic);
  const hit = rules.filter(({ hits }) => hits > 0);
  const kills = hit.filter(({ parsed }) => parsed.kind.link?.ends === "kill").map(({ rule }) => rule);
  const refusals = hit.filter(
    ({ parsed }) => parsed.kind.value === "error" && parsed.amount === errorCodes.INVALID_RECORD,
  );
  const hasUpsetGroups =
    kills.length > 0 ||
    hit.some(
      ({ parsed }) =>
        parsed.kind.stopsProgram ||
        parsed.kind.link?.ends === "outage" ||
        parsed.apis?.some(({ name }) => name.endsWith("Heartbeat")),
    );
  const rulesIn = (finding: WrittenFinding): string[] =>
    finding.evidence.flatMap((number) => ledger.injected.get(number) ?? []);
  const isNews = (finding: WrittenFinding): boolean => {
    const { id, severity, subjects, evidence: numbers } = finding;
    if (exchangesBefore > 0 && numbers.every((number) => number <= exchangesBefore)) return false;
    if (id === "lost-writes") return !compared.some((topic) => subjects.includes(topic));
    // A killed member can't leave its group.
    if (id === "slow-rejoin") return kills.length === 0;
    if (hit.length > 0 && mayFollowFault(finding, ledger)) return false;
    if (id === "repeated-records")
      return kills.length === 0 && !hit.some(({ parsed }) => parsed.kind.link?.ends === "outage");
    if (id !== "persistent-error") return true;
    const own = rulesIn(finding);
    return severity === "note" ? own.length < numbers.length : !own.some((rule) => kills.includes(rule));
  };
  const isExplained = (finding: WrittenFinding): boolean => {
    const { id, severity } = finding;
    if (id === "rebalance-storm" || id === "repeated-records") return hasUpsetGroups;
    // No retry helps with an invalid record, so a service may stop.
    const isRefusal = finding.evidence.every((number) =>
      refusals.some(({ rule }) => rule === ledger.injected.get(number)),
    );
    const blamesOthers =
      BLAMES_OTHERS.includes(id) || (id === "persistent-error" && (severity === "note" || isRefusal));
    return blamesOthers && rulesIn(finding).length > 0;
  };
  return findings
    .filter(isNews)
    .map((finding) => (isExplained(finding) ? { ...finding, severity: "note", fix: NO_FIX, commands: [] } : finding));
}

/** A fault can end the session and the locks of a correct member of a share group. Its records then come again. */
function mayFollowFault({ id, severity, subjects, evidence }: WrittenFinding, ledger: Evidence["ledger"]): boolean {
  if (id === "repeated-records")
    return [...ledger.readers.shared.values()].some(({ group }) => subjects.includes(group));
  if (id === "persistent-error" && severity === "note")
    return [...ledger.failures.all.values()].some(
      ({ api, responses }) => /^Share(?:Fetch|Acknowledge)$/.test(api) && responses.evidence.includes(evidence[0]!),
    );
  return id === "share-lock-expired";
}

/** Records that a consumer jumps over because of a fault are lost to it. Without a fault, the jump may be on purpose. */
export function* findingRemarks(
  findings: readonly WrittenFinding[],
  evidence: Evidence,
  lost: number,
): Generator<Remark> {
  const { ledger, criteria, exchangesBefore, names } = evidence;
  const judged = findings.filter(({ subjects }) => criteria.topics.length === 0 || subjects.some(evidence.isJudged));
  for (const { id, severity, summary, subjects, evidence: numbers } of judged) {
    const topics = names.inputs.filter((topic) => subjects.includes(topic));
    const isSkip = severity === "problem" && (id === "skipped-records" || id === "offset-reset");
    if (isSkip && numbers.some((number) => number > exchangesBefore && ledger.injected.has(number)))
      yield ["failure", `${summary}.`, about("topic", topics)];
  }
  if (lost === 0 && judged.some(({ id }) => id === "lost-writes"))
    yield ["doubt", "A broker reused the offsets of confirmed records. Those records may be lost."];
}
