import { similarKey } from "../../core/error/index.ts";
import type { Situation } from "./situation.ts";
import { allSituations, findSituation } from "./situations.ts";
import { SYMPTOMS, type Symptom } from "./symptoms.ts";
import { termsOf } from "./word-stems.ts";

/** What there is to read about a person's words. It claims no cause. */
export interface SituationSearch {
  symptom: Symptom | undefined;
  /** At most 5, the best first. */
  situations: Situation[];
}

/** The words by which a situation is found. */
interface Indexed {
  situation: Situation;
  /** Its ID and its aliases. */
  names: readonly Set<string>[];
  /** The terms of its title and its names. */
  terms: Set<string>;
}

const MAX_RESULTS = 5;
/** A longer text is a log or a report, in which common words meet by chance. */
const MAX_LENGTH = 300;
/** What a situation gains if the symptom lists it. A common word weighs about as much. */
const SYMPTOM_WEIGHT = 2;
const OTHER_PRODUCT =
  /\b(?:postgres(?:ql)?|mysql|mariadb|oracle|mongo(?:db)?|redis|rabbitmq|elasticsearch|nginx|database|ssh|wifi|git|npm)\b/i;
const OWN_WORD = /\b(?:kafka|broker|consumer|producer|topic|partition)/i;

let index: readonly Indexed[] | undefined;

/** Finds the symptom and the situations for a person's own words, or for a mistyped ID. Unrelated words find nothing. */
export function searchSituations(words: string): SituationSearch {
  const text = words.trim();
  const nothing = { symptom: undefined, situations: [] };
  if (text.length > MAX_LENGTH || (OTHER_PRODUCT.test(text) && !OWN_WORD.test(text))) return nothing;
  const meant = situationMeantBy(text);
  if (meant) return { symptom: undefined, situations: [meant] };

  index ??= allSituations().map(indexed);
  const asked = termsOf(text);
  const weights = weightsOf(asked, index);
  const symptom = symptomIn(asked);
  const listed = symptom ? situationsOfSymptom(symptom) : [];
  // If half of the words are unknown, the text is about something else.
  const ofSymptom = termsOf(symptom?.phrases.join(" ") ?? "");
  const known = [...asked].filter((term) => term !== "not" && (weights.has(term) || ofSymptom.has(term)));
  const isOwn = symptom !== undefined && OWN_WORD.test(text);
  if (!isOwn && known.length * 2 <= asked.size - Number(asked.has("not"))) return nothing;
  const ranked = index
    .map((entry) => {
      const place = listed.indexOf(entry.situation);
      const bonus = place < 0 ? 0 : SYMPTOM_WEIGHT - place / 10;
      const isNamed = namesIn(entry, asked).length > 0;
      // A symptom's words are so common that many titles have them by chance.
      const fits = isNamed || (!symptom && sharedTerms(entry, asked).length >= asked.size * 0.75);
      return { situation: entry.situation, score: bonus + (fits ? scoreOf(entry, asked, weights) : 0) };
    })
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score);
  return { symptom, situations: ranked.slice(0, MAX_RESULTS).map(({ situation }) => situation) };
}

/** Returns the situations that a symptom lists. */
export function situationsOfSymptom({ situations }: Symptom): Situation[] {
  return situations.flatMap((id) => findSituation(id) ?? []);
}

function situationMeantBy(text: string): Situation | undefined {
  if (!/^[a-z\d]{2,}(?:-[a-z\d]+)+$/i.test(text)) return undefined;
  const ids = allSituations().map(({ id }) => id);
  const id = similarKey(text, ids);
  return id === undefined ? undefined : findSituation(id);
}

function indexed(situation: Situation): Indexed {
  const { id, title, aliases = [] } = situation;
  const names = [id, ...aliases].map(termsOf).filter(({ size }) => size > 0);
  return { situation, names, terms: termsOf([title, id, ...aliases].join(" ")) };
}

/** The fewer situations have a term, the more it weighs. Terms that none has are left out. */
function weightsOf(asked: ReadonlySet<string>, all: readonly Indexed[]): Map<string, number> {
  const weights = new Map<string, number>();
  for (const term of asked) {
    const count = all.filter(({ terms }) => terms.has(term)).length;
    if (count > 0) weights.set(term, Math.log(all.length / count));
  }
  return weights;
}

function namesIn({ names }: Indexed, asked: ReadonlySet<string>): Set<string>[] {
  return names.filter((name) => [...name].every((term) => asked.has(term)));
}

function sharedTerms({ terms }: Indexed, asked: ReadonlySet<string>): string[] {
  return [...asked].filter((term) => terms.has(term));
}

/** A whole name counts most. Without one, the situation with the fewest other words is the closest. */
function scoreOf(entry: Indexed, asked: ReadonlySet<string>, weights: Map<string, number>): number {
  const weightOf = (terms: Iterable<string>): number => [...terms].reduce((sum, term) => sum + weights.get(term)!, 0);
  const shared = sharedTerms(entry, asked);
  const closeness = (1 + shared.length / entry.terms.size) / 2;
  const ofName = namesIn(entry, asked).reduce((most, name) => Math.max(most, weightOf(name)), 0);
  return ofName + weightOf(shared) * closeness;
}

/** The symptom with the longest phrase wins. Of equal ones, the first does. */
function symptomIn(asked: ReadonlySet<string>): Symptom | undefined {
  const hasOneOf = (words: string): boolean => [...termsOf(words)].some((term) => asked.has(term));
  let best: { symptom: Symptom; length: number } | undefined;
  for (const symptom of SYMPTOMS)
    for (const phrase of symptom.phrases) {
      const parts = phrase.split(" ");
      if (parts.length > (best?.length ?? 0) && parts.every(hasOneOf)) best = { symptom, length: parts.length };
    }
  return best?.symptom;
}
