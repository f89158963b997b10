import { findSituation, situationOfError } from "../../../causes/situations/index.ts";
import type { Catalog } from "../../../core/catalog/index.ts";
import { LogReader, type LogResult } from "./log-reader.ts";
import { matchVerdict } from "./match-verdict.ts";

/** A mail or a terminal may have broken the lines of a text up to this length. */
const MAX_WRAPPED = 4_000;
const MAX_NAME = 100;
/** Words with too many causes to count in a log. They are a guess for a short text that has nothing else. */
const LAST_GUESSES: readonly (readonly [words: RegExp, situationId: string])[] = [
  [/EOFException/, "unreadable-message"],
  [/bytes remaining: \d/i, "bytes-left-over"],
];
const LAST_GUESS = "This is a guess. Only a few words match, and they can have other causes.";

/** Explains a pasted error, a log, the name of an error code, or the ID of a situation. */
export function explainText(catalog: Catalog, text: string): LogResult {
  const result = read(catalog, text);
  const name = text.length <= MAX_NAME ? text.trim() : "";
  const error = findSituation(name) ? undefined : catalog.findError(name);
  const situation = error ? situationOfError(error.name) : findSituation(name);
  if (error || situation) {
    const verdict = matchVerdict(catalog, { situation, code: error?.code, depth: 0, certainty: "certain" });
    return { ...result, verdicts: [verdict], notes: [] };
  }
  if (result.verdicts.length > 0 || text.length > MAX_WRAPPED) return result;
  const joined = read(catalog, text.replaceAll("\n", " "));
  if (joined.verdicts.length > 0) return joined;
  const [, guessedId] = LAST_GUESSES.find(([words]) => words.test(text)) ?? [];
  if (guessedId === undefined) return result;
  const guess = matchVerdict(catalog, { situation: findSituation(guessedId), depth: 0, certainty: "likely" });
  return { ...result, verdicts: [{ ...guess, certainty: "possible", why: [LAST_GUESS, ...guess.why] }], notes: [] };
}

function read(catalog: Catalog, text: string): LogResult {
  const reader = new LogReader(catalog);
  reader.push(text);
  return reader.end();
}
