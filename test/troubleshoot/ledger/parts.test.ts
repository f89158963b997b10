import { describe, expect, test } from "vitest";
import { PairMap } from "../../../src/core/collections/index.ts";
import { percentileOf, Sample } from "../../../src/troubleshoot/ledger/measures/sample.ts";
import { countFetched } from "../../../src/troubleshoot/ledger/reads/fetched-records.ts";
import { batchBytes, range } from "./batches.ts";

describe("countFetched", () => {
  const from = (start: number) => [{ start, end: Number.POSITIVE_INFINITY }];

  test("leaves out the records before the offset, and a truncated batch", () => {
    const records = Buffer.concat([batchBytes(0, { length: 5 }), batchBytes(5, { length: 5 })]);
    expect(countFetched(records, from(3), null)).toMatchObject({ count: 7, end: 10, isExact: true });
    expect(countFetched(records.subarray(0, -1), from(3), null)).toMatchObject({ count: 2, end: 5 });
  });

  test("counts what compaction has left after the offset", () => {
    const records = batchBytes(10, { length: 8, kept: [0, 4, 6] });
    expect([10, 12, 17].map((start) => countFetched(records, from(start), null).count)).toEqual([3, 2, 0]);
  });

  test("leaves out markers and aborted records, but not the producer's next transaction", () => {
    const own = { producerId: 7, isTransactional: true };
    const records = Buffer.concat([
      batchBytes(0, { length: 3, ...own }),
      batchBytes(3, { length: 1, ...own, marker: "abort" }),
      batchBytes(4, { length: 2, ...own }),
      batchBytes(6, { length: 1, ...own, marker: "commit" }),
    ]);
    expect(countFetched(records, from(0), [{ producerId: 7n, firstOffset: 0n }])).toMatchObject({
      count: 2,
      dataEnd: 6,
      end: 7,
    });
    expect(countFetched(records, from(0), null).count).toBe(5);
  });

  test("counts only the acquired parts of a batch", () => {
    const wanted = [1, 6].map((start) => ({ start, end: start + 2 }));
    expect(countFetched(batchBytes(0, { length: 10 }), wanted, null).count).toBe(4);
  });

  test("can't count messages of an old format", () => {
    expect(countFetched(batchBytes(0, { length: 1 }).fill(1, 16, 17), from(0), null).isExact).toBe(false);
  });
});

describe("Sample", () => {
  const sampleOf = (values: readonly number[]): Sample => {
    const sample = new Sample();
    for (const value of values) sample.add(0, value, 0);
    return sample;
  };

  test("keeps few points, which are spread over all measurements", () => {
    const sample = sampleOf(range(100_000));
    expect(sample.points.length).toBeLessThan(64);
    expect(Math.abs(percentileOf([sample], 0.5) - 50_000)).toBeLessThan(3000);
  });

  test("weighs each sample by its number of measurements", () => {
    expect(percentileOf([sampleOf(range(10_000).fill(1)), sampleOf(range(63).fill(9))], 0.9)).toBe(1);
    expect(percentileOf([], 0.5)).toBeNaN();
  });
});

test("a full PairMap keeps its values, and makes others without keeping them", () => {
  const map = new PairMap<string, number, string>(2);
  const at = (first: string, second: number): string => map.at(first, second, () => first + second);
  expect([at("a", 1), at("a", 2), at("a", 1), map.isFull]).toEqual(["a1", "a2", "a1", false]);
  expect([at("b", 1), map.get("b", 1), map.isFull]).toEqual(["b1", undefined, true]);
  expect([map.of("a"), [...map.values()].length]).toEqual([["a1", "a2"], 2]);
});

describe("among aborted transactions", () => {
  const of = (producerId: number, offset: number): Buffer =>
    batchBytes(offset, { length: 2, producerId, isTransactional: true });
  const all = [{ start: 0, end: Number.POSITIVE_INFINITY }];

  test("a batch only counts before the first offset of its producer's", () => {
    const records = Buffer.concat([of(7, 0), of(8, 2), of(7, 4), of(8, 6)]);
    const aborted = [
      { producerId: 8n, firstOffset: 6n },
      { producerId: 7n, firstOffset: 2n },
    ];
    for (const list of [aborted, aborted.toReversed()])
      expect(countFetched(records, all, list)).toMatchObject({ count: 4, dataEnd: 4 });
  });

  test("only a marker says that there was an abort", () => {
    expect(countFetched(of(7, 0), all, null).hasAbort).toBeUndefined();
    expect(countFetched(batchBytes(0, { length: 1, marker: "abort" }), all, null).hasAbort).toBe(true);
  });
});

test("the first batch of a response is the first one with records that are needed", () => {
  const records = Buffer.concat([
    batchBytes(0, { length: 5 }),
    batchBytes(5, { length: 2, kept: [] }),
    batchBytes(7, { length: 3 }),
  ]);
  expect(countFetched(records, [{ start: 5, end: 99 }], null)).toMatchObject({ count: 3, first: { baseOffset: 7 } });
});
