import { int32At } from "../conversation/index.ts";
import { formatUuid } from "../wire/index.ts";

/** The most texts to remember. */
const MAX_TEXTS = 10_000;

interface Known {
  /** The rest of the ID, after its first four bytes. */
  rest: readonly [number, number, number];
  text: string;
}

/** Writes IDs as text. A capture has the same few IDs again and again, and writing one takes longer than reading a message. */
export class UuidTexts {
  /** By their first four bytes. */
  readonly #known = new Map<number, Known>();

  read(bytes: Uint8Array, at: number): string {
    const first = int32At(bytes, at);
    const second = int32At(bytes, at + 4);
    const third = int32At(bytes, at + 8);
    const last = int32At(bytes, at + 12);
    const known = this.#known.get(first);
    if (known && known.rest[0] === second && known.rest[1] === third && known.rest[2] === last) return known.text;
    const text = formatUuid(bytes.subarray(at, at + 16));
    if (this.#known.size < MAX_TEXTS) this.#known.set(first, { rest: [second, third, last], text });
    return text;
  }
}
