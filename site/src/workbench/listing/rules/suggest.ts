import type { Catalog } from "../../../../../src/core/catalog/index.ts";
import type { Scenario, SeenValues, Word } from "./rule-terms.ts";

/** Everything that a rule can be made of. */
export interface Vocabulary {
  catalog: Catalog;
  words: readonly Word[];
  scenarios: readonly Scenario[];
  seen: SeenValues;
}

/** A way to go on with a rule. */
export interface Suggestion {
  label: string;
  /** It may have code in backticks. */
  help: string;
  /** The whole rule after you choose it, and the cursor's place in that. */
  text: string;
  cursor: number;
}

/** Something that can replace the word at the cursor. */
interface Candidate {
  label: string;
  help: string;
  /** The label by default. */
  word?: string;
}

/** A word has no spaces, except in quotes. The last quote may still be open. */
const WORD = /(?:[^\s"]|"[^"]*"?)+/g;
const PLACEHOLDER = /^[A-Z]+$/;
/** A rule has no way to write quotes, and the box can't hold line breaks. */
const UNWRITABLE = /["\p{Cc}]/u;
/** These are worth a rule before the tap has seen them. */
const MAIN_APIS = ["Produce", "Fetch"];
const GROUP_ORDER: readonly Word["group"][] = ["fault", "trigger", "when", "select"];
/** These follow a word's own example. */
const MORE_EXAMPLES: Readonly<Record<string, readonly string[]>> = {
  delay: ["500ms", "50ms..2s"],
  level: ["entry"],
  partition: ["0", "1", "2"],
};
const COUNTS = ["1", "3", "10"];

/** Returns the ways to complete the word at the cursor, the most likely first. */
export function suggest(rule: string, cursor: number, vocabulary: Vocabulary): Suggestion[] {
  const words = [...rule.matchAll(WORD)];
  const current = words.find(({ 0: word, index }) => index <= cursor && cursor <= index + word.length);
  const start = current?.index ?? cursor;
  const before = rule.slice(0, start);
  const after = rule.slice(start + (current?.[0].length ?? 0));
  const others = words.filter((word) => word !== current).map(([word]) => word);
  // A scenario takes no other words.
  if (vocabulary.scenarios.some(({ name }) => name === others[0])) return [];
  const typed = rule.slice(start, cursor).replaceAll('"', "");
  const name = nameOf(typed);
  const candidates = typed.includes("=")
    ? matching(valuesOf(name, others, vocabulary), typed.slice(name.length + 1))
    : matching(before.trim() ? nextWords(others, vocabulary) : firstWords(others, vocabulary), typed);
  return candidates.map(({ label, help, word = label }) => {
    const needsValue = word.endsWith("=");
    const head = before + word + (needsValue ? "" : " ");
    return { label, help, text: head + (needsValue ? after : after.trimStart()), cursor: head.length };
  });
}

function nameOf(word: string): string {
  return word.split("=", 1)[0]!;
}

/** Those that start with the text come before those that only contain it. */
function matching(candidates: readonly Candidate[], typed: string): Candidate[] {
  const placeIn = ({ label }: Candidate): number => nameOf(label).toLowerCase().indexOf(typed.toLowerCase());
  const starting = candidates.filter((candidate) => placeIn(candidate) === 0);
  return starting.concat(candidates.filter((candidate) => placeIn(candidate) > 0));
}

function firstWords(others: readonly string[], vocabulary: Vocabulary): Candidate[] {
  const { likely, rare } = apisOf(vocabulary);
  const scenarios = others.length > 0 ? [] : vocabulary.scenarios;
  const named = scenarios.map(({ name, rules }) => ({ label: name, help: `Scenario: \`${rules.join("`, `")}\`` }));
  return likely.concat(named, nextWords(others, vocabulary), rare);
}

function apisOf({ catalog, seen }: Vocabulary): { likely: Candidate[]; rare: Candidate[] } {
  const apis = catalog.liveApis.map(({ name }) => ({ label: name, help: catalog.guideOf(name)?.purpose ?? "" }));
  const likely = apis.filter(({ label }) => MAIN_APIS.includes(label) || seen.api?.includes(label));
  return { likely, rare: apis.filter((api) => !likely.includes(api)) };
}

/** A rule has one fault, and one of `before` and `after`. Only words that select by a name or a number can be repeated. */
function nextWords(others: readonly string[], { words }: Vocabulary): Candidate[] {
  const used = words.filter(({ word }) => others.some((other) => nameOf(other) === word));
  const fits = (row: Word): boolean => {
    if (row.group === "fault" || row.group === "when") return !used.some(({ group }) => group === row.group);
    const canRepeat = row.group === "select" && PLACEHOLDER.test(row.value ?? "");
    return canRepeat || !used.includes(row);
  };
  return words
    .filter(fits)
    .sort((a, b) => GROUP_ORDER.indexOf(a.group) - GROUP_ORDER.indexOf(b.group))
    .map(({ word, value, help }) =>
      value === undefined ? { label: word, help } : { label: `${word}=${value}`, help, word: `${word}=` },
    );
}

function valuesOf(name: string, others: readonly string[], vocabulary: Vocabulary): Candidate[] {
  const row = vocabulary.words.find(({ word }) => word === name);
  if (row?.value === undefined) return [];
  return knownValues(row, others, vocabulary)
    .filter(({ label }) => label !== "" && !UNWRITABLE.test(label))
    .map(({ label, help }) => ({ label, help, word: /\s/.test(label) ? `${name}="${label}"` : `${name}=${label}` }))
    .filter(({ word }) => !others.includes(word));
}

function knownValues({ word, value = "", help }: Word, others: readonly string[], vocabulary: Vocabulary): Candidate[] {
  if (word === "error") return errorsFor(others, vocabulary.catalog);
  if (word === "api") return Object.values(apisOf(vocabulary)).flat();
  const seen = vocabulary.seen[word];
  if (seen) return seen.map((label) => ({ label, help: "seen by the tap" }));
  const own = PLACEHOLDER.test(value) ? [] : [value];
  const more = MORE_EXAMPLES[word] ?? (value === "N" ? COUNTS : []);
  return own.concat(more).map((label) => ({ label, help }));
}

/** The errors that the rule's APIs can return come first, each with its cause there. */
function errorsFor(others: readonly string[], catalog: Catalog): Candidate[] {
  const apis = others.flatMap((word) => catalog.findApi(word.replace(/^api=/, "")) ?? []);
  const helps = new Map<string, string>();
  for (const { error, cause } of apis.flatMap(({ name }) => catalog.errorsOf(name)))
    if (!helps.has(error.name)) helps.set(error.name, cause);
  for (const { name, about } of catalog.errors) if (!helps.has(name)) helps.set(name, about);
  helps.delete("NONE");
  return Array.from(helps, ([label, help]) => ({ label, help }));
}
