// Groups a library's failures by their cause, and orders them by what they do to an application.
import { groupsByKey } from "../../../src/core/collections/index.ts";
import type { KnownLibrary } from "../../../src/troubleshoot/known-problems/index.ts";
import type { Confirmation, Harm, Outcome, TestedCheck } from "./results.ts";
import { listOutcomes } from "./table.ts";

/** The failures that have one cause. */
export interface ClientProblem {
  /** Its anchor: the ID of its first failure, or of its report. */
  id: string;
  /** The title of its cause, or the story of its first failure if an earlier problem has that title. */
  title: string;
  /** The most harmful comes first. Empty if only a program shows the problem. */
  failures: (TestedCheck & Outcome)[];
  causes: Confirmation[];
  /** The sections that its failures belong to. It is only in the first. */
  sectionIds: ProblemSection["id"][];
  /** Whether real Kafka showed one of its causes. */
  isRepeated: boolean;
  /** What that run on real Kafka injected or changed. */
  fault?: string;
}

/** The problems with one kind of harm. */
export interface ProblemSection {
  id: keyof typeof HEADINGS;
  heading: string;
  problems: ClientProblem[];
}

const HEADINGS = {
  lost: "Lost records",
  duplicated: "Duplicates",
  reordered: "Records out of order",
  stalled: "Stalls",
  stopped: "Stops with an error",
  other: "Other failures",
  latent: "Cases that no Kafka produces",
} satisfies Record<Harm | "latent", string>;
const ORDER = Object.keys(HEADINGS) as ProblemSection["id"][];

/** Returns all sections in the page's order, including empty ones. Each failure is in exactly one problem. */
export function listProblemSections(
  checks: readonly TestedCheck[],
  library: string,
  confirmations: readonly Confirmation[],
): ProblemSection[] {
  const classified = listOutcomes(checks, library, "fail", "timeout")
    .map((failure) => {
      const causes = confirmations.filter((confirmation) => confirmation.checks.includes(failure.id));
      if (!causes[0]) throw new Error(`confirmations.json has no cause for ${library}: ${failure.id}`);
      const rank = causes[0].checks.indexOf(failure.id);
      return { failure, causes, rank, title: causes[0].title, sectionId: chooseSection(failure, causes[0]) };
    })
    .sort((a, b) => ORDER.indexOf(a.sectionId) - ORDER.indexOf(b.sectionId) || a.rank - b.rank);
  const groups = [...groupsByKey(classified, ({ failure, title }) => `${failure.latent} ${title}`).values()];
  return ORDER.map((id) => ({
    id,
    heading: HEADINGS[id],
    problems: groups
      .filter(([worst]) => worst.sectionId === id)
      .map((group) => ({
        id: group[0].failure.id,
        title:
          groups.find(([worst]) => worst.title === group[0].title) === group ? group[0].title : group[0].failure.story,
        failures: group.map(({ failure }) => failure),
        causes: [...new Set(group.flatMap(({ causes }) => causes))],
        sectionIds: [...new Set(group.map(({ sectionId }) => sectionId))],
        isRepeated: id !== "latent" && group.some(({ causes }) => causes.some((cause) => cause.id !== undefined)),
      })),
  }));
}

/** Returns the problems of a section that no check shows. */
export function listProgramProblems({ problems }: KnownLibrary, sectionId: ProblemSection["id"]): ClientProblem[] {
  const unchecked = problems.filter(({ harm, commands }) => harm === sectionId && commands.length === 0);
  return unchecked.map(({ releases, ...problem }) => ({
    id: problem.id,
    title: problem.wrapper ? `${problem.wrapper}: ${problem.title}` : problem.title,
    failures: [],
    causes: [{ ...problem, checks: [] }],
    sectionIds: [sectionId],
    isRepeated: true,
  }));
}

function chooseSection({ id, latent, harm }: TestedCheck & Outcome, cause: Confirmation): ProblemSection["id"] {
  if (!harm) throw new Error(`results.json has no harm for a failure of ${id}`);
  if (latent) return "latent";
  return harm === "other" ? (cause.harm ?? harm) : harm;
}
