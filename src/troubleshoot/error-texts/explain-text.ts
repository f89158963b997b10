import type { Catalog } from "../../core/catalog/index.ts";
import type { Verdict } from "../../inspect/explanation/index.ts";
import { findSituation, situationOfError } from "../situations/index.ts";
import { LogReader, type LogResult } from "./log-reader.ts";
import { matchVerdict } from "./match-verdict.ts";
import { wordsVerdict } from "./unknown-text.ts";

/** A mail or a terminal may have broken the lines of a text up to this length. */
const MAX_WRAPPED = 4_000;
const MAX_NAME = 100;
/** People write one line, without the paths and brackets of programs. */
const OWN_WORDS = /^[^\n/[\]{}=]{1,300}$/;
/** Words with too many causes to count in a log. They are a guess for a short text that has nothing else. */
const LAST_GUESSES: readonly (readonly [words: RegExp, situationId: string])[] = [
  [/EOFException/, "unreadable-message"],
  [/bytes remaining: \d/i, "bytes-left-over"],
];
const LAST_GUESS = "This is a guess. Only a few words match, and they can have other causes.";

/** Explains a pasted error, a log, the name of an error code, the ID of a situation, or a person's own words. */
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
  // Lines of a trace have their own meaning. Joined, its frames would count as messages.
  const isTrace = result.unknown.lead?.kind === "foreign";
  const isWorthIt = ({ certainty }: Verdict): boolean => certainty !== "possible" || !result.hasUnknown;
  if (!isTrace && joined.verdicts.some(isWorthIt)) return joined;
  if (result.unknown.lead?.kind !== "nothing") return result;
  const [, guessedId] = LAST_GUESSES.find(([words]) => words.test(text)) ?? [];
  if (guessedId === undefined) {
    const found = !result.hasUnknown && OWN_WORDS.test(text.trim()) ? wordsVerdict(text) : undefined;
    return { ...result, unknown: found ?? result.unknown };
  }
  const guess = matchVerdict(catalog, { situation: findSituation(guessedId), depth: 0, certainty: "likely" });
  return { ...result, verdicts: [{ ...guess, certainty: "possible", why: [LAST_GUESS, ...guess.why] }], notes: [] };
}

function read(catalog: Catalog, text: string): LogResult {
  const reader = new LogReader(catalog);
  reader.push(text);
  return reader.end();
}
