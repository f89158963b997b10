import type { DiagnosisReport, RecordPlace, WrittenFinding } from "../../../traffic/diagnosis/index.ts";
import { SERVED_SITE } from "../../io/served-site.ts";
import { oneLine, style, UNBROKEN } from "../../io/style.ts";
import { flowsText } from "../capture/flow-text.ts";

/** Goes with the table of a diagnosis whose findings were selected by time. */
export const WHOLE_TIME = "The table covers the whole capture. --since and --until only select findings.";

/**
 * Writes a diagnosis for people.
 * @param input the arguments that give `kwire capture` the same traffic
 * @param isTimed whether a filter has selected findings by their time
 */
export function reportText(
  { headline, findings, flows, notChecked }: DiagnosisReport,
  input: readonly string[],
  isTimed = false,
): string {
  const command = input.includes("-") ? undefined : captureCommand(input);
  const parts = [style("bold", headline), ...findings.map((finding) => findingText(finding, command))];
  if (flows.length > 0)
    parts.push(flowsText(flows).trimEnd().replace(/^/gm, UNBROKEN) + (isTimed ? `\n${WHOLE_TIME}` : ""));
  if (notChecked.length > 0) parts.push(["Not checked", ...notChecked.map(oneLine)].join("\n  "));
  return `${parts.join("\n\n")}\n`;
}

/** Returns the start of the commands that show a finding's evidence and its record. */
export function captureCommand(input: readonly string[]): string {
  return `kwire capture ${input.map(quoted).join(" ")}`;
}

/** Returns the flags that find a record. A topic that begins with a minus would be read as a flag. */
export function recordFlags({ topic, partition, offset }: RecordPlace): string {
  return `--topic${topic.startsWith("-") ? "=" : " "}${quoted(topic)} --partition ${partition} --offset ${offset}`;
}

/** Writes a finding. With a command, the record and the evidence are lines that you can run. */
export function findingText(
  { severity, summary, details, fix, settings = [], commands, record, evidence, page }: WrittenFinding,
  command?: string,
): string {
  const lines = [
    severity === "problem" ? style("red", summary) : style("yellow", `Note: ${summary}`),
    ...details,
    `${style("bold", "Fix:")} ${fix}`,
    ...[...settings, ...commands].map((line) => `${UNBROKEN}  ${line}`),
  ];
  if (record && command) lines.push(`${UNBROKEN}Record: ${command} ${recordFlags(record)}`);
  const [first, ...others] = evidence;
  if (first !== undefined) lines.push(`${UNBROKEN}Evidence: ${command ? `${command} --tree` : "exchange"} ${first}`);
  if (others.length > 0) lines.push(`  Also ${others.length > 1 ? "exchanges" : "exchange"} ${others.join(", ")}`);
  lines.push(style("gray", `More (run kwire serve): ${SERVED_SITE}${page}`));
  return lines.map(oneLine).join("\n  ");
}

/** Single quotes keep a name as it is, in sh and in PowerShell. */
function quoted(word: string): string {
  const isWindows = process.platform === "win32";
  if (/^[\w./:@+-]+$/.test(isWindows ? word.replaceAll("\\", "/") : word)) return word;
  return `'${word.replaceAll("'", isWindows ? "''" : "'\\''")}'`;
}
