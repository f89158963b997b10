import { type CodecCause, type CodecReport, describeUnread } from "../../../../conformance/codec/index.ts";
import type { FailureNews, Overview, OverviewEntry } from "../overview/overview.ts";
import { createParagraph, joinMistakes } from "../report-parts.ts";
import { formatFailure, formatNote, nameKind } from "./codec-text.ts";

type JudgedVector = CodecCause["checks"][number];

/** Returns what `kwire test codec` says. */
export function describeCodec(report: CodecReport, columns: number | undefined): Overview {
  const paragraph = createParagraph(columns);
  const causes = report.findCauses();
  const blocked = report.checks.filter(({ deviation }) => deviation?.symptom === "plain-failed");
  const toEntry = (cause: CodecCause): OverviewEntry => {
    const { checks, unreadPath, story, command } = cause;
    const [{ id }] = checks;
    const failedSets = new Set(checks.flatMap((check) => (check.vector.change === "plain" ? check.set : [])));
    return {
      title: formatTitle(cause),
      explanation: unreadPath ? describeUnread(unreadPath) : joinMistakes(checks[0]) || story,
      example: { id, command },
      checks,
      blockedCount: blocked.filter(({ set }) => failedSets.has(set)).length,
      formatDetails: () => formatFailure(cause, paragraph),
    };
  };
  return {
    subject: "Your codec",
    table: report.checks.map((check) => ({ row: nameKind(check.set), column: "", check })),
    entries: causes
      .filter(({ checks: [first] }) => first.isProblem)
      .map(toEntry)
      .sort((a, b) => b.blockedCount! - a.blockedCount!),
    caveats: [],
    formatNotes: () =>
      causes.filter(({ checks: [first] }) => first.result === "note").map((cause) => formatNote(cause, paragraph)),
  };
}

/** The causes need all results. Until then, the failures of one rule count as one. */
export function describeCodecNews(check: JudgedVector): FailureNews[] {
  return check.result === "fail" ? [{ key: check.vector.ruleId, listTitles: () => [check.deviation!.reason] }] : [];
}

function formatTitle({ checks: [{ set, deviation }], field, unreadPath }: CodecCause): string {
  if (unreadPath) return `${set.schema} v${set.version}: The codec may not read exactly the fields of this version.`;
  // A library's error may end with a full stop or not.
  return `${set.schema} v${set.version}${field ? `, \`${field}\`` : ""}: ${deviation!.reason.replace(/\.?$/, ".")}`;
}
