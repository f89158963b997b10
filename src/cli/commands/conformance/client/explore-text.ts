import { type ExploreReport, listCaseLines } from "../../../../conformance/client/index.ts";
import { hasFailed } from "../../../../conformance/shared/index.ts";
import { groupsOf } from "../../../../core/collections/index.ts";
import { counted } from "../../../../core/text/index.ts";
import { style } from "../../../io/style.ts";
import { wrap } from "../../../io/wrap.ts";
import { createParagraph, formatToCopy } from "../report-parts.ts";
import { formatFailure } from "./client-text.ts";

type Entry = ExploreReport["checks"][number];

/** Returns the report for people: the summary, each new failure, the other findings, and what was tried. */
export function formatExploreReport(report: ExploreReport, columns: number | undefined): string {
  const paragraph = createParagraph(columns);
  const { checks } = report;
  // Each finding has its own case. Only the runs without faults can repeat each other.
  const isBaseline = ({ id }: Entry): boolean => report.allChecks.some((check) => check.id === id);
  const failures = report
    .listCauses()
    .flatMap((cause) => groupsOf(cause.failures, (entry) => isBaseline(entry) || entry.id));
  const known = checks.filter((entry) => hasFailed(entry) && entry.isKnown);
  const unconfirmed = checks.filter(({ result }) => result === "skipped");
  const notes = checks.filter(({ result }) => result === "note");
  const counts = [
    `${failures.length > 0 ? counted(failures.length, "new failure") : "No new failure"} in ${counted(report.caseCount, "random case")}`,
    known.length > 0 && `${known.length} known`,
    unconfirmed.length > 0 && `${unconfirmed.length} unconfirmed`,
    notes.length > 0 && counted(notes.length, "note"),
  ];
  const colour = checks.some(({ isProblem }) => isProblem) ? "red" : "yellow";
  const summary = wrap(
    `${report.error ? "The run ended early. " : ""}${style(colour, counts.filter(Boolean).join(", "))} (seed ${report.seed})`,
    columns,
  );
  const formatMinor = (label: string, { id, reason, check, command, explored }: Entry): string =>
    [
      `${label} ${id}, in ${counted(explored!.cases, "case")}`,
      paragraph(`${reason} ${explored!.unconfirmed ?? ""}`.trim(), "  "),
      ...listCaseLines(check.caseFile!).map((line) => `    ${line}`),
      ...(command ? [formatToCopy(command)] : []),
    ].join("\n");
  const parts = [
    summary,
    ...failures.map((same) => formatFailure(same, paragraph)),
    known.map(({ id, explored }) => `KNOWN ${id}, in ${counted(explored!.cases, "case")}`).join("\n"),
    ...unconfirmed.map((entry) => formatMinor(style("yellow", "UNCONFIRMED"), entry)),
    ...notes.map((entry) => formatMinor(entry.isProblem ? style("red", "NEW NOTE") : style("yellow", "NOTE"), entry)),
    describeCoverage(report)
      .map((sentence) => paragraph(sentence))
      .join("\n"),
    failures.length === 0 &&
      report.caseCount > 0 &&
      paragraph("That doesn't show that the client is correct. Another seed tries other cases."),
    failures.length > 0 &&
      !report.options.save &&
      paragraph("To get each failure as a case file and a bug report, add --save FOLDER."),
    failures.length > 0 && summary,
  ];
  return `${parts.filter(Boolean).join("\n\n")}\n`;
}

/** Returns the line that shows how far a run is. */
export function formatExploreProgress({ exploration, caseCount }: ExploreReport): string {
  if (!exploration || exploration.phase === "starting") return "Trying each workload without faults";
  const alarms = [...exploration.triage.findings.values()].filter(({ trial }) => hasFailed(trial.result));
  const secondsLeft = Math.ceil((exploration.searchEnd - Date.now()) / 1000);
  const searching = secondsLeft > 0 ? `${secondsLeft} s left` : "ending the last cases";
  const activity = { searching, shrinking: "shrinking", confirming: "repeating stalls alone" }[exploration.phase];
  return `${counted(caseCount, "case")}, ${counted(alarms.length, "alarm")}: ${activity}`;
}

function describeCoverage({ exploration, checks, caseCount }: ExploreReport): string[] {
  const { caseCounts, faultCounts, lackingFeatures, brokenWorkloads } = exploration!;
  const listCounts = (counts: Record<string, number>): string =>
    Object.entries(counts)
      .sort(([, a], [, b]) => b - a)
      .map(([name, count]) => `${name}=${count}`)
      .join(", ");
  const lacking = [...checks.filter(({ result }) => result === "absent").map(({ id }) => id), ...lackingFeatures];
  return [
    ...brokenWorkloads.map(
      (workload) => `The workload ${workload} wasn't explored, because it doesn't pass without faults.`,
    ),
    ...(caseCount > 0
      ? [`Cases by workload: ${listCounts(caseCounts)}.`, `Faults that hit: ${listCounts(faultCounts) || "none"}.`]
      : []),
    ...(lacking.length > 0 ? [`The adapter lacks these workloads and features: ${lacking.join(", ")}.`] : []),
  ];
}
