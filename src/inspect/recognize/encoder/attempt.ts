import type { PricedBytes } from "../priced-bytes.ts";
import type { Encoder, Turn } from "./encoder.ts";
import { Skimmer, type StepBudget } from "./skimmer.ts";
import type { EncodedPart, Take, Way } from "./way.ts";

/** Elements that are being read. The message itself is an only element, without a parent. */
export interface ElementScope {
  parts: readonly EncodedPart[];
  /** The elements after this one. */
  left: number;
  /** The elements since the array began, or since the last skim. */
  searchedCount: number;
  /** How many earlier elements had these parts, up to {@link SEARCHED_ELEMENTS}. */
  earlierCount: number;
  /** Where this element began, and the price of the values before it. */
  start: number;
  startBits: number;
  parent: { scope: ElementScope; index: number; array: EncodedPart } | undefined;
}

/** What an attempt has read, the last thing first. */
export type AttemptTrail = { at: number; before: AttemptTrail | undefined } & (
  | { way: Way; take: Take }
  | { array: EncodedPart; count: number; encoder: Encoder }
);

/** One way to read the bytes up to a position. */
export interface Attempt {
  scope: ElementScope;
  /** The next part of the scope. */
  index: number;
  at: number;
  /** The price of the values so far. */
  valueBits: number;
  encoder: Encoder;
  /** The array of each element that has counted as evidence. */
  knownArrays: readonly EncodedPart[];
  /** How often the search had to take over from a skim. */
  failedSkims: number;
  trail: AttemptTrail | undefined;
}

/**
 * Only so many elements of an array count as evidence. Later ones cost at least as much as unexplained bytes. So small
 * savings can't add up, and the answer doesn't depend on the number of elements.
 */
export const SEARCHED_ELEMENTS = 2;
/** An element is odd if it costs this many bits more than any before it, compared with its unexplained bytes. */
const ODD_ELEMENT = 8;
/** The most entries of a trail that are compared with a way. */
const LOOK_BACK = 200;

/** Returns the price of an attempt's values and mistakes. */
export function priceAttempt({ valueBits, encoder }: Attempt): number {
  return valueBits + encoder.price;
}

/** Compares a way to write the next part with the ways of earlier elements. */
export function findTurn({ scope, encoder, at, trail }: Attempt, way: Way, bytes: PricedBytes): Turn {
  if (scope.earlierCount === 0) return "first";
  const { wrongWays, unsteadyParts } = encoder;
  if (!way.flaw) {
    const wouldApply = (wrong: Way): boolean =>
      wrong.part === way.part && (!wrong.isConditional || wrong.read(bytes, at) !== undefined);
    return wrongWays.some(wouldApply) && !unsteadyParts.includes(way.part) ? "change" : "repeat";
  }
  if (wrongWays.includes(way)) return "repeat";
  if (!way.isConditional) return "change";
  for (let entry = trail, left = LOOK_BACK; entry && left > 0; entry = entry.before, left--)
    if ("way" in entry && entry.way.part === way.part && way.read(bytes, entry.at)) return "change";
  return "repeat";
}

/** Adds up a measure of all parts that must follow a place. */
export function sumPartsLeft(
  { scope, index }: Pick<Attempt, "scope" | "index">,
  measure: (part: EncodedPart) => number,
): number {
  const sum = (parts: readonly EncodedPart[]): number => parts.reduce((total, part) => total + measure(part), 0);
  return (
    sum(scope.parts.slice(index)) +
    scope.left * sum(scope.parts) +
    (scope.parent ? sumPartsLeft(scope.parent, measure) : 0)
  );
}

/** Returns the attempt at the start of an element. */
export function enterElement(
  attempt: Attempt,
  parent: NonNullable<ElementScope["parent"]>,
  left: number,
  searchedCount: number,
): Attempt {
  const { at, valueBits, encoder, knownArrays, failedSkims, trail } = attempt;
  const { array } = parent;
  const earlierCount = knownArrays.filter((known) => known === array).length;
  const scope = { parts: array.inside, left, searchedCount, earlierCount, start: at, startBits: valueBits, parent };
  return {
    scope,
    index: 0,
    at,
    valueBits,
    encoder,
    knownArrays: earlierCount === SEARCHED_ELEMENTS ? knownArrays : [...knownArrays, array],
    failedSkims,
    trail,
  };
}

/**
 * Reads the remaining elements of an array with the attempt's encoder. If one doesn't fit, the search must go on before
 * it. So it must before the first odd element, if the encoder has no mistake yet.
 */
export function skimElements(attempt: Attempt, bytes: PricedBytes, budget: StepBudget): Attempt[] {
  const { scope, encoder } = attempt;
  const skimmer = new Skimmer(bytes, encoder, budget);
  skimmer.knownArrays = attempt.knownArrays;
  const stops: Attempt[] = [];
  let worstExcess = Math.max(0, attempt.valueBits - scope.startBits - bytes.rawBits(scope.start, attempt.at));
  let current = { at: attempt.at, valueBits: attempt.valueBits, count: 0 };
  let previous = current;
  const stopAt = ({ at, valueBits, count }: typeof current): Attempt => ({
    ...attempt,
    scope: { ...scope, left: scope.left - count, searchedCount: 0 },
    at,
    valueBits,
    failedSkims: attempt.failedSkims + Number(count < scope.left),
    trail: { at: attempt.at, before: attempt.trail, array: scope.parent!.array, count, encoder },
  });
  while (current.count < scope.left) {
    skimmer.bits = 0;
    skimmer.savedByRecords = 0;
    const end = skimmer.read(scope.parts, current.at);
    // A fault often shows only in the element after it.
    if (end === undefined) return [...stops, stopAt(previous)];
    const rawBits = bytes.rawBits(current.at, end) - skimmer.savedByRecords;
    const oddBits = Math.max(0, skimmer.bits - rawBits - worstExcess - ODD_ELEMENT);
    if (oddBits > 0 && stops.length === 0 && encoder.price === 0) stops.push(stopAt(previous));
    worstExcess = Math.max(worstExcess, skimmer.bits - rawBits);
    previous = current;
    current = { at: end, valueBits: current.valueBits + rawBits + oddBits, count: current.count + 1 };
  }
  return [...stops, stopAt(current)];
}
