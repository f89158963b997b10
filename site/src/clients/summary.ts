// Says in a few lines what the checks found in a library, and which protections it lacks.
import { counted } from "kafka-wire/internal/text";
import { findLackedFeature } from "./absence-text.ts";
import type { ClientProblem, ProblemSection } from "./problems.ts";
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
  const features = listOutcomes(checks, library, "absent").map(({ reason }) => findLackedFeature(reason));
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

/** Returns the lines of a library's card: a line for each main row, and one for all other rows. */
export function listCardLines(rows: readonly SummaryRow[]): { heading: string; text: string; isClear: boolean }[] {
  const mainRows = rows.filter(({ isMain }) => isMain);
  const otherRows = rows.filter(({ isMain, id }) => !isMain && id !== "latent");
  const otherRow = {
    heading: "Other failures",
    problems: otherRows.flatMap(({ problems }) => problems),
    lacked: otherRows.flatMap(({ lacked }) => lacked),
  };
  return [...mainRows, otherRow].map(({ heading, problems, lacked }) => {
    const sentences = [...describeProblems(problems), ...lacked.map(({ lack }) => `The library has ${lack}.`)];
    return { heading, text: sentences.join(" ") || "None found.", isClear: sentences.length === 0 };
  });
}

function describeProblems(problems: readonly ClientProblem[]): string[] {
  if (problems.length === 0) return [];
  const isLimited = problems.every(({ causes }) => causes.every(({ releases }) => releases));
  return [
    `${counted(problems.length, "problem")}, ${describeEvidence(problems)}.`,
    ...(isLimited ? ["Only some clusters are affected."] : []),
  ];
}

function describeEvidence(problems: readonly ClientProblem[]): string {
  const repeatedCount = problems.filter(({ isRepeated }) => isRepeated).length;
  if (repeatedCount === 0) return "found in a simulation";
  return `${repeatedCount < problems.length ? `${repeatedCount} of them ` : ""}reproduced on real Kafka`;
}

/** Says in how many libraries the checks found each main harm, and in how many real Kafka showed it too. */
export function describeFindings(summaries: readonly (readonly SummaryRow[])[]): string {
  const countLibraries = (id: SummaryRow["id"], counts: (problem: ClientProblem) => boolean = () => true): number =>
    summaries.filter((rows) => rows.some((row) => row.id === id && row.problems.some(counts))).length;
  const repeatedCount = countLibraries("lost", ({ isRepeated }) => isRepeated);
  const duplicatingCount = countLibraries("duplicated");
  return (
    `In kwire's checks, ${countLibraries("lost")} of ${summaries.length} Kafka client libraries lost records, ` +
    `and ${repeatedCount} of them did so on real Kafka too. ` +
    `The checks found duplicates in ${duplicatingCount} ${duplicatingCount === 1 ? "library" : "libraries"}, and stalls in ${countLibraries("stalled")}.`
  );
}
