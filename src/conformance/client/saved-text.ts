const MAX_BYTES = 8 << 20;
const CUT_NOTICE = "\nkwire cut this file after 8 MiB.\n";

/** The start of an adapter's output, for `--save`. */
export class SavedText {
  #text = "";
  #size = 0;

  add(text: string): void {
    if (this.#size <= MAX_BYTES) this.#text += text;
    this.#size += Buffer.byteLength(text);
  }

  toString(): string {
    return this.#size > MAX_BYTES ? Buffer.from(this.#text).toString("utf8", 0, MAX_BYTES) + CUT_NOTICE : this.#text;
  }
}
