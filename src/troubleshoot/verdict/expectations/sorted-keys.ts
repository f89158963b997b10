// Compares lists of key hashes that are in ascending order.
import { firstAtLeast } from "../records/column.ts";

/**
 * Takes the keys out of a sorted list that another one covers.
 * @param need how many of the others a key needs
 * @param reach how many keys one of the others covers
 */
export function without(keys: Float64Array, others: Float64Array, need = 1, reach = 1): Float64Array {
  let at = 0;
  let available = 0;
  return keys.filter((key, index) => {
    if (key !== keys[index - 1]) {
      while (others[at]! < key) at++;
      for (available = 0; others[at] === key; at++) available += reach;
    }
    available -= need;
    return available < 0;
  });
}

/** Counts how often a list has a key. */
export function countIn(sorted: Float64Array, key: number): number {
  return firstAtLeast(sorted, sorted.length, key + 1) - firstAtLeast(sorted, sorted.length, key);
}

/** Counts the different keys in a list. */
export function countDifferent(sorted: Float64Array): number {
  return sorted.filter((key, index) => key !== sorted[index - 1]).length;
}
