import { Extremes } from "./extremes.ts";
import type { Point } from "./point.ts";

/** A value over time in bounded memory. It keeps the first and the last point, and thins out those between. */
export class Series {
  /** Three numbers for each point. */
  #numbers: number[] = [];
  #step = 0;
  readonly #limit: number;
  /** Only a value that has fallen can have dips and peaks between its points. */
  #extremes: Extremes | undefined;

  constructor(limit = 32) {
    this.#limit = limit;
  }

  get points(): Point[] {
    return Array.from({ length: this.#numbers.length / 3 }, (_, i) => this.#numbers.slice(3 * i, 3 * i + 3) as Point);
  }

  /** The points for a picture: they also have the lowest and the highest value of each interval. */
  get outline(): Point[] {
    return this.#extremes?.with(this.points) ?? this.points;
  }

  get last(): number | undefined {
    return this.#numbers.at(-2);
  }

  /** @param keepsPeaks whether the higher of two close points stays, instead of the later one */
  add(time: number, value: number, exchange: number, keepsPeaks = false): void {
    if (!keepsPeaks && value < (this.last ?? value)) this.#extremes ??= new Extremes(this.points);
    this.#extremes?.add(time, value, exchange);
    this.#keep(time, value, exchange, keepsPeaks);
  }

  #keep(time: number, value: number, exchange: number, keepsPeaks: boolean): void {
    const numbers = this.#numbers;
    let at = numbers.length;
    if (at >= 6 && Math.floor(numbers[at - 3]! / this.#step) >= Math.floor(time / this.#step) && this.#step > 0) {
      at -= 3;
      if (keepsPeaks && numbers[at + 1]! >= value) return;
    }
    numbers[at] = at > 0 ? Math.max(time, numbers[at - 3]!) : time;
    numbers[at + 1] = value;
    numbers[at + 2] = exchange;
    if (numbers.length > 3 * this.#limit) this.#thin(keepsPeaks);
  }

  /** Like `add`, unless the point is older than the last one. After a lost packet, an exchange can be read much later. */
  advance(time: number, value: number, exchange: number): void {
    if (time >= (this.#numbers.at(-3) ?? 0)) this.add(time, value, exchange);
  }

  /** The value of the last point up to a time. 0 before the first point. */
  valueBy(time: number): number {
    return this.points.findLast(([at]) => at <= time)?.[1] ?? 0;
  }

  /** Estimates the value at a time from the points around it. NaN if there are none. */
  at(time: number): number {
    const numbers = this.#numbers;
    let i = 0;
    while (i < numbers.length && numbers[i]! <= time) i += 3;
    if (i === 0 || i === numbers.length) return numbers[i === 0 ? 1 : i - 2] ?? Number.NaN;
    const share = (time - numbers[i - 3]!) / (numbers[i]! - numbers[i - 3]!);
    return numbers[i - 2]! + share * (numbers[i + 1]! - numbers[i - 2]!);
  }

  #thin(keepsPeaks: boolean): void {
    const old = this.#numbers;
    this.#step = Math.max((old.at(-3)! - old[0]!) / (0.7 * this.#limit), 1.2 * this.#step, 0.001);
    this.#numbers = [];
    for (let i = 0; i < old.length; i += 3) this.#keep(old[i]!, old[i + 1]!, old[i + 2]!, keepsPeaks);
  }
}
