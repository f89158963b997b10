import { matcherOf, parseFilter } from "kafka-wire/internal/analysis";
import type { Entry, Listing } from "./listing.ts";

/**
 * Returns the entries that have all words of a query. Whole words win over parts of words, so `produce` doesn't find
 * `java-producer`. In a segment, a number is an offset. In a capture, `topic=orders` is the command's `--topic orders`.
 */
export function findEntries({ kind, entries }: Listing, query: string): Entry[] {
  const textOf = ({ cells, problems, about, lane }: Entry): string =>
    ` ${cells.join(" ")} ${problems.join(" ")} ${kind === "capture" ? about : lane} `
      .toLowerCase()
      .replace(/[,.] /g, " ");
  const words = query.match(/\S+/g) ?? [];
  const { filter, rest } = kind === "capture" ? parseFilter(words) : { filter: {}, rest: words };
  let found: Entry[];
  try {
    const matches = matcherOf(filter);
    found = entries.filter(({ row }) => !row || matches(row));
  } catch {
    // A time or an address is incomplete while you type it.
    return [];
  }
  for (const word of rest.map((word) => word.toLowerCase())) {
    if (kind === "segment" && /^\d+$/.test(word)) {
      found = found.filter(({ start, length }) => Number(word) >= start && Number(word) < start + length);
      continue;
    }
    const whole: Entry[] = [];
    const partial: Entry[] = [];
    for (const entry of found) {
      const text = textOf(entry);
      if (text.includes(` ${word} `)) whole.push(entry);
      else if (text.includes(word)) partial.push(entry);
    }
    found = whole.length > 0 ? whole : partial;
  }
  return found;
}
