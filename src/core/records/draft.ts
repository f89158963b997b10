import { allocate, CRC_CHUNK, crc32cFrom, getCrcMemory } from "../wire/index.ts";
import { BATCH, BATCH_HEADER_SIZE } from "./format.ts";

/** Below this size, `slice` is faster than allocating and copying. */
const MAX_SLICED = 1 << 12;

/** The batch that is being written. It's in the CRC's own memory, so computing its CRC takes no copy. */
class Draft {
  readonly #memory = getCrcMemory();
  /** Has the header, and usually the records. */
  readonly bytes: Uint8Array = this.#memory.bytes.subarray(CRC_CHUNK);
  readonly #buffer = this.bytes.buffer;
  readonly #byteOffset = this.bytes.byteOffset;
  readonly #header = this.bytes.subarray(0, BATCH_HEADER_SIZE);
  readonly view: DataView = new DataView(this.#buffer, this.#byteOffset);
  /** The bytes after the header, if they are in other memory. Copying the batch clears this field. */
  content: Uint8Array | undefined;

  /** Returns the batch with its CRC, in new memory. */
  copyToNew(size: number): Uint8Array {
    if (this.content || size > MAX_SLICED) return this.#fill(allocate(size), size);
    this.#putCrc(size);
    return this.bytes.slice(0, size);
  }

  /** Returns the batch with its CRC, at the start of `target`; undefined if it doesn't fit. */
  copyTo(target: Uint8Array, size: number): Uint8Array | undefined {
    if (size <= target.length) return this.#fill(target.subarray(0, size), size);
    this.content = undefined;
    return undefined;
  }

  #fill(batch: Uint8Array, size: number): Uint8Array {
    if (this.content) {
      batch.set(this.#header);
      batch.set(this.content, BATCH_HEADER_SIZE);
      this.content = undefined;
      const crc = crc32cFrom(batch, BATCH.attributes.at);
      for (let i = 0; i < 4; i++) batch[BATCH.crc.at + i] = crc >>> (24 - 8 * i);
    } else {
      this.#putCrc(size);
      batch.set(new Uint8Array(this.#buffer, this.#byteOffset, size));
    }
    return batch;
  }

  #putCrc(size: number): void {
    this.view.setInt32(BATCH.crc.at, ~this.#memory.update(-1, CRC_CHUNK + BATCH.attributes.at, CRC_CHUNK + size));
  }
}

let draft: Draft | undefined;

/** Returns the draft that all batches share. */
export function getDraft(): Draft {
  draft ??= new Draft();
  return draft;
}
