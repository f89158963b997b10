// Says in a few lines what the checks found in a library, and which protections it lacks.
import { groupsByKey } from "../../../src/core/collections/index.ts";
import type { ProblemSection } from "./problems.ts";
import type { TestedCheck } from "./results.ts";
import { listOutcomes } from "./table.ts";

/** A feature without which a library can't prevent some harm, so that no check looks for that harm. */
export interface Protection {
  /** Its name in `docs/adapters-reference.md`. */
  feature: string;
  sectionId: ProblemSection["id"];
  lack: string;
  effect: string;
}

/** One kind of harm in a library's summary. */
export interface SummaryRow extends ProblemSection {
  /** Whether each library has this row, even if nothing was found. */
  isMain: boolean;
  lacked: Protection[];
}

/** A library's problems and missing protections, under one heading. */
export type Findings = Pick<SummaryRow, "id" | "heading" | "problems" | "lacked">;

const PROTECTIONS: readonly Protection[] = [
  {
    feature: "idempotence",
    sectionId: "duplicated",
    lack: "no idempotent producer",
    effect: "A retry can store a record twice. Transactions need such a producer, so you can't use them either.",
  },
  {
    feature: "transactions",
    sectionId: "duplicated",
    lack: "no transactions",
    effect: "An application that starts again after a crash can write its records twice.",
  },
  {
    feature: "read-committed",
    sectionId: "other",
    lack: "no `read_committed`",
    effect: "A consumer delivers the records of aborted transactions.",
  },
];
const MAIN_SECTIONS: readonly ProblemSection["id"][] = ["lost", "duplicated", "stalled"];

/** Returns the rows of a library's summary. A main row also has the problems that a worse harm put elsewhere. */
export function summarize(
  checks: readonly TestedCheck[],
  library: string,
  sections: readonly ProblemSection[],
): SummaryRow[] {
  const features = listOutcomes(checks, library, "absent").map(({ lackedFeature }) => lackedFeature);
  const allProblems = sections.flatMap(({ problems }) => problems);
  return sections
    .map(({ id, heading, problems }) => {
      const isMain = MAIN_SECTIONS.includes(id);
      return {
        id,
        heading,
        isMain,
        problems: isMain ? allProblems.filter(({ sectionIds }) => sectionIds.includes(id)) : problems,
        lacked: PROTECTIONS.filter(({ feature, sectionId }) => sectionId === id && features.includes(feature)),
      };
    })
    .filter(({ isMain, problems, lacked }) => isMain || problems.length > 0 || lacked.length > 0);
}

/** Returns a library's part of the overview: each main row, and one for all other harms that Kafka can cause. */
export function listOverviewRows(rows: readonly SummaryRow[]): Findings[] {
  const otherRows = rows.filter(({ isMain, id }) => !isMain && id !== "latent");
  return [
    ...rows.filter(({ isMain }) => isMain),
    {
      id: "other",
      heading: "Other failures",
      problems: otherRows.flatMap(({ problems }) => problems),
      lacked: otherRows.flatMap(({ lacked }) => lacked),
    },
  ];
}

/** Groups the overview's rows by harm. Those without findings come last, and the order is otherwise kept. */
export function groupOverviewRows<Row extends { findings: Findings }>(rows: readonly Row[]): Row[][] {
  const isEmpty = ({ findings }: Row): boolean => findings.problems.length + findings.lacked.length === 0;
  const groups = [...groupsByKey(rows, ({ findings }) => findings.id).values()];
  return groups.map((group) => [...group.filter((row) => !isEmpty(row)), ...group.filter(isEmpty)]);
}

/** Introduces the losses, and says whether real Kafka confirmed them. A count of libraries would read as a ranking. */
export function describeLosses(summaries: readonly (readonly SummaryRow[])[]): string {
  const losses = summaries.flatMap((rows) => rows.find(({ id }) => id === "lost")!.problems);
  const confirmed = losses.every(({ isRepeated }) => isRepeated)
    ? "Each loss below happened on real Kafka."
    : "Some losses below only happened on a simulated cluster.";
  return `Look up the known problems of your library, and what triggers them. ${confirmed}`;
}
