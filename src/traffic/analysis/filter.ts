import { type Catalog, resolveApi } from "../../core/catalog/index.ts";
import { checkKeys, KwireError } from "../../core/error/index.ts";
import type { ExchangeRow } from "../dissect/index.ts";
import { type CommandFilter, FILTER_KINDS, type RequestRow } from "./filter-kinds.ts";
import { parseDuration } from "./parse-duration.ts";
import { placeMatcher } from "./place-matcher.ts";
import type { ExchangePlace } from "./places.ts";

type Key = keyof CommandFilter;

/** Each kind of filter, with its key and the word for it. */
export const FILTERS: readonly ((typeof FILTER_KINDS)[Key] & { key: Key; word: string })[] = (
  Object.keys(FILTER_KINDS) as Key[]
).map((key) => ({ ...FILTER_KINDS[key], key, word: key.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`) }));

/**
 * Returns the function that applies a filter.
 * @param catalog checks the names of APIs
 * @param placesIn is needed for the filters `partition` and `offset`. Only rows that pass all others get there.
 * @throws KwireError `usage` if a value can't be read; `unknown-message` for an unknown API
 */
export function matcherOf<Row extends ExchangeRow = ExchangeRow>(
  filter: CommandFilter,
  catalog?: Catalog,
  placesIn?: (row: Row) => readonly ExchangePlace[],
): (row: Row) => boolean {
  const own = catalog ? { ...filter, api: filter.api?.map((name) => resolveApi(catalog, name).name) } : filter;
  const tests: ((row: Row) => boolean)[] = usedIn(own).flatMap((kind) =>
    kind.reads === "places" ? [] : kind.matcher(own[kind.key] as never, own),
  );
  if (placesIn && (own.partition ?? own.offset)) {
    const { hasPlace } = placeMatcher(own);
    tests.push((row) => placesIn(row).some(hasPlace));
  }
  return (row) => tests.every((test) => test(row));
}

/**
 * Like {@link matcherOf}, for a request that hasn't been sent.
 * @throws KwireError `usage` if a filter needs the response
 */
export function requestMatcherOf(filter: CommandFilter): (row: RequestRow) => boolean {
  const tests = usedIn(filter).map((kind) => {
    if (kind.reads === "request") return kind.matcher(filter[kind.key] as never, filter);
    throw new KwireError(`${kind.word}= needs a response, but rules select requests`, { code: "usage" });
  });
  return (row) => tests.every((test) => test(row));
}

/**
 * Checks a filter from a program without types. A list can be a single text.
 * @throws KwireError if it has an unknown key
 */
export function checkedFilter(filter: CommandFilter): CommandFilter {
  checkKeys(filter, Object.keys(FILTER_KINDS));
  const lists = usedIn(filter).filter(({ form }) => form === "list");
  return { ...filter, ...Object.fromEntries(lists.map(({ key }) => [key, [filter[key]].flat().map(String)])) };
}

function usedIn(filter: CommandFilter): typeof FILTERS {
  // A duration can be 0, and an empty time must get its error.
  return FILTERS.filter(({ key, form }) =>
    form === "duration" || form === "text" ? filter[key] !== undefined : filter[key],
  );
}

/** Takes the words such as `topic=orders` and `client-id=shop` out of a list. */
export function parseFilter(words: readonly string[]): { filter: CommandFilter; rest: string[] } {
  const values: Partial<Record<Key, unknown>> = {};
  const rest: string[] = [];
  for (const text of words) {
    const [, name, value = ""] = /^([\w-]+)=(.*)$/s.exec(text) ?? [];
    const kind = FILTERS.find(({ word, key }) => name === word || name === key);
    // The list shouldn't go empty while you type `slow=100`.
    const duration = parseDuration(value || "0");
    if (kind?.form === "list") values[kind.key] = [values[kind.key] ?? [], value].flat();
    else if (kind?.form === "text") values[kind.key] = value;
    else if (kind?.form === "duration" && duration !== undefined) values[kind.key] = duration;
    else rest.push(text);
  }
  return { filter: values as CommandFilter, rest };
}
