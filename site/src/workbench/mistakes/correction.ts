import type { EncoderMistake, Fix, Verdict } from "../../../../src/inspect/recognize/index.ts";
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
}

/** Returns undefined if the verdict has no fix. */
export function toCorrection(
  bytes: Uint8Array,
  { fix, mistakes = [] }: Pick<Verdict, "fix" | "mistakes">,
): Correction | undefined {
  return fix && { bytes, fix, places: listPlaces(mistakes) };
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
