import { LineWords, NUMBER } from "./words.ts";

/** Identifies some words in a row without having them. Case, punctuation and numbers don't count. */
export interface Fingerprint {
  /** The hash of its first two words, or of its only one. */
  head: number;
  length: number;
  /** The hash of all its words. */
  hash: number;
}

/** The number of values that a head can have. */
export const HEAD_COUNT: number = 1 << 17;

const words = new LineWords();

/** Returns the head for the hashes of a phrase's first words. */
export function headOf(firstHash: number, secondHash = 0): number {
  return (firstHash ^ (secondHash >>> 3)) & (HEAD_COUNT - 1);
}

/** Returns the hash of a phrase with one more word. That of no words is 0. */
export function withWord(hash: number, wordHash: number): number {
  const mixed = Math.imul(hash ^ wordHash, 0x2c1b3c6d);
  return (mixed ^ (mixed >>> 15)) >>> 2;
}

/** Returns the words of a text that count in a phrase, in lower case. */
export function wordsOfPhrase(text: string): string[] {
  words.read(text);
  const own: string[] = [];
  for (let at = 0; at < words.count; at++) if (words.kinds[at] !== NUMBER) own.push(words.at(at).toLowerCase());
  return own;
}

/** Returns the fingerprint of the result of {@link wordsOfPhrase}. */
export function fingerprintOfPhrase(phrase: readonly string[]): Fingerprint {
  const hashes = words.read(phrase.join(" ")).hashes.subarray(0, phrase.length);
  return { head: headOf(hashes[0]!, hashes[1]), length: phrase.length, hash: hashes.reduce(withWord, 0) };
}

/** Writes the fingerprints of a statement's phrases, as `catalog/statements/` has them. */
export function writeFingerprints(fingerprints: readonly Fingerprint[]): string {
  return fingerprints
    .map(({ head, length, hash }) => [head, length, hash].map((n) => n.toString(36)).join("."))
    .join("+");
}

/** Reads the result of {@link writeFingerprints}. */
export function readFingerprints(text: string): Fingerprint[] {
  return text.split("+").map((one) => {
    const [head = 0, length = 0, hash = 0] = one.split(".").map((part) => Number.parseInt(part, 36));
    return { head, length, hash };
  });
}
