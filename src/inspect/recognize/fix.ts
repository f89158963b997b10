import { hasOwnSize } from "../../core/protocol/index.ts";
import { listed } from "../../core/text/index.ts";
import { type ByteEdit, editedBytes, isSameBytes, spacedHex } from "../../core/wire/index.ts";
import type { Fix } from "../explanation/index.ts";
import { applyChanges, type ByteChange } from "./encoder/change.ts";

const MAX_SHOWN = 8;
const MAX_PLACES = 4;

/** Returns the corrected bytes. */
export function applyFix(bytes: Uint8Array, { edits }: Pick<Fix, "edits">): Uint8Array {
  return editedBytes(bytes, edits);
}

/** Returns a frame whose size is that of its bytes. */
export function withOwnSize(frame: Uint8Array): Uint8Array {
  const size = sizeEdit(frame);
  return size ? editedBytes(frame, [size]) : frame;
}

/**
 * Makes a fix of changes, and corrects the size of the frame too.
 * @param isSized whether the bytes start with the size of the rest
 */
export function createFix(bytes: Uint8Array, changes: readonly ByteChange[], isSized: boolean): Fix {
  const changed = applyChanges(bytes, changes);
  const size = isSized ? sizeEdit(changed) : undefined;
  const [first] = changes;
  if (!first) return { text: editText(size!, bytes), edits: [size!] };
  // From the end, so that no edit moves the place of the next one.
  const edits = changes.map(({ at, remove, insert }) => ({ at, remove, insert })).reverse();
  const steps = [changes.length === 1 ? editText(first, bytes) : `Correct the bytes at ${placesOf(changes)}`];
  if (size) steps.push(`set the size to ${changed.length - 4}`);
  return { text: steps.join(", and "), edits: size ? [...edits, size] : edits };
}

function sizeEdit(frame: Uint8Array): ByteEdit | undefined {
  if (frame.length < 4 || hasOwnSize(frame)) return undefined;
  const size = new Uint8Array(4);
  new DataView(size.buffer).setInt32(0, frame.length - 4);
  return { at: 0, remove: 4, insert: size };
}

function editText({ at, remove, insert }: ByteEdit, bytes: Uint8Array): string {
  const removed = bytes.subarray(at, at + remove);
  if (remove > 0 && remove < insert.length) {
    if (isSameBytes(removed, insert.subarray(0, remove)))
      return editText({ at: at + remove, remove: 0, insert: insert.subarray(remove) }, bytes);
    if (isSameBytes(removed, insert.subarray(-remove)))
      return editText({ at, remove: 0, insert: insert.subarray(0, -remove) }, bytes);
  }
  const old = shown(removed);
  const place = `at 0x${at.toString(16)}`;
  if (remove === 0) return `Insert ${shown(insert)} ${place}`;
  return insert.length === 0 ? `Remove ${old} ${place}` : `Replace ${old} with ${shown(insert)} ${place}`;
}

function placesOf(edits: readonly ByteEdit[]): string {
  const places = edits.filter(({ at }, index) => at !== edits[index - 1]?.at);
  const names = places.slice(0, MAX_PLACES).map(({ at }) => `0x${at.toString(16)}`);
  if (places.length > MAX_PLACES) names[MAX_PLACES - 1] = `${places.length - MAX_PLACES + 1} more`;
  return listed(names);
}

function shown(bytes: Uint8Array): string {
  return spacedHex(bytes.subarray(0, MAX_SHOWN)) + (bytes.length > MAX_SHOWN ? " …" : "");
}
