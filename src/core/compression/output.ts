import { WireError } from "../error/index.ts";
import type { Inflated } from "./codec.ts";
import { SLACK } from "./copy.ts";

/** Memory for decompressed data. It grows as needed, up to its limit. */
export class Output {
  /**
   * The memory with everything written so far, and room for {@link SLACK} more bytes. The next {@link room} can replace
   * it.
   */
  bytes: Uint8Array;
  view: DataView;
  /** Number of bytes written. */
  length = 0;
  readonly #maxBytes: number;

  /** @param expected initial size. It's only an estimate, and never exceeds the limit. */
  constructor(maxBytes: number, expected: number) {
    this.#maxBytes = maxBytes;
    this.bytes = new Uint8Array(Math.min(maxBytes, expected) + SLACK);
    this.view = new DataView(this.bytes.buffer);
  }

  get left(): number {
    return this.#maxBytes - this.length;
  }

  /** Number of bytes that fit without growing. */
  get capacity(): number {
    return this.bytes.length - SLACK;
  }

  /** @throws WireError `limit` if `size` bytes after the first `filled` ones exceed the limit */
  allow(size: number, filled: number = this.length): void {
    if (filled + size > this.#maxBytes) throw tooMuch(this.#maxBytes);
  }

  /**
   * Makes room for more bytes after the first `filled` ones, which are kept.
   * @throws WireError `limit`
   */
  room(size: number, filled: number = this.length): void {
    const wanted = filled + size;
    this.allow(size, filled);
    if (wanted <= this.capacity) return;
    const grown = new Uint8Array(Math.min(this.#maxBytes, Math.max(wanted, 2 * this.capacity)) + SLACK);
    grown.set(this.bytes.subarray(0, filled));
    this.bytes = grown;
    this.view = new DataView(grown.buffer);
  }

  /** @throws WireError `limit` */
  push(chunk: Uint8Array): void {
    this.room(chunk.length);
    this.bytes.set(chunk, this.length);
    this.length += chunk.length;
  }

  /** Like {@link push}, but uses the chunk itself if it's the first output. Don't write to the chunk afterwards. */
  adopt(chunk: Uint8Array): void {
    if (this.length > 0) return this.push(chunk);
    this.allow(chunk.length);
    this.bytes = chunk;
    this.view = new DataView(chunk.buffer, chunk.byteOffset, chunk.length);
    this.length = chunk.length;
  }

  /** Returns the written bytes, without wasting much memory. */
  finish(): Uint8Array {
    const { length } = this;
    return length > this.capacity / 2 ? this.bytes.subarray(0, length) : this.bytes.slice(0, length);
  }
}

/** Returns the error for output that exceeds its limit. */
export function tooMuch(maxBytes: number): WireError {
  return new WireError(`the decompressed data exceeds the limit of ${maxBytes} bytes`, { code: "limit" });
}

/** Returns the error for input in the wrong format. */
export function corrupt(reason: string, byteOffset?: number): WireError {
  return new WireError(reason, { code: "malformed", byteOffset });
}

/**
 * Runs a reader that fills an output. If it throws, the result has the error and the output before it.
 * @param expected estimated size of the output
 */
export function inflateInto(maxBytes: number, expected: number, read: (output: Output) => void): Inflated {
  const output = new Output(maxBytes, expected);
  try {
    read(output);
    return { bytes: output.finish(), error: undefined };
  } catch (error) {
    if (!(error instanceof WireError)) throw error;
    return { bytes: output.finish(), error };
  }
}
