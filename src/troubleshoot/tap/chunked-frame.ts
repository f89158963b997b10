import { canFree, freeMemory } from "../../core/wire/index.ts";

/** A frame in the chunks that it came in. Joining them would cost as much as forwarding them. */
export class ChunkedFrame {
  parts: Uint8Array[];
  readonly size: number;
  #last: Uint8Array[];

  /** @param last the chunks that end in this frame. Frames are written in order, so no other frame needs them after it. */
  constructor(parts: Uint8Array[], size: number = parts[0]!.length, last: Uint8Array[] = []) {
    this.parts = parts;
    this.size = size;
    this.#last = last;
  }

  /** Whether it has chunks that are large enough to free. */
  get hasMemory(): boolean {
    return this.#last.some(canFree);
  }

  /** Returns at least this many bytes from the start, if the frame has them. */
  head(count: number): Uint8Array {
    const length = Math.min(count, this.size);
    return this.parts[0]!.length >= length ? this.parts[0]! : Buffer.concat(this.parts, length);
  }

  /** Joins the parts. Don't call it while they are being written. */
  whole(): Uint8Array {
    if (this.parts.length === 1) return this.parts[0]!;
    const joined = Buffer.concat(this.parts);
    // The first chunk may have the end of a frame that still waits.
    this.#last.splice(1).forEach(freeMemory);
    this.#last.push(joined);
    this.parts = [joined];
    return joined;
  }

  /** Frees the memory after the frame is written. Node allocates a chunk for each read. */
  free(): void {
    this.#last.splice(0).forEach(freeMemory);
  }
}
