import type { WriteTry } from "./write-try.ts";

/** A try, and a copy of its batch. */
export interface CopiedTry {
  write: WriteTry;
  bytes: Uint8Array;
  /** How many lists have it. */
  holders: number;
}

const MAX_SPARE_BYTES = 32 << 20;

/** Copies batches into buffers that it uses again. A new buffer for each batch would slow `diagnose` down. */
export class BatchCopies {
  /** By the binary logarithm of their size. */
  readonly #spare: ArrayBufferLike[][] = Array.from({ length: 33 }, () => []);
  #spareBytes = 0;

  copy(write: WriteTry, batch: Uint8Array, holders: number): CopiedTry {
    const bits = bitsFor(batch.length);
    const spare = this.#spare[bits]!.pop();
    this.#spareBytes -= spare?.byteLength ?? 0;
    const bytes = new Uint8Array(spare ?? new ArrayBuffer(2 ** bits), 0, batch.length);
    bytes.set(batch);
    return { write, bytes, holders };
  }

  /** Call it when a list lets go of a copy. */
  release(copy: CopiedTry): void {
    const { length, buffer } = copy.bytes;
    if (--copy.holders > 0 || length === 0 || this.#spareBytes + buffer.byteLength > MAX_SPARE_BYTES) return;
    this.#spare[bitsFor(length)]!.push(buffer);
    this.#spareBytes += buffer.byteLength;
  }
}

function bitsFor(size: number): number {
  return 32 - Math.clz32(size - 1);
}
