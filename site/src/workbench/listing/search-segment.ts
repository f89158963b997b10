import { defaultCatalog } from "../../../../src/core/catalog/index.ts";
import type { PayloadSchemas } from "../../../../src/core/payload/index.ts";
import { parseOffsetRange } from "../../../../src/traffic/analysis/index.ts";
import {
  type LogFilter,
  type LogMatcher,
  logMatcher,
  noteText,
  parseProducerId,
  readPartition,
} from "../../../../src/traffic/log/index.ts";
import type { Chosen } from "./entry-finder.ts";
import type { Search, SearchGaps } from "./search.ts";
import { searchChunks } from "./search-chunks.ts";
import { segmentFileOf } from "./segment-source.ts";
import type { Clause } from "./typed-filter.ts";

/** What to look for in the first batches of a segment. */
export interface BatchQuery {
  clauses: Clause[];
  batchCount: number;
}

/** The result of a search in a segment. */
export interface FoundBatches extends SearchGaps {
  /** For each clause, the batches with a record that matches it. */
  matches: Chosen[];
  /** For each batch, the offset from which its records match the last wanted clause that it meets; otherwise 0. */
  offsets: BigInt64Array;
}

/**
 * Returns the search for the batches of a segment, which reads it again as `kwire log` does. Load the codecs first.
 * @param showSecrets whether to search the values that `kwire log` hides by default
 */
export function segmentSearch(
  file: File,
  payloads: PayloadSchemas | undefined,
  showSecrets = false,
): Search<BatchQuery, FoundBatches> {
  return async ({ clauses, batchCount }, onProgress, signal) => {
    const catalog = defaultCatalog();
    const filters = clauses.map((clause) => ({ ...logFilterOf(clause), payloads }));
    const matches = clauses.map(() => new Uint8Array(batchCount));
    const found: FoundBatches = { matches, offsets: new BigInt64Array(batchCount), unreadCount: 0 };
    const onUndecoded = (): void => {
      found.hasUndecoded = true;
    };
    let matchers: LogMatcher[] = [];
    let index = 0;
    const chunks = (start: number): AsyncGenerator<Uint8Array> =>
      searchChunks(file, start, (share) => onProgress({ share }));
    const segment = segmentFileOf(file.name, () => file.size, chunks);
    for await (const events of readPartition([segment], { catalog, showSecrets })) {
      for (const event of events) {
        if (event.kind === "begin")
          matchers = filters.map((filter) => logMatcher(filter, catalog, event.decoder, onUndecoded));
        if (event.kind !== "batch" || index === batchCount) continue;
        const results = matchers.map((matcher) => matcher.batch(event.batch, event.bytes));
        for (const [i, result] of results.entries()) {
          if (typeof result !== "bigint") continue;
          matches[i]![index] = 1;
          if (!clauses[i]!.isExcluded) found.offsets[index] = result;
        }
        if (results.some((result) => result instanceof Error)) found.unreadCount++;
        index++;
      }
      if (signal.aborted || index === batchCount) break;
    }
    if (matchers.some((matcher) => matcher.missesValues())) found.metadataGaps = [noteText({ kind: "hidden-values" })];
    return found;
  };
}

function logFilterOf({ filter: { key, offset, since, until, producer }, word }: Clause): LogFilter {
  const contains = word === undefined ? undefined : [word];
  return {
    key,
    contains,
    since,
    until,
    offset: offset?.map(parseOffsetRange),
    producer: producer?.map(parseProducerId),
  };
}
