import { groupsOf } from "../../core/collections/index.ts";
import { amount, counted, duration } from "../../core/text/index.ts";
import type { Blindspot, CommandFilter } from "../analysis/index.ts";
import { flowsOf, type Ledger, selectFlows, type TopicFlow, topicFlowsOf } from "../ledger/index.ts";
import type { Described } from "./check.ts";
import { CHECKS } from "./checks/all.ts";
import { copyLimitsOf } from "./filtered-copy.ts";
import type { Finding, ShownFinding, WrittenFinding } from "./finding.ts";
import { type FindingGroup, groupFindings } from "./group-findings.ts";
import { notCheckedIn, undecidedIn } from "./not-checked.ts";

/** The problems in some traffic. */
export interface Diagnosis {
  /** The problems, then the notes. */
  findings: Finding[];
  /** What couldn't be checked, and why. */
  notChecked: string[];
  /** How many records each topic got, and how each group keeps up. */
  flows?: TopicFlow[];
}

/** A diagnosis with what people see of it. */
export interface DiagnosisReport extends Diagnosis {
  /** `1 problem in 42 s of traffic from 4 clients`. */
  headline: string;
  findings: ShownFinding[];
  flows: TopicFlow[];
  /** The times of the traffic, in seconds since 1970. */
  start: number;
  end: number;
}

/** Chooses what a report shows. */
export interface ReportChoice {
  filter: CommandFilter;
  matchesNothing: boolean;
  /** What names in the filter may have meant. */
  questions: readonly string[];
  has(finding: ShownFinding): boolean;
}

const MAX_FINDINGS_EACH = 20;
const MAX_SUBJECTS = 50;
const MAX_EVIDENCE = 5;

/** Runs all checks. It doesn't change the ledger, so you can call it again after more traffic. */
export function reportOf(ledger: Ledger, notRead: readonly Blindspot[] = [], choice?: ReportChoice): DiagnosisReport {
  const notChecked = notCheckedIn(ledger, notRead);
  const limits = copyLimitsOf(notRead);
  if (limits) notChecked.push(limits.notChecked);
  const isChosen = (finding: ShownFinding): boolean => choice?.has(finding) ?? true;
  const all = CHECKS.flatMap((check) => [...check.run(ledger)]).filter(({ kind }) => limits?.allows(kind) ?? true);
  const found = groupsOf(all, ({ kind }) => kind).flatMap((own) => {
    const more = own.length - MAX_FINDINGS_EACH;
    if (more <= 0) return own;
    const { id } = own[0].kind;
    notChecked.push(
      more === 1 ? `1 more case of ${id} isn't listed.` : `${amount(more)} more cases of ${id} aren't listed.`,
    );
    const rankOf = (root: Described): number =>
      (isChosen(toFinding({ root, related: new Set() }, ledger)) ? 0 : 2) + Number(root.isNote ?? false);
    return groupsOf(own, rankOf)
      .sort(([a], [b]) => rankOf(a) - rankOf(b))
      .flat()
      .slice(0, MAX_FINDINGS_EACH);
  });
  const unfiltered = groupFindings(found).map((group) => toFinding(group, ledger));
  const findings = unfiltered.filter(isChosen);
  if (problemsIn(unfiltered) === 0 && !limits) for (const text of undecidedIn(ledger)) notChecked.push(text);
  const others = problemsIn(unfiltered) - problemsIn(findings);
  if (others > 0) notChecked.unshift(`The filters leave out ${counted(others, "problem")}.`);
  const isOffTarget = choice?.matchesNothing && findings.length === 0 && ledger.exchanges > 0;
  if (isOffTarget)
    notChecked.unshift(`A filter matches no exchange. ${choice.questions.join(" ") || "Check its value."}`);
  const flows =
    limits?.hasFlows === false ? [] : topicFlowsOf(selectFlows(flowsOf(ledger, notRead), choice?.filter ?? {}));
  const headline = isOffTarget
    ? "Nothing was checked: a filter matches no exchange"
    : headlineOf(
        ledger,
        problemsIn(findings),
        others > 0,
        notRead.some(({ isFault }) => isFault),
      );
  return {
    headline: limits ? `${headline}, in a filtered copy` : headline,
    findings,
    notChecked,
    flows,
    start: ledger.start,
    end: ledger.end,
  };
}

/** Leaves out what is only for people. */
export function toDiagnosis(report: Required<Diagnosis> & { findings: WrittenFinding[] }): Required<Diagnosis> {
  const { notChecked, flows } = report;
  const findings: WrittenFinding[] = report.findings;
  const plain = findings.map(({ id, severity, subjects, summary, details, fix, settings, commands, evidence }) => ({
    id,
    severity,
    subjects,
    summary,
    details,
    fix,
    ...(settings && { settings }),
    commands,
    evidence,
  }));
  return { findings: plain, notChecked, flows };
}

function toFinding({ root, related }: FindingGroup, { injected, start, end }: Ledger): ShownFinding {
  const { kind, isNote, subjects, summary, details, fix, settings, commands = [], evidence, picture, fields } = root;
  const present = <Item>(items: (Item | false | undefined)[]): Item[] => [...new Set(items.filter(Boolean) as Item[])];
  const rule = present(evidence)
    .map((number) => injected.get(number))
    .find(Boolean);
  return {
    id: kind.id,
    severity: isNote ? "note" : "problem",
    subjects: present(subjects).slice(0, MAX_SUBJECTS),
    summary,
    details: present([...details, rule !== undefined && `kwire tap injected a fault here: ${rule}`]),
    fix,
    ...(settings && { settings }),
    commands: present(commands),
    evidence: present(evidence).slice(0, MAX_EVIDENCE),
    record: root.record,
    picture,
    fields: fields ?? picture.lines[0]?.fields ?? [],
    page: `troubleshoot/${root.situationId ?? kind.id}/`,
    related: present([...subjects, ...related]),
    during: root.during ?? [start, end],
    isEarly: root.isEarly ?? false,
  };
}

function problemsIn(findings: readonly Finding[]): number {
  return findings.filter(({ severity }) => severity === "problem").length;
}

function headlineOf(
  { exchanges, start, end, clients }: Ledger,
  problems: number,
  hasOthers: boolean,
  isDamaged: boolean,
): string {
  if (exchanges === 0)
    return problems > 0
      ? `${counted(problems, "problem")}, and no Kafka request`
      : "Nothing was checked: no Kafka request could be read";
  const senders = `${clients.all.isFull ? "more than " : ""}${counted(clients.all.size, "client")}`;
  const result = problems > 0 ? counted(problems, "problem") : `No ${hasOthers ? "matching " : ""}problems found`;
  return `${result} in ${isDamaged && problems === 0 ? "the readable part of " : ""}${duration(end - start)} of traffic from ${senders}`;
}
