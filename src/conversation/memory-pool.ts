/** Larger blocks aren't kept. With {@link BLOCKS_PER_SIZE}, a pool holds 16 MiB at most. */
const LARGEST_BLOCK = 1 << 21;
const BLOCKS_PER_SIZE = 4;

/** Keeps blocks of memory for reuse, because allocating takes longer than copying a frame. Their sizes are powers of 2. */
export class MemoryPool {
  readonly #free = new Map<number, Uint8Array[]>();

  /** Returns a free block with room for `expected` bytes, or else a block with room for `needed` bytes. */
  take(needed: number, expected: number): Uint8Array {
    // So much of the frame has arrived that its size is believable. Growing step by step would take twice the memory.
    if (needed > LARGEST_BLOCK && Number.isFinite(expected)) return new Uint8Array(Math.max(needed, expected));
    const size = blockSize(needed);
    const free = this.#free.get(blockSize(Math.max(needed, expected)))?.pop() ?? this.#free.get(size)?.pop();
    return free ?? new Uint8Array(size);
  }

  giveBack(block: Uint8Array): void {
    if (block.length > LARGEST_BLOCK) return;
    const blocks = this.#free.get(block.length);
    if (!blocks) this.#free.set(block.length, [block]);
    else if (blocks.length < BLOCKS_PER_SIZE) blocks.push(block);
  }
}

function blockSize(size: number): number {
  return size > LARGEST_BLOCK ? size : 1 << (32 - Math.clz32(size - 1));
}
