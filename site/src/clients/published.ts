// The recorded data, and the pages that the site makes of it.
import confirmations from "./confirmations.json" with { type: "json" };
import { listProblemSections, type ProblemSection } from "./problems.ts";
import results from "./results.json" with { type: "json" };
import {
  type ClientResults,
  type Confirmations,
  listConfirmations,
  type SettingTrial,
  type TestedLibrary,
} from "./results.ts";
import trials from "./settings.json" with { type: "json" };
import { type SummaryRow, summarize } from "./summary.ts";

/** The last run of each library. */
export const RESULTS = results as ClientResults;
/** The causes of the failures in those runs. */
export const CONFIRMATIONS = confirmations as Confirmations;

/** The page of one library. */
export interface ClientPage {
  library: TestedLibrary;
  title: string;
  description: string;
  /** From the site's root. */
  path: string;
  sections: ProblemSection[];
  summary: SummaryRow[];
  trials: SettingTrial[];
}

/** Returns a page for each tested library. */
export function listClientPages(): ClientPage[] {
  return RESULTS.libraries.map((library) => {
    const title = `${library.name} ${library.version}`;
    const sections = listProblemSections(RESULTS.checks, library.name, listConfirmations(CONFIRMATIONS, library));
    return {
      library,
      title,
      description: `What the Kafka client ${title} did in tests for lost records, duplicates and stalls.`,
      path: `clients/${library.name}/`,
      sections,
      summary: summarize(RESULTS.checks, library.name, sections),
      trials: (trials as SettingTrial[]).filter((trial) => trial.library === title),
    };
  });
}
