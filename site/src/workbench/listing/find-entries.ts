import type { Entry, Listing } from "./listing.ts";

/**
 * Returns the entries that have all words of a query. Whole words win over parts of words, so `produce` doesn't find
 * `java-producer`. In a segment, a number is an offset.
 */
export function findEntries({ kind, entries }: Listing, query: string): Entry[] {
  const textOf = ({ cells, problems, about, lane }: Entry): string =>
    ` ${cells.join(" ")} ${problems.join(" ")} ${kind === "capture" ? about : lane} `
      .toLowerCase()
      .replace(/[,.] /g, " ");
  let found = entries;
  for (const word of query.toLowerCase().match(/\S+/g) ?? []) {
    if (kind === "segment" && /^\d+$/.test(word)) {
      found = found.filter(({ start, length }) => Number(word) >= start && Number(word) < start + length);
      continue;
    }
    const whole = found.filter((entry) => textOf(entry).includes(` ${word} `));
    found = whole.length > 0 ? whole : found.filter((entry) => textOf(entry).includes(word));
  }
  return found;
}
