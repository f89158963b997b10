import type { Catalog } from "../../core/catalog/index.ts";
import type { RecordContent } from "../../core/payload/index.ts";
import type { BatchScreen } from "../../traffic/analysis/index.ts";
import type { Exchange, TopicNames } from "../../traffic/dissect/index.ts";
import { BatchScanner, batchesIn } from "./batch-scanner.ts";
import { carriedRecordsOf, topicOf } from "./carried-records.ts";

/** Returns a function that says whether an exchange has a record that matches. It needs the bytes of the exchange. */
export function carrierMatcher(
  catalog: Catalog,
  names: TopicNames,
  matches: (record: RecordContent, topic: string) => boolean,
  screen?: BatchScreen,
): (exchange: Exchange) => boolean {
  const scanner = new BatchScanner(catalog, matches, screen);
  return (exchange) => {
    let isFound = false;
    for (const carried of carriedRecordsOf(exchange) ?? [])
      for (const batch of isFound ? [] : batchesIn(carried.bytes))
        scanner.scan(batch, topicOf(carried, names), () => {
          isFound = true;
        });
    return isFound;
  };
}
