import type { Entry } from "./entry.ts";

/** An entry whose symptom is in a query. */
export interface SymptomMatch {
  entry: Entry;
  /** Whether the query has no other words. */
  isWhole: boolean;
}

/** Prepares a search for the entries of which a query has all words of a symptom, in any order. The longest symptom wins. */
export function createSymptomSearch(entries: readonly Entry[]): (query: string) => SymptomMatch[] {
  const symptoms = entries
    .flatMap((entry) => (entry.symptoms ?? []).map((symptom) => ({ entry, stems: stemsOf(symptom) })))
    .sort((a, b) => b.stems.size - a.stems.size);
  return (query) => {
    const asked = stemsOf(query);
    return symptoms
      .filter(({ stems }) => [...stems].every((stem) => asked.has(stem)))
      .map(({ entry, stems }) => ({ entry, isWhole: stems.size === asked.size }));
  };
}

/** A name like `RebalanceTimeoutMs` or `DUPLICATE_VOTER` stays one word, so its parts aren't symptoms. */
function stemsOf(text: string): Set<string> {
  const plain = text.toLowerCase().replace(/\b(?:can['’]?t|can ?not|unable to|fail(?:s|ed) to)\b/g, "cannot");
  return new Set(plain.match(/\w+/g)?.map(stemOf));
}

/** `rebalance`, `rebalances` and `rebalancing` have the same stem, and so do `lag` and `lagging`. */
function stemOf(word: string): string {
  return word.replace(/(?<=\w{3})(?:ing|es|e|s)$/, "").replace(/(\w)\1$/, "$1");
}
