import { counted } from "../../core/error/index.ts";
import type { Blindspot } from "../analysis/index.ts";
import { CHECKS } from "./checks/all.ts";
import type { Description, Finding, IncidentCheck, ShownFinding } from "./finding.ts";
import type { TrafficModel } from "./model/model.ts";
import { amount, duration, listed } from "./words.ts";

/** The problems in some traffic. */
export interface Diagnosis {
  /** The problems, then the notes. */
  findings: Finding[];
  /** What couldn't be checked, and why. */
  notChecked: string[];
}

/** A diagnosis with what people see of it. */
export interface DiagnosisReport extends Diagnosis {
  /** `1 problem in 42 s of traffic from 4 clients`. */
  headline: string;
  findings: ShownFinding[];
  /** The times of the traffic, in seconds since 1970. */
  start: number;
  end: number;
}

const MAX_FINDINGS_EACH = 20;
const MAX_SUBJECTS = 50;
const MAX_EVIDENCE = 5;
/** Lag needs a few commits to show. */
const TREND_SECONDS = 15;
/** With default settings, a slow consumer only leaves its group after 5 minutes. */
const REBALANCE_SECONDS = 600;

/** Runs all checks. It doesn't change the model, so you can call it again after more traffic. */
export function reportOf(model: TrafficModel, notRead: readonly Blindspot[] = []): DiagnosisReport {
  const notChecked = [...unreadTexts(notRead), ...missingIn(model)];
  const found = CHECKS.flatMap((check) => {
    const all = [...check.find(model)];
    const more = all.length - MAX_FINDINGS_EACH;
    if (more === 1) notChecked.push(`1 more case of ${check.id} isn't listed.`);
    if (more > 1) notChecked.push(`${amount(more)} more cases of ${check.id} aren't listed.`);
    return all.slice(0, MAX_FINDINGS_EACH).map((facts) => ({ check, ...check.describe(facts, model) }));
  });
  const findings = underTheirCauses(found)
    .map((one) => toFinding(one, model))
    .sort((a, b) => Number(a.severity === "note") - Number(b.severity === "note"));
  return { headline: headlineOf(model, findings), findings, notChecked, start: model.start, end: model.end };
}

/** Leaves out what is only for people. */
export function toDiagnosis({ findings, notChecked }: DiagnosisReport): Diagnosis {
  return { findings: findings.map(({ picture: _, fields: _fields, page: _page, ...finding }) => finding), notChecked };
}

type DescribedIncident = Description & { check: IncidentCheck };

function underTheirCauses(found: readonly DescribedIncident[]): DescribedIncident[] {
  const names = new Map(found.map((one) => [one, new Set((one.affects ?? one.subjects).filter(Boolean))]));
  const rootOf = (effect: DescribedIncident): DescribedIncident => {
    const cause = found.find(
      (one) =>
        !one.isNote &&
        effect.check.causes?.includes(one.check) &&
        [...names.get(effect)!].some((name) => names.get(one)!.has(name)),
    );
    return cause ? rootOf(cause) : effect;
  };
  for (const one of found) if (rootOf(one) !== one) rootOf(one).details.push(`As a result: ${one.summary}.`);
  return found.filter((one) => rootOf(one) === one);
}

function toFinding(found: DescribedIncident, { injected }: TrafficModel): ShownFinding {
  const { check, isNote, subjects, summary, details, fix, commands = [], evidence, picture, fields, page } = found;
  const present = <Item>(items: (Item | false | undefined)[]): Item[] => [...new Set(items.filter(Boolean) as Item[])];
  const rule = present(evidence)
    .map((number) => injected.get(number))
    .find(Boolean);
  return {
    id: check.id,
    severity: isNote ? "note" : "problem",
    subjects: present(subjects).slice(0, MAX_SUBJECTS),
    summary,
    details: present([...details, rule !== undefined && `kwire tap injected a fault here: ${rule}`]),
    fix,
    commands: present(commands),
    evidence: present(evidence).slice(0, MAX_EVIDENCE),
    picture,
    fields: fields ?? picture.lines[0]?.fields ?? [],
    page: page ?? `troubleshoot/${check.id}/`,
  };
}

function headlineOf({ exchanges, start, end, clients }: TrafficModel, findings: readonly Finding[]): string {
  const problems = findings.filter(({ severity }) => severity === "problem").length;
  if (exchanges === 0)
    return problems > 0
      ? `${counted(problems, "problem")}, and no Kafka request`
      : "Nothing was checked: no Kafka request could be read";
  const senders = `${clients.all.isFull ? "more than " : ""}${counted(clients.all.size, "client")}`;
  return `${problems === 0 ? "No problems found" : counted(problems, "problem")} in ${duration(end - start)} of traffic from ${senders}`;
}

function unreadTexts(notRead: readonly Blindspot[]): string[] {
  // TLS without a connection to name is an alert to a plain client. No key would help.
  const relevant = notRead.filter(({ kind, details }) => kind !== "edges" && (kind !== "tls" || details.length > 0));
  return relevant.map(({ text, details }) => (details.length > 0 ? `${text} (${details[0]})` : text));
}

function* missingIn(model: TrafficModel): Generator<string> {
  const { exchanges, start, end, consumers, producers, groups, overflows, hasShareFetch } = model;
  if (exchanges === 0) return;
  if (overflows.length > 0)
    yield `There were too many ${listed(overflows)} to follow them all, so later ones were left out. Capture fewer hosts.`;
  if (end - start < TREND_SECONDS)
    yield `Lag, open transactions and lasting errors: the capture is too short. Record more than ${TREND_SECONDS} s.`;
  if (producers.all.size === 0) yield "Batches and duplicates: the capture has no producer whose batches can be read.";
  if (hasShareFetch) yield "Share groups: kwire doesn't check their lag or their members.";
  if (consumers.all.size === 0)
    yield `Lag, offsets and open transactions: the capture has no ${hasShareFetch ? "other kind of " : ""}consumer.`;
  else if (groups.all.size === 0)
    yield "Rebalances and commits: the capture has no traffic with a group's coordinator.";
  else if (end - start < REBALANCE_SECONDS) yield "Record 10 minutes to find slow rebalance loops.";
}
