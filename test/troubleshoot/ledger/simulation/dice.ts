import { randomOf } from "../../../random.ts";

/** Random choices from a seed. */
export class Dice {
  readonly #random: () => number;

  constructor(seed: number) {
    // The generator ignores the lowest bit, and begins with small numbers for a small seed.
    this.#random = randomOf(Math.imul(2 * seed + 1, 0x9e37_79b1));
    this.#random();
  }

  chance(share: number): boolean {
    return this.#random() < share;
  }

  /** Both ends are included. */
  between(low: number, high: number): number {
    return low + Math.floor(this.#random() * (high - low + 1));
  }

  pick<Item>(items: readonly Item[]): Item {
    return items[this.between(0, items.length - 1)]!;
  }
}
