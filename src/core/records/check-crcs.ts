import { CRC_CHUNK, getCrcMemory } from "../wire/index.ts";
import { batchEnd } from "./batch-end.ts";
import { BATCH, BATCH_HEADER_SIZE } from "./format.ts";
import type { BatchSource } from "./lazy-batch.ts";

const COVERED = BATCH.attributes.at;
let copy: DataView | undefined;

/**
 * Checks the CRCs of the next batches in one run, because ending a run takes as long as checking several kilobytes.
 *
 * A CRC register becomes 0 if it's fed its own value, and zeros keep it 0. So in a copy, the bytes between two batches become
 * the register that the first one's CRC promises, and then zeros. One wrong CRC is always found. Several cancel each other
 * about as rarely as damage keeps a CRC right.
 * @returns the end of the batches that it has checked, which can be `start`; undefined if one of their CRCs is wrong
 */
export function checkCrcs({ bytes, buffer, byteOffset, view }: BatchSource, start: number): number | undefined {
  const first = byteOffset + start;
  const limit = byteOffset + Math.min(bytes.length, start + CRC_CHUNK);
  let end = first;
  while (end + BATCH_HEADER_SIZE <= limit && view.getInt8(end + BATCH.magic.at) === 2) {
    const next = batchEnd(view, end);
    if (next < end + BATCH_HEADER_SIZE || next > limit) break;
    end = next;
  }
  const size = end - first;
  const memory = getCrcMemory();
  memory.bytes.set(new Uint8Array(buffer, first, size));
  copy ??= new DataView(memory.bytes.buffer, memory.bytes.byteOffset);
  let register = 0;
  for (let at = 0; at < size;) {
    const next = batchEnd(copy, at);
    copy.setInt32(at, register, true);
    register = ~copy.getInt32(at + BATCH.crc.at);
    copy.setFloat64(at + 4, 0);
    copy.setFloat64(at + 12, 0);
    copy.setInt8(at + COVERED - 1, 0);
    // A batch's register starts with all bits set. That is the same as inverting its first four bytes.
    copy.setInt32(at + COVERED, ~copy.getInt32(at + COVERED));
    at = next;
  }
  return memory.update(0, 0, size) === register ? start + size : undefined;
}
