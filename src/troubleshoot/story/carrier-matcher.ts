import type { Catalog } from "../../core/catalog/index.ts";
import type { KwireError } from "../../core/error/index.ts";
import type { RecordContent } from "../../core/payload/index.ts";
import type { BatchScreen } from "../../traffic/analysis/index.ts";
import type { Exchange, TopicNames } from "../../traffic/dissect/index.ts";
import { BatchScanner, batchesIn } from "./batch-scanner.ts";
import { carriedRecordsOf, topicOf } from "./carried-records.ts";
import type { MetadataView } from "./metadata-view.ts";

/**
 * Returns a function that says whether an exchange has a record that matches. It needs the bytes of the exchange.
 * @param onDamage gets each exchange without a match that has a batch which couldn't be searched
 */
export function carrierMatcher(
  catalog: Catalog,
  names: TopicNames,
  metadata: MetadataView,
  matches: (record: RecordContent, topic: string) => boolean,
  screen?: BatchScreen,
  onDamage?: (exchange: Exchange, reason: string) => void,
): (exchange: Exchange) => boolean {
  const scanner = new BatchScanner(catalog, metadata, matches, screen);
  return (exchange) => {
    metadata.noteSnapshot(exchange);
    let isFound = false;
    let firstError: KwireError | undefined;
    for (const carried of carriedRecordsOf(exchange) ?? [])
      for (const batch of isFound ? [] : batchesIn(carried.bytes)) {
        const error = scanner.scan(batch, topicOf(carried, names), () => {
          isFound = true;
        });
        firstError ??= error;
      }
    if (firstError && !isFound) onDamage?.(exchange, firstError.reason);
    return isFound;
  };
}
