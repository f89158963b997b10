import { COMPRESSION_TYPES, type CompressionType, codecOf } from "../../core/compression/index.ts";
import { BATCH, BATCH_HEADER_SIZE, COMPRESSED_RECORDS, MESSAGE } from "../../core/records/index.ts";
import { kindOf } from "../../core/trace/index.ts";
import type { View } from "./doc.ts";
import { childOf } from "./fields.ts";
import { invalidEdit } from "./invalid-edit.ts";
import type { Place } from "./place.ts";
import type { Splice } from "./splice.ts";
import { sizedBytes } from "./value-bytes.ts";

/** The bits of a batch's attributes with the compression type. */
export const COMPRESSION_MASK = 0x07;

/**
 * Updates the records after a change to the attributes of a batch or compressed message. If the compression type
 * changed, they are compressed again.
 * @param attributes last byte of the attributes
 * @throws KwireError `invalid-value` if a compression type isn't loaded
 */
export function recompressed(view: View, { node, parent }: Place, attributes: number): Splice[] {
  const batch = parent!.node;
  if (kindOf(batch) !== "record-batch") return [];
  const before = COMPRESSION_TYPES[Number(node.value) & COMPRESSION_MASK];
  const after = COMPRESSION_TYPES[attributes & COMPRESSION_MASK];
  const wrapped = childOf(batch, MESSAGE.value);
  const content = wrapped ?? childOf(batch, BATCH.records, COMPRESSED_RECORDS);
  // Don't change unknown compression types and unreadable content, so that the mistake stays visible.
  if (before === after || !before || !after || !content || content.notes?.error) return [];
  const inner = content.notes?.inner?.bytes;
  if (wrapped) {
    // A message without others inside isn't compressed, and only magic 2 supports zstd.
    if (!inner || after === "none" || after === "zstd") return [];
    const bytes = sizedBytes("int32", compressed(after, inner));
    return [{ start: content.start, end: content.end, bytes, why: "followed" }];
  }
  const plain = before === "none" ? view.doc.bytes.subarray(batch.start + BATCH_HEADER_SIZE, batch.end) : inner;
  if (!plain) throw invalidEdit(`${before} isn't loaded`);
  return [{ start: content.start, end: content.end, bytes: compressed(after, plain), why: "followed" }];
}

/**
 * Compresses bytes.
 * @throws KwireError `invalid-value` if the compression type isn't loaded
 */
export function compressed(type: CompressionType, bytes: Uint8Array): Uint8Array {
  if (type === "none") return bytes;
  const codec = codecOf(type);
  if (!codec) throw invalidEdit(`${type} isn't loaded`);
  return codec.deflate(bytes);
}
