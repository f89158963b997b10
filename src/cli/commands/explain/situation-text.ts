import { grouped } from "../../../core/text/index.ts";
import type { Verdict } from "../../../inspect/recognize/index.ts";
import { SERVED_SITE } from "../../io/served-site.ts";
import { style, UNBROKEN } from "../../io/style.ts";
import { widest } from "../../io/table.ts";
import { prose } from "../../io/wrap.ts";

/** The title of a verdict on a text. It adds the meaning of an error code, and marks a guess. */
export function situationHead({ title, certainty, situation }: Verdict): string {
  const isCode = /^[A-Z_]+ \(-?\d+\)$/.test(title);
  const head = style("bold", isCode && situation ? `${title}: ${situation.title}` : title);
  return certainty === "certain" ? head : `${head} (${certainty === "possible" ? "a guess" : certainty})`;
}

/** Writes what happened, its causes and the next steps. */
export function situationLines(
  verdict: Verdict,
  { id, library, framework, causes, steps }: NonNullable<Verdict["situation"]>,
): string[] {
  const lines = [prose(situationHead(verdict)), ...verdict.why.map((text) => `  ${prose(text)}`)];
  if (causes.length > 0) lines.push("", style("bold", causes.length > 1 ? "Likely causes" : "Likely cause"));
  for (const [i, cause] of causes.entries()) lines.push(`  ${i + 1}. ${prose(cause)}`);
  const code = steps.flatMap((step) => step.code);
  const hasSettings = code.some((line) => !/^(?:kwire|kafka-\S+) /.test(line));
  const names = library ? ` (for ${framework ?? library})` : " (with Java's names)";
  lines.push("", style("bold", "What to do") + (hasSettings ? names : ""));
  for (const [i, step] of steps.entries()) {
    lines.push(`  ${i + 1}. ${prose(step.text)}`);
    for (const line of step.code) lines.push(`${UNBROKEN}       ${style("cyan", line)}`);
  }
  if (code.some((line) => /\b(?:HOST|TOPIC|GROUP|USER|FOLDER|VALUE)\b/.test(line)))
    lines.push("  Replace the words in capitals.");
  return [...lines, "", style("gray", `${UNBROKEN}More (run kwire serve): ${SERVED_SITE}troubleshoot/${id}/`)];
}

/** Lists a log's situations with counts and times. Empty if the log has only one match. */
export function logLines(verdicts: readonly Verdict[]): string[] {
  const [first, second] = verdicts;
  if (!first?.seen || (!second && first.seen.count === 1)) return [];
  const counts = verdicts.map(({ seen }) => `${grouped(seen!.count)} ×`);
  const width = widest(counts);
  const lines = ["", style("bold", second ? "In this log, the likely root first" : "In this log")];
  for (const [i, verdict] of verdicts.entries()) {
    const { situation, seen } = verdict;
    const harm = situation?.harmless === "yes" ? " (harmless)" : "";
    const about = [situation?.id, placeOf(seen!)].filter(Boolean).join(", ");
    lines.push(`  ${counts[i]!.padStart(width)}  ${prose(situationHead(verdict) + harm)}`);
    lines.push(`${" ".repeat(width + 4)}${prose(style("gray", about))}`);
  }
  const other = verdicts.slice(1).find(({ situation }) => situation)?.situation;
  return other
    ? [...lines, `  ${prose(`For the causes of another one, pass its ID: \`kwire explain ${other.id}\``)}`]
    : lines;
}

function placeOf({ count, firstLine, lastLine, firstTime, lastTime }: NonNullable<Verdict["seen"]>): string {
  const lines = count > 1 ? `lines ${grouped(firstLine)} to ${grouped(lastLine)}` : `line ${grouped(firstLine)}`;
  if (!firstTime || !lastTime || firstTime === lastTime) return [lines, firstTime].filter(Boolean).join(", ");
  const day = firstTime.slice(0, firstTime.lastIndexOf(" ") + 1);
  return `${lines}, ${firstTime} to ${lastTime.startsWith(day) ? lastTime.slice(day.length) : lastTime}`;
}
