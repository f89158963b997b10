// Ranks the site's passages by the words that they share with a question.
import MiniSearch from "minisearch";
import { type Entry, type Kind, locatePassage } from "./entry.ts";
import { linkToSentence, splitSentences } from "./sentences.ts";
import { listTerms } from "./terms.ts";

/** How likely a text of each kind answers a question about the protocol. Other kinds are only found by name. */
const WEIGHTS: Partial<Record<Kind, number>> = {
  Rules: 1.1,
  Gotchas: 1.1,
  Formats: 1,
  Guides: 1,
  APIs: 1,
  Types: 1,
  Pages: 1,
  Errors: 0.9,
  Fields: 0.9,
  Messages: 0.8,
  Values: 0.8,
  Troubleshoot: 0.7,
  Manual: 0.6,
};
/** What else changes a score. Check a change with `test/site/questions.txt`, and then with new questions. */
const FACTORS = {
  everydayWord: 0.6,
  phrase: 0.4,
  namedApi: 1.4,
  namedField: 1.2,
  missingWord: 0.9,
  offTopic: 0.75,
} as const;
/** These stems are in names too, but any complaint can have them. `onli` and `on` stand for “only” and “one”. */
const VAGUE = /^(?:error|fail|wrong|not|no|all|onli|on|[1-9])$/;
const NAMED_KINDS: readonly Kind[] = ["APIs", "Errors", "Fields", "Formats", "Rules", "Types", "Values"];
/** These parts of the protocol reuse the words of the others. A question about one of them names it. */
const NICHES: readonly RegExp[] = [/share|queue/i, /streams/i, /quorum|raft|vote|election|snapshot/i];
/** The index finds this many passages, which are then compared with the question more closely. */
const CANDIDATES = 300;
const MAX_ANSWERS = 20;
/** An answer has at least this share of the question, in which rare words count most. */
const MIN_SHARE = 0.2;
/** The characters of an answer that a result has room for. */
const ROOM = 240;

/** A text with the terms of its words, and of the names of its place. */
interface IndexedPassage {
  entry: Entry;
  text: string;
  url: string;
  terms: string[];
  placeTerms: string[];
}

/** Prepares a search that returns entries whose `about` answers a question, the best first. */
export function createAnswerSearch(entries: readonly Entry[]): (question: string) => Entry[] {
  const passages = entries.filter(({ kind }) => WEIGHTS[kind]).flatMap(listPassages);
  const index = new MiniSearch({ fields: ["text"], tokenize: (text) => text.split(" "), processTerm: (term) => term });
  const counts = new Map<string, number>();
  for (const [id, { terms, placeTerms }] of passages.entries()) {
    const allTerms = [...new Set(placeTerms), ...terms];
    index.add({ id, text: allTerms.join(" ") });
    for (const term of new Set(allTerms)) counts.set(term, (counts.get(term) ?? 0) + 1);
  }
  // A word like “certain” is rare on the site, but says little. The words of the protocol's names say more.
  const nameTerms = new Set(
    entries.filter(({ kind }) => NAMED_KINDS.includes(kind)).flatMap(({ title }) => listTerms(title)),
  );
  const boostTerm = (term: string): number =>
    !VAGUE.test(term) && (nameTerms.has(term) || /\d/.test(term)) ? 1 : FACTORS.everydayWord;
  const weighTerms = (terms: Iterable<string>): number =>
    [...terms].reduce((sum, term) => sum + boostTerm(term) * Math.log(passages.length / (counts.get(term) ?? 10)), 0);
  const apiNames = entries.filter(({ kind }) => kind === "APIs").map(({ title }) => title);

  return (question) => {
    const terms = listTerms(question);
    const asked = new Set(terms);
    const pairs = new Set(listPairs(terms));
    const namedApis = apiNames.filter((name) => question.includes(name));
    // One word of two or three is too little.
    const minWeight = Math.min(1, Math.max(MIN_SHARE, 1.2 / asked.size)) * weighTerms(asked);
    const ranked = index
      .search([...asked].join(" "), { boostTerm, bm25: { k: 1.4, b: 0.4, d: 0.5 } })
      .slice(0, CANDIDATES)
      .filter(({ queryTerms }) => weighTerms(queryTerms) >= minWeight)
      .map(({ id, score, queryTerms }) => {
        const passage = passages[id as number]!;
        const phrases = new Set(
          [passage.terms, passage.placeTerms].flatMap(listPairs).filter((pair) => pairs.has(pair)),
        );
        const phraseWeight = weighTerms(new Set([...phrases].flatMap((pair) => pair.split(" "))));
        // MiniSearch multiplies by the number of matching words, which would let common words outweigh a rare one.
        const match = score / queryTerms.length + FACTORS.phrase * phraseWeight;
        const isOffTopic = NICHES.some((niche) => niche.test(passage.url) && !niche.test(question));
        return {
          passage,
          score: match * weighPlace(passage.entry, asked, namedApis) * (isOffTopic ? FACTORS.offTopic : 1),
        };
      })
      .sort((a, b) => b.score - a.score);
    const weighText = (text: string): number => weighTerms(new Set(listTerms(text).filter((term) => asked.has(term))));
    return removeRepeats(ranked.map(({ passage }) => passage))
      .slice(0, MAX_ANSWERS)
      .map((passage) => quoteAnswer(passage, weighText));
  };
}

function listPassages(entry: Entry): IndexedPassage[] {
  const { title, fact, about, more = "", aliases = [], passages = [] } = entry;
  const placeTerms = listTerms(`${fact} ${title}`);
  const opening = `${about} ${more}`.trim();
  const isOpeningRepeated = passages[0]?.[0].startsWith(about);
  const indexed = passages.map((passage) => {
    const [text] = passage;
    return { entry, text, url: locatePassage(entry, passage), terms: listTerms(text), placeTerms };
  });
  if (isOpeningRepeated || opening === "") return indexed;
  const names = [...placeTerms, ...listTerms(aliases.join(" "))];
  return [{ entry, text: opening, url: entry.url, terms: listTerms(opening), placeTerms: names }, ...indexed];
}

function listPairs(terms: readonly string[]): string[] {
  return terms.slice(1).map((term, i) => `${terms[i]} ${term}`);
}

/** Many messages have similar texts. One counts less for each word of its name that the question lacks. */
function weighPlace(
  { kind, title, url, fact }: Entry,
  asked: ReadonlySet<string>,
  namedApis: readonly string[],
): number {
  const message = /^[A-Z]\w+/.exec(url)?.[0] ?? "";
  const missing = listTerms(message).filter((term) => !asked.has(term)).length;
  const isNamed = namedApis.some((name) => name === message || fact.split(/[ ,]/).includes(name));
  const titleTerms = listTerms(title);
  const isAskedFor = kind === "Fields" && titleTerms.length > 1 && titleTerms.every((term) => asked.has(term));
  return (
    WEIGHTS[kind]! *
    (isAskedFor ? FACTORS.namedField : 1) *
    FACTORS.missingWord ** Math.min(missing, 3) *
    (isNamed ? FACTORS.namedApi : 1)
  );
}

/** Keeps the best passage of each place, and one of those that say the same. */
function removeRepeats(passages: readonly IndexedPassage[]): IndexedPassage[] {
  const seen = new Set<string>();
  return passages.filter(({ url, text }) => {
    // An API's notes share an anchor, and a gotcha explains the rule that has its ID.
    const place = /#(?:using|errors)$/.test(url) ? text : url.replace(/^(?:gotchas|rules\/[\w-]+)\//, "");
    if (seen.has(place) || seen.has(text)) return false;
    seen.add(place).add(text);
    return true;
  });
}

/** Quotes the sentence that has most of the question, with as many of its neighbours as fit. */
function quoteAnswer({ entry, text, url }: IndexedPassage, weighText: (text: string) => number): Entry {
  const sentences = splitSentences(text);
  const weights = sentences.map(weighText);
  const best = weights.indexOf(weights.reduce((most, weight) => Math.max(most, weight)));
  const quote = (start: number, end: number): string => sentences.slice(start, end).join(" ");
  let [start, end] = [best, best + 1];
  while (end < sentences.length && quote(start, end + 1).length <= ROOM) end++;
  while (start > 0 && quote(start - 1, end).length <= ROOM) start--;
  const isInLongText = entry.passages?.some(([passage]) => passage === text);
  return {
    ...entry,
    about: quote(start, end),
    url,
    answerUrl: isInLongText ? linkToSentence(url, sentences[best]!) : url,
  };
}
