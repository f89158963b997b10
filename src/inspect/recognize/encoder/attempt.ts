import type { PricedBytes } from "../priced-bytes.ts";
import type { Encoder } from "./encoder.ts";
import { Skimmer, type StepBudget } from "./skimmer.ts";
import type { Part, Take, Way } from "./way.ts";

/** Elements that are being read. The message itself is an only element, without a parent. */
export interface Scope {
  parts: readonly Part[];
  /** The elements after this one. */
  left: number;
  /** The elements since the array began, or since the last skim. */
  searchedCount: number;
  /** Whether an earlier element had these parts. */
  isRepeat: boolean;
  /** Where this element began, and the price of the values before it. */
  start: number;
  startBits: number;
  parent: { scope: Scope; index: number; array: Part } | undefined;
}

/** What an attempt has read, the last thing first. */
export type Trail = { at: number; before: Trail | undefined } & (
  | { way: Way; take: Take }
  | { array: Part; count: number; encoder: Encoder }
);

/** One way to read the bytes up to a position. */
export interface Attempt {
  scope: Scope;
  /** The next part of the scope. */
  index: number;
  at: number;
  /** The price of the values so far. */
  valueBits: number;
  encoder: Encoder;
  /** The arrays of which it has read an element. */
  knownArrays: readonly Part[];
  trail: Trail | undefined;
}

/** Skimmed elements cost this share of unexplained bytes, whatever their values are. So small savings can't add up. */
export const SKIMMED_SHARE = 0.75;
/** Plain numbers fit any bytes, so they save nothing. Neither do bytes that cost this much each. */
const RANDOM_BYTE = 7;
/** An element is odd if it costs this many bits more than any before it, compared with its unexplained bytes. */
const ODD_ELEMENT = 8;

/** Returns the price of an attempt's values and mistakes. */
export function priceAttempt({ valueBits, encoder }: Attempt): number {
  return valueBits + encoder.price;
}

/** Returns the attempt at the start of an element. */
export function enterElement(
  attempt: Attempt,
  parent: NonNullable<Scope["parent"]>,
  left: number,
  searchedCount: number,
): Attempt {
  const { at, valueBits, encoder, knownArrays, trail } = attempt;
  const { array } = parent;
  const isRepeat = knownArrays.includes(array);
  const scope = { parts: array.inside, left, searchedCount, isRepeat, start: at, startBits: valueBits, parent };
  return {
    scope,
    index: 0,
    at,
    valueBits,
    encoder,
    knownArrays: isRepeat ? knownArrays : [...knownArrays, array],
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
    trail: { at: attempt.at, before: attempt.trail, array: scope.parent!.array, count, encoder },
  });
  while (current.count < scope.left) {
    skimmer.bits = 0;
    const end = skimmer.read(scope.parts, current.at);
    // A fault often shows only in the element after it.
    if (end === undefined) return [...stops, stopAt(previous)];
    const rawBits = bytes.rawBits(current.at, end);
    const oddBits = Math.max(0, skimmer.bits - rawBits - worstExcess - ODD_ELEMENT);
    if (oddBits > 0 && stops.length === 0 && encoder.price === 0) stops.push(stopAt(previous));
    worstExcess = Math.max(worstExcess, skimmer.bits - rawBits);
    const share = scope.parts[0]!.kind === "element" || rawBits > RANDOM_BYTE * (end - current.at) ? 1 : SKIMMED_SHARE;
    previous = current;
    current = { at: end, valueBits: current.valueBits + share * rawBits + oddBits, count: current.count + 1 };
  }
  return [...stops, stopAt(current)];
}
