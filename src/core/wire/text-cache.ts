const SLOT_BITS = 10;
/** Member IDs are the longest texts that occur again and again. */
const MAX_SIZE = 92;
/** A slot has the size and kind of a text, then its bytes. */
const SLOT_WORDS = 1 + MAX_SIZE / 4;
const keys = new Int32Array(SLOT_WORDS << SLOT_BITS);

/**
 * Recent texts by their slot. Kafka repeats the same names and IDs in every message, and comparing bytes is several
 * times as fast as creating a string.
 */
export const cachedTexts: (string | undefined)[] = new Array(1 << SLOT_BITS).fill(undefined);

/** Whether a text of this size can be cached. */
export const isCacheable = (size: number): boolean => size >= 4 && size <= MAX_SIZE;

const mix = (value: number): number => Math.imul(value, 0x2545_f491);

/**
 * Returns the slot for some bytes. If it had other bytes before, it's empty now.
 * @param kind 0 for UTF-8, 1 for a UUID
 */
export function claimSlot(view: DataView, at: number, size: number, kind: 0 | 1): number {
  const last = at + size - 4;
  const end = view.getInt32(last, true);
  const middle = view.getInt32(at + ((size - 4) >> 1), true);
  const slot = mix(mix(mix(view.getInt32(at, true) ^ size) ^ middle) ^ end) >>> (32 - SLOT_BITS);
  const first = slot * SLOT_WORDS;
  const head = size * 2 + kind;
  let difference = (keys[first]! ^ head) | (keys[first + 1]! ^ end);
  keys[first] = head;
  keys[first + 1] = end;
  for (let from = at, key = first + 2; from < last; from += 4, key++) {
    const word = view.getInt32(from, true);
    difference |= keys[key]! ^ word;
    keys[key] = word;
  }
  if (difference !== 0) cachedTexts[slot] = undefined;
  return slot;
}
