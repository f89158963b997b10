import { allocateText, readNewText } from "../wire/index.ts";
import type { BatchSource } from "./lazy-batch.ts";

const { latin1Slice } = /* @__PURE__ */ allocateText(0);
/** A slice of a string keeps the whole string in memory, so the window is small. */
const WINDOW_SIZE = 2048;
const SHORTEST_VALUE = 25;
const LONGEST_VALUE = 256;
/** V8 copies slices up to this length. Keys often live long, so longer ones get their own string. */
const LONGEST_KEY = 12;
const HIGH_BITS = 0x8080_8080 | 0;

/**
 * Decodes the keys and values of records, in their order. A call to the platform takes longer than a short text, so
 * neighbours in ASCII are slices of one string.
 */
export class TextWindow {
  #text = "";
  #start = 0;
  #end = 0;

  readKey({ bytes, view, byteOffset }: BatchSource, at: number, size: number): string {
    const position = byteOffset + at;
    if (size >= 4 && size <= LONGEST_KEY && at >= this.#start && at + size <= this.#end) {
      const words =
        view.getInt32(position) | view.getInt32(position + (size >> 1) - 2) | view.getInt32(position + size - 4);
      if ((words & HIGH_BITS) === 0) return this.#text.substring(at - this.#start, at - this.#start + size);
    }
    return readNewText(bytes, at, view, position, size);
  }

  readValue({ bytes, view, byteOffset }: BatchSource, at: number, size: number): string {
    if (size < SHORTEST_VALUE || size > LONGEST_VALUE || !latin1Slice || !isLongAscii(view, byteOffset + at, size))
      return readNewText(bytes, at, view, byteOffset + at, size);
    if (at + size > this.#end) {
      this.#start = at;
      this.#end = Math.min(at + WINDOW_SIZE, bytes.length);
      this.#text = latin1Slice.call(bytes, at, this.#end);
    }
    return this.#text.substring(at - this.#start, at - this.#start + size);
  }

  /** Call this before you read from other bytes. */
  forget(): void {
    this.#end = 0;
  }
}

/** Checks at least 24 bytes. The last group can overlap the one before. */
function isLongAscii(view: DataView, start: number, size: number): boolean {
  const last = start + size - 24;
  for (let at = start; ; at = Math.min(at + 24, last)) {
    const firstHalf = view.getInt32(at, true) | view.getInt32(at + 4, true) | view.getInt32(at + 8, true);
    const secondHalf = view.getInt32(at + 12, true) | view.getInt32(at + 16, true) | view.getInt32(at + 20, true);
    if ((firstHalf | secondHalf) & HIGH_BITS) return false;
    if (at === last) return true;
  }
}
