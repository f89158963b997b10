import type { RecordHeader } from "./batch.ts";
import { type RecordMemory, readHeaders } from "./lazy-record.ts";

/** Headers share blocks of this size, because memory of their own would take longer than all the rest of a record. */
const BLOCK_SIZE = 8192;
/** A loop copies up to this many bytes faster than `set` with a new view. */
const LONGEST_LOOP = 64;

/** Reads headers from copies of their bytes. No copy is ever overwritten. */
export class HeaderCopies {
  #block: RecordMemory = createBlock(0);
  #used = 0;

  /** Reads the headers from `start` to `end`, which `readParts` has checked. */
  read(bytes: Uint8Array, start: number, end: number): RecordHeader[] {
    const size = end - start;
    // A block that the caller has transferred is empty, so it has no room either.
    if (this.#used + size > this.#block.bytes.length) {
      this.#block = createBlock(Math.max(size, BLOCK_SIZE));
      this.#used = 0;
    }
    const block = this.#block;
    const target = block.bytes;
    const at = this.#used;
    if (size > LONGEST_LOOP) target.set(bytes.subarray(start, end), at);
    else for (let i = 0; i < size; i++) target[at + i] = bytes[start + i]!;
    this.#used += size;
    // The cursor must not keep a large block.
    if (size > BLOCK_SIZE) this.#block = createBlock(0);
    return readHeaders(block, at);
  }
}

function createBlock(size: number): RecordMemory {
  const buffer = new ArrayBuffer(size);
  return { bytes: new Uint8Array(buffer), buffer, byteOffset: 0, view: new DataView(buffer) };
}
