import type { KeepOutput } from "../compression/index.ts";
import { roundUpToPowerOf2 } from "../wire/index.ts";

/** Returns a `keep` for decompressing that puts each output into the same memory, so only the last one is valid. */
export function reuseOutput(): KeepOutput {
  let buffer = new ArrayBuffer(0);
  let capacity = 0;
  return (shared) => {
    const { length } = shared;
    if (length > capacity) {
      capacity = roundUpToPowerOf2(length);
      buffer = new ArrayBuffer(capacity);
    }
    const copy = new Uint8Array(buffer, 0, length);
    copy.set(shared);
    return copy;
  };
}
