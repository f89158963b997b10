import { allocate } from "../wire/index.ts";
import type { BlockSource } from "./memory-pool.ts";

const NOTHING: Uint8Array = new Uint8Array(0);
const SMALLEST_MEMORY = 64;
/** A piece gets all its memory once this share of it has arrived, so that the rest is copied only once. */
const BELIEVABLE_SHARE = 1 / 32;

/**
 * Bytes that arrive in chunks and leave in pieces. A piece inside one chunk is a view of it. Other pieces are put together
 * in memory that grows with the bytes that have arrived, not with the size that a peer announces.
 */
export class ByteQueue {
  readonly #chunks: Uint8Array[] = [];
  /** Index of the first chunk still in use. Removing chunks one by one would move all others each time. */
  #next = 0;
  /** Holds the first bytes of the queue, from `#start` to `#end`. */
  #front: Uint8Array = NOTHING;
  #start = 0;
  #end = 0;
  /** Whether `#front` is our own memory, so that bytes can be added after `#end`. */
  #isOwn = false;
  #length = 0;
  /** The size that was last asked for. */
  #expected = 0;
  readonly #pool: BlockSource | undefined;
  /** Memory that only pieces still use. It goes back to the pool in {@link detach}. */
  readonly #used: Uint8Array[] = [];

  constructor(pool?: BlockSource) {
    this.#pool = pool;
  }

  /** Number of bytes in the queue. */
  get length(): number {
    return this.#length;
  }

  push(chunk: Uint8Array): void {
    const size = chunk.length;
    if (size === 0) return;
    if (this.#length === 0) this.#setFront(chunk);
    else if (this.#continuesPiece(size)) {
      this.#front.set(chunk, this.#end);
      this.#end += size;
    } else this.#chunks.push(chunk);
    this.#length += size;
  }

  /** Returns the first `size` bytes, or all bytes if there are fewer. They stay in the queue. */
  peek(size: number): Uint8Array {
    this.#expected = size;
    // Without `>>> 0`, a size of Infinity gives a float, and V8 keeps all positions as floats from then on.
    const available = Math.min(size, this.#length) >>> 0;
    while (this.#end - this.#start < available) this.#gather(available);
    if (available === this.#front.length) return this.#front;
    return this.#front.subarray(this.#start, this.#start + available);
  }

  /** Says how large the piece at the front will be. */
  expect(size: number): void {
    this.#expected = size;
  }

  /** Removes bytes that {@link peek} has returned. */
  skip(size: number): void {
    this.#start += size;
    this.#length -= size;
    // Don't keep the memory of a large piece.
    if (this.#start === this.#end) this.#dropFront();
  }

  /** Copies what is left of the chunks, so that their memory can be used again. */
  detach(): void {
    while (this.#end - this.#start < this.#length) this.#gather(this.#length);
    if (this.#length > 0 && !this.#isOwn) this.#grow(this.#length);
    while (this.#used.length > 0) this.#pool!.giveBack(this.#used.pop()!);
  }

  /** Whether the next `size` bytes belong to the incomplete piece and fit into its memory. */
  #continuesPiece(size: number): boolean {
    return (
      this.#isOwn &&
      this.#chunks.length === 0 &&
      this.#length + size <= this.#expected &&
      this.#end + size <= this.#front.length
    );
  }

  #setFront(chunk: Uint8Array): void {
    this.#front = chunk;
    this.#start = 0;
    this.#end = chunk.length;
    this.#isOwn = false;
  }

  #dropFront(): void {
    if (this.#isOwn && this.#pool) this.#used.push(this.#front);
    this.#front = NOTHING;
    this.#isOwn = false;
  }

  /** Adds bytes of the next chunk to the front, but no more than `available` need. */
  #gather(available: number): void {
    const chunk = this.#chunks[this.#next]!;
    const length = this.#end - this.#start;
    if (length === 0) {
      this.#setFront(chunk);
      this.#dropChunk();
      return;
    }
    const count = Math.min(available - length, chunk.length);
    if (!this.#isOwn || this.#front.length - this.#end < count) this.#grow(length + count);
    this.#front.set(count === chunk.length ? chunk : chunk.subarray(0, count), this.#end);
    this.#end += count;
    if (count === chunk.length) this.#dropChunk();
    else this.#chunks[this.#next] = chunk.subarray(count);
  }

  /** Moves the front to new memory: twice as much as before, or what the piece will need. */
  #grow(needed: number): void {
    const length = this.#end - this.#start;
    // If several pieces wait, the size of the first one is no limit.
    const doubled = needed > this.#expected ? length * 2 : Math.min(length * 2, this.#expected);
    const size = Math.max(needed, doubled, SMALLEST_MEMORY);
    const isBelievable = this.#expected >= size && needed >= this.#expected * BELIEVABLE_SHARE;
    const memory =
      this.#pool?.take(size, this.#expected) ?? (isBelievable ? allocate(this.#expected) : new Uint8Array(size));
    memory.set(this.#front.subarray(this.#start, this.#end));
    this.#dropFront();
    this.#front = memory;
    this.#start = 0;
    this.#end = length;
    this.#isOwn = true;
  }

  #dropChunk(): void {
    this.#chunks[this.#next++] = NOTHING;
    // Remove half of them at once, so that each chunk moves about once.
    if (this.#next * 2 < this.#chunks.length) return;
    if (this.#chunks.length === 1) this.#chunks.pop();
    else this.#chunks.splice(0, this.#next);
    this.#next = 0;
  }
}
