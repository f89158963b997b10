import type { Dice } from "../../test/troubleshoot/ledger/simulation/dice.ts";

/** Returns items in a random order. */
export function shuffled<Item>(items: readonly Item[], dice: Dice): Item[] {
  const ranked = items.map((item) => ({ item, rank: dice.between(0, 2 ** 32) }));
  return ranked.sort((a, b) => a.rank - b.rank).map(({ item }) => item);
}
