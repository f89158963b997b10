import { escapedText } from "../../../core/records/index.ts";
import { escapeHidden } from "../../../core/text/index.ts";
import { Column } from "../records/column.ts";

/** Enough for a UUID with a prefix. */
const MAX_BYTES = 48;

/** Keeps the start of each record's key, so that a verdict can name the record. */
export class KeyTexts {
  readonly #bytes = new Column(Uint8Array);
  readonly #ends = new Column(Uint32Array);

  /** Takes the key of the next record. One more byte than it shows tells that the key is longer. */
  push(view: DataView | undefined, start: number, size: number): void {
    for (let at = 0; at < Math.min(size, MAX_BYTES + 1); at++) this.#bytes.push(view!.getUint8(start + at));
    this.#ends.push(this.#bytes.end);
  }

  /** Bytes that aren't text come as `\x00`. */
  at(row: number): string {
    const start = row > 0 ? this.#ends.at(row - 1) : 0;
    const size = this.#ends.at(row) - start;
    const bytes = Uint8Array.from({ length: Math.min(size, MAX_BYTES) }, (_, at) => this.#bytes.at(start + at));
    return escapedText(bytes, escapeHidden) + (size > MAX_BYTES ? "…" : "");
  }
}
