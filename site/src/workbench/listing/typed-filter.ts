import { type CommandFilter, FILTERS, parseFilter } from "../../../../src/traffic/analysis/index.ts";

/** A part of the text in a filter box: a word, or a filter such as `topic=orders`. */
export interface Term {
  /** As it was typed. */
  text: string;
  /** Undefined for a word. */
  name: string | undefined;
  /** Without its quotes and escapes. */
  value: string;
  /** Whether it has a minus before it. */
  isExcluded: boolean;
  /** The spaces before it. */
  gap: string;
}

/** The values of the filters that a list can know. */
export interface TypedFilter extends CommandFilter {
  key?: string[];
  error?: string[];
  producer?: string[];
}

/** A condition for the rows of a list. */
export interface Clause {
  /** The filters that apply together. A word has those that were typed next to it. */
  filter: TypedFilter;
  word: string | undefined;
  isExcluded: boolean;
}

const COMMAND_NAMES = FILTERS.filter(({ form }) => form !== "switch").map(({ word }) => word);
const OWN_NAMES = ["key", "error", "producer"] as const;
const NAMES = {
  exchanges: [...COMMAND_NAMES, "error"],
  records: ["key", ...COMMAND_NAMES],
  batches: ["key", "offset", "since", "until", "producer"],
};
/** Quotes only count around a whole word or value, so JSON such as `"n":60` stays as it is. */
const TERM = /(?=\S)(-(?=\S))?(?:([a-z][\w-]*)=)?(?:"((?:[^"\\]|\\.)*)"(?!\S)|'([^']*)'(?!\S)|(\S*))/gi;
const ESCAPE = /\\(?:["\\/bfnrt]|u[\da-fA-F]{4})/g;

/** Splits the text of a filter box. Double quotes take the escapes of JSON, and single quotes take none. */
export function termsIn(typed: string): Term[] {
  return Array.from(typed.matchAll(TERM), ({ 0: text, 1: minus, 2: name, 3: double, 4: single, 5: plain, index }) => ({
    text,
    name: FILTERS.find(({ key }) => key === name)?.word ?? name,
    value: double?.replace(ESCAPE, (code) => JSON.parse(`"${code}"`)) ?? single ?? plain!,
    isExcluded: minus !== undefined,
    gap: typed.slice(typed.slice(0, index).trimEnd().length, index),
  }));
}

/** Returns the one text that words make in a search of records. It keeps its quotes unless they are around all of it. */
export function textOf(words: readonly Term[]): string {
  if (words.length === 1 && !words[0]!.isExcluded) return words[0]!.value;
  return words.map(({ gap, text }, i) => (i === 0 ? text : gap + text)).join("");
}

/**
 * Returns the conditions that the terms make: first the wanted filters, then each word and each excluded filter.
 * For batches, the wanted words are one text, as in `kwire log --contains`.
 * @throws Error with sentences for the page, if a filter doesn't apply to the list
 */
export function clausesOf(terms: readonly Term[], list: keyof typeof NAMES): Clause[] {
  const unknown = terms.find(({ name }) => name !== undefined && !NAMES[list].includes(name));
  if (unknown) {
    const known = NAMES[list].join(", ");
    const advice = `To search for ${unknown.text} as text, put it in quotes.`;
    throw new Error(`Unknown filter "${unknown.name}". You can filter ${list} by ${known}. ${advice}`);
  }
  const wanted = terms.filter(({ name, isExcluded }) => name !== undefined && !isExcluded);
  const filter = filterOf(wanted);
  const words = list === "batches" ? terms.filter(({ name, isExcluded }) => name === undefined && !isExcluded) : [];
  const joined =
    words.length > 1
      ? [{ ...words[0]!, value: textOf(words) }, ...terms.filter((term) => !words.includes(term))]
      : terms;
  const others = joined
    .filter((term) => !wanted.includes(term) && term.value !== "" && term.text !== "-")
    .map((term) => ({
      filter: term.isExcluded ? filterOf([term]) : filter,
      word: term.name === undefined ? term.value : undefined,
      isExcluded: term.isExcluded,
    }));
  return wanted.length > 0 ? [{ filter, word: undefined, isExcluded: false }, ...others] : others;
}

/** Returns advice if a word may be the rest of the value before it, as in `key=Jane Doe`. */
export function quoteAdviceOn(terms: readonly Term[]): string[] {
  return terms.flatMap(({ text, name, value }, i) => {
    const next = terms[i + 1];
    const mayHaveSpaces = name === "key" || name === "group" || name === "client-id";
    if (!mayHaveSpaces || !next || next.text !== next.value || !text.endsWith(`=${value}`)) return [];
    const whole = value + next.gap + next.value;
    const quoted = /["\\]/.test(whole) && !whole.includes("'") ? `'${whole}'` : JSON.stringify(whole);
    return `Searched for ${text} and the text "${next.value}". For a value with spaces, type ${name}=${quoted}.`;
  });
}

function filterOf(terms: readonly Term[]): TypedFilter {
  const named = terms.filter(({ name }) => name !== undefined);
  const ofCommand = named.filter(({ name }) => COMMAND_NAMES.includes(name!));
  const parsed = parseFilter(ofCommand.map(({ name, value }) => `${name}=${value}`));
  if (parsed.rest.length > 0) throw new Error(`Expected a duration such as 100 or 2s, got ${parsed.rest[0]}.`);
  const filter: TypedFilter = parsed.filter;
  for (const own of OWN_NAMES)
    for (const { name, value } of named) if (name === own) filter[own] = [...(filter[own] ?? []), value];
  return filter;
}
