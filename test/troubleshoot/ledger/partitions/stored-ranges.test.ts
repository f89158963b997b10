import { describe, expect, test } from "vitest";
import { type StoredRange, StoredRanges } from "../../../../src/troubleshoot/ledger/partitions/stored-ranges.ts";
import { range } from "../batches.ts";

/** Has 10 records. By default, its time is its offset. */
function batchAt(start: number, time = start, confirmed = 10): StoredRange {
  const times = { sentAt: time, confirmedAt: time, lastConfirmedAt: time };
  return { start, end: start + 10, records: 10, confirmed, identity: start, ...times } as StoredRange;
}

function rangesOf(batches: readonly (number | StoredRange)[], limit = 100): StoredRanges {
  const stored = new StoredRanges();
  for (const batch of batches) stored.add(typeof batch === "number" ? batchAt(batch) : batch, limit);
  return stored;
}

function cutAt(stored: StoredRanges, start: number, time = 1e6): [confirmed: number, isExact: boolean] {
  const { ranges, isExact } = stored.truncate(batchAt(start, time));
  return [ranges.reduce((sum, { confirmed }) => sum + confirmed, 0), isExact];
}

test("batches are found in whatever order they came", () => {
  const stored = rangesOf([30, 0, 10]);
  expect([9, 10, 20, 29, 39, 40].map((offset) => stored.find(offset)?.start)).toEqual([
    0,
    10,
    undefined,
    undefined,
    30,
    undefined,
  ]);
  expect([stored.covers(5, 20), stored.covers(5, 35), stored.covers(30, 41)]).toEqual([true, false, false]);
});

test("a batch right before another stays apart from it", () => {
  expect(rangesOf([10, 0]).find(0)).toMatchObject({ end: 10, identity: 0 });
});

test("beyond the limit, the older half is merged in pairs", () => {
  const startsOf = (stored: StoredRanges): unknown[] => range(9).map((i) => stored.find(10 * i)?.start);
  const batches = range(9).map((i) => 10 * i);
  expect(startsOf(rangesOf(batches, 9))).toEqual(batches);
  expect(startsOf(rangesOf(batches, 8))).toEqual([0, 0, 20, 20, 40, 50, 60, 70, 80]);
  const facts = {
    start: 20,
    end: 40,
    records: 20,
    confirmed: 20,
    identity: undefined,
    sentAt: 20,
    lastConfirmedAt: 30,
  };
  expect(rangesOf(batches, 8).find(30)).toMatchObject(facts);
});

test("a late batch fills the hole of a merged range", () => {
  const stored = rangesOf([0, 20, 30, 40], 3);
  expect(stored.covers(0, 30)).toBe(false);
  stored.add(batchAt(10), 3);
  expect([stored.covers(0, 30), stored.find(10)]).toMatchObject([
    true,
    { start: 0, end: 30, records: 30, lastConfirmedAt: 20 },
  ]);
});

describe("a cut", () => {
  test("takes whole batches", () => {
    const stored = rangesOf([0, 10, 20]);
    expect(cutAt(stored, 15)).toEqual([20, true]);
    expect(stored.last?.end).toBe(10);
  });

  test("leaves the batches that overtook it", () => {
    expect(cutAt(rangesOf([0, 10, 20, 30]), 10, 25)).toEqual([20, true]);
    expect(cutAt(rangesOf([0, 10, 20, 30]), 10, 20)).toEqual([20, true]);
    expect(cutAt(rangesOf([0, 10, 20, 30]), 10, 5)).toEqual([10, true]);
  });

  test("keeps the count of merged batches, unless they have holes", () => {
    const spaced = (step: number): StoredRanges =>
      rangesOf(
        range(1000).map((i) => step * i),
        8,
      );
    expect(cutAt(spaced(10), 50)).toEqual([9950, true]);
    const [records, isExact] = cutAt(spaced(11), 55);
    expect(records).toBeLessThanOrEqual(9950);
    expect(isExact).toBe(false);
  });

  test("splits a merged range, and counts the fewest records that each part can have", () => {
    const stored = rangesOf([0, 15, 30, 40], 3);
    expect(stored.truncate(batchAt(15, 99)).ranges[0]).toMatchObject({ start: 15, end: 25, records: 5, confirmed: 5 });
    expect(stored.last).toMatchObject({ start: 0, end: 15, records: 10, confirmed: 10 });
  });

  test("is exact at the start of a merged range with holes", () => {
    expect(cutAt(rangesOf([0, 15, 30, 40], 3), 0)).toEqual([40, true]);
  });

  test.each([
    [0, 0, [20, true]],
    [10, 0, [20, false]],
  ])("through two merged batches with %i and %i confirmed records gives %j", (first, second, expected) => {
    expect(cutAt(rangesOf([batchAt(0, 0, first), batchAt(10, 10, second), 20, 30], 3), 10)).toEqual(expected);
  });
});
