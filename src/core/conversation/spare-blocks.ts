import { roundUpToPowerOf2 } from "../wire/index.ts";
import type { BlockSource } from "./memory-pool.ts";

/** Larger blocks aren't kept. By default, a broker sends at most 55 MiB of records in a response. */
const LARGEST_BLOCK = 1 << 26;
/** One frame can end in a chunk, and another begin. */
const KEPT_BLOCKS = 2;

/**
 * The memory of a single stream: it keeps its two largest blocks, and uses them for frames of any size. A `MemoryPool`
 * would keep blocks of each size, which only pays if many streams share them.
 */
export class SpareBlocks implements BlockSource {
  /** The largest is last. */
  readonly #free: Uint8Array[] = [];

  /** Returns a block with room for `needed` bytes. A new one has less than twice as many. */
  take(needed: number): Uint8Array {
    if ((this.#free.at(-1)?.length ?? 0) >= needed) return reclaim(this.#free.pop()!);
    return new Uint8Array(needed > LARGEST_BLOCK ? needed : roundUpToPowerOf2(needed));
  }

  giveBack(block: Uint8Array): void {
    if (block.length > LARGEST_BLOCK) return;
    this.#free.push(block);
    this.#free.sort((a, b) => a.length - b.length);
    if (this.#free.length > KEPT_BLOCKS) this.#free.shift();
  }
}

/** A socket that still writes a view only holds its detached buffer. This keeps that memory from being freed under it. */
const owners = /* @__PURE__ */ new WeakMap<ArrayBuffer, { buffer: ArrayBuffer }>();

/**
 * Moves a block to a new buffer without a copy. Views of earlier frames become empty, instead of showing a later frame.
 * Only detaching reaches every view, including those that a caller has derived. It slows down all typed arrays a little.
 */
function reclaim(block: Uint8Array): Uint8Array {
  const buffer = block.buffer as ArrayBuffer;
  const moved = buffer.transfer();
  const owner = owners.get(buffer) ?? { buffer };
  owner.buffer = moved;
  owners.set(buffer, owner).set(moved, owner);
  return new Uint8Array(moved);
}
