import { hasOwnSize } from "../../core/protocol/index.ts";
import { type ByteEdit, editedBytes, spacedHex } from "../../core/wire/index.ts";
import type { Fix } from "../explanation/index.ts";

const MAX_SHOWN = 8;
const MAX_PLACES = 4;

/** Returns the corrected bytes. */
export function applyFix(bytes: Uint8Array, { edits }: Pick<Fix, "edits">): Uint8Array {
  return editedBytes(bytes, edits);
}

/**
 * Makes a fix of a change, and corrects the size of the frame too. Returns undefined if nothing has to change.
 * @param isSized whether the bytes start with the size of the rest
 */
export function fixOf(bytes: Uint8Array, edit: ByteEdit | undefined, isSized: boolean): Fix | undefined {
  if (edit) return fixOfEdits(bytes, [edit], isSized);
  const size = isSized ? sizeEdit(bytes) : undefined;
  return size && { text: editText(size, bytes), edits: [size] };
}

/** Makes a fix of at least one change. It corrects the size of the frame too. */
export function fixOfEdits(bytes: Uint8Array, edits: readonly ByteEdit[], isSized: boolean): Fix {
  const changed = editedBytes(bytes, edits);
  const size = isSized ? sizeEdit(changed) : undefined;
  const steps = [edits.length === 1 ? editText(edits[0]!, bytes) : `Correct the fields at ${placesOf(edits)}`];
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
  const old = shown(bytes.subarray(at, at + remove));
  const place = `at 0x${at.toString(16)}`;
  if (remove === 0) return `Insert ${shown(insert)} ${place}`;
  return insert.length === 0 ? `Remove ${old} ${place}` : `Replace ${old} with ${shown(insert)} ${place}`;
}

function placesOf(edits: readonly ByteEdit[]): string {
  const places = edits.map(({ at }) => at).sort((a, b) => a - b);
  const names = places.map((at) => `0x${at.toString(16)}`);
  const last = names.length > MAX_PLACES ? `${names.splice(MAX_PLACES - 1).length} more` : names.pop();
  return `${names.join(", ")} and ${last}`;
}

function shown(bytes: Uint8Array): string {
  return spacedHex(bytes.subarray(0, MAX_SHOWN)) + (bytes.length > MAX_SHOWN ? " …" : "");
}
