/** A list that isn't empty. */
export type Some<Item> = [Item, ...Item[]];

/** Groups items by a key. Unlike with `Map.groupBy`, the type says that no group is empty. */
export function groupsByKey<Item, Key>(items: Iterable<Item>, keyOf: (item: Item) => Key): Map<Key, Some<Item>> {
  return Map.groupBy(items, (item) => keyOf(item)) as Map<Key, Some<Item>>;
}

/** Like `groupsByKey`, without the keys. */
export function groupsOf<Item>(items: Iterable<Item>, keyOf: (item: Item) => unknown): Some<Item>[] {
  return [...groupsByKey(items, keyOf).values()];
}

/** Adds up a number of each item. */
export function sumOf<Item>(items: readonly Item[], numberOf: (item: Item) => number): number {
  return items.reduce((sum, item) => sum + numberOf(item), 0);
}

/** Returns the item with the highest number. Of equal ones, it is the first. */
export function highest<Item>(items: Readonly<Some<Item>>, numberOf: (item: Item) => number): Item;
export function highest<Item>(items: readonly Item[], numberOf: (item: Item) => number): Item | undefined;
export function highest<Item>(items: readonly Item[], numberOf: (item: Item) => number): Item | undefined {
  return items.length === 0 ? undefined : items.reduce((best, item) => (numberOf(item) > numberOf(best) ? item : best));
}
