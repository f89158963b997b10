import { groupsOf } from "../../core/collections/index.ts";
import { amount, counted } from "../../core/text/index.ts";
import type { CommandFilter } from "../../traffic/analysis/index.ts";
import type { Ledger, TopicFlow } from "../ledger/index.ts";
import type { Described } from "./check.ts";
import type { GroupTable } from "./cluster/group-tables.ts";
import type { ClusterLead } from "./extent.ts";
import type { Finding, ShownFinding, Status } from "./finding.ts";
import { type FindingGroup, groupFindings } from "./group-findings.ts";
import type { Picture } from "./picture.ts";
import type { ClientProfile, ShownProfile } from "./profiles/profile.ts";
import { type DiagnosisResult, type Gap, minorGap } from "./result.ts";

/** The problems in some traffic. */
export interface Diagnosis {
  /** Only `clean` says that kwire has judged all that it saw, and found no problem. */
  result: DiagnosisResult;
  /** The problems, then the notes. */
  findings: Finding[];
  /** What couldn't be checked, and why. */
  notChecked: string[];
  /** How many records each topic got, and how each group keeps up. */
  flows?: TopicFlow[];
  /** Only for a cluster: whether the connection works, how the brokers are, and what the user may do. */
  statuses?: Status[];
  /** Only for a capture with `--to` or `--config`: the names and groups that are from the cluster. */
  fromCluster?: string[];
  /** Only for captures: the settings of each client, where its time goes, and what happened to it. */
  clients?: ClientProfile[];
  /** How many more clients there are than kwire has profiles. */
  omittedClients?: number;
}

/** A diagnosis with what people see of it. */
export interface DiagnosisReport extends Diagnosis {
  /** `1 problem in 42 s of traffic from 4 clients, seen on 1 of 3 brokers`. */
  headline: string;
  findings: ShownFinding[];
  flows: TopicFlow[];
  clients?: ShownProfile[];
  /** Only for a cluster: the groups that the user named. */
  groupTables?: GroupTable[];
  /** Only for a cluster: the highest lags over time. */
  lagPicture?: Picture | undefined;
  /** Only for a capture: what its cluster could add. */
  lead?: ClusterLead | undefined;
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

/** Limits, joins and filters what the checks have found. `gaps` says what that has left out. */
export function chosenFindings(
  all: readonly Described[],
  ledger: Ledger,
  choice: ReportChoice | undefined,
): { findings: ShownFinding[]; unfiltered: ShownFinding[]; gaps: Gap[]; isOffTarget: boolean } {
  const notChecked: string[] = [];
  const isChosen = (finding: ShownFinding): boolean => choice?.has(finding) ?? true;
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
  const others = problemsIn(unfiltered) - problemsIn(findings);
  if (others > 0) notChecked.unshift(`The filters leave out ${counted(others, "problem")}.`);
  const gaps = notChecked.map(minorGap);
  const hasTraffic = ledger.exchanges + ledger.probe.exchanges > 0;
  const isOffTarget = choice?.matchesNothing === true && findings.length === 0 && hasTraffic;
  if (isOffTarget) gaps.unshift({ text: offTargetText(choice), allows: "incomplete" });
  return { findings, unfiltered, gaps, isOffTarget };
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
    ...(root.knownProblem && { knownProblem: root.knownProblem }),
    evidence: present(evidence).slice(0, MAX_EVIDENCE),
    ...(root.isEvidenceInRecords && { isEvidenceInRecords: true }),
    record: root.record,
    picture,
    fields: fields ?? picture.lines[0]?.fields ?? [],
    page: `troubleshoot/${root.situationId ?? kind.id}/`,
    related: present([...subjects, ...related]),
    during: root.during ?? [start, end],
    isEarly: root.isEarly ?? false,
    allows: isNote ? (root.allows ?? "clean") : "problems",
  };
}

/** Counts the findings that aren't notes. */
export function problemsIn(findings: readonly Finding[]): number {
  return findings.filter(({ severity }) => severity === "problem").length;
}

function offTargetText({ questions, filter }: ReportChoice): string {
  if (questions.length > 0) return `A filter matches no exchange. ${questions.join(" ")}`;
  const caveat = filter.group
    ? " A capture that begins late or lacks the group's coordinator may not show the group."
    : "";
  return `A filter matches no exchange. Check its value.${caveat}`;
}
