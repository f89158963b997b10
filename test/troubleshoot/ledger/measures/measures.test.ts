import { describe, expect, test } from "vitest";
import { Extremes } from "../../../../src/troubleshoot/ledger/measures/extremes.ts";
import { Occurrences, Pace } from "../../../../src/troubleshoot/ledger/measures/occurrences.ts";
import type { Point } from "../../../../src/troubleshoot/ledger/measures/point.ts";
import { percentileOf, Sample } from "../../../../src/troubleshoot/ledger/measures/sample.ts";
import { Series } from "../../../../src/troubleshoot/ledger/measures/series.ts";
import { range } from "../batches.ts";

const valuesOf = (points: readonly Point[]): number[] => points.map(([, value]) => value);
const timesOf = (points: readonly Point[]): number[] => points.map(([time]) => time);

describe("a series", () => {
  /** Has a value for each second. */
  function seriesOf(values: readonly number[], limit?: number, keepsPeaks?: boolean): Series {
    const series = new Series(limit);
    for (const [time, value] of values.entries()) series.add(time, value, time + 1, keepsPeaks);
    return series;
  }

  test("keeps all points up to its limit", () => {
    expect(valuesOf(seriesOf([5, 6, 7, 8], 4).points)).toEqual([5, 6, 7, 8]);
    expect(seriesOf([5, 6]).points).toEqual([
      [0, 5, 1],
      [1, 6, 2],
    ]);
  });

  test("keeps the first point, and the last one of each interval", () => {
    // The fifth point makes intervals of 4 s / (0.7 × 4) = 1.43 s.
    expect(timesOf(seriesOf(range(5), 4).points)).toEqual([0, 1, 2, 4]);
    // The sixth makes them 1.79 s.
    expect(timesOf(seriesOf(range(6), 4).points)).toEqual([0, 1, 2, 5]);
  });

  test("can keep the highest point of each interval instead, and the first of equal ones", () => {
    expect(timesOf(seriesOf([0, 0, 0, 9, 1], 4, true).points)).toEqual([0, 1, 2, 3]);
    expect(timesOf(seriesOf([0, 0, 0, 9, 9], 4, true).points)).toEqual([0, 1, 2, 3]);
    expect(timesOf(seriesOf([0, 0, 0, 1, 9], 4, true).points)).toEqual([0, 1, 2, 4]);
  });

  test("stays within its limit if all points have the same time", () => {
    const series = new Series(4);
    for (const value of range(100)) series.add(7, value, 0);
    expect(valuesOf(series.points)).toEqual([0, 99]);
  });

  test("never goes back in time: `add` moves a late point, and `advance` drops it", () => {
    const series = seriesOf([5, 6, 7]);
    series.add(1, 8, 0);
    series.advance(1, 9, 0);
    series.advance(2, 10, 0);
    expect([timesOf(series.points), valuesOf(series.points)]).toEqual([
      [0, 1, 2, 2, 2],
      [5, 6, 7, 8, 10],
    ]);
  });

  test("estimates values between its points, and has the nearest one outside them", () => {
    const series = new Series();
    expect(series.at(1)).toBeNaN();
    for (const [time, value] of [
      [2, 10],
      [6, 30],
      [8, 70],
    ] as const)
      series.add(time, value, 0);
    expect([0, 2, 3, 6, 7, 8, 9].map((time) => series.at(time))).toEqual([10, 10, 15, 30, 50, 70, 70]);
    expect([1, 2, 5, 6, 9].map((time) => series.valueBy(time))).toEqual([0, 10, 10, 30, 70]);
  });

  test("has a dip in its outline that its points have lost", () => {
    const series = seriesOf(
      range(1000).map((i) => (i === 501 ? 1 : 50)),
      4,
    );
    expect([valuesOf(series.points).includes(1), valuesOf(series.outline).includes(1)]).toEqual([false, true]);
  });

  test("needs no more points for its outline if it never falls, or only keeps peaks", () => {
    for (const series of [
      seriesOf(
        range(100).map((i) => i >> 1),
        4,
      ),
      seriesOf(range(100).reverse(), 4, true),
    ])
      expect(series.outline).toEqual(series.points);
  });
});

describe("extremes", () => {
  test("are the first lowest and the first highest point of an interval", () => {
    const extremes = new Extremes([5, 3, 3, 9, 4, 9, 8].map((value, i): Point => [1, value, i]));
    expect(extremes.with([])).toEqual([
      [1, 3, 1],
      [1, 9, 3],
    ]);
  });

  test("are merged with other points by time, then by exchange, and each comes once", () => {
    const extremes = new Extremes([
      [1, 5, 4],
      [3, 6, 1],
    ]);
    const others: Point[] = [
      [3, 6, 1],
      [2, 0, 9],
      [1, 7, 2],
    ];
    expect(extremes.with(others)).toEqual([
      [1, 7, 2],
      [1, 5, 4],
      [2, 0, 9],
      [3, 6, 1],
    ]);
  });

  test("have at most 64 intervals", () => {
    const countOf = (length: number): number =>
      new Extremes(range(length).map((i): Point => [i, 0, 0])).with([]).length;
    // In intervals of 1.024 s, the seconds 0 and 1 share one, and so do 42 and 43.
    expect([countOf(64), countOf(65)]).toEqual([64, 63]);
  });
});

describe("a sample", () => {
  function sampleOf(values: readonly number[]): Sample {
    const sample = new Sample();
    for (const [time, value] of values.entries()) sample.add(time, value, 0);
    return sample;
  }

  test("keeps 63 points, and then every second one", () => {
    expect(valuesOf(sampleOf(range(63)).outline)).toEqual(range(63));
    expect(valuesOf(sampleOf(range(64)).points)).toEqual(range(32).map((i) => 2 * i));
    expect(valuesOf(sampleOf(range(69)).points)).toEqual(range(35).map((i) => 2 * i));
  });

  test("has the peaks in its outline that its points lack", () => {
    const sample = sampleOf(range(200).map((i) => (i === 3 || i === 151 ? i : 0)));
    expect([sample.points, sample.outline].map((points) => valuesOf(points).filter(Boolean))).toEqual([[], [3, 151]]);
  });

  test("has percentiles, whatever the order of its values", () => {
    const sample = sampleOf([40, 10, 30, 20]);
    expect([0, 0.25, 0.5, 0.6, 1, 2].map((share) => percentileOf([sample], share))).toEqual([10, 10, 20, 30, 40, 40]);
  });
});

test("occurrences have their span, and the first two exchanges and the last as evidence", () => {
  const occurrences = new Occurrences();
  for (const [time, exchange] of [
    [10, 0],
    [11, 4],
    [12, 5],
    [15, 6],
    [14, 7],
  ] as const)
    occurrences.addAt(time, exchange);
  expect(occurrences).toMatchObject({ count: 5, first: 10, last: 15, seconds: 5, evidence: [4, 5, 7] });
});

test("a pace has the longest pause between two steps, not that before the first", () => {
  const pace = new Pace();
  for (const time of [100, 103, 104, 102]) pace.step(time);
  expect(pace).toEqual({ steps: 4, last: 104, longestPause: 3 });
});
