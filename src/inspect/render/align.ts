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
  // Most lists begin alike, and that part needs no search.
  while (i < older.length && j < newer.length && keyOf(older[i]!) === keyOf(newer[j]!))
    rows.push({ older: older[i++], newer: newer[j++] });
  const start = i;
  const matches = findMatches(older.slice(start), newer.slice(start), keyOf);
  for (const inNewer of longestChain(matches)) {
    alone(start + matches[inNewer]!, start + inNewer);
    rows.push({ older: older[i++], newer: newer[j++] });
  }
  alone(older.length, newer.length);
  return rows;
}

const NONE = -1;

/** Returns for each newer item the position of its older one, or {@link NONE}. No position occurs twice. */
function findMatches<T>(older: readonly T[], newer: readonly T[], keyOf: (item: T) => string): Int32Array {
  const firstByKey = new Map<string, number>();
  /** For each older item, the next one with its key. */
  const nextPositions = new Int32Array(older.length);
  for (let i = older.length - 1; i >= 0; i--) {
    const key = keyOf(older[i]!);
    nextPositions[i] = firstByKey.get(key) ?? NONE;
    firstByKey.set(key, i);
  }
  return Int32Array.from(newer, (item) => {
    const key = keyOf(item);
    const position = firstByKey.get(key) ?? NONE;
    if (position !== NONE) firstByKey.set(key, nextPositions[position]!);
    return position;
  });
}

/**
 * Returns the longest sequence of matches that is in order in both lists, as positions in the newer list. If there are
 * several, it's the earliest there.
 */
function* longestChain(matches: Int32Array): Iterable<number> {
  /** For each match, the length of the longest sequence that starts with it. */
  const lengths = new Uint32Array(matches.length);
  /** For each sequence length (minus one), the latest position in the older list where such a sequence can start. */
  const starts: number[] = [];
  for (let n = matches.length - 1; n >= 0; n--) {
    const inOlder = matches[n]!;
    if (inOlder === NONE) continue;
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
  let last = NONE;
  for (let n = 0; missing > 0; n++) {
    if (lengths[n] !== missing || matches[n]! < last) continue;
    missing--;
    last = matches[n]!;
    yield n;
  }
}
