import type { EncoderMistake, Fix, Verdict } from "kafka-wire/internal/recognize";
import type { ByteEdit } from "kafka-wire/internal/wire";
import type { ByteRange } from "../../scripts/fields.ts";

/** Wrong bytes, or a gap where bytes are missing. */
interface MistakePlace extends ByteRange {
  /** The numbers of the mistakes that show here, from 1. */
  numbers: number[];
}

/** The mistakes in some bytes, and their fix. */
export interface Correction {
  bytes: Uint8Array;
  fix: Fix;
  /** In the order of the bytes. */
  places: readonly MistakePlace[];
  /** The fix with one edit for each place, the last one first. Undefined if it can't be split. */
  edits: readonly ByteEdit[] | undefined;
}

/** The most bytes that a split edit inserts. It limits the time of the split. */
const MAX_INSERTED = 128;

/** Returns undefined if the verdict has no fix. */
export function toCorrection(
  bytes: Uint8Array,
  { fix, mistakes = [] }: Pick<Verdict, "fix" | "mistakes">,
): Correction | undefined {
  if (!fix) return undefined;
  const places = listPlaces(mistakes);
  const [last, ...earlier] = fix.edits;
  const covered = last ? places.filter(({ start }) => start >= last.at) : [];
  // A fix of very many places has one edit for all bytes from the first place on.
  const isMerged = last !== undefined && covered.some(({ start }) => start > last.at);
  if (!isMerged) return { bytes, fix, places, edits: fix.edits };
  return { bytes, fix, places, edits: splitEdit(bytes, last, covered)?.concat(earlier) };
}

/** Returns a key that is equal for equal ranges. */
export function keyOfRange({ start, end }: ByteRange): string {
  return `${start}-${end}`;
}

function listPlaces(mistakes: readonly EncoderMistake[]): MistakePlace[] {
  const placesByKey = new Map<string, MistakePlace>();
  for (const [index, { places }] of mistakes.entries())
    for (const range of places) {
      const place = placesByKey.get(keyOfRange(range)) ?? { ...range, numbers: [] };
      if (!place.numbers.includes(index + 1)) place.numbers.push(index + 1);
      placesByKey.set(keyOfRange(range), place);
    }
  return [...placesByKey.values()].sort((a, b) => a.start - b.start || a.end - b.end);
}

/** Finds the bytes between the places in the edit. Returns undefined if it changes those too, such as a CRC. */
function splitEdit(
  bytes: Uint8Array,
  { at, remove, insert }: ByteEdit,
  places: readonly ByteRange[],
): ByteEdit[] | undefined {
  if (places[0]!.start !== at) return undefined;
  const edits: ByteEdit[] = [];
  let position = 0;
  for (const [index, { start, end }] of places.entries()) {
    const next = places[index + 1];
    const kept = bytes.subarray(end, next?.start ?? at + remove);
    const earliest = start === end ? position + 1 : position;
    const latest = Math.min(position + MAX_INSERTED, insert.length - kept.length);
    let keptAt = next ? earliest : Math.max(earliest, insert.length - kept.length);
    while (keptAt <= latest && !kept.every((byte, i) => insert[keptAt + i] === byte)) keptAt++;
    if (keptAt > latest) return undefined;
    edits.push({ at: start, remove: end - start, insert: insert.subarray(position, keptAt) });
    position = keptAt + kept.length;
  }
  return edits.reverse();
}
