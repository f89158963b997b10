/** Compares a correction with the bytes that the encoder should have written. @module */

import { indexOfBytes, isSameBytes } from "../../../core/wire/index.ts";
import { applyChanges, type ByteChange } from "./change.ts";

/** Whether all bytes are right, and only the last ones are missing. */
export function endsEarly(bytes: Uint8Array, intended: Uint8Array): boolean {
  return bytes.length < intended.length && isSameBytes(bytes, intended.subarray(0, bytes.length));
}

/** Whether changes turn the bytes into the intended ones. A made-up value matches any value at least as long. */
export function canLeadTo(bytes: Uint8Array, changes: readonly ByteChange[], intended: Uint8Array): boolean {
  const changed = applyChanges(bytes, changes);
  // Rewriting right bytes can explain any truncation, so only a number that is too narrow counts.
  const rewritesRightBytes = endsEarly(bytes, intended) && changes.some(({ remove }) => remove > 0);
  if (rewritesRightBytes && (changes.length > 1 || !endsEarly(bytes, changed))) return false;
  let [growth, knownStart, matchedEnd] = [0, 0, 0];
  for (const change of changes) {
    const start = change.at + growth;
    const madeUpCount = countMadeUp(bytes, change);
    growth += change.insert.length - change.remove;
    if (madeUpCount === 0) continue;
    const known = changed.subarray(knownStart, start);
    const found = indexOfBytes(intended, known, matchedEnd);
    if (found < 0 || (knownStart === 0 && found > 0)) return false;
    matchedEnd = found + known.length + madeUpCount;
    knownStart = start + madeUpCount;
  }
  const rest = changed.subarray(knownStart);
  const restStart = knownStart === 0 ? 0 : intended.length - rest.length;
  return restStart >= matchedEnd && isSameBytes(rest, intended.subarray(restStart));
}

/** A change can't know the value of a missing field, or the first bytes of a number that was too narrow. */
function countMadeUp(bytes: Uint8Array, { at, remove, insert }: ByteChange): number {
  const addedCount = insert.length - remove;
  return isSameBytes(insert.subarray(addedCount), bytes.subarray(at, at + remove)) ? addedCount : 0;
}
