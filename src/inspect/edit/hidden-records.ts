// Compressed records that `blankSecrets` has overwritten can't be decompressed. That is no fault of their sender.
import { type KwireError, WireError } from "../../core/error/index.ts";
import { mayBeText } from "../../core/protocol/index.ts";
import { type DescribedPart, faultsIn, findingOf, type Node, note, notesOf, walk } from "../../core/trace/index.ts";
import { hex32 } from "../../core/wire/index.ts";
import type { View } from "./doc.ts";

/** The byte that takes the place of secrets. */
export const FILLER = 0x78;

/** The result of decoding some bytes. */
type Decoded = Pick<View, "root" | "error" | "findings">;

/** A batch or a message, and its leaf of compressed bytes that are all x. */
interface HiddenRecords {
  batch: Node;
  leaf: Node;
}

/**
 * Marks compressed bytes that are all x as unchecked, and drops their errors. It changes the trace. Only the editor
 * uses it, because it opens share links. In a segment or a capture, such bytes mean that the batch is damaged.
 */
export function excuseHiddenRecords<Result extends Decoded>(decoded: Result): Result & { hasHiddenRecords: boolean } {
  const { root } = decoded;
  const hidden = findHiddenRecords(root);
  const errors = new Set<unknown>(hidden.map(({ leaf }) => leaf.notes!.error));
  for (const { leaf } of hidden) markHidden(leaf, "hidden, not checked");
  const error = errors.has(decoded.error) ? undefined : decoded.error;
  // Without a message around them, batches are only counted up to the first error.
  if (error !== decoded.error) root.value = root.children.filter(({ of }) => of.kind === "record-batch").length;
  const findings = hidden.length > 0 ? faultsIn(root, error) : decoded.findings;
  return { ...decoded, error, findings, hasHiddenRecords: hidden.length > 0 };
}

/**
 * Marks compressed bytes that are all x as hidden, and gives their batch the faults that it had before.
 * @param blanked the trace to change
 * @param original the same message before `blankSecrets`
 */
export function restoreFaults(blanked: Node, original: View): void {
  const batches = new Map<number, Node>();
  walk(original.root, (node) => {
    if (node.of.kind === "record-batch") batches.set(node.start, node);
  });
  for (const { batch, leaf } of findHiddenRecords(blanked)) {
    const parts = batches.get(batch.start)?.children ?? [];
    const content = parts[batch.children.indexOf(leaf)];
    if (!content) continue;
    // The true CRC would give away a short value. A wrong one has stayed wrong.
    for (const [index, part] of batch.children.entries())
      if (!findingOf(part, "wrong-crc")) part.notes = parts[index]?.notes;
    markHidden(leaf, "hidden");
    const finding = faultsIn(content)[0]?.finding;
    if (finding?.code === "error") notesOf(leaf).error = withoutQuote(finding.error, content, original.doc.bytes);
    else if (finding) note(leaf, finding);
  }
}

/** A decompressor can quote four bytes that it didn't expect. They may be part of a value. */
function withoutQuote(error: KwireError, leaf: Node, bytes: Uint8Array): KwireError {
  if (error !== leaf.notes?.error) return error;
  const { byteOffset = 0, code, reason } = error as WireError;
  const quoted = bytes.subarray(byteOffset, byteOffset + 4);
  if (!quoted.every(mayBeText) || isHidden(quoted)) return error;
  const number = quoted.reduceRight((sum, byte) => sum * 256 + byte, 0);
  return new WireError(reason.replace(hex32(number), "other bytes"), { code, byteOffset });
}

function isHidden(bytes: Uint8Array): boolean {
  return bytes.length > 0 && bytes.every((byte) => byte === FILLER);
}

function findHiddenRecords(root: Node): HiddenRecords[] {
  const found: HiddenRecords[] = [];
  walk(root, (leaf, above) => {
    const hasFailed = leaf.notes?.inner && leaf.notes.error;
    if (hasFailed && isHidden(leaf.value as Uint8Array)) found.push({ batch: above.at(-1)!, leaf });
  });
  return found;
}

function markHidden(leaf: Node, about: string): void {
  leaf.of = { ...leaf.of, about } as DescribedPart;
  leaf.notes = undefined;
}
