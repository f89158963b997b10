import { escapeMarkup } from "../../../core/error/index.ts";
import { formatTime } from "../../../traffic/analysis/index.ts";
import {
  type ClusterAdvice,
  type DiagnosisReport,
  plotHtml,
  plotOf,
  type ShownFinding,
  type Status,
} from "../../../troubleshoot/diagnosis/index.ts";
import { flowRowsOf, legendOf, type TopicFlow } from "../../../troubleshoot/ledger/index.ts";
import { findHostedSite } from "../../io/served-site.ts";
import { toPrintable } from "../../io/style.ts";
import { recordFlags, WHOLE_TIME } from "./diagnose-text.ts";
import { EVIDENCE_COLUMNS, type EvidenceRows } from "./evidence-rows.ts";
import { profilesHtml } from "./profile-html.ts";

const STYLE = `
:root { color-scheme: light dark; background: light-dark(#fdfdfc, #131416); color: light-dark(#1a1b1d, #ededea); }
body { max-width: 760px; margin: 32px auto; padding: 0 16px; font: 16px/1.5 system-ui, sans-serif; overflow-wrap: anywhere; }
h1 { margin: 0; font-size: 26px; line-height: 1.25; }
h2 { margin: 0; font-size: 19px; line-height: 1.35; }
p { margin: 6px 0; }
pre { margin: 6px 0; padding: 8px 12px; border-radius: 6px; background: #8882; font-size: 13px; white-space: pre-wrap; }
code { font-family: ui-monospace, monospace; font-size: 0.9em; }
.rows { margin-top: 6px; overflow-x: auto; }
table { border-collapse: collapse; font-size: 14px; font-variant-numeric: tabular-nums; white-space: nowrap; }
th, td { padding: 2px 20px 2px 0; text-align: right; }
.flows :is(th, td):is(:nth-child(1), :nth-child(3)) { text-align: left; white-space: normal; }
.evidence :is(th, td) { padding-right: 12px; font-size: 13px; vertical-align: top; }
.evidence :is(th, td):not(:nth-child(1), :nth-child(3)) { text-align: left; }
.evidence td:is(:nth-child(4), :last-child) { min-width: 12ch; white-space: normal; }
@media (max-width: 500px) { table { font-size: 12px; } th, td { padding-right: 8px; } }
section { margin-top: 24px; padding-top: 20px; border-top: 1px solid #8885; break-inside: avoid; }
.problem h2 { color: light-dark(#b3261e, #ff8f83); }
.soft, figure { color: light-dark(#5b5f64, #a2a6ab); font-size: 14px; }
figure { margin: 16px 0; }
figure ul { display: flex; flex-wrap: wrap; gap: 0 20px; margin: 4px 0; padding: 0; list-style: none; }
`;

interface PageOptions {
  /** The capture in the page's commands, quoted for a shell. */
  file?: string | undefined;
  /** Whether a filter has selected findings by their time. */
  isTimed?: boolean;
  advice?: readonly ClusterAdvice[];
  /** Whether a filter has asked for the profiles. */
  opensProfiles?: boolean;
}

/**
 * Writes a diagnosis as one page without scripts, which loads nothing. The ledger keeps no records and no secrets.
 * @param names those of the capture files
 */
export function reportHtml(
  report: DiagnosisReport,
  names: readonly string[],
  rows: EvidenceRows,
  { file = "FILE", isTimed = false, advice = [], opensProfiles = false }: PageOptions = {},
): string {
  const { fromCluster = [], headline, findings, statuses = [], flows, lagPicture, notChecked, start } = report;
  const since =
    start > 0
      ? `, from ${formatTime(start * 1000)
          .slice(0, 19)
          .replace("T", " ")} UTC`
      : "";
  const page = `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<title>${escapeMarkup(headline.replaceAll("`", ""))} – kwire</title>
<style>${STYLE}</style>
</head>
<body><main>
<h1>${withCode(headline)}</h1>
<p class="soft">${escapeMarkup(names.join(", "))}${since}. Written by kwire diagnose.</p>
${findings.map((finding) => findingHtml(finding, report, rows, file)).join("\n")}
${statuses.length > 0 ? `<section>${statuses.map(statusHtml).join("")}</section>\n` : ""}${flows.length > 0 ? flowsHtml(flows, isTimed) : ""}${lagPicture ? plotHtml(plotOf(lagPicture, report)) : ""}
${profilesHtml(report, withCode, opensProfiles)}${fromCluster.length > 0 ? `<section><h2>From the cluster</h2>${paragraphs(fromCluster)}</section>\n` : ""}${notChecked.length > 0 ? `<section><h2>Not checked</h2>${paragraphs(notChecked)}${advice.map(adviceHtml).join("")}</section>` : ""}
</main></body>
</html>
`;
  return toPrintable(page, false);
}

function findingHtml(
  { severity, summary, details, fix, settings = [], commands, record, evidence, picture, page }: ShownFinding,
  report: DiagnosisReport,
  rows: EvidenceRows,
  file: string,
): string {
  const table = evidence.map((number) => rows.get(number) ?? [String(number)]);
  const proof = `To see every byte of an exchange, run <code>kwire capture ${escapeMarkup(file)} --tree ${evidence[0]}</code>. `;
  const lead = record
    ? `To see the record, run <code>kwire capture ${escapeMarkup(file)} ${escapeMarkup(recordFlags(record))}</code>. `
    : "";
  return `<section class="${severity}">
<h2>${severity === "note" ? "Note: " : ""}${withCode(summary)}</h2>
${paragraphs(details)}
<p><b>Fix:</b> ${withCode(fix)}</p>
${[...settings, ...commands].map((line) => `<pre>${escapeMarkup(line)}</pre>`).join("\n")}
${picture.lines.length > 0 ? plotHtml(plotOf(picture, report)) : ""}
${evidence.length > 0 ? tableHtml("evidence", `Evidence: exchanges ${evidence.join(", ")}`, EVIDENCE_COLUMNS, table) : ""}
<p class="soft">${lead}${evidence.length > 0 ? proof : ""}To read more, ${pointToPage(page)}.</p>
</section>`;
}

function pointToPage(page: string): string {
  const site = findHostedSite();
  const address = escapeMarkup((site ?? "/") + page);
  return site
    ? `open <a href="${address}">${address}</a>`
    : `run <code>kwire serve</code> and open <code>${address}</code>`;
}

function adviceHtml({ text, command }: ClusterAdvice): string {
  return `<p>${escapeMarkup(text)}</p><pre>${escapeMarkup(command)}</pre>`;
}

function statusHtml({ part, result, text }: Status): string {
  return `<p><b>${part}: ${result}.</b> ${withCode(text)}</p>`;
}

function flowsHtml(flows: readonly TopicFlow[], isTimed: boolean): string {
  const rows = flowRowsOf(flows);
  const legend = [legendOf(flows), isTimed && WHOLE_TIME].filter(Boolean).join(" ");
  return `<section><h2>Records by topic</h2>
${tableHtml("flows", "Records by topic", Object.keys(rows[0]!), rows.map(Object.values))}${legend ? `<p class="soft">${escapeMarkup(legend)}</p>` : ""}</section>`;
}

function tableHtml(
  kind: string,
  label: string,
  titles: readonly string[],
  rows: readonly (readonly string[])[],
): string {
  const rowHtml = (tag: string, cells: readonly string[]): string =>
    `<tr>${cells.map((cell) => `<${tag}>${escapeMarkup(cell)}</${tag}>`).join("")}</tr>`;
  return `<div class="rows ${kind}" tabindex="0" role="group" aria-label="${label}"><table>
${rowHtml("th", titles)}
${rows.map((row) => rowHtml("td", row)).join("\n")}
</table></div>`;
}

/** Escapes a text, and shows the names in backticks as code. */
function withCode(text: string): string {
  return escapeMarkup(text).replace(/`([^`]*)`/g, "<code>$1</code>");
}

function paragraphs(texts: readonly string[]): string {
  return texts.map((text) => `<p>${withCode(text)}</p>`).join("\n");
}
