import type { Point } from "./point.ts";

const MAX_INTERVALS = 64;

interface Interval {
  low: Point;
  high: Point;
}

/** The lowest and the highest point of each interval of time, in bounded memory. Thinning out a line would hide its dips and peaks. */
export class Extremes {
  #intervals: Interval[] = [];
  /** The length of an interval in seconds. It doubles when there are too many. */
  #seconds = 0.001;

  /** @param points the first ones, in the order of time */
  constructor(points: readonly Point[]) {
    for (const point of points) this.#put(point);
  }

  add(time: number, value: number, exchange: number): void {
    const last = this.#intervalAt(time);
    if (!last || value < last.low[1] || value > last.high[1]) this.#put([time, value, exchange]);
  }

  /** Returns its points and others, each once and in the order of time. */
  with(others: readonly Point[]): Point[] {
    const all = this.#points().concat(others);
    return [...new Map(all.map((point) => [point.join(), point])).values()].sort(byTime);
  }

  /** Returns the last interval, unless the time is after it. */
  #intervalAt(time: number): Interval | undefined {
    const last = this.#intervals.at(-1);
    return last && Math.floor(time / this.#seconds) <= Math.floor(last.low[0] / this.#seconds) ? last : undefined;
  }

  #put(point: Point): void {
    const last = this.#intervalAt(point[0]);
    if (!last) {
      if (this.#intervals.push({ low: point, high: point }) > MAX_INTERVALS) this.#widen();
    } else if (point[1] < last.low[1]) last.low = point;
    else if (point[1] > last.high[1]) last.high = point;
  }

  /** They are nearly in order, so sorting them is fast. */
  #points(): Point[] {
    const points: Point[] = [];
    for (const { low, high } of this.#intervals)
      if (high === low) points.push(low);
      else if (high[0] < low[0]) points.push(high, low);
      else points.push(low, high);
    return points;
  }

  #widen(): void {
    const points = this.#points().sort(byTime);
    this.#seconds *= 2;
    this.#intervals = [];
    for (const point of points) this.#put(point);
  }
}

function byTime(a: Point, b: Point): number {
  return a[0] - b[0] || a[2] - b[2];
}
