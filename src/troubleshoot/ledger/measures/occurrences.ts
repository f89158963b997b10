import type { Exchange, ExchangeRow } from "../../../traffic/dissect/index.ts";
import { Series } from "./series.ts";

/** A request can cross the FIN of a broker on its way. */
const IN_FLIGHT_MICROSECONDS = 500_000;

/** The time of an exchange's response, or else of its request, in seconds since 1970. 0 if the capture has no times. */
export function timeOf({ time, latencyMs }: ExchangeRow): number {
  return time / 1e6 + (latencyMs ?? 0) / 1000 || 0;
}

/** The time of an exchange's request, in seconds since 1970. 0 if the capture has no times. */
export function startOf({ time }: ExchangeRow): number {
  return time / 1e6 || 0;
}

/** Whether the client had closed the connection when the response came. Such a response tells the client nothing. */
export function isUnheard({ connection, time, latencyMs }: Exchange): boolean {
  const closedAt = connection.tcp?.client.closedAt;
  return closedAt !== undefined && latencyMs !== null && closedAt < time + latencyMs * 1000;
}

/** Whether the broker had closed the connection before the request was sent. Some clients only notice a close that way. */
export function isTooLate({ connection, time }: Exchange): boolean {
  return (connection.tcp?.broker.closedAt ?? time) < time - IN_FLIGHT_MICROSECONDS;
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

/** When something was seen, in seconds since 1970, and the number of the exchange that shows it. */
export interface Sighting {
  time: number;
  exchange: number;
}

/** Returns when an exchange showed something. */
export function sightingOf(exchange: ExchangeRow): Sighting {
  return { time: timeOf(exchange), exchange: exchange.number };
}

/** How regularly something advances. */
export class Pace {
  steps = 0;
  last = 0;
  longestPause = 0;

  step(time: number): void {
    if (this.steps++ > 0) this.longestPause = Math.max(this.longestPause, time - this.last);
    this.last = Math.max(this.last, time);
  }
}
