import { expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { BATCH, encodeBatch } from "../../../src/core/records/index.ts";
import { createBatchScreen, recordMatcher } from "../../../src/traffic/analysis/index.ts";
import { BatchScanner, batchesIn } from "../../../src/troubleshoot/story/batch-scanner.ts";
import { MetadataView } from "../../../src/troubleshoot/story/index.ts";

const batchWith = (key: string | null): Uint8Array =>
  encodeBatch({
    baseTimestamp: -1,
    records: ["other", key].map((text) => ({ key: text === null ? null : Buffer.from(text), value: null })),
  });

function search(key: string, batches: Uint8Array[]): { found: number[]; unread: number } {
  const query = { key: [key] };
  const scanner = new BatchScanner(
    defaultCatalog(),
    new MetadataView(defaultCatalog()),
    recordMatcher(query),
    createBatchScreen(query),
  );
  const found: number[] = [];
  for (const batch of batches.flatMap(batchesIn)) scanner.scan(batch, "orders", (_, index) => found.push(index));
  return { found, unread: scanner.unreadCount };
}

test.each([
  ["a", "a"],
  ["a", '"a"'],
  ["", ""],
  ["7", "\0\0\0\x07"],
  ["0x0102", "\x01\x02"],
  ['{"id":1}', '\0\0\0\0\x01{"id": 1}'],
])("a screened search for %j finds the key %j", (text, key) => {
  expect(search(text, [null, "b", key].map(batchWith))).toEqual({ found: [1], unread: 0 });
});

test("it finds all matches after the screen is dropped", () => {
  expect(search("a", Array(300).fill(batchWith("a"))).found).toHaveLength(300);
});

test("it counts a damaged batch without a match", () => {
  const batch = batchWith("b");
  batch[BATCH.recordsCount.at + 3] = 3;
  expect(search("a", [batch])).toEqual({ found: [], unread: 1 });
});
