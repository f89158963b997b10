import { sumOf } from "../../core/collections/index.ts";
import { amountOf, listed } from "../../core/text/index.ts";
import {
  type DiagnosisReport,
  HARMS,
  type Harm,
  theClient,
  type WrittenFinding,
} from "../../traffic/diagnosis/index.ts";
import { flowsOf, type Ledger } from "../../traffic/ledger/index.ts";
import type { ArmedRule } from "../faults/index.ts";
import { harmFindingsOf } from "./harm-findings.ts";
import type { Tally } from "./tally.ts";
import type { TapReport } from "./tap-report.ts";
import type { WriteLog } from "./write-log.ts";

/** A verdict, with the details that the command prints. */
export interface Judgement extends Omit<TapReport, "findings" | "faults" | "seed" | "summary"> {
  findings: WrittenFinding[];
  /** The part of `notChecked` that limits the verdict. */
  limits: string[];
}

/** What the tap itself knows. */
export interface Trial {
  readonly rules: readonly ArmedRule[];
  readonly seed: number;
  /** The node IDs of the brokers that clients were told about. */
  readonly nodeIds: readonly number[];
}

/** Says whether the records have survived the faults. */
export function judge(writes: WriteLog, ledger: Ledger, diagnosis: DiagnosisReport, trial: Trial): Judgement {
  const tally = writes.tally();
  const truncated = sumOf(flowsOf(ledger), ({ lost }) => lost?.value ?? 0);
  const records: TapReport["records"] = {
    sent: tally.sent,
    stored: Math.max(tally.stored - truncated, 0),
    lost: tally.countOf("lost") + truncated,
    givenUp: tally.countOf("givenUp"),
    writtenTwice: tally.countOf("writtenTwice"),
    reordered: tally.countOf("reordered"),
    unconfirmed: tally.countOf("unconfirmed"),
  };
  const failures = [
    ...harmIn(records),
    ...skipsIn(diagnosis, ledger),
    ...trial.rules.flatMap((rule) => (rule.hits > 0 ? [] : missOf(rule, trial, ledger))),
  ];
  const gaps = [...gapsIn(writes, ledger)];
  const doubts = [...doubtsIn(writes, tally, diagnosis, records)];
  // With a gap, even harm is uncertain, because the gap may hide a retry.
  const verdict = gaps.length > 0 || (failures.length === 0 && doubts.length > 0) ? "unknown" : verdictOf(failures);
  const limits = [...(verdict === "failed" ? doubts : []), ...limitsOf(writes, tally, ledger)];
  return {
    verdict,
    reasons: verdict === "unknown" ? [...gaps, ...doubts, ...failures] : failures,
    basis: "wire",
    checked: [],
    expectations: [],
    records,
    findings: [
      ...harmFindingsOf(tally, ledger),
      ...diagnosis.findings.filter((finding) => !isLeftOut(finding, ledger)),
    ],
    limits,
    notChecked: [...limits, ...diagnosis.notChecked],
    flows: diagnosis.flows,
  };
}

/** `Verdict: failed`. A pass says what it leaves out. */
export function verdictTitle({
  verdict,
  basis,
  findings,
}: Pick<TapReport, "verdict" | "basis"> & { findings: readonly { severity: string }[] }): string {
  if (verdict !== "passed") return `Verdict: ${verdict}`;
  const problems = findings.filter(({ severity }) => severity === "problem").length;
  const title = basis === "wire" ? "Verdict: passed on the wire alone" : "Verdict: passed";
  return problems > 0 ? `${title}, with ${amountOf(problems, "problem")} that it doesn't cover` : title;
}

/** An error from which the client recovered isn't news if the tap injected it. */
function isLeftOut({ id, severity, evidence }: WrittenFinding, { injected }: Ledger): boolean {
  return id === "persistent-error" && severity === "note" && evidence.every((number) => injected.has(number));
}

function verdictOf(failures: readonly string[]): "passed" | "failed" {
  return failures.length > 0 ? "failed" : "passed";
}

function recordsWere(count: number): string {
  return `${amountOf(count, "record")} ${count === 1 ? "was" : "were"}`;
}

function harmIn(records: TapReport["records"]): string[] {
  return Object.entries(HARMS).flatMap(([harm, { label }]) => {
    const count = records[harm as Harm];
    return count > 0 ? `${recordsWere(count)} ${label}.` : [];
  });
}

/** Records that a consumer jumps over because of a fault are lost to it. Without a fault, the jump may be on purpose. */
function skipsIn({ findings }: DiagnosisReport, { injected }: Ledger): string[] {
  return findings
    .filter(({ id, severity }) => severity === "problem" && (id === "skipped-records" || id === "offset-reset"))
    .filter(({ evidence }) => evidence.some((number) => injected.has(number)))
    .map(({ summary }) => `${summary}.`);
}

/** A test whose fault didn't happen has shown nothing. */
function missOf({ rule, matches, parsed: { brokers, kind } }: ArmedRule, { nodeIds }: Trial, ledger: Ledger): string {
  const start = `The rule \`${rule}\` never hit`;
  if (ledger.exchanges === 0) return `${start}: no client used the tap.`;
  if (nodeIds.length > 0 && brokers?.every((id) => !nodeIds.includes(id)))
    return `${start}: the cluster only has the node ${nodeIds.length === 1 ? "ID" : "IDs"} ${listed(nodeIds)}.`;
  if (kind.isOutage) return `${start}: no client used the broker at that time. Let your program run for longer.`;
  if (matches === 0) return `${start}: no request matched it.`;
  return `${start}: only ${amountOf(matches, "request")} matched it.`;
}

function* gapsIn(writes: WriteLog, { overflows }: Ledger): Generator<string> {
  if (overflows.length > 0) yield `There were too many ${listed(overflows)} to follow them all. Run a smaller test.`;
  if (writes.hasGaps) yield "The tap had to drop events, or couldn't read a write. Run a smaller test.";
  if (writes.hasUnreadable)
    yield "Some records can't be read: they are damaged, have a format before Kafka 0.11, or their batch is larger than 8 MiB.";
}

function* doubtsIn(
  { cutOff }: WriteLog,
  tally: Tally,
  { findings }: DiagnosisReport,
  { lost }: TapReport["records"],
): Generator<string> {
  const unanswered = tally.countOf("unanswered");
  const aborted = tally.countOf("aborted");
  const ambiguous = tally.countOf("ambiguous");
  if (unanswered > 0)
    yield `No broker has said whether it stored ${amountOf(unanswered, "record")}. With idempotence, the retry shows that.`;
  if (aborted > 0)
    yield `A transaction with ${amountOf(aborted, "record")} was aborted after an outage or a late response. The tap can't tell whether that was on purpose.`;
  if (ambiguous > 0)
    yield `After a failure, ${amountOf(ambiguous, "record")} had the key and value of another one. If your records are unique, those are duplicates. Otherwise make each record unique.`;
  for (const client of cutOff)
    yield `A connection of ${theClient(client)} was closed. With acks=0, records in a closed connection are lost without a trace.`;
  if (lost === 0 && findings.some(({ id }) => id === "lost-writes"))
    yield "A broker gave out the offsets of confirmed records again. They may be lost.";
}

function* limitsOf(writes: WriteLog, tally: Tally, { exchanges }: Ledger): Generator<string> {
  if (exchanges === 0)
    yield "Everything: no client used the tap. Give yours the tap's address as its bootstrap server.";
  else if (writes.hadTrouble && tally.sent > 0)
    yield "Records that a producer gave up or reordered before it sent them. Let your program fail if a send fails.";
  if (writes.hasAcks0) yield "Whether a broker stored what it got with acks=0: it doesn't respond.";
  if (writes.table.wasCrowded)
    yield "Whether a producer sent confirmed records again: there were too many to remember for long.";
  const repeated = tally.countOf("repeated");
  if (repeated > 0)
    yield `Whether your application sent a record again itself: ${amountOf(repeated, "record")} with equal keys and values count as different ones.`;
}
