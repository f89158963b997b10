import { Extremes } from "./extremes.ts";
import type { Point } from "./point.ts";

const LIMIT = 32;

/** Some of many measurements, evenly spread over all of them. Unlike a `Series`, it is fair to the busy times. */
export class Sample {
  count = 0;
  points: Point[] = [];
  /** One of this many measurements is kept. */
  #step = 1;
  #extremes: Extremes | undefined;

  /** The points for a picture: they also have the lowest and the highest value of each interval. */
  get outline(): Point[] {
    return this.#extremes?.with(this.points) ?? this.points;
  }

  add(time: number, value: number, exchange: number): void {
    this.#extremes?.add(time, value, exchange);
    if (this.count++ % this.#step !== 0) return;
    if (this.points.push([time, value, exchange]) < 2 * LIMIT) return;
    this.#extremes ??= new Extremes(this.points);
    this.points = this.points.filter((_, i) => i % 2 === 0);
    this.#step *= 2;
  }
}

/** Estimates a percentile of the measurements in samples: 0.5 is the median. NaN if there are no measurements. */
export function percentileOf(samples: readonly Sample[], share: number): number {
  const weighted = samples
    .flatMap(({ points, count }) => points.map(([, value]) => ({ value, weight: count / points.length })))
    .sort((a, b) => a.value - b.value);
  let left = share * samples.reduce((sum, { count }) => sum + count, 0);
  for (const { value, weight } of weighted) {
    left -= weight;
    if (left <= 0) return value;
  }
  return weighted.at(-1)?.value ?? Number.NaN;
}
