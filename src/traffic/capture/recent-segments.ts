import type { Segment } from "./ip-layer.ts";

/** A host forwards a packet at once, so few others come before its copy. */
const REMEMBERED = 256;
/** Tools that make up packets start every connection at the same small number. */
const SMALLEST_RANDOM = 1 << 20;

/** Recognizes the copy of a segment after NAT, which keeps sequence numbers, flags and the window. */
export class RecentSegments<Owner> {
  readonly #words = new Int32Array(REMEMBERED * 3);
  readonly #owners: Owner[] = [];
  #next = 0;

  add({ view, start }: Segment, owner: Owner): void {
    for (let i = 0; i < 3; i++) this.#words[this.#next * 3 + i] = view.getInt32(start + 4 + 4 * i);
    this.#owners[this.#next] = owner;
    this.#next = (this.#next + 1) % REMEMBERED;
  }

  /** Returns the owner of a segment with the same numbers. */
  find({ view, start }: Segment): Owner | undefined {
    if (view.getUint32(start + 4) < SMALLEST_RANDOM && view.getUint32(start + 8) < SMALLEST_RANDOM) return undefined;
    const words = this.#words;
    const [sequence, confirmed, flags] = [4, 8, 12].map((at) => view.getInt32(start + at));
    return this.#owners.find(
      (_, i) => words[3 * i] === sequence && words[3 * i + 1] === confirmed && words[3 * i + 2] === flags,
    );
  }
}
