import { type Attempt, priceAttempt } from "./attempt.ts";

/** The attempts that go on with the same part, and how many bits they may be behind the best one. */
const PER_PART = 8;
const WINDOW = 40;

/** The best attempts that have read up to one byte. */
export class Beam {
  /** An attempt with a higher price isn't worth going on. */
  maxBits: number = Infinity;
  /** The dearest attempt first. */
  readonly #attempts: Attempt[] = [];
  /** By the next part: the lowest prices so far, in ascending order. */
  readonly #pricesByPart = new Map<unknown, number[]>();
  readonly #window: number;

  /** @param isWide whether attempts go on however far they are behind */
  constructor(isWide: boolean) {
    this.#window = isWide ? Infinity : WINDOW;
  }

  add(attempt: Attempt): void {
    const bits = priceAttempt(attempt);
    const prices = this.#listPrices(attempt);
    if (attempt.encoder.price > 0 && bits >= Math.min(this.maxBits, prices[PER_PART - 1] ?? Infinity)) return;
    this.maxBits = Math.min(this.maxBits, bits + this.#window);
    let rank = Math.min(prices.length, PER_PART);
    for (; rank > 0 && prices[rank - 1]! > bits; rank--) prices[rank] = prices[rank - 1]!;
    prices[rank] = bits;
    let [low, high] = [0, this.#attempts.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (priceAttempt(this.#attempts[middle]!) < bits) high = middle;
      else low = middle + 1;
    }
    this.#attempts.splice(low, 0, attempt);
  }

  /** Removes and returns the cheapest attempt that is still among the best. One without mistakes always is. */
  takeBest(): Attempt | undefined {
    for (let attempt = this.#attempts.pop(); attempt; attempt = this.#attempts.pop()) {
      const limit = Math.min(this.maxBits, this.#listPrices(attempt)[PER_PART - 1] ?? Infinity);
      if (attempt.encoder.price === 0 || priceAttempt(attempt) <= limit) return attempt;
    }
    return undefined;
  }

  #listPrices({ scope: { parts }, index }: Attempt): number[] {
    const part = index < parts.length ? parts[index] : parts;
    let prices = this.#pricesByPart.get(part);
    if (!prices) {
      prices = [];
      this.#pricesByPart.set(part, prices);
    }
    return prices;
  }
}
