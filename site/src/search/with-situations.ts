import { findRequestHeader } from "../../../src/core/names/index.ts";
import type { Opinion } from "../workbench/recognition.ts";
import type { Entry } from "./entry.ts";
import { compact, type Find, findPages, isPassingMention, isToDecode, unique } from "./find.ts";
import { lookUpName } from "./named-entries.ts";

/** The results for a text. */
export interface Results {
  found: Entry[];
  /** Whether the text is something to decode, and not a search. */
  isPasted: boolean;
  /** The recognizer's opinions that count. */
  opinions: readonly Opinion[];
}

/** Combines the index, the names and the recognizer's opinions on a text. */
export function findResults(entries: readonly Entry[], find: Find, text: string, all: readonly Opinion[]): Results {
  const [named] = lookUpName(entries, text);
  // A long name is valid base64 too. Only an error's name can be a situation.
  const counts = ({ message }: Opinion): boolean => !named || (named.versions === undefined && !message);
  const opinions = all.filter(counts);
  const isPasted = !named && (isToDecode(text) || opinions[0]?.message !== undefined);
  const found = withSituations(entries, text, isPasted ? [] : find(text), opinions);
  const header = named ? undefined : findRequestHeader(text);
  return { found: unique([...found, ...(header ? findPages(entries, header.name) : [])]), isPasted, opinions };
}

/**
 * Puts the pages of the situations that the recognizer finds in a query before the other results. The exact name of an error
 * code finds that code first. The pages for words without an error come last, but the pages of a symptom come
 * before a chapter that only mentions it.
 * @param found the results of the index
 */
function withSituations(
  entries: readonly Entry[],
  query: string,
  found: readonly Entry[],
  opinions: readonly Opinion[],
): Entry[] {
  // Bytes come before the words around them.
  if (opinions[0]?.message) return [...found];
  const entryAt = (page: string | undefined): Entry | [] => entries.find(({ url }) => url === page) ?? [];
  const pagesOf = (some: readonly Opinion[]): Entry[] => some.flatMap(({ page }) => entryAt(page));
  const sure = opinions
    .filter(({ certainty }) => certainty !== "possible")
    .flatMap((opinion) =>
      pagesOf([opinion]).map((entry) => (opinion.certainty === "likely" ? { ...entry, fact: "likely" } : entry)),
    );
  const guesses = pagesOf(opinions.filter(({ certainty }) => certainty === "possible"));
  const toRead = opinions[0]?.lead?.pages.flatMap(({ id }) => entryAt(`troubleshoot/${id}/`)) ?? [];
  const named = found.filter(({ kind, title }) => kind === "Errors" && compact(title) === compact(query));
  const marked = guesses.map((entry) => ({ ...entry, fact: "guess" }));
  // The best result of the index is surer than a guess, and so are the first answers to a question.
  const before = found
    .slice(0, found[0]?.answerUrl ? 3 : 1)
    .filter(({ url }) => !guesses.some((guess) => guess.url === url));
  // Only a symptom has a step to check.
  const isSymptom = Boolean(opinions[0]?.lead?.steps.length);
  const symptomPages = isSymptom && before[0] && isPassingMention(before[0], query) ? toRead : [];
  return unique([...named, ...sure, ...symptomPages, ...before, ...marked, ...found, ...toRead]);
}
