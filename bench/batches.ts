// `node bench/batches.ts`: `iterateBatches` beside `iterateRecords` and `readBatches`, on large batches and on the smallest.
import {
  encodeBatch,
  iterateBatches,
  iterateRecords,
  type LazyRecord,
  readBatches,
} from "../src/core/records/index.ts";
import { joinBytes } from "../src/core/wire/index.ts";
import { sideBySide } from "./side-by-side.ts";

const RECORDS = 1000;

function sizeOf(records: Iterable<LazyRecord>): number {
  let size = 0;
  for (const { key, value, offset } of records) if (offset >= 0n) size += key!.length + value!.length;
  return size;
}

function sum<T>(items: Iterable<T>, numberOf: (item: T) => number): number {
  let total = 0;
  for (const item of items) total += numberOf(item);
  return total;
}

for (const count of [RECORDS, 10, 1]) {
  const records = Array.from({ length: count }, () => ({ key: new Uint8Array(8), value: new Uint8Array(100) }));
  const bytes = joinBytes(Array.from({ length: RECORDS / count }, () => encodeBatch({ records })));
  sideBySide(`${RECORDS} records in batches of ${count}`, bytes.length, [
    { name: "iterateRecords", run: () => sizeOf(iterateRecords(bytes)) },
    {
      name: "iterateBatches, with records",
      run: () => sum(iterateBatches(bytes), (batch) => sizeOf(batch.records())),
    },
    { name: "iterateBatches, only headers", run: () => sum(iterateBatches(bytes), (batch) => batch.count) },
    { name: "readBatches", run: () => readBatches(bytes) },
  ]);
}
