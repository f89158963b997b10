import { parseFilter } from "kafka-wire/internal/analysis";
import type { RecordQuery, RecordStory, Unsearched } from "kafka-wire/internal/story";
import type { Scope } from "../scope.ts";

/** The result of a search. It is plain data. */
export interface FoundRecords {
  stories: RecordStory[];
  /** Whether more records match than the search keeps. */
  isFull: boolean;
  /** How many messages and batches couldn't be searched. */
  unreadCount: number;
  /** Whether keys or values name a schema, but only their bytes could be searched. */
  hasUndecoded?: boolean;
  /** The brokers and the names that a capture file lacks. */
  unsearched?: Unsearched;
}

/** How far a search is. */
export interface SearchProgress {
  /** Between 0 and 1. */
  share: number;
  matchCount: number;
}

/** A message from a search in a worker. */
export type SearchReply = SearchProgress | FoundRecords | { error: string };

/** Searches the records of a capture. After the signal, it soon returns what it has found. */
export type SearchRecords = (
  query: RecordQuery,
  onProgress: (progress: SearchProgress) => void,
  signal: AbortSignal,
) => Promise<FoundRecords>;

/** Reads the text of the search box. `key=` and the filters of exchanges are words of their own. */
export function recordQueryOf(text: string, scope: Scope): RecordQuery {
  const { clientId, topic, partition, group, connection, hidesReplication } = scope;
  const words = text.trim().split(" ");
  const { filter, rest } = parseFilter(words);
  const query: RecordQuery = filter;
  const plain: string[] = [];
  for (const word of rest) {
    if (/^key=./.test(word)) query.key = [...(query.key ?? []), word.slice("key=".length)];
    else plain.push(word);
  }
  const contained = plain.join(" ").trim();
  if (contained !== "") query.contains = [contained];
  if (clientId !== undefined) query.clientId = [clientId];
  if (topic !== undefined) query.topic = [topic];
  if (partition !== undefined) query.partition = [`${partition}`];
  if (group !== undefined) query.group = [group];
  if (connection) query.address = [connection.client];
  // A record that you ask for by its place is shown, whoever got it.
  if (hidesReplication && !query.topic && !query.offset) query.hidesReplication = true;
  return query;
}
