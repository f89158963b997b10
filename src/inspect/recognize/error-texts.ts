import type { Catalog } from "../../core/catalog/index.ts";
import { errorData } from "./pattern-data.ts";

/** What clients print for each error code: `catalog/client-errors.json`. It has only fingerprints of their sentences. */
export type ClientErrors = { code: number; names: string[]; sentences: string[] }[];

/** Sentences are looked up by this many first words. */
export const HEAD_WORDS = 3;

/** Splits a text into words and identifiers. */
export function wordsIn(text: string): string[] {
  // Java's own TimeoutException isn't Kafka's.
  return text.match(/(?:concurrent\.)?\w+/g) ?? [];
}

/** Returns what `ErrNotCoordinator`, `NotCoordinatorException` and `NOT_COORDINATOR` have in common. */
export function nameKey(word: string): string {
  const bare = word.replace(/^(?:(?:RD_KAFKA_RESP_)?ERR_|Err|KafkaJS)(?=[A-Z])|_?(?:Exception|Error)$/gi, "");
  // A single word, such as "unknown", doesn't name an error.
  return (/[a-z][A-Z]|._/.test(bare) ? bare : word).replaceAll("_", "").toLowerCase();
}

/** Returns the hash of a sentence's first words, its number of words, and the hash of all. */
export function fingerprintOf(words: readonly string[]): string {
  return [hashOf(words, 0, HEAD_WORDS), words.length, hashOf(words, 0, words.length)]
    .map((part) => part.toString(36))
    .join(".");
}

/** Returns the error codes that a text mentions by name or by a client's sentence, in order. */
type ErrorFinder = (text: string) => number[];

const finders = new WeakMap<Catalog, ErrorFinder>();

/** Finds the errors in a text with the shipped tables. */
export function errorsIn(catalog: Catalog, text: string): number[] {
  if (!finders.has(catalog)) finders.set(catalog, errorFinder(catalog, JSON.parse(errorData)));
  return finders.get(catalog)!(text);
}

/** Indexes the names and sentences of clients. */
export function errorFinder(catalog: Catalog, clients: ClientErrors): ErrorFinder {
  const names = new Map(catalog.errors.map(({ name, code }) => [nameKey(name), code]));
  const heads = new Map<number, { code: number; length: number; hash: number }[]>();
  for (const { code, ...own } of clients) {
    for (const name of own.names) names.set(name, code);
    for (const sentence of own.sentences) {
      const [head = 0, length = 0, hash = 0] = sentence.split(".").map((part) => Number.parseInt(part, 36));
      heads.set(
        head,
        [...(heads.get(head) ?? []), { code, length, hash }].sort((a, b) => b.length - a.length),
      );
    }
  }
  return (text) => {
    const words = wordsIn(text);
    const codes = new Set<number>();
    for (let at = 0; at < words.length; ) {
      const sentence = heads
        .get(hashOf(words, at, HEAD_WORDS))
        ?.find(({ length, hash }) => hashOf(words, at, length) === hash);
      const code = sentence?.code ?? (/.[A-Z_]/.test(words[at]!) && names.get(nameKey(words[at]!)));
      if (code) codes.add(code);
      at += sentence?.length ?? 1;
    }
    return [...codes];
  };
}

/** FNV-1a of some words, ignoring case. */
function hashOf(words: readonly string[], start: number, count: number): number {
  let hash = 0x811c9dc5;
  for (const word of words.slice(start, start + count))
    for (let i = 0; i < word.length; i++) hash = Math.imul(hash ^ (word.charCodeAt(i) | 0x20), 0x01000193);
  return hash >>> 2;
}
