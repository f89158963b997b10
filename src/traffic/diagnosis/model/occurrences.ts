import type { ExchangeRow } from "../../dissect/index.ts";
import { Series } from "./series.ts";

/** The time of an exchange's response, or else of its request, in seconds since 1970. 0 if the capture has no times. */
export function timeOf({ time, latencyMs }: ExchangeRow): number {
  return time / 1e6 + (latencyMs ?? 0) / 1000 || 0;
}

/** How often and when something happened. */
export class Occurrences {
  count = 0;
  first = 0;
  last = 0;
  #series: Series | undefined;

  /** The count over time. */
  get series(): Series {
    this.#series ??= new Series();
    return this.#series;
  }

  get seconds(): number {
    return this.last - this.first;
  }

  /** The numbers of the first exchanges and of the last one. */
  get evidence(): number[] {
    const numbers = this.series.points.map(([, , exchange]) => exchange).filter(Boolean);
    return [...new Set([...numbers.slice(0, 2), ...numbers.slice(-1)])];
  }

  add(exchange: ExchangeRow): void {
    this.addAt(timeOf(exchange), exchange.number);
  }

  addAt(time: number, exchange = 0): void {
    if (this.count++ === 0) this.first = time;
    this.last = Math.max(this.last, time);
    this.series.add(time, this.count, exchange);
  }
}
