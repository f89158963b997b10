import { allSituations, type Program, type Situation } from "../../../causes/situations/index.ts";
import { LineWords, NUMBER } from "./words.ts";

/** A message of a situation. An entry of a log has it if it has all its phrases. */
export interface KnownMessage {
  situation: Situation;
  program: Program;
  phrases: readonly Phrase[];
  wordCount: number;
}

/** Some words in a row, in lower case and without numbers. */
export interface Phrase {
  words: readonly string[];
  /** The messages that start with it. */
  messages: KnownMessage[];
}

/** A node of a tree in which each path from the root has the hashes of a phrase's first words. */
interface Branch {
  next: Map<number, Branch>;
  phrase?: Phrase;
}

let root: Branch | undefined;
/** Has a 1 for each phrase's only word or first two words. Few places pass that test, and it's faster than the tree. */
const starts = new Uint8Array(1 << 16);
/** The indexes of a line's words that aren't numbers. */
let places = new Int32Array(0);

/** Returns the known phrases in a line. The time is linear: from each word, it looks no further than the longest phrase. */
export function phrasesIn(words: LineWords): Phrase[] {
  root ??= indexPhrases();
  const { hashes, kinds } = words;
  if (places.length <= words.count) places = new Int32Array(2 * words.count + 1);
  let count = 0;
  for (let at = 0; at < words.count; at++) if (kinds[at] !== NUMBER) places[count++] = at;
  const found: Phrase[] = [];
  for (let first = 0; first < count; first++) {
    const hash = hashes[places[first]!]!;
    if (!starts[startOf(hash)] && !starts[startOf(hash, hashes[places[first + 1]!])]) continue;
    let branch: Branch | undefined = root;
    for (let last = first; branch && last < count; last++) {
      branch = branch.next.get(hashes[places[last]!]!);
      if (branch?.phrase && isAt(branch.phrase, words, first)) found.push(branch.phrase);
    }
  }
  return found;
}

/** Compares the letters, because other words can have the same hashes. */
function isAt(phrase: Phrase, words: LineWords, first: number): boolean {
  return phrase.words.every((word, i) => words.is(places[first + i]!, word));
}

function startOf(firstHash: number, secondHash = 0): number {
  return (firstHash ^ (secondHash >>> 3)) & 0xffff;
}

function indexPhrases(): Branch {
  const top: Branch = { next: new Map() };
  const words = new LineWords();
  const phraseOf = (text: string): Phrase => {
    words.read(text);
    const own: string[] = [];
    const hashes: number[] = [];
    let branch = top;
    for (let at = 0; at < words.count; at++) {
      if (words.kinds[at] === NUMBER) continue;
      const hash = words.hashes[at]!;
      if (!branch.next.has(hash)) branch.next.set(hash, { next: new Map() });
      branch = branch.next.get(hash)!;
      hashes.push(hash);
      own.push(words.at(at).toLowerCase());
    }
    starts[startOf(hashes[0]!, hashes[1])] = 1;
    branch.phrase ??= { words: own, messages: [] };
    return branch.phrase;
  };
  for (const situation of allSituations())
    for (const [program, texts] of Object.entries(situation.messages ?? {}))
      for (const text of texts.flatMap(spellingsOf)) {
        const phrases = text.split(" … ").map(phraseOf);
        const wordCount = phrases.reduce((sum, phrase) => sum + phrase.words.length, 0);
        phrases[0]!.messages.push({ situation, program: program as Program, phrases, wordCount });
      }
  return top;
}

/** Programs print a local code of librdkafka, such as `_QUEUE_FULL`, also as its constant in C or in Node. */
function spellingsOf(message: string): string[] {
  return /^_[A-Z_]+$/.test(message) ? [message, `ERR_${message}`, `RD_KAFKA_RESP_ERR_${message}`] : [message];
}
