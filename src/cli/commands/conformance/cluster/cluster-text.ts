import {
  FAILOVER_SYMPTOMS,
  type FailoverReport,
  type FailoverResult,
  type FailoverSettings,
  type FailoverSymptom,
  type FaultFinding,
  type FaultRun,
  formatTopicConfigs,
} from "../../../../conformance/broker/index.ts";
import type { Reported } from "../../../../conformance/shared/index.ts";
import { groupsByKey, sumOf } from "../../../../core/collections/index.ts";
import { counted, delay, duration, grouped, listed } from "../../../../core/text/index.ts";
import { style } from "../../../io/style.ts";
import { listOutputLines } from "../broker/process-text.ts";
import { createParagraph, type Paragraph } from "../report-parts.ts";
import { drawTimeline } from "./timeline.ts";

const SHOWN_ENTRIES = 5;
const LOSS_COLUMNS = ["records", "transactions", "commits"] as const;
/** The activities of the load that each column of times covers. */
const TIME_COLUMNS = { writes: ["writes", "transactions"], reads: ["reads"], commits: ["commits"] } as const;
const WIDTHS = [10, 13, 14, 12, 11, 11, 9];
const LIMITS =
  "A pass can miss narrow races, and the loss of state that no client is using. " +
  "To test that state, run `kwire test broker ADDRESS -- COMMAND`. " +
  "This doesn't test network partitions, or fsync, because SIGKILL leaves the page cache whole.";

type Check = Reported<FailoverResult>;

/** The failures of all faults with one symptom. */
interface ClusterEntry {
  symptom: FailoverSymptom;
  cases: { fault: string; finding: FaultFinding }[];
}

/** Returns the answer, the table, the entries, and what kwire didn't check. */
export function formatClusterReport(
  report: FailoverReport,
  { verbose }: { verbose?: boolean },
  columns: number | undefined,
): string {
  const paragraph = createParagraph(columns);
  const entries = listEntries(report.checks);
  const shown = verbose ? entries : entries.slice(0, SHOWN_ENTRIES);
  const drawn = shown.filter(({ cases }) => listTimes(cases[0]!.finding).length > 0).slice(0, verbose ? Infinity : 1);
  const caveats = [
    shown.length < entries.length ? `--verbose prints ${entries.length - shown.length} more.` : "",
    describeLagging(report),
    ...listGaps(report.checks),
    describeFailedLookup(report.runs),
    describeSettings(report.options.settings),
    entries.length === 0 && !report.error ? `${describeLoad(report.runs)} ${LIMITS}` : "",
  ];
  const blocks = [
    report.startOutput && report.isErrorAFailure ? listOutputLines(report.startOutput) : [],
    [paragraph(describeAnswer(report, entries))],
    formatTable(report, entries),
    ...shown.map((entry, index) =>
      formatEntry(report, entry, index + 1, { hasTimeline: drawn.includes(entry), verbose }, paragraph),
    ),
    caveats.filter(Boolean).map((caveat) => paragraph(caveat)),
  ];
  return blocks.flatMap((lines) => (lines.length > 0 ? `${lines.join("\n")}\n` : [])).join("\n");
}

function listEntries(checks: readonly Check[]): ClusterEntry[] {
  const cases = checks
    .filter(({ isProblem }) => isProblem)
    .flatMap(({ fault, findings }) => findings.map((finding) => ({ fault, finding })));
  return (Object.keys(FAILOVER_SYMPTOMS) as FailoverSymptom[])
    .map((symptom) => ({ symptom, cases: cases.filter(({ finding }) => finding.symptom === symptom) }))
    .filter((entry) => entry.cases.length > 0);
}

function describeAnswer(report: FailoverReport, entries: readonly ClusterEntry[]): string {
  const { checks, runs, options, error } = report;
  const subject = `Your cluster of ${options.settings.target.bootstrap.length} nodes`;
  if (entries.length > 0) return `${subject} has ${counted(entries.length, "thing")} to fix.`;
  const count = (result: string): number =>
    checks.filter((check) => check.result === result && !check.isIntended).length;
  const rest = [
    count("fail") > 0 && counted(count("fail"), "known failure"),
    count("skipped") > 0 && `${count("skipped")} without a result`,
  ].filter(Boolean);
  if (error) {
    const scope = runs.length > 1 ? "" : ", but kwire finished no fault";
    return `The run is incomplete. ${counted(count("pass"), "check")} passed${scope}.`;
  }
  const opening = report.listMissed().length > 0 ? `${subject} wasn't checked completely. It` : subject;
  if (rest.length > 0 || count("pass") === 0)
    return `${opening} passes ${counted(count("pass"), "check")}${rest.map((part) => `, with ${part}`).join("")}.`;
  return `${subject} loses nothing in ${counted(count("pass"), "check")}.`;
}

function formatTable({ checks, runs }: FailoverReport, entries: readonly ClusterEntry[]): string[] {
  const formatRow = (cells: readonly string[]): string =>
    cells
      .map((cell, index) => paintCell(cell) + " ".repeat(Math.max(1, WIDTHS[index]! - cell.length)))
      .join("")
      .trimEnd();
  const rows = Array.from(
    groupsByKey(
      checks.filter(({ isIntended }) => !isIntended),
      ({ fault }) => fault,
    ),
    ([fault, row]) => {
      const find = (column: string): Check | undefined => row.find((check) => check.column === column);
      const run = runs.find((ended) => ended.fault.id === fault);
      const times = Object.values(TIME_COLUMNS).map((activities) =>
        describeStop(find("failover"), run, activities, entries),
      );
      return formatRow([fault, ...LOSS_COLUMNS.map((column) => describeLoss(find(column), entries)), ...times]);
    },
  );
  const caption = `${" ".repeat(sumOf(WIDTHS.slice(0, 4), Number))}stopped for`;
  return [caption, formatRow(["fault", ...LOSS_COLUMNS, ...Object.keys(TIME_COLUMNS)])]
    .map((line) => style("gray", line))
    .concat(rows);
}

function paintCell(cell: string): string {
  return /\(\d+\)$/.test(cell) ? style("red", cell) : cell;
}

function describeFailure(check: Check, symptom: FailoverSymptom, entries: readonly ClusterEntry[]): string {
  const number = entries.findIndex((entry) => entry.symptom === symptom) + 1;
  return check.isKnown ? "known" : `${FAILOVER_SYMPTOMS[symptom].cell} (${number})`;
}

function describeLoss(check: Check | undefined, entries: readonly ClusterEntry[]): string {
  if (!check) return "";
  if (check.result === "fail") return describeFailure(check, check.findings[0]!.symptom, entries);
  return check.result === "pass" ? "kept" : check.result === "absent" ? "-" : "unclear";
}

function describeStop(
  check: Check | undefined,
  run: FaultRun | undefined,
  activities: readonly (keyof FaultRun["stoppedMs"])[],
  entries: readonly ClusterEntry[],
): string {
  if (!check) return "";
  const symptoms = check.findings.map(({ symptom }) => symptom);
  const stopped = activities
    .map((activity) => `${activity}-stop` as const)
    .find((symptom) => run?.findings.has(symptom) ?? symptoms.includes(symptom));
  if (stopped && check.result === "fail")
    return describeFailure(check, symptoms.includes(stopped) ? stopped : "writes-stop", entries);
  const ofNode = symptoms.find((symptom) => symptom === "crash" || symptom === "lagging");
  if (ofNode && activities.includes("writes")) return describeFailure(check, ofNode, entries);
  if (check.result === "skipped") return "unclear";
  if (check.result === "absent") return "-";
  const times = activities.flatMap((activity) => run?.stoppedMs[activity] ?? []);
  return times.length > 0 ? duration(times.reduce((a, b) => Math.max(a, b)) / 1000) : "-";
}

function listTimes({ times }: FaultFinding): number[] {
  return [...times.values()].filter((time) => time !== undefined);
}

function formatEntry(
  { runs, options }: FailoverReport,
  { symptom, cases }: ClusterEntry,
  number: number,
  { hasTimeline, verbose }: { hasTimeline: boolean; verbose: boolean | undefined },
  paragraph: Paragraph,
): string[] {
  const { title, unit, cell, effect } = FAILOVER_SYMPTOMS[symptom];
  const { fault, finding } = cases[0]!;
  const counts = cases.map((known, index) => {
    const { size } = known.finding.times;
    return index === 0 ? `${counted(size, unit)} in the row ${known.fault}` : `${grouped(size)} in ${known.fault}`;
  });
  const run = hasTimeline && runs.find((ended) => ended.fault.id === fault);
  const timeline = run ? drawTimeline(run, options.settings.target.bootstrap.length, cell, listTimes(finding)) : [];
  const consequences = new Set(cases.flatMap((known) => [...known.finding.consequences]));
  return [
    paragraph(`${title}: ${counts.join(", ")}.`, `${number}. `),
    paragraph(effect ? `${finding.story} ${effect}` : finding.story, "   "),
    ...Array.from(consequences, (consequence) => paragraph(describeConsequence(consequence), "   ")),
    ...(verbose ? cases.slice(1) : []).map((other) => paragraph(`In ${other.fault}: ${other.finding.story}`, "   ")),
    ...(run ? ["", ...timeline.map((line) => `   ${line}`)] : []),
  ];
}

function describeConsequence(symptom: FailoverSymptom): string {
  const { title, effect } = FAILOVER_SYMPTOMS[symptom];
  return `The loss came with another problem: ${title}. ${effect}`;
}

/** In the row that reads a returned node, that is a failure instead. */
function describeLagging({ runs, options }: FailoverReport): string {
  const places = runs
    .filter(({ fault, laggingNodes }) => !fault.readsReturnedCopy && laggingNodes.length > 0)
    .map(({ fault, laggingNodes }) => `${listed(laggingNodes.map((number) => `node ${number}`))} in ${fault.id}`);
  const limit = delay(options.settings.limitMs);
  return places.length > 0 ? `Not every node was in sync again within ${limit}: ${places.join(", ")}.` : "";
}

/** Names each column's first reason for a missing result. Columns with the same rows and reason share a line. */
function listGaps(checks: readonly Check[]): string[] {
  const unchecked = checks.filter(
    ({ result, isIntended }) => (result === "absent" || result === "skipped") && !isIntended,
  );
  const gaps = Array.from(groupsByKey(unchecked, ({ column, result }) => `${column} ${result}`).values(), (group) => {
    const { column, reason } = group[0]!;
    const isWholeColumn = group.length === checks.filter((check) => check.column === column).length;
    const faults = isWholeColumn ? "" : ` in ${listed(group.map(({ fault }) => fault))}`;
    return { column, scope: `${faults}, because ${reason}` };
  });
  return Array.from(
    groupsByKey(gaps, ({ scope }) => scope),
    ([scope, alike]) => `Not checked: ${listed(alike.map(({ column }) => column))}${scope}.`,
  );
}

function describeFailedLookup(runs: readonly FaultRun[]): string {
  const lookup = runs.find(({ failedLookup }) => failedLookup)?.failedLookup;
  return lookup ? `Not checked: ${lookup.subject}, because ${lookup.lastProblem}.` : "";
}

function describeSettings({ replicas, acks, topicConfigs }: FailoverSettings): string {
  const settings = [
    counted(replicas, "replica"),
    ...formatTopicConfigs(topicConfigs),
    `acks=${acks === 1 ? 1 : "all"}`,
  ];
  return `Settings: ${settings.join(", ")}.`;
}

function describeLoad(runs: readonly FaultRun[]): string {
  const count = (kind: keyof FaultRun["counts"], unit: string): string =>
    counted(
      sumOf(runs, ({ counts }) => counts[kind]),
      unit,
    );
  return `The load had ${count("records", "record")}, ${count("transactions", "transaction")} and ${count("commits", "commit")}.`;
}
