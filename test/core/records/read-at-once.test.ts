// `iterateBatches` and `iterateRecords` read all fields at once, not when you access them.
import { expect, test } from "vitest";
import { encodeBatch, iterateBatches, iterateRecords } from "../../../src/public/records.ts";

function makeBatch(): Uint8Array {
  return encodeBatch({ records: [0, 1, 2, 3].map((number) => ({ value: Uint8Array.of(number) })) });
}

function listOffsets(batch: Uint8Array): bigint[] {
  return Array.from(iterateRecords(batch), ({ offset }) => offset);
}

test("a write into a batch's bytes only shows when you read the batch again", () => {
  const [batch] = iterateBatches(makeBatch());
  new DataView(batch!.bytes.buffer).setBigInt64(0, 100n);
  const [again] = iterateBatches(batch!.bytes, { checkCrc: false });
  expect([batch!.lastOffset, again!.lastOffset]).toEqual([3n, 103n]);
});

test("a record's headers are the same array at each access", () => {
  const [record] = iterateRecords(makeBatch());
  record!.headers.push({ key: "a", value: null });
  expect(record!.headers).toEqual([{ key: "a", value: null }]);
});

test("spread records keep their offsets, and records with only a key and a value count from 0", () => {
  const kept = [...iterateRecords(makeBatch())].filter(({ offset }) => offset % 2n === 0n);
  const spread = encodeBatch({ records: kept.map((record) => ({ ...record })) });
  const named = encodeBatch({ records: kept.map(({ key, value }) => ({ key, value })) });
  expect(listOffsets(spread)).toEqual([0n, 2n]);
  expect(listOffsets(named)).toEqual([0n, 1n]);
});
