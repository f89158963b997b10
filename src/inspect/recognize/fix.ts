import { hasOwnSize } from "../../core/protocol/index.ts";
import { type ByteEdit, editedBytes, spacedHex } from "../../core/wire/index.ts";
import type { Fix } from "./explanation.ts";

const MAX_SHOWN = 8;

/** Returns the corrected bytes. */
export function applyFix(bytes: Uint8Array, { edits }: Pick<Fix, "edits">): Uint8Array {
  return editedBytes(bytes, edits);
}

/**
 * Makes a fix of a change, and corrects the size of the frame too. Returns undefined if nothing has to change.
 * @param isSized whether the bytes start with the size of the rest
 */
export function fixOf(bytes: Uint8Array, edit: ByteEdit | undefined, isSized: boolean): Fix | undefined {
  const edits = edit ? [edit] : [];
  const changed = editedBytes(bytes, edits);
  if (isSized && changed.length >= 4 && !hasOwnSize(changed)) {
    const size = new Uint8Array(4);
    new DataView(size.buffer).setInt32(0, changed.length - 4);
    edits.push({ at: 0, remove: 4, insert: size });
  }
  if (edits.length === 0) return undefined;
  const text = edits.map((own, i) => (i > 0 ? `set the size to ${changed.length - 4}` : editText(own, bytes)));
  return { text: text.join(", and "), edits };
}

function editText({ at, remove, insert }: ByteEdit, bytes: Uint8Array): string {
  const old = shown(bytes.subarray(at, at + remove));
  const place = `at 0x${at.toString(16)}`;
  if (remove === 0) return `Insert ${shown(insert)} ${place}`;
  return insert.length === 0 ? `Remove ${old} ${place}` : `Replace ${old} with ${shown(insert)} ${place}`;
}

function shown(bytes: Uint8Array): string {
  return spacedHex(bytes.subarray(0, MAX_SHOWN)) + (bytes.length > MAX_SHOWN ? " …" : "");
}
