import { termsOf } from "../../../src/troubleshoot/situations/index.ts";
import type { Entry } from "./entry.ts";

/**
 * Prepares a search for the parts of the manual that are about a task: `decrypting tls`. Their heading and their first
 * sentence have all words of the query, in any form. The heading that has most of them wins, and a page
 * wins over a section.
 */
export function createTaskSearch(entries: readonly Entry[]): (query: string) => Entry[] {
  const sections = entries
    .filter(({ kind }) => kind === "Manual")
    .map((entry) => ({ entry, heading: termsOf(entry.title), summary: termsOf(entry.about) }));
  return (query) => {
    const terms = [...termsOf(query)];
    // A single word is usually a name in the protocol.
    if (terms.length < 2) return [];
    return sections
      .filter(({ heading, summary }) => terms.every((term) => heading.has(term) || summary.has(term)))
      .map(({ entry, heading }) => ({ entry, score: terms.filter((term) => heading.has(term)).length }))
      .filter(({ score }) => score > 0)
      .sort((a, b) => b.score - a.score || Number(a.entry.url.includes("#")) - Number(b.entry.url.includes("#")))
      .map(({ entry }) => entry);
  };
}
