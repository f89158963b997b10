/** Each bucket is 0.1 % wider than the one before it. */
const STEP = Math.log(1.001);
/** Nothing is faster than a tenth of a microsecond. */
const SMALLEST_MS = 0.0001;

/** Latencies in milliseconds. */
export type Percentiles = Record<"median" | "p95" | "p99" | "max", number>;

/** Counts latencies in little memory. Percentiles are off by 0.05 % at most. */
export class Latencies {
  count = 0;
  maxMs = 0;
  readonly #buckets = new Map<number, number>();

  add(ms: number): void {
    this.count++;
    this.maxMs = Math.max(this.maxMs, ms);
    const bucket = Math.round(Math.log(Math.max(ms, SMALLEST_MS)) / STEP);
    this.#buckets.set(bucket, (this.#buckets.get(bucket) ?? 0) + 1);
  }

  /** Returns null if there are no latencies. */
  percentiles(): Percentiles | null {
    const at = (share: number): number => Math.round(this.percentile(share) * 1000) / 1000;
    return this.count === 0 ? null : { median: at(0.5), p95: at(0.95), p99: at(0.99), max: at(1) };
  }

  /** Returns a percentile in ms: 0.99 is the 99th. */
  percentile(share: number): number {
    let left = Math.ceil(this.count * share);
    if (left === this.count) return this.maxMs;
    for (const [bucket, count] of [...this.#buckets].sort(([a], [b]) => a - b)) {
      left -= count;
      if (left <= 0) return Math.min(Math.exp(bucket * STEP), this.maxMs);
    }
    return this.maxMs;
  }
}
