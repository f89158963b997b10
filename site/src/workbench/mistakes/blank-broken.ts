import type { Catalog } from "../../../../src/core/catalog/index.ts";
import { LONGEST_NUMBER, mayBeText } from "../../../../src/core/protocol/index.ts";
import { editedBytes, isSameBytes } from "../../../../src/core/wire/index.ts";
import { blankSecrets, type Doc, FILLER, openDoc } from "../../../../src/inspect/edit/index.ts";
import type { Correction } from "./correction.ts";

/**
 * Blanks the secrets of a wrong message, and keeps its mistakes. Only the corrected message shows where the secrets are.
 * Bytes that the fix removes could be anything, so they only stay if they look like a small number.
 */
export function blankBroken(catalog: Catalog, doc: Doc, { fix }: Correction): ReturnType<typeof blankSecrets> {
  const corrected = blankSecrets(catalog, openDoc(catalog, { ...doc, bytes: editedBytes(doc.bytes, fix.edits) }));
  const safeBytes = corrected.doc.bytes;
  const bytes = new Uint8Array(doc.bytes.length).fill(FILLER);
  let [position, growth, byteCount] = [0, 0, 0];
  for (const { at, remove, insert } of fix.edits.toReversed()) {
    bytes.set(safeBytes.subarray(position + growth, at + growth), position);
    const removed = doc.bytes.subarray(at, at + remove);
    const isNumber = removed.filter(mayBeText).length <= LONGEST_NUMBER;
    const isSecret = !isSameBytes(insert, safeBytes.subarray(at + growth, at + growth + insert.length));
    if (!isSecret && isNumber) bytes.set(removed, at);
    else byteCount += remove;
    position = at + remove;
    growth += insert.length - remove;
  }
  bytes.set(safeBytes.subarray(position + growth), position);
  const wrongBytes = byteCount > 0 ? [{ path: "what the fix replaces or removes", byteCount }] : [];
  return { doc: { ...doc, bytes }, blanked: [...corrected.blanked, ...wrongBytes] };
}
