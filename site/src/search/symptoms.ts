import { stemsOf, termsOf } from "../../../src/troubleshoot/situations/index.ts";
import type { Entry } from "./entry.ts";

/** An entry whose symptom is in a query. */
export interface SymptomMatch {
  entry: Entry;
  /** Whether the query has no other words. */
  isWhole: boolean;
  /** Whether the query is about it. In a long question, or one about how to do something, “rebalance” isn't a symptom. */
  isMain: boolean;
}

/** Prepares a search for the entries of which a query has all words of a symptom, in any order. The longest symptom wins. */
export function createSymptomSearch(entries: readonly Entry[]): (query: string) => SymptomMatch[] {
  const symptoms = entries
    .flatMap((entry) => (entry.symptoms ?? []).map((symptom) => ({ entry, stems: stemsOf(symptom) })))
    .sort((a, b) => b.stems.size - a.stems.size);
  return (query) => {
    const asked = stemsOf(query);
    const isHowTo = /^how (?:to|do|can) (?!.*\b(?:fix|avoid|stop|prevent|reduce)\b)/i.test(query);
    const termCount = termsOf(query).size;
    return symptoms
      .filter(({ stems }) => [...stems].every((stem) => asked.has(stem)))
      .map(({ entry, stems }) => ({
        entry,
        isWhole: stems.size === asked.size,
        isMain: !isHowTo && 2 * stems.size >= termCount,
      }));
  };
}
