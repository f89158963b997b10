import type { ByteEdit } from "../../../core/wire/index.ts";
import type { EncoderMistake } from "../../explanation/index.ts";

/** An edit at a position of the wrong bytes. Changes never overlap, and those at one position are in the order of their bytes. */
export interface ByteChange extends ByteEdit {
  /** The text of the mistake that it corrects. A length or a CRC that only follows from other changes has none. */
  mistake?: string | undefined;
  /** Whether it removes bytes that are no field in any version. */
  isUnexplained?: boolean;
  /** Whether it removes leftover bytes that contain text. */
  dropsText?: boolean;
}

/** Returns how many bytes the changes add. */
export function measureGrowth(changes: readonly ByteChange[]): number {
  return changes.reduce((sum, { insert, remove }) => sum + insert.length - remove, 0);
}

/** Makes changes, which must be in order, without holding a piece for each. */
export function applyChanges(bytes: Uint8Array, changes: readonly ByteChange[]): Uint8Array {
  const changed = new Uint8Array(bytes.length + measureGrowth(changes));
  let [readAt, writeAt] = [0, 0];
  for (const { at, remove, insert } of changes) {
    changed.set(bytes.subarray(readAt, at), writeAt);
    writeAt += at - readAt;
    changed.set(insert, writeAt);
    writeAt += insert.length;
    readAt = at + remove;
  }
  changed.set(bytes.subarray(readAt), writeAt);
  return changed;
}

/** Lists each mistake once, with all its places. */
export function listMistakes(changes: readonly ByteChange[]): EncoderMistake[] {
  const placesByText = new Map<string, { start: number; end: number }[]>();
  for (const { mistake, at, remove } of changes) {
    if (mistake === undefined) continue;
    if (!placesByText.has(mistake)) placesByText.set(mistake, []);
    placesByText.get(mistake)!.push({ start: at, end: at + remove });
  }
  return Array.from(placesByText, ([text, places]) => ({ text, places }));
}
