// The recorded data, and the pages that the site makes of it.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { findKnownLibrary, type KnownLibrary } from "../../../src/troubleshoot/known-problems/index.ts";
import { ROOT } from "../lib/library/module.ts";
import { type ClientProblem, listProblemSections, listProgramProblems, type ProblemSection } from "./problems.ts";
import { type ClientResults, type Confirmations, listConfirmations, type TestedLibrary } from "./results.ts";
import { type SummaryRow, summarize } from "./summary.ts";

/** The last run of each library. */
export const RESULTS: ClientResults = readCatalogFile("results.json");
/** The causes of the failures in those runs. */
export const CONFIRMATIONS: Confirmations = readCatalogFile("confirmations.json");

/** The page of one library. */
export interface ClientPage {
  library: TestedLibrary;
  title: string;
  description: string;
  /** From the site's root. */
  path: string;
  sections: ProblemSection[];
  summary: SummaryRow[];
  /** What the command shows too. */
  known: KnownLibrary;
}

/** Returns a page for each tested library. */
export function listClientPages(): ClientPage[] {
  return RESULTS.libraries.map((library) => {
    const { name, version } = library;
    const known = findKnownLibrary(name)!;
    const title = `${known.title} ${version}`;
    const sections = listProblemSections(RESULTS.checks, name, listConfirmations(CONFIRMATIONS, library));
    for (const section of sections) section.problems = [...section.problems, ...listProgramProblems(known, section.id)];
    for (const problem of sections.flatMap(({ problems }) => problems)) {
      const fault = known.problems.find(({ id }) => problem.causes.some((cause) => cause.id === id))?.fault;
      if (fault && problem.isRepeated) problem.fault = fault;
    }
    const rank = ({ id }: ClientProblem): number => known.problems.findIndex(({ page }) => page.endsWith(`#${id}`));
    for (const { problems } of sections) problems.sort((a, b) => rank(a) - rank(b));
    return {
      library,
      title,
      description: `How the defaults of ${title} can lose or repeat Kafka records, what to set, and its known problems.`,
      path: `clients/${name}/`,
      sections,
      summary: summarize(RESULTS.checks, name, sections),
      known,
    };
  });
}

/** The package only has a summary of these files. */
function readCatalogFile<Content>(name: string): Content {
  return JSON.parse(readFileSync(join(ROOT, "catalog/clients", name), "utf8"));
}
