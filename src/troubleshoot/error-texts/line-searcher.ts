import type { Catalog } from "../../core/catalog/index.ts";
import { type ErrorFinder, errorFinder, type Mention } from "./error-texts.ts";
import { type KnownMessage, type Phrase, phrasesIn } from "./phrases.ts";
import { LineWords, NAME } from "./words.ts";

const MAX_SHAPES = 10_000;

/** What the words of a line have. */
export interface LineFinds {
  /** The phrases of situations' messages. */
  phrases: readonly Phrase[];
  statements: readonly { message: KnownMessage; isThrown: boolean }[];
  mentions: readonly Mention[];
}

const NOTHING: LineFinds = { phrases: [], statements: [], mentions: [] };

/** Finds phrases and error codes in lines. Most lines of a log differ from an earlier one only in numbers, so it remembers them. */
export class LineSearcher {
  /** The words of the last line. */
  readonly words: LineWords = new LineWords();
  readonly #findErrors: ErrorFinder;
  readonly #byShape = new Map<number, LineFinds>();

  constructor(catalog: Catalog) {
    this.#findErrors = errorFinder(catalog);
  }

  search(line: string): LineFinds {
    const words = this.words.read(line);
    const shape = words.shape();
    const known = this.#byShape.get(shape);
    if (known) return known;
    const finds = this.#find(words);
    if (this.#byShape.size >= MAX_SHAPES) this.#byShape.clear();
    this.#byShape.set(shape, finds);
    return finds;
  }

  #find(words: LineWords): LineFinds {
    const found = phrasesIn(words);
    const phrases: Phrase[] = [];
    const statements: LineFinds["statements"][number][] = [];
    const isFound = (phrase: Phrase): boolean => found.has(phrase);
    let classAt: number | undefined;
    for (const [phrase, start] of found) {
      if (phrase.words) phrases.push(phrase);
      for (const message of phrase.statements) {
        if (!message.phrases.every(isFound)) continue;
        classAt ??= findLastClass(words);
        statements.push({ message, isThrown: classAt >= 0 && classAt < start });
      }
    }
    const mentions = this.#findErrors(words);
    return phrases.length + statements.length + mentions.length > 0 ? { phrases, statements, mentions } : NOTHING;
  }
}

function findLastClass(words: LineWords): number {
  const kinds = words.kinds.subarray(0, words.count);
  return kinds.findLastIndex((kind, at) => kind === NAME && /(?:Exception|Error)$/.test(words.at(at)));
}
