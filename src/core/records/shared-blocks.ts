import type { KeepOutput } from "../compression/index.ts";

/** Batches up to this size share blocks, because memory of their own takes longer than decompressing them. */
export const MAX_SHARED_BYTES = 4096;
/** A value that the caller keeps holds its whole block in memory. */
const MAX_BLOCK_BYTES = 32_768;

/**
 * Returns a `keep` for decompressing that puts small outputs next to each other. No output is ever overwritten.
 * @param expectedCount estimated number of outputs, so that the last block has little unused room
 */
export function shareBlocks(expectedCount: number): KeepOutput {
  let block: ArrayBuffer | undefined;
  let used = 0;
  let count = 0;
  return (shared) => {
    const { length } = shared;
    // If the estimate was too low, the blocks grow with the count.
    const left = Math.abs(expectedCount - count++);
    if (length > MAX_SHARED_BYTES) return new Uint8Array(shared);
    // A block that the caller has transferred is empty, so it has no room either.
    if (!block || used + length >= block.byteLength) {
      block = new ArrayBuffer(Math.min(MAX_BLOCK_BYTES, length * (left + 1)));
      used = 0;
    }
    const copy = new Uint8Array(block, used, length);
    copy.set(shared);
    used += length;
    return copy;
  };
}
