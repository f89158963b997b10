// Reads a short query as a subject and a detail: `Produce timeout`, `Produce header version`.
import type { Entry } from "./entry.ts";
import { listTerms } from "./terms.ts";

/** With more words, a name is often only a part of a question. */
const MAX_WORDS = 5;
/** These details are answered by the subject's page as a whole, or by a fact at its top. */
const PAGE_TERMS: ReadonlySet<string> = new Set(
  listTerms(
    "api key request response version header flexible error code format layout schema structure encoding field",
  ),
);
const NUMBER = /^[v-]?\d+$/;

/** What a query is about. */
export interface QuerySubject {
  /** The named page, or its field that the detail names. */
  entry: Entry;
  /** Whether that entry also answers the detail. */
  isAnswer: boolean;
}

/**
 * Prepares a search for the longest name in a query.
 * @param findNamedPages finds the pages that a whole text names
 */
export function createSubjectSearch(
  entries: readonly Entry[],
  findNamedPages: (text: string) => Entry[],
): (query: string) => QuerySubject | undefined {
  const fields = entries.filter(({ kind }) => kind === "Fields");
  return (query) => {
    for (const { name, detail } of listSplits(query)) {
      const [page] = findNamedPages(name);
      if (!page) continue;
      const terms = listTerms(detail).filter((term) => !NUMBER.test(term));
      if (terms.every((term) => PAGE_TERMS.has(term))) return { entry: page, isAnswer: true };
      const field = findField(selectFields(fields, page, query), terms);
      return { entry: field ?? page, isAnswer: field !== undefined };
    }
    return undefined;
  };
}

/** Lists each run of words with the other words, the longest run first. */
function* listSplits(query: string): Iterable<{ name: string; detail: string }> {
  const words = query.split(/\s+/);
  if (words.length > MAX_WORDS) return;
  for (let length = words.length - 1; length > 0; length--)
    for (let start = 0; start + length <= words.length; start++)
      yield { name: words.slice(start, start + length).join(" "), detail: words.toSpliced(start, length).join(" ") };
}

/** Selects the fields of a page's messages. If the query says "request" or "response", only that message counts. */
function selectFields(fields: readonly Entry[], page: Entry, query: string): Entry[] {
  const [name] = page.title.split(" ");
  const direction = /\b(?:request|response)\b/i.exec(query)?.[0].toLowerCase() ?? "";
  // The fact of a field is its message: `Fetch request`.
  return fields.filter(({ fact }) => `${fact} `.startsWith(`${name} ${direction}`));
}

/** Finds the field whose name has over half of the terms. More terms win, and then a shorter name. */
function findField(fields: readonly Entry[], terms: readonly string[]): Entry | undefined {
  const fieldTerms = terms.filter((term) => !PAGE_TERMS.has(term));
  const countMatches = ({ title }: Entry, wanted: readonly string[]): number =>
    wanted.filter((term) => listTerms(title).includes(term)).length;
  const matches = fields.filter((field) => countMatches(field, fieldTerms) > fieldTerms.length / 2);
  matches.sort((a, b) => countMatches(b, terms) - countMatches(a, terms) || a.title.length - b.title.length);
  return matches[0];
}
