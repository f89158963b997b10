import type { Catalog } from "../../core/catalog/index.ts";
import { type ErrorFinder, errorFinder } from "./error-texts.ts";
import type { Match } from "./match-entry.ts";
import { phrasesIn } from "./phrases.ts";
import { LineWords, NUMBER } from "./words.ts";

const MAX_LENGTH = 80;
const PUNCTUATION = /^[ -~]{1,3}$/;
const finders = new WeakMap<Catalog, ErrorFinder>();

/** Returns the words by which kwire recognized an entry. The values between them are left out, as they may be secret. */
export function findMatchedWords(catalog: Catalog, { shownPhrases, code }: Match, text: string): string | undefined {
  const words = new LineWords().read(text);
  const starts = phrasesIn(words);
  const parts = shownPhrases?.flatMap((phrase) => {
    const start = starts.get(phrase);
    // An entry doesn't keep all of its text.
    return start === undefined ? (phrase.words?.join(" ") ?? []) : spell(words, start, phrase.length);
  });
  const matched = parts?.join(" … ") || findMention(catalog, words, code);
  return matched && matched.length > MAX_LENGTH ? `${matched.slice(0, MAX_LENGTH).replace(/ \S*$/, "")} …` : matched;
}

function findMention(catalog: Catalog, words: LineWords, code: number | undefined): string | undefined {
  if (!finders.has(catalog)) finders.set(catalog, errorFinder(catalog));
  const mention = finders.get(catalog)!(words).find((found) => found.code === code);
  if (!mention) return undefined;
  const { start, length } = mention;
  return spell(words, start, words.kinds.subarray(start, start + length).filter((kind) => kind !== NUMBER).length);
}

/** @param count of the words that aren't numbers */
function spell(words: LineWords, start: number, count: number): string {
  let text = "";
  for (let at = start, left = count; left > 0 && at < words.count; at++) {
    const isNumber = words.kinds[at] === NUMBER;
    if (at > start) text += PUNCTUATION.exec(words.gapBefore(at))?.[0] ?? " ";
    text += isNumber ? "…" : words.at(at);
    if (!isNumber) left--;
  }
  return text;
}
