import { amountOf, delay, listed, quoted } from "../../core/text/index.ts";
import { type DiagnosisReport, listUnseenLosses, type WrittenFinding } from "../diagnosis/index.ts";
import { checkExpectations } from "./expectations/check-expectations.ts";
import { namesIn } from "./expectations/expected-ranges.ts";
import { findSubstitutes } from "./expectations/given-up.ts";
import { groupRemarks } from "./groups/group-remarks.ts";
import { groupWorkOf } from "./groups/group-work.ts";
import { describeLateStarts } from "./groups/late-starts.ts";
import { Replays } from "./groups/replays.ts";
import { shareProgressOf } from "./groups/share-progress.ts";
import { hasExhausted } from "./groups/share-remarks.ts";
import { contradictsFix, followsFromDamage, harmFindingsOf } from "./harm-findings.ts";
import type { LogComparison } from "./log/log-comparison.ts";
import { logRemarks, restsOnLog } from "./log-remarks.ts";
import { outageRemarks } from "./outage-remarks.ts";
import { unusedName } from "./plan/name-patterns.ts";
import { countsOf, recordRemarks } from "./record-remarks.ts";
import type { Evidence, Remark, TestRun } from "./remarks.ts";
import { hasEndedProgram, ruleRemarks, type Trial } from "./rule-remarks.ts";
import type { TapReport } from "./tap-report.ts";
import { unreadRemarks } from "./unread-requests.ts";
import { findingRemarks, wireFindingsOf } from "./wire-findings.ts";

/** A verdict, with the details that the command prints. */
export interface Judgement extends Omit<TapReport, "findings" | "faults" | "seed" | "summary"> {
  findings: WrittenFinding[];
  /** The part of `notChecked` that limits the verdict. */
  limits: string[];
  /** Whether committed input lacks its output, or a record has reached the delivery limit. */
  hasCommittedLoss?: boolean;
}

/** The facts from the end of a test. */
interface Ending {
  /** How long the test took. */
  elapsedMs: number;
  log?: LogComparison;
}

/** Says whether the records have survived the faults, and whether the expectations are met. */
export function judge(run: TestRun, diagnosis: DiagnosisReport, trial: Trial, ending: Ending): Judgement {
  const evidence = evidenceOf(run, ending.log);
  const records = countsOf(evidence);
  const results = checkExpectations(evidence);
  const expectations = results.map(({ expectation, verdict, detail, bypassed }) => ({
    expectation: expectation.text,
    verdict,
    detail,
    ...(bypassed && { bypassed }),
  }));
  const warnings = results.flatMap(({ warning }) => warning ?? []);
  const mayBeMet = results.filter(
    ({ verdict }) => verdict === "passed" || (verdict === "unknown" && restsOnLog(evidence)),
  );
  const substitutes = findSubstitutes(evidence, results);
  const harms = harmFindingsOf(evidence, substitutes.remade);
  const findings = wireFindingsOf(diagnosis.findings, evidence, trial).filter((one) => !contradictsFix(one, harms));
  const remarks = [
    ...criteriaRemarks(run, ending.elapsedMs),
    ...recordRemarks(evidence, records, substitutes),
    ...expectations.map(expectationRemark),
    ...findingRemarks(findings, evidence, records.lost),
    ...groupRemarks(
      evidence,
      mayBeMet.flatMap(({ expectation }) => (expectation.kind === "each" ? expectation.inputs : [])),
      hasEndedProgram(trial),
    ),
    ...outageRemarks(evidence),
    ...unseenLossRemarks(evidence),
    ...logRemarks(evidence),
    ...ruleRemarks(trial, evidence),
    ...describeLateStarts(run, evidence.shares).map((text): Remark => ["advice", text]),
  ];
  const unread = unreadRemarks(run, trial.rules);
  const { verdict, reasons, checked, limits } = weigh([...unread, ...idleRemarks(evidence, trial), ...remarks]);
  return {
    verdict,
    reasons,
    ...(warnings.length > 0 && { warnings }),
    basis: restsOnLog(evidence) ? "log" : "wire",
    checked,
    expectations,
    records,
    findings: [...harms.filter((harm) => !followsFromDamage(harm, findings, evidence)), ...findings],
    limits,
    hasCommittedLoss:
      results.some(({ proof }) => proof === "lost") ||
      evidence.shares.values().some((own) => hasExhausted(own, evidence)),
    notChecked: [...limits, ...diagnosis.notChecked],
    flows: diagnosis.flows,
  };
}

/** `Verdict: failed`. A pass says what it leaves out. */
export function verdictTitle({ verdict, basis, findings }: Pick<TapReport, "verdict" | "basis" | "findings">): string {
  if (verdict !== "passed") return `Verdict: ${verdict}`;
  const problems = findings.filter(({ severity }) => severity === "problem").length;
  const title = basis === "wire" ? "Verdict: passed on the wire alone" : "Verdict: passed";
  return problems > 0 ? `${title}, but kwire found ${amountOf(problems, "other problem")}` : title;
}

function evidenceOf(run: TestRun, log: LogComparison | undefined): Evidence {
  const { ledger, consumers, history, start } = run;
  const groups = groupWorkOf(ledger, consumers, history.batches);
  const replays = new Replays(groups);
  const outcomes = history.outcomes();
  log?.compare(outcomes, start);
  const shares = shareProgressOf(run, log?.copy);
  return { ...run, groups, shares, replays, log, tally: history.tally(outcomes, replays) };
}

function weigh(remarks: readonly Remark[]): Pick<Judgement, "verdict" | "reasons" | "checked" | "limits"> {
  const textsOf = (...kinds: Remark[0][]): string[] =>
    kinds.flatMap((wanted) => remarks.filter(([kind]) => kind === wanted).map(([, text]) => text));
  const checked = textsOf("checked");
  if (textsOf("gap").length === 0 && textsOf("failure").length > 0)
    return { verdict: "failed", reasons: textsOf("failure", "advice"), checked, limits: textsOf("doubt", "limit") };
  const reasons = textsOf("gap", "doubt", "failure");
  const limits = textsOf("limit");
  if (reasons.length > 0) return { verdict: "unknown", reasons: [...reasons, ...textsOf("advice")], checked, limits };
  return { verdict: "passed", reasons, checked: textsOf("checked", "conclusion"), limits };
}

function* idleRemarks(evidence: Evidence, { rules }: Trial): Generator<Remark> {
  const { ledger, exchangesBefore, tally, consumers, roles, criteria } = evidence;
  if (ledger.exchanges === exchangesBefore && tally.sent === 0)
    yield [
      "doubt",
      "No client sent a request through the tap. Check your client's bootstrap server and security protocol. A program after -- gets both in KWIRE_BOOTSTRAP and KWIRE_SECURITY_PROTOCOL.",
    ];
  else if (!roles.hasProducerOrConsumer && tally.sent === 0 && criteria.expectations.length === 0 && rules.length > 0)
    yield* adminRemarks(evidence, rules);
  else if (tally.sent === tally.countOf("unopened") && consumers.fetched === 0)
    yield ["doubt", "No record was stored or fetched through the tap, so there was nothing to check."];
}

function unseenLossRemarks({ ledger, exchangesBefore, isJudged }: Evidence): Remark[] {
  const texts = listUnseenLosses(
    ledger,
    ({ exchange, partition }) => exchange > exchangesBefore && isJudged(partition.topic),
  );
  return texts.map((text) => ["limit", text]);
}

function* adminRemarks({ roles }: Evidence, rules: Trial["rules"]): Generator<Remark> {
  const noRecord = "No record was stored or fetched through the tap.";
  if (rules.some(({ hits }) => hits === 0))
    yield ["doubt", `${noRecord} Without records, each rule must hit, even an optional one.`];
  else if (roles.mayBeBlocked)
    yield ["doubt", `${noRecord} A fault may have kept a client from starting. Let the fault end earlier.`];
  else {
    yield ["conclusion", "All rules hit. No records were checked, because no client wrote or read any."];
    yield ["limit", "Records, and what the clients' requests have changed in the cluster."];
  }
}

function* criteriaRemarks(run: TestRun, elapsedMs: number): Generator<Remark> {
  const { timeLimitMs, topics } = run.criteria;
  if (timeLimitMs !== undefined && elapsedMs >= timeLimitMs)
    yield ["failure", `The test didn't finish within its time limit of ${delay(timeLimitMs)}.`];
  if (topics.length === 0 || run.ledger.exchanges === run.exchangesBefore) return;
  const unused = unusedName("topic", topics, namesIn(run).topics);
  yield unused
    ? ["failure", unused]
    : ["limit", `Topics other than ${listed(topics.map(quoted))} and those in expectations.`];
}

function expectationRemark({ expectation, verdict, detail }: TapReport["expectations"][number]): Remark {
  if (verdict === "passed") return ["checked", `"${expectation}" is met. ${detail}`];
  if (verdict === "failed") return ["failure", `"${expectation}" isn't met. ${detail}`];
  return ["doubt", `"${expectation}" can't be checked. ${detail}`];
}
