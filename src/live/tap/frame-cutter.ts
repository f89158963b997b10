/** The memory of a chunk besides its bytes. A peer can send one byte at a time. */
const CHUNK_COST = 256;
/** Enough to check the start of a frame. */
const CHECKED_BYTES = 14;

/** A frame in the chunks that it came in. Joining them would cost as much as forwarding them. */
export class ChunkedFrame {
  parts: Uint8Array[];
  readonly size: number;

  constructor(parts: Uint8Array[], size: number = parts[0]!.length) {
    this.parts = parts;
    this.size = size;
  }

  /** Returns at least this many bytes from the start, if the frame has them. */
  head(count: number): Uint8Array {
    const length = Math.min(count, this.size);
    return this.parts[0]!.length >= length ? this.parts[0]! : Buffer.concat(this.parts, length);
  }

  whole(): Uint8Array {
    if (this.parts.length > 1) this.parts = [Buffer.concat(this.parts)];
    return this.parts[0]!;
  }
}

/** Cuts one direction into frames without copying them. */
export class FrameCutter {
  readonly #check: (head: Uint8Array) => void;
  readonly #take: (frame: ChunkedFrame) => void;
  #start: Buffer | undefined;
  #parts: Uint8Array[] = [];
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

  push(chunk: Buffer): void {
    let rest = this.#start ? Buffer.concat([this.#start, chunk]) : chunk;
    this.#start = undefined;
    for (;;) {
      if (this.#missing === 0 && !this.#begin(rest)) return;
      const count = Math.min(this.#missing, rest.length);
      this.#parts.push(count === rest.length ? rest : rest.subarray(0, count));
      this.#missing -= count;
      if (this.#missing > 0) return;
      const frame = new ChunkedFrame(this.#parts, this.#size);
      this.#parts = [];
      this.#size = 0;
      this.#take(frame);
      if (count === rest.length) return;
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
