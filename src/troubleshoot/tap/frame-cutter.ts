import { ChunkedFrame } from "./chunked-frame.ts";

/** The memory of a chunk besides its bytes. A peer can send one byte at a time. */
const CHUNK_COST = 256;
/** Enough to check the start of a frame. */
const CHECKED_BYTES = 14;

/** Cuts one direction into frames without copying them. */
export class FrameCutter {
  readonly #check: (head: Uint8Array) => void;
  readonly #take: (frame: ChunkedFrame) => void;
  #start: Buffer | undefined;
  #parts: Uint8Array[] = [];
  #ended: Uint8Array[] = [];
  #size = 0;
  #missing = 0;

  /** @param check gets at least 4 bytes of each frame, and must throw if the size is negative or too large */
  constructor(check: (head: Uint8Array) => void, take: (frame: ChunkedFrame) => void) {
    this.#check = check;
    this.#take = take;
  }

  /** The memory of the incomplete frame. */
  get heldBytes(): number {
    return this.#start?.length ?? this.#size - this.#missing + this.#parts.length * CHUNK_COST;
  }

  /** The frames take over the memory of the bytes. */
  push(bytes: Buffer): void {
    const chunk = this.#start ? Buffer.concat([this.#start, bytes]) : bytes;
    let rest = chunk;
    this.#start = undefined;
    for (;;) {
      if (this.#missing === 0 && !this.#begin(rest)) return;
      const count = Math.min(this.#missing, rest.length);
      const endsChunk = count === rest.length;
      this.#parts.push(endsChunk ? rest : rest.subarray(0, count));
      if (endsChunk) this.#ended.push(chunk);
      this.#missing -= count;
      if (this.#missing > 0) return;
      const frame = new ChunkedFrame(this.#parts, this.#size, this.#ended);
      this.#parts = [];
      this.#ended = [];
      this.#size = 0;
      this.#take(frame);
      if (endsChunk) return;
      rest = rest.subarray(count);
    }
  }

  #begin(bytes: Buffer): boolean {
    const size = bytes.length < 4 ? CHECKED_BYTES : bytes.readUInt32BE(0) + 4;
    if (bytes.length >= 4) this.#check(bytes.length > size ? bytes.subarray(0, size) : bytes);
    if (bytes.length < Math.min(size, CHECKED_BYTES)) this.#start = bytes;
    else this.#size = this.#missing = size;
    return this.#missing > 0;
  }
}
