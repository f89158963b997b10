import type { Point } from "./point.ts";

const MAX_INTERVALS = 64;

/** The lowest and the highest point of each interval of time, in bounded memory. Thinning out a line would hide its dips and peaks. */
export class Extremes {
  #intervals: { low: Point; high: Point }[] = [];
  /** The length of an interval in seconds. It doubles when there are too many. */
  #seconds = 0.001;

  /** @param points the first ones, in the order of time */
  constructor(points: readonly Point[]) {
    for (const [time, value, exchange] of points) this.add(time, value, exchange);
  }

  add(time: number, value: number, exchange: number): void {
    const last = this.#intervals.at(-1);
    if (last && Math.floor(time / this.#seconds) <= Math.floor(last.low[0] / this.#seconds)) {
      if (value < last.low[1]) last.low = [time, value, exchange];
      else if (value > last.high[1]) last.high = [time, value, exchange];
      return;
    }
    const point: Point = [time, value, exchange];
    if (this.#intervals.push({ low: point, high: point }) > MAX_INTERVALS) this.#widen();
  }

  /** Returns its points and others, each once and in the order of time. */
  with(others: readonly Point[]): Point[] {
    const all = this.#points().concat(others);
    return [...new Map(all.map((point) => [point.join(), point])).values()].sort(byTime);
  }

  #points(): Point[] {
    const points: Point[] = [];
    for (const { low, high } of this.#intervals) {
      points.push(low);
      if (high !== low) points.push(high);
    }
    return points;
  }

  #widen(): void {
    const points = this.#points().sort(byTime);
    this.#seconds *= 2;
    this.#intervals = [];
    for (const point of points) this.add(point[0], point[1], point[2]);
  }
}

function byTime(a: Point, b: Point): number {
  return a[0] - b[0] || a[2] - b[2];
}
