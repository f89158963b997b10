/** The word starts with a digit, so it's a number or an ID. */
export const NUMBER = 2;
/** The word has a capital or an underscore after its first character, as the names in programs do. */
export const NAME = 4;

const LOWER = 8;
const UPPER = 16;
const DIGIT = 32;
const UNDERSCORE = 64;
const CLASSES = Uint8Array.from({ length: 256 }, (_, code) => {
  const char = String.fromCharCode(code);
  if (/[a-z]/.test(char)) return LOWER;
  if (/[A-Z]/.test(char)) return UPPER;
  if (/\d/.test(char)) return DIGIT;
  return char === "_" ? UNDERSCORE : 0;
});
const DOT = 0x2e;
const ENCODER = new TextEncoder();
const FNV_START = 0x811c9dc5;
const FNV_PRIME = 0x01000193;

/** The words of a line, as `\w+` finds them. It makes no strings and reuses its memory, because a log has millions of words. */
export class LineWords {
  count = 0;
  starts: Int32Array = new Int32Array(0);
  ends: Int32Array = new Int32Array(0);
  /** The hash of each word, ignoring case. */
  hashes: Int32Array = new Int32Array(0);
  /** `NUMBER`, `NAME` or 0 for each word. */
  kinds: Uint8Array = new Uint8Array(0);
  /** The length of the longest word that starts with a digit. */
  longestNumber = 0;
  /** The text in UTF-8. Bytes are read several times as fast as the characters of a part of a string. */
  #bytes = new Uint8Array(0);

  /** Replaces the words with those of another text. */
  read(text: string): this {
    if (this.starts.length <= text.length) this.#grow(2 * text.length + 1);
    const { starts, ends, hashes, kinds } = this;
    const bytes = this.#bytes;
    const { written } = ENCODER.encodeInto(text, bytes);
    bytes[written] = 0;
    let count = 0;
    let longestNumber = 0;
    for (let at = 0; at < written; at++) {
      const first = CLASSES[bytes[at]!]!;
      if (first === 0) continue;
      const start = at;
      let hash = FNV_START;
      let later = 0;
      for (let next = first; next !== 0; later |= next) {
        hash = Math.imul(hash ^ (bytes[at]! | 0x20), FNV_PRIME);
        next = CLASSES[bytes[++at]!]!;
      }
      if (first === DIGIT && at - start > longestNumber) longestNumber = at - start;
      starts[count] = start;
      ends[count] = at;
      hashes[count] = hash >>> 2;
      kinds[count++] = first === DIGIT ? NUMBER : later & (UPPER | UNDERSCORE) ? NAME : 0;
    }
    this.count = count;
    this.longestNumber = longestNumber;
    return this;
  }

  /** Returns a hash of 53 bits, which is the same for lines that differ only in their numbers and punctuation. */
  shape(): number {
    const { count, hashes, kinds } = this;
    let low = FNV_START;
    let high = count;
    for (let at = 0; at < count; at++) {
      const hash = kinds[at] === NUMBER ? 0 : hashes[at]! + kinds[at]!;
      low = Math.imul(low ^ hash, FNV_PRIME);
      high = Math.imul(high ^ (high >>> 15) ^ hash, 0x2c1b3c6d);
    }
    return (high >>> 11) * 2 ** 32 + (low >>> 0);
  }

  /** Returns a word as it is written. */
  at(index: number): string {
    let word = "";
    for (let at = this.starts[index]!; at < this.ends[index]!; at++) word += String.fromCharCode(this.#bytes[at]!);
    return word;
  }

  /** Returns the text between a word and the one before it. */
  gapBefore(index: number): string {
    return new TextDecoder().decode(this.#bytes.subarray(this.ends[index - 1], this.starts[index]));
  }

  /** Whether only a dot is between a word and the one before it. */
  followsDot(index: number): boolean {
    const before = this.starts[index]! - 1;
    return index > 0 && this.ends[index - 1] === before && this.#bytes[before] === DOT;
  }

  /** Whether a word is this one, which is in lower case. */
  is(index: number, word: string): boolean {
    const start = this.starts[index]!;
    if (this.ends[index]! - start !== word.length) return false;
    for (let i = 0; i < word.length; i++)
      if ((this.#bytes[start + i]! | 0x20) !== (word.charCodeAt(i) | 0x20)) return false;
    return true;
  }

  /** Returns the FNV-1a of some words in a row, ignoring case. */
  hashOf(first: number, count: number): number {
    const { starts, ends } = this;
    let hash = FNV_START;
    for (let word = first; word < Math.min(first + count, this.count); word++)
      for (let at = starts[word]!; at < ends[word]!; at++)
        hash = Math.imul(hash ^ (this.#bytes[at]! | 0x20), FNV_PRIME);
    return hash >>> 2;
  }

  #grow(size: number): void {
    // A character takes up to three bytes.
    this.#bytes = new Uint8Array(3 * size);
    this.starts = new Int32Array(size);
    this.ends = new Int32Array(size);
    this.hashes = new Int32Array(size);
    this.kinds = new Uint8Array(size);
  }
}
