import type { Segment } from "./ip-layer.ts";

/** A host forwards a packet at once, so few others come before its copy. */
const REMEMBERED = 256;
/** Tools that make up packets start every connection at the same small number. */
const SMALLEST_RANDOM = 1 << 20;

/** Recognizes the copy of a segment after NAT, which keeps sequence numbers, flags and the window. */
export class RecentSegments<Owner> {
  readonly #words = new Int32Array(REMEMBERED * 3);
  readonly #owners = new Array<Owner | undefined>(REMEMBERED).fill(undefined);
  #next = 0;

  add({ view, start }: Segment, owner: Owner): void {
    const words = this.#words;
    const next = this.#next;
    words[3 * next] = view.getInt32(start + 4);
    words[3 * next + 1] = view.getInt32(start + 8);
    words[3 * next + 2] = view.getInt32(start + 12);
    this.#owners[next] = owner;
    this.#next = (next + 1) % REMEMBERED;
  }

  /** Returns the owner of a segment with the same numbers. */
  find({ view, start }: Segment): Owner | undefined {
    if (view.getUint32(start + 4) < SMALLEST_RANDOM && view.getUint32(start + 8) < SMALLEST_RANDOM) return undefined;
    const words = this.#words;
    const sequence = view.getInt32(start + 4);
    for (let at = words.indexOf(sequence); at >= 0; at = words.indexOf(sequence, at + 1))
      if (at % 3 === 0 && words[at + 1] === view.getInt32(start + 8) && words[at + 2] === view.getInt32(start + 12))
        return this.#owners[at / 3];
    return undefined;
  }
}
