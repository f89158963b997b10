import {
  type ClusterAdvice,
  type DiagnosisReport,
  type DiagnosisResult,
  type RecordPlace,
  type Status,
  toDiagnosis,
  type WrittenFinding,
} from "../../../troubleshoot/diagnosis/index.ts";
import { BAD_INPUT, CHECK_FAILED } from "../../io/report.ts";
import { formatSiteLink } from "../../io/served-site.ts";
import { shellFlag, shellWord } from "../../io/shell-word.ts";
import { oneLine, style, UNBROKEN } from "../../io/style.ts";
import { widest } from "../../io/table.ts";
import type { Terminal } from "../../io/terminal.ts";
import { flowsText } from "../capture/flow-text.ts";
import { renderGroup } from "./group-text.ts";

/** Goes with the table of a diagnosis whose findings were selected by time. */
export const WHOLE_TIME = "The table covers the whole capture. --since and --until only select findings.";

const EXIT_CODES: Record<DiagnosisResult, number> = {
  problems: CHECK_FAILED,
  incomplete: BAD_INPUT,
  unproven: 0,
  clean: 0,
};

/** Prints the text of a diagnosis, or else its JSON, and sets the exit code. */
export function printReport(terminal: Terminal, report: DiagnosisReport, text: string | undefined): Promise<void> {
  terminal.exitCode ||= EXIT_CODES[report.result];
  return text === undefined ? terminal.writeJson(toDiagnosis(report)) : terminal.print(text);
}

/**
 * Writes a diagnosis for people.
 * @param input the arguments that give `kwire capture` the same traffic. Without traffic to look at, evidence is left out.
 * @param isTimed whether a filter has selected findings by their time
 */
export function reportText(
  { headline, findings, statuses = [], flows, groupTables = [], notChecked, fromCluster = [] }: DiagnosisReport,
  input: readonly string[] | undefined,
  isTimed = false,
  advice: readonly ClusterAdvice[] = [],
): string {
  const command = !input || input.includes("-") ? undefined : captureCommand(input);
  const texts = findings.map((finding) => findingText(input ? finding : { ...finding, evidence: [] }, command));
  const parts = [style("bold", oneLine(headline)), ...texts];
  if (statuses.length > 0) parts.push(statusesText(statuses));
  if (flows.length > 0)
    parts.push(flowsText(flows).trimEnd().replace(/^/gm, UNBROKEN) + (isTimed ? `\n${WHOLE_TIME}` : ""));
  for (const group of groupTables) parts.push(renderGroup(group));
  if (fromCluster.length > 0) parts.push(["From the cluster", ...fromCluster.map(oneLine)].join("\n  "));
  if (notChecked.length > 0) parts.push(["Not checked", ...notChecked.map(oneLine)].join("\n  "));
  for (const { text, command } of advice) parts.push(`${text}\n${UNBROKEN}  ${oneLine(command)}`);
  return `${parts.join("\n\n")}\n`;
}

/** Returns the start of the commands that show a finding's evidence and its record. */
export function captureCommand(input: readonly string[]): string {
  return `kwire capture ${input.map(shellWord).join(" ")}`;
}

/** Returns the flags that find a record. */
export function recordFlags({ topic, partition, offset }: RecordPlace): string {
  return `${shellFlag("--topic", topic)} --partition ${partition} --offset ${offset}`;
}

/** Writes a finding. With a command, the record and the evidence are lines that you can run. */
export function findingText(finding: WrittenFinding, command?: string): string {
  const { severity, summary, details, fix, settings = [], commands, hint, record, evidence, page } = finding;
  const lines = [
    severity === "problem" ? style("red", summary) : style("yellow", `Note: ${summary}`),
    ...details,
    `${style("bold", "Fix:")} ${fix}`,
    ...[...settings, ...commands].map((line) => `${UNBROKEN}  ${line}`),
  ];
  if (hint) lines.push(hint);
  else if (record && command) lines.push(`${UNBROKEN}Record: ${command} ${recordFlags(record)}`);
  const [first, ...others] = evidence;
  const treeFlags = `--tree ${first}${finding.isEvidenceInRecords ? " --records" : ""}`;
  if (first !== undefined)
    lines.push(`${UNBROKEN}Evidence: ${command ? `${command} ${treeFlags}` : `exchange ${first}`}`);
  if (others.length > 0) lines.push(`  Also ${others.length > 1 ? "exchanges" : "exchange"} ${others.join(", ")}`);
  lines.push(style("gray", formatSiteLink("More", page)));
  return lines.map(oneLine).join("\n  ");
}

function statusesText(statuses: readonly Status[]): string {
  const colours = { ok: "green", failed: "red", unknown: "yellow" } as const;
  const [partWidth, resultWidth] = [
    widest(statuses.map(({ part }) => part)),
    widest(statuses.map(({ result }) => result)),
  ];
  return statuses
    .map(
      ({ part, result, text }) =>
        `${part.padEnd(partWidth)}  ${style(colours[result], result.padEnd(resultWidth))}  ${oneLine(text)}`,
    )
    .join("\n");
}
