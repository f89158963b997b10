import type { Catalog } from "../../core/catalog/index.ts";
import { isClassName, isForeignClass } from "./code-owners.ts";
import { errorData } from "./statement-data.ts";
import { LineWords, NAME, NUMBER } from "./words.ts";

/** What clients print for each error code: `catalog/client-errors.json`. It has only fingerprints of their sentences. */
export type ClientErrors = { code: number; names: string[]; sentences: string[] }[];

/** Sentences are looked up by this many first words. */
export const HEAD_WORDS = 3;
/** No error has a longer name. */
const MAX_NAME = 80;
/** The size of the caches of words that name no error. It must be a power of two. */
const REMEMBERED = 1 << 16;
/** A Java client throws this for its own timeouts too, and Java has a class of the same name. */
const AMBIGUOUS_NAME = "timeoutexception";

/** Splits a text into words and identifiers. */
export function wordsIn(text: string): string[] {
  return text.match(/\w+/g) ?? [];
}

/** Returns what `ErrNotCoordinator`, `NotCoordinatorException` and `NOT_COORDINATOR` have in common. */
export function nameKey(word: string): string {
  const bare = word.replace(/^(?:(?:RD_KAFKA_RESP_)?ERR_|Err|KafkaJS)(?=[A-Z])|_?(?:Exception|Error)$/gi, "");
  // A single word, such as "unknown", doesn't name an error.
  return (/[a-z][A-Z]|._/.test(bare) ? bare : word).replaceAll("_", "").toLowerCase();
}

/** Returns the hash of a sentence's first words, its number of words, and the hash of all. */
export function fingerprintOf(sentence: readonly string[]): string {
  const words = new LineWords().read(sentence.join(" "));
  return [words.hashOf(0, HEAD_WORDS), words.count, words.hashOf(0, words.count)]
    .map((part) => part.toString(36))
    .join(".");
}

/** An error code that a text mentions. */
export interface Mention {
  code: number;
  /** Whether the text has a client's whole sentence for it, and not only a name. */
  isSentence: boolean;
  /** Whether the text has its name as one word, such as a constant or a class. */
  isName: boolean;
  /** Whether it's only the name of an exception. */
  isClass: boolean;
  /** Whether it's only the name of another program's exception. */
  isForeign: boolean;
}

/** A mention with its first word, and its number of words. */
type PlacedMention = Mention & { start: number; length: number };

/** Returns the error codes that a line mentions by name or by a client's sentence, in order. */
export type ErrorFinder = (words: LineWords) => PlacedMention[];

/** Indexes the names and sentences of clients. By default, they are the shipped ones. */
export function errorFinder(catalog: Catalog, clients: ClientErrors = JSON.parse(errorData)): ErrorFinder {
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
  names.delete(AMBIGUOUS_NAME);

  // Logs repeat their words, so these caches keep the hashes of those that matched nothing.
  const noNames = new Int32Array(REMEMBERED);
  const noHeads = new Int32Array(REMEMBERED);
  const codeNamed = (words: LineWords, at: number): number | undefined => {
    const hash = words.hashes[at]!;
    if (words.kinds[at] !== NAME || noNames[hash & (REMEMBERED - 1)] === hash) return undefined;
    const word = words.ends[at]! - words.starts[at]! <= MAX_NAME ? words.at(at) : "";
    const code = names.get(nameKey(word));
    if (code === undefined && !names.has(word.toLowerCase())) noNames[hash & (REMEMBERED - 1)] = hash;
    return code;
  };
  const sentenceAt = (words: LineWords, at: number): { code: number; length: number } | undefined => {
    if (at + HEAD_WORDS > words.count) return undefined;
    const { hashes, kinds } = words;
    // Random IDs would match a hash by chance.
    if (kinds[at] === NUMBER && kinds[at + 1] === NUMBER) return undefined;
    const key = hashes[at]! ^ Math.imul(hashes[at + 1]!, 31) ^ Math.imul(hashes[at + 2]!, 961);
    if (noHeads[key & (REMEMBERED - 1)] === key) return undefined;
    const sentences = heads.get(words.hashOf(at, HEAD_WORDS));
    if (!sentences) noHeads[key & (REMEMBERED - 1)] = key;
    return sentences?.find(({ length, hash }) => words.hashOf(at, length) === hash);
  };

  return (words) => {
    const mentions: PlacedMention[] = [];
    for (let at = 0; at < words.count;) {
      const sentence = sentenceAt(words, at);
      const code = sentence?.code ?? codeNamed(words, at);
      if (code) {
        const isSentence = sentence !== undefined && sentence.length > HEAD_WORDS + 1;
        const isClass = !sentence && isClassName(words.at(at));
        mentions.push({
          code,
          start: at,
          length: sentence?.length ?? 1,
          isSentence,
          isName: !sentence,
          isClass,
          isForeign: isClass && isForeignClass(words, at),
        });
      }
      at += sentence?.length ?? 1;
    }
    return mentions;
  };
}
