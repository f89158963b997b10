import { isAscii, readNewText } from "./fast-text.ts";
import { allocateText } from "./memory.ts";

const { latin1Slice } = allocateText(0);
/** A slice of a string keeps the whole string in memory, so the window is small. */
const WINDOW_SIZE = 2048;
const SHORTEST = 25;
const LONGEST = 256;

/** Decodes texts that follow each other. A call to the platform takes longer than a short text, so neighbours share one. */
export class TextWindow {
  #text = "";
  #start = 0;
  #end = 0;

  /** Like `readNewText`. Call {@link forget} before you go back, or if the bytes change. */
  read(bytes: Uint8Array, at: number, view: DataView, position: number, size: number): string {
    if (size < SHORTEST || size > LONGEST || !latin1Slice || !isAscii(view, position, size))
      return readNewText(bytes, at, view, position, size);
    if (at + size > this.#end) {
      this.#start = at;
      this.#end = Math.min(at + WINDOW_SIZE, bytes.length);
      this.#text = latin1Slice.call(bytes, at, this.#end);
    }
    return this.#text.slice(at - this.#start, at - this.#start + size);
  }

  forget(): void {
    this.#end = 0;
  }
}
