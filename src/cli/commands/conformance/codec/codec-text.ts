import type { CodecCause, CodecReport } from "../../../../conformance/codec/index.ts";
import { countResults } from "../../../../conformance/shared/index.ts";
import { describeVector, type VectorSet } from "../../../../conformance/vectors/index.ts";
import { groupsByKey, groupsOf } from "../../../../core/collections/index.ts";
import { getRule } from "../../../../core/rules/index.ts";
import { counted } from "../../../../core/text/index.ts";
import { formatSiteLink } from "../../../io/served-site.ts";
import { oneLine, style } from "../../../io/style.ts";
import { table } from "../../../io/table.ts";
import { prose, wrap } from "../../../io/wrap.ts";
import { formatBytesAround } from "../bytes-around.ts";
import {
  createParagraph,
  formatCheckMistakes,
  formatStderr,
  formatToCopy,
  formatVerdict,
  listSome,
  type Paragraph,
} from "../report-parts.ts";

const SHOWN_CAUSES = 30;
const SHOWN_PATTERNS = 8;
const KINDS: Readonly<Record<string, string>> = {
  request: "requests",
  response: "responses",
  header: "headers",
  records: "records",
};

/** Returns the report for people: the verdict, each cause with its smallest vector, and the counts. */
export function formatCodecReport(report: CodecReport, columns: number | undefined): string {
  const causes = report.findCauses();
  const paragraph = createParagraph(columns);
  const failures = causes.filter(({ checks: [first] }) => first.isProblem);
  const notes = causes.filter(({ checks: [first] }) => first.result === "note");
  const verdict = wrap(
    prose(`${failures.length > 0 ? `${counted(failures.length, "failure")}: ` : ""}${formatVerdict(report)}`),
    columns,
  );
  const kinds = groupsByKey(report.checks, ({ set }) => nameKind(set));
  const rows = [...kinds].map(([kind, results]) => {
    const { timeout: _, ...counts } = countResults(results);
    return { vectors: kind, ...counts };
  });
  const skipped = groupsOf(
    report.checks.filter(({ result }) => result === "skipped"),
    ({ deviation }) => deviation!.reason,
  );
  const parts = [
    verdict,
    ...failures.slice(0, SHOWN_CAUSES).map((cause) => formatFailure(cause, paragraph)),
    failures.length > SHOWN_CAUSES && `--json has ${counted(failures.length - SHOWN_CAUSES, "more failure")}.`,
    notes.length > 0 && paragraph("These notes don't fail the run."),
    notes.map((cause) => formatNote(cause, paragraph)).join("\n"),
    table(rows).trimEnd(),
    skipped.map((same) => paragraph(`${same.length} skipped: ${same[0].deviation!.reason}`)).join("\n"),
    // After a long report, the first line has scrolled away.
    failures.length > 1 && verdict,
  ];
  return `${parts.filter(Boolean).join("\n\n")}\n`;
}

/** Returns the row of the table that a set of vectors counts in. */
export function nameKind({ type, schema }: VectorSet): string {
  return KINDS[type] ?? (schema.startsWith("ConsumerProtocol") ? "consumer protocol" : "internal records");
}

/** Returns the evidence for a cause. */
export function formatFailure(
  { checks, ruleId, story, bytes, field, byteOffset, messages, patterns, command }: CodecCause,
  paragraph: Paragraph,
): string {
  const [{ id, deviation }] = checks;
  const { reason, written, stderr = [] } = deviation!;
  const rule = getRule(ruleId);
  const place = [field, byteOffset !== undefined && `byte 0x${byteOffset.toString(16)}`].filter(Boolean).join(", ");
  const lines = [
    `${style("red", "FAIL")} ${style("bold", oneLine(id))}`,
    paragraph(place ? `${place}: ${reason}` : reason, "  "),
    ...formatCheckMistakes(checks[0], paragraph),
    paragraph(rule.text, "  "),
    paragraph(`The vector has ${counted(bytes.length, "byte")}. ${story}`, "  "),
    `    vector   ${formatBytesAround(bytes, byteOffset ?? written?.byteOffset)}`,
    written && `    written  ${formatBytesAround(written.bytes, written.byteOffset)}`,
    ...formatStderr(stderr),
    checks.length > 1 && paragraph(`${checks.length} vectors fail like this, in ${listSome(messages)}.`, "  "),
    formatToCopy(formatSiteLink("Rule", rule.page)),
    ...patterns.slice(0, SHOWN_PATTERNS).map((pattern) => formatToCopy(`For --known-failures: ${pattern}`)),
    patterns.length > SHOWN_PATTERNS && formatToCopy(`--json has all ${patterns.length} patterns.`),
    formatToCopy(command),
  ];
  return lines.filter(Boolean).join("\n");
}

/** Returns the text of notes that have one cause. */
export function formatNote({ checks, field }: CodecCause, paragraph: Paragraph): string {
  const [{ id, vector, deviation }] = checks;
  const start = deviation!.path ? `${field}:` : describeVector(vector);
  const others = checks.length > 1 ? ` The same in ${counted(checks.length - 1, "more vector")}.` : "";
  return `${style("yellow", "NOTE")} ${oneLine(id)}\n${paragraph(`${start} ${deviation!.reason}${others}`, "  ")}`;
}
