import {
  type ClientEntry,
  type ClientReport,
  listClientCauses,
  nameNote,
} from "../../../../conformance/client/index.ts";
import type { Reported } from "../../../../conformance/shared/index.ts";
import { groupsOf, type Some } from "../../../../core/collections/index.ts";
import type { FailureNews, Overview, OverviewEntry } from "../overview/overview.ts";
import { createParagraph, joinMistakes } from "../report-parts.ts";
import { formatFailure, formatNotes, listRemarks } from "./client-text.ts";

/** Returns what `kwire test client` says. */
export function describeClient(report: ClientReport, columns: number | undefined): Overview {
  const { checks } = report;
  const paragraph = createParagraph(columns);
  const toEntry = (title: string, failures: Some<Reported<ClientEntry>>): OverviewEntry => ({
    title,
    explanation: joinMistakes(failures[0]) || failures[0].reason!,
    example: failures[0],
    checks: failures,
    formatDetails: () => formatFailure(failures, paragraph),
  });
  const newNotes = checks.filter(({ result, isProblem }) => result === "note" && isProblem);
  return {
    subject: "Your client",
    table: checks.flatMap((check) => {
      const [column, row] = check.id.split("/") as [string, string];
      return check.check.path ? [] : { row, column, check };
    }),
    entries: [
      ...report.listCauses().map(({ title, failures }) => toEntry(title, failures)),
      ...groupsOf(newNotes, nameNote).map((notes) => toEntry(nameNote(notes[0]), notes)),
    ],
    caveats: [],
    formatNotes: () => [...formatNotes(checks, paragraph), ...listRemarks(checks).map((remark) => paragraph(remark))],
  };
}

/** Returns the causes of one result. */
export function describeClientNews(check: ClientEntry): FailureNews[] {
  return listClientCauses([check]).map(({ key, title }) => ({ key, listTitles: () => [title] }));
}
