/** Two aligned lists. Items that both have share a row. */
export interface Aligned<T> {
  older: T | undefined;
  newer: T | undefined;
}

/**
 * Aligns two lists with as many shared rows as possible, in order. Items that only the older list has come before items
 * that only the newer one has. The time grows with the lengths of the lists, not with their product.
 * @param keyOf items with the same key match; if a key occurs several times, the first matches the first, and so on
 */
export function align<T>(older: readonly T[], newer: readonly T[], keyOf: (item: T) => string): Aligned<T>[] {
  const rows: Aligned<T>[] = [];
  let i = 0;
  let j = 0;
  const alone = (untilOlder: number, untilNewer: number): void => {
    while (i < untilOlder) rows.push({ older: older[i++], newer: undefined });
    while (j < untilNewer) rows.push({ older: undefined, newer: newer[j++] });
  };
  for (const [inOlder, inNewer] of longestChain(pairsOf(older.map(keyOf), newer.map(keyOf)))) {
    alone(inOlder, inNewer);
    rows.push({ older: older[i++], newer: newer[j++] });
  }
  alone(older.length, newer.length);
  return rows;
}

type Pair = readonly [inOlder: number, inNewer: number];

/**
 * Returns the positions of each key that both lists have, in the order of the newer list. No position is in two pairs.
 */
function pairsOf(older: readonly string[], newer: readonly string[]): Pair[] {
  const places = new Map<string, number[]>();
  for (let i = older.length - 1; i >= 0; i--) {
    const known = places.get(older[i]!);
    if (known) known.push(i);
    else places.set(older[i]!, [i]);
  }
  return newer.flatMap((key, inNewer): Pair[] => {
    const inOlder = places.get(key)?.pop();
    return inOlder === undefined ? [] : [[inOlder, inNewer]];
  });
}

/**
 * Returns the longest sequence of pairs that is in order in both lists. If there are several, it's the earliest in the
 * newer list.
 */
function longestChain(pairs: readonly Pair[]): Pair[] {
  /** For each pair, the length of the longest sequence that starts with it. */
  const lengths = new Uint32Array(pairs.length);
  /** For each sequence length (minus one), the latest position in the older list where such a sequence can start. */
  const starts: number[] = [];
  for (let n = pairs.length - 1; n >= 0; n--) {
    const [inOlder] = pairs[n]!;
    let low = 0;
    let high = starts.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (starts[middle]! > inOlder) low = middle + 1;
      else high = middle;
    }
    starts[low] = inOlder;
    lengths[n] = low + 1;
  }
  let missing = starts.length;
  let last = -1;
  return pairs.filter(([inOlder], n) => {
    if (lengths[n] !== missing || inOlder < last) return false;
    missing--;
    last = inOlder;
    return true;
  });
}
