import { frameworkIn } from "../advice/index.ts";
import type { Program } from "../situations/index.ts";
import { type Depth, type Entry, type FoundMessage, IN_FRAME } from "./entry.ts";
import { isBrokerLog, libraryIn, mentionsKafka } from "./facts.ts";
import type { Phrase } from "./phrases.ts";

/** Any program can write a shorter statement. So the entry must show the program that has it. */
const DISTINCT_WORDS = 7;
const DISTINCT_WORDS_WITH_KAFKA = 5;
/** The library that a program contains, or whose code it began with. */
const BASES: Partial<Record<Program, Program>> = {
  broker: "Java",
  Streams: "Java",
  Connect: "Java",
  Spring: "Java",
  aiokafka: "kafka-python",
};

/** Returns the situations' messages whose phrases are all in an entry. */
export function messagesIn({ phrases }: Entry): FoundMessage[] {
  const found: FoundMessage[] = [];
  const isFound = (phrase: Phrase): boolean => phrases.has(phrase);
  const deeper = (depth: Depth, phrase: Phrase): Depth => Math.max(depth, phrases.get(phrase)!);
  phrases.forEach((firstDepth, first) => {
    if (firstDepth === IN_FRAME) return;
    for (const message of first.messages) {
      if (message.phrases.length === 1) found.push({ message, depth: firstDepth });
      else if (message.phrases.every(isFound)) found.push({ message, depth: message.phrases.reduce(deeper, IN_FRAME) });
    }
  });
  return found;
}

/** Returns the statements of the sources that an entry has. Those of a program that didn't write the entry are left out. */
export function statementsIn({ statements, text }: Entry): FoundMessage[] {
  if (statements.length === 0) return [];
  const writer = frameworkIn(text).framework ?? (isBrokerLog(text) ? "broker" : libraryIn(text));
  if (writer === undefined) {
    const enough = mentionsKafka(text) ? DISTINCT_WORDS_WITH_KAFKA : DISTINCT_WORDS;
    return statements.filter(({ message }) => message.wordCount >= enough);
  }
  const own = statements.filter(({ message }) => message.program === writer);
  const base = BASES[writer] ?? writer;
  const isKin = ({ message: { program, wordCount } }: FoundMessage): boolean =>
    program === base || (BASES[program] === base && wordCount >= DISTINCT_WORDS);
  return own.length > 0 ? own : statements.filter(isKin);
}
