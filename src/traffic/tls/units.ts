import { Unreadable } from "./unreadable.ts";

/** Reads a big-endian number. Bytes after the end count as 0. */
export function uintAt(bytes: Uint8Array, at: number, size: number): number {
  let value = 0;
  for (let i = 0; i < size; i++) value = value * 256 + (bytes[at + i] ?? 0);
  return value;
}

/** Cuts a stream into records or handshake messages. Both have a header that ends with a length. */
export class Units {
  readonly #headSize: number;
  readonly #lengthSize: number;
  readonly #maxLength: number;
  #buffer = new Uint8Array(8);
  #filled = 0;

  constructor(headSize: number, lengthSize: number, maxLength: number) {
    this.#headSize = headSize;
    this.#lengthSize = lengthSize;
    this.#maxLength = maxLength;
  }

  get heldBytes(): number {
    return this.#buffer.length;
  }

  /** The start of a unit that isn't complete. */
  get rest(): Uint8Array {
    return this.#buffer.subarray(0, this.#filled);
  }

  /** Each unit is valid until the next one. */
  *push(bytes: Uint8Array): Generator<Uint8Array> {
    for (let at = 0; at < bytes.length;) {
      const size = this.#filled === 0 ? this.#sizeAt(bytes, at, bytes.length) : Number.POSITIVE_INFINITY;
      if (at + size <= bytes.length) {
        yield bytes.subarray(at, at + size);
        at += size;
        continue;
      }
      const part = bytes.subarray(at, at + this.#size() - this.#filled);
      if (this.#filled + part.length > this.#buffer.length) {
        const larger = new Uint8Array(Math.min(this.#size(), 2 * (this.#filled + part.length)));
        larger.set(this.#buffer);
        this.#buffer = larger;
      }
      this.#buffer.set(part, this.#filled);
      this.#filled += part.length;
      at += part.length;
      if (this.#filled < this.#size()) continue;
      yield this.#buffer.subarray(0, this.#filled);
      this.#filled = 0;
    }
  }

  #size(): number {
    return this.#sizeAt(this.#buffer, 0, this.#filled);
  }

  /** Returns the size of a unit, or of its header while that is incomplete. */
  #sizeAt(bytes: Uint8Array, at: number, end: number): number {
    if (end - at < this.#headSize) return this.#headSize;
    const length = uintAt(bytes, at + this.#headSize - this.#lengthSize, this.#lengthSize);
    if (length > this.#maxLength)
      throw new Unreadable(`expected a length of at most ${this.#maxLength}, got ${length}`);
    return this.#headSize + length;
  }
}
