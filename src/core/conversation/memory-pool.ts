import { roundUpToPowerOf2 } from "../wire/index.ts";

/** Larger blocks aren't kept. */
const LARGEST_BLOCK = 1 << 21;
const SMALLEST_STEP = 64;

/** The blocks that are never used again, because they are too large. */
const large = new WeakSet<ArrayBufferLike>();

/** Where a queue gets its memory. */
export type BlockSource = Pick<MemoryPool, "take" | "giveBack">;

/** Keeps blocks of memory for reuse, because allocating takes longer than copying a frame. */
export class MemoryPool {
  /** By their size. */
  readonly #free = new Map<number, Uint8Array[]>();
  readonly #steps: number;
  readonly #maxFreeBytes: number;
  #freeBytes = 0;

  /** @param steps how many block sizes lead up to a power of 2. With 1, a block can waste half. With 16, an eighth. */
  constructor({ steps = 1, maxFreeBytes = 1 << 24 }: { steps?: number; maxFreeBytes?: number } = {}) {
    this.#steps = steps;
    this.#maxFreeBytes = maxFreeBytes;
  }

  /** Returns a free block with room for `expected` bytes, or else a block with room for `needed` bytes. */
  take(needed: number, expected: number): Uint8Array {
    if (needed <= LARGEST_BLOCK) {
      const whole = expected > needed && expected <= LARGEST_BLOCK ? this.#reuse(expected) : undefined;
      return whole ?? this.#block(needed);
    }
    // So much of the frame has arrived that its size is believable. Growing step by step would take twice the memory.
    const block = new Uint8Array(Number.isFinite(expected) ? Math.max(needed, expected) : needed);
    large.add(block.buffer);
    return block;
  }

  /** Returns a copy that is valid until you give it back. Large blocks are never reused, so they aren't copied. */
  copy(bytes: Uint8Array): Uint8Array {
    if (bytes.length > LARGEST_BLOCK) return large.has(bytes.buffer) ? bytes : new Uint8Array(bytes);
    const copy = this.#block(bytes.length).subarray(0, bytes.length);
    copy.set(bytes);
    return copy;
  }

  /** Takes back what {@link take} or {@link copy} returned. */
  giveBack(bytes: Uint8Array): void {
    const { length } = bytes;
    if (length > LARGEST_BLOCK) return;
    // Blocks of sizes that no longer occur would pile up.
    if (this.#freeBytes > this.#maxFreeBytes) {
      this.#free.clear();
      this.#freeBytes = 0;
    }
    const size = this.#roundUp(length);
    if (!this.#free.has(size)) this.#free.set(size, []);
    this.#free.get(size)!.push(length === size ? bytes : new Uint8Array(bytes.buffer));
    this.#freeBytes += size;
  }

  #block(length: number): Uint8Array {
    return this.#reuse(length) ?? new Uint8Array(this.#roundUp(length));
  }

  #reuse(length: number): Uint8Array | undefined {
    const block = this.#free.get(this.#roundUp(length))?.pop();
    this.#freeBytes -= block?.length ?? 0;
    return block;
  }

  #roundUp(length: number): number {
    const step = Math.max(roundUpToPowerOf2(length) / this.#steps, SMALLEST_STEP);
    return Math.ceil(length / step) * step;
  }
}
