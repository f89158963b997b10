import { distance } from "fastest-levenshtein";

/** Returns up to five `names` that are similar to a mistyped `name`, the most similar first. */
export function closestNames(name: string, names: readonly string[]): string[] {
  const wanted = name.toLowerCase();
  const ranked = names.map((candidate) => {
    const lower = candidate.toLowerCase();
    const edits = distance(wanted, lower);
    // Half a name also matches, even with a typo in it.
    const begins = wanted.length > 4 && distance(wanted, lower.slice(0, wanted.length)) <= 2;
    const isPart = wanted.length > 2 && lower.includes(wanted);
    // A small typo is likeliest, then an exact part.
    return { candidate, near: edits <= 2 || begins || isPart, rank: edits <= 2 || isPart ? edits : 1000 + edits };
  });
  return ranked
    .filter(({ near }) => near)
    .sort((a, b) => a.rank - b.rank)
    .slice(0, 5)
    .map(({ candidate }) => candidate);
}
