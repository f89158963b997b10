import { allSituations, findSituation, type Program, type Situation } from "../situations/index.ts";
import { isClassName, isForeignClass } from "./code-owners.ts";
import {
  type Fingerprint,
  fingerprintOfPhrase,
  HEAD_COUNT,
  headOf,
  readFingerprints,
  withWord,
  wordsOfPhrase,
} from "./fingerprint.ts";
import { statementData } from "./statement-data.ts";
import { type LineWords, NUMBER } from "./words.ts";

/** A message of a situation, or a statement in a program's source. A message's phrases can be anywhere in an entry, and a statement's are in one line. */
export interface KnownMessage {
  /** Undefined for a statement that is internal or unread. */
  situation: Situation | undefined;
  program: Program;
  phrases: readonly Phrase[];
  wordCount: number;
  /** Whether programs without Kafka print it too. */
  isEveryday: boolean;
  /** Whether it's only the name of an exception. */
  isClass: boolean;
  /** The source file of a statement. */
  file?: string | undefined;
}

/** Some words in a row, without numbers. */
export interface Phrase extends Fingerprint {
  /** In lower case. Undefined if only statements have the phrase. */
  words: readonly string[] | undefined;
  /** The situations' messages that start with it. */
  messages: KnownMessage[];
  /** The statements that start with it. */
  statements: KnownMessage[];
}

/** `catalog/statements/`: the labels by program, file and fingerprints. */
type Statements = Record<Program, Record<string, Record<string, string | null>>>;

const byHash = new Map<number, Phrase[]>();
/** The length of the longest phrase with each head. Few places in a line have a head, so this is the first test. */
const longest = new Uint8Array(HEAD_COUNT);
/** The indexes of a line's words that aren't numbers. */
let places = new Int32Array(0);

/**
 * Returns the known phrases in a line, each with the last word at which it starts. The time is linear: from each word,
 * it looks no further than the longest phrase.
 */
export function phrasesIn(words: LineWords): Map<Phrase, number> {
  if (byHash.size === 0) indexPhrases();
  const { hashes, kinds } = words;
  if (places.length <= words.count) places = new Int32Array(2 * words.count + 1);
  let count = 0;
  for (let at = 0; at < words.count; at++) if (kinds[at] !== NUMBER) places[count++] = at;
  const found = new Map<Phrase, number>();
  for (let first = 0; first < count; first++) {
    const firstHash = hashes[places[first]!]!;
    const head = headOf(firstHash, hashes[places[first + 1]!]);
    const most = Math.min(count - first, longest[head]! || longest[headOf(firstHash)]!);
    for (let length = 1, hash = 0; length <= most; length++) {
      hash = withWord(hash, hashes[places[first + length - 1]!]!);
      const candidates = byHash.get(hash);
      if (!candidates) continue;
      for (const phrase of candidates)
        if (phrase.length === length && (length === 1 || phrase.head === head) && isAt(phrase, words, first))
          found.set(phrase, places[first]!);
    }
  }
  return found;
}

/** Compares the letters, because other words can have the same hashes. Other programs can have the same class names. */
function isAt(phrase: Phrase, words: LineWords, first: number): boolean {
  if (!phrase.words) return true;
  if (!phrase.words.every((word, i) => words.is(places[first + i]!, word))) return false;
  const isKafkas = phrase.messages.length > 0 && phrase.messages.every(({ isEveryday }) => !isEveryday);
  return !isKafkas || !isForeignClass(words, places[first + phrase.length - 1]!);
}

function indexPhrases(): void {
  for (const situation of allSituations())
    for (const [program, texts] of Object.entries(situation.messages ?? {}))
      for (const text of texts.flatMap(spellingsOf)) {
        const parts = text.split(" … ").map(wordsOfPhrase);
        const phrases = parts.map((words) => phraseOf(fingerprintOfPhrase(words), words));
        addMessage(phrases, situation, program as Program);
      }
  for (const [program, files] of Object.entries(JSON.parse(statementData) as Statements))
    for (const [file, labels] of Object.entries(files))
      for (const [key, label] of Object.entries(labels)) {
        const phrases = readFingerprints(key).map((fingerprint) => phraseOf(fingerprint));
        addMessage(phrases, findSituation(label ?? ""), program as Program, file);
      }
}

function addMessage(phrases: Phrase[], situation: Situation | undefined, program: Program, file?: string): void {
  const wordCount = phrases.reduce((sum, { length }) => sum + length, 0);
  const { messages, statements, words } = phrases[0]!;
  const isWhole = phrases.length === 1;
  // A library can log the same words as the system does.
  const isEveryday =
    program === "any" || (isWhole && messages.some((own) => own.isEveryday && own.phrases.length === 1));
  const isClass = isWhole && isClassName(words?.at(-1) ?? "");
  const list = file === undefined ? messages : statements;
  list.push({ situation, program, phrases, wordCount, isEveryday, isClass, file });
}

function phraseOf({ head, length, hash }: Fingerprint, words?: readonly string[]): Phrase {
  const candidates = byHash.get(hash) ?? [];
  const known = candidates.find((phrase) => phrase.head === head && phrase.length === length);
  if (known) return known;
  const phrase: Phrase = { head, length, hash, words, messages: [], statements: [] };
  byHash.set(hash, [...candidates, phrase]);
  longest[head] = Math.max(longest[head]!, length);
  return phrase;
}

/** Programs print a local code of librdkafka, such as `_QUEUE_FULL`, also as its constant in C or in Node. */
function spellingsOf(message: string): string[] {
  return /^_[A-Z_]+$/.test(message) ? [message, `ERR_${message}`, `RD_KAFKA_RESP_ERR_${message}`] : [message];
}
