const MAX_FREE_BYTES = 1 << 22;
const SMALLEST_STEP = 64;

/** Copies that stay for long. Their blocks are used again, and waste an eighth at most, where `MemoryPool` can waste half. */
export class SnugCopies {
  /** By their size. */
  readonly #free = new Map<number, ArrayBufferLike[]>();
  #freeBytes = 0;

  /** Returns a copy that is valid until you give it back. */
  copy(bytes: Uint8Array): Uint8Array {
    const step = Math.max(2 ** (28 - Math.clz32(bytes.length)), SMALLEST_STEP);
    const size = Math.ceil(bytes.length / step) * step;
    const used = this.#free.get(size)?.pop();
    if (used) this.#freeBytes -= size;
    const copy = new Uint8Array(used ?? new ArrayBuffer(size), 0, bytes.length);
    copy.set(bytes);
    return copy;
  }

  giveBack({ buffer }: Uint8Array): void {
    // Blocks of sizes that no longer occur would pile up.
    if (this.#freeBytes > MAX_FREE_BYTES) {
      this.#free.clear();
      this.#freeBytes = 0;
    }
    const blocks = this.#free.get(buffer.byteLength);
    if (blocks) blocks.push(buffer);
    else this.#free.set(buffer.byteLength, [buffer]);
    this.#freeBytes += buffer.byteLength;
  }
}
