import type { RecordQuery, RecordStory, Unsearched } from "../../../../../src/troubleshoot/story/index.ts";
import type { Scope } from "../scope.ts";
import type { Search, SearchGaps } from "../search.ts";
import { clausesOf, termsIn, textOf } from "../typed-filter.ts";

/** The result of a search. It is plain data. */
export interface FoundRecords extends SearchGaps {
  stories: RecordStory[];
  /** Whether more records match than the search keeps. */
  isFull: boolean;
  /** The brokers and the names that a capture file lacks. */
  unsearched?: Unsearched;
}

/** Searches the records of a capture. */
export type SearchRecords = Search<RecordQuery, FoundRecords>;

/**
 * Reads the text of the search box. Its words are one text.
 * @throws Error with sentences for the page, if a filter can't be used
 */
export function recordQueryOf(text: string, scope: Scope): RecordQuery {
  const terms = termsIn(text);
  const words = terms.filter(({ name }) => name === undefined);
  const clauses = clausesOf(
    terms.filter((term) => !words.includes(term)),
    "records",
  );
  if (clauses.some(({ isExcluded }) => isExcluded))
    throw new Error("A search of records can't exclude a filter with a minus.");
  const query: RecordQuery = { ...clauses[0]?.filter, scope: filterOf(scope) };
  const contained = textOf(words);
  if (contained !== "") query.contains = [contained];
  // A record that you ask for by its place is shown, whoever got it.
  const hasPlace = (query.topic ?? query.offset ?? scope.topic) !== undefined;
  if (scope.hidesReplication && !hasPlace) query.hidesReplication = true;
  return query;
}

function filterOf({ clientId, topic, partition, group, connection }: Scope): RecordQuery["scope"] {
  const listOf = (value: string | number | undefined): string[] | undefined =>
    value === undefined ? undefined : [`${value}`];
  return {
    clientId: listOf(clientId),
    topic: listOf(topic),
    partition: listOf(partition),
    group: listOf(group),
    address: listOf(connection?.client),
  };
}
