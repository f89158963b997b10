import type { PricedBytes } from "../priced-bytes.ts";
import {
  type Attempt,
  enterElement,
  findTurn,
  priceAttempt,
  SEARCHED_ELEMENTS,
  skimElements,
  sumPartsLeft,
} from "./attempt.ts";
import { Beam } from "./beam.ts";
import { extendEncoder, priceWay, RIGHT_ENCODER } from "./encoder.ts";
import type { StepBudget } from "./skimmer.ts";
import { createPart, createTake, type EncodedPart, findLeastSize, type Take, type Way } from "./way.ts";

/** Limits a search to one common mistake. Looking for several takes about 30 times as long. */
export type SearchScope = "one-mistake" | undefined;

/** Some bytes, and the parts that they should have. */
export interface SearchTask {
  parts: readonly EncodedPart[];
  bytes: PricedBytes;
  start: number;
  end: number;
  budget: StepBudget;
  /** Whether nobody has said that the bytes are this message. */
  isGuess: boolean;
  scope?: SearchScope;
  /** The wrong ways of earlier bytes that failed alike. They are tried first, and a search adds those that it finds. */
  knownWays?: Set<Way> | undefined;
}

/** The encoders that a search may try. */
export interface EncoderLimits {
  maxPrice: number;
  /** Whether attempts are dropped that fall far behind others. A search with many mistakes needs that. */
  dropsLagging?: boolean;
  /** The highest price of values and mistakes together. */
  maxBits?: number | undefined;
  allows?: ((way: Way, at: number) => boolean) | undefined;
}

/** What a search has found. */
export interface SearchResult {
  /** The attempts that end with the bytes, the cheapest first. */
  attempts: Attempt[];
  truncated: TruncatedStart | undefined;
}

/** Bytes that are the start of a valid message. */
export interface TruncatedStart {
  bits: number;
  /** The message can't end before this. */
  end: number;
  /** The number of fields that it lacks. */
  missingCount: number;
}

/** How many bits an attempt may be behind the best one at any earlier byte, compared with unexplained bytes. */
const MAX_LAG = 60;
const LONG_JUMP = 60;
/** An attempt that costs this much more than unexplained bytes has lost its way. */
const HOPELESS = 120;
/** An attempt whose encoder fails in this many skims is no encoder. */
const MAX_FAILED_SKIMS = 8;
/** No values cost less than this share of their unexplained bytes. */
const LEAST_SHARE = 0.1;
/** A skim with more steps waits for the other attempts. Then only the best ones run. */
const SHORT_SKIM = 400;
const LONG_SKIMS = 8;
const LONG_SKIM_WINDOW = 15;
/** The steps for skims that aren't among those. */
const SPARE_STEPS = 200_000;
/** Trying a way takes as long as this many steps of a skim. */
const TRY_STEPS = 3;

/** The last part of every search, which reads what is left. */
const END: EncodedPart = createPart({ kind: "end", owner: { kind: "message", name: "" }, inside: [] }, [
  { flaw: { kind: "trailing" }, price: 12, read: () => undefined },
]);

/** Finds the simplest encoders that write the bytes. It reads them from left to right, and keeps the best attempts at each byte. */
export function searchEncoders(task: SearchTask, limits: EncoderLimits): SearchResult {
  return new BeamSearch(task, limits).run();
}

class BeamSearch {
  readonly #task: SearchTask;
  readonly #limits: EncoderLimits;
  readonly #result: SearchResult = { attempts: [], truncated: undefined };
  /** By position. */
  readonly #waiting = new Map<number, Beam>();
  #longSkims: Attempt[] = [];
  #leastExcess = Infinity;

  constructor(task: SearchTask, limits: EncoderLimits) {
    this.#task = task;
    this.#limits = limits;
  }

  run(): SearchResult {
    const { parts, start, budget } = this.#task;
    const scope = { parts, left: 0, searchedCount: 0, earlierCount: 0, start, startBits: 0, parent: undefined };
    this.#add({
      scope,
      index: 0,
      at: start,
      valueBits: 0,
      encoder: RIGHT_ENCODER,
      knownArrays: [],
      failedSkims: 0,
      trail: undefined,
    });
    while (budget.steps > 0 && this.#waiting.size + this.#longSkims.length > 0) {
      let nearest = Infinity;
      for (const at of this.#waiting.keys()) nearest = Math.min(nearest, at);
      if (nearest < Infinity) this.#advanceAt(nearest);
      else this.#runLongSkims();
    }
    // An unfinished search may have missed the simplest encoder.
    if (budget.steps <= 0) this.#result.attempts = [];
    this.#result.attempts.sort((a, b) => priceAttempt(a) - priceAttempt(b));
    return this.#result;
  }

  #measureExcess(attempt: Attempt): number {
    return priceAttempt(attempt) - this.#task.bytes.rawBits(0, attempt.at);
  }

  /** Returns the highest price with which an attempt with mistakes may come to a position. */
  #findMaxBits(at: number): number {
    const { bytes, end } = this.#task;
    const { dropsLagging, maxBits = Infinity } = this.#limits;
    if (!dropsLagging) return Infinity;
    const byLag = this.#leastExcess + MAX_LAG + bytes.rawBits(0, at);
    return Math.min(byLag, maxBits - LEAST_SHARE * bytes.rawBits(at, end), this.#waiting.get(at)?.maxBits ?? Infinity);
  }

  #add(attempt: Attempt): void {
    if (!this.#waiting.has(attempt.at)) this.#waiting.set(attempt.at, new Beam(!this.#limits.dropsLagging));
    this.#waiting.get(attempt.at)!.add(attempt);
  }

  #advanceAt(at: number): void {
    const beam = this.#waiting.get(at)!;
    let hasLanded = false;
    for (let attempt = beam.takeBest(); attempt && this.#task.budget.steps-- > 0; attempt = beam.takeBest()) {
      const { scope, index } = attempt;
      if (!this.#limits.allows && this.#measureExcess(attempt) > HOPELESS) continue;
      // What others have saved inside a long value or skimmed elements says nothing against this attempt.
      if (!hasLanded && at - (attempt.trail?.at ?? at) > LONG_JUMP)
        [hasLanded, this.#leastExcess] = [true, this.#measureExcess(attempt)];
      if (scope.earlierCount < SEARCHED_ELEMENTS)
        this.#leastExcess = Math.min(this.#leastExcess, this.#measureExcess(attempt));
      if (index === scope.parts.length) this.#endElement(attempt);
      else for (const way of scope.parts[index]!.ways) this.#tryWay(attempt, way);
    }
    this.#waiting.delete(at);
  }

  #tryWay(attempt: Attempt, way: Way): void {
    const { bytes, end, budget } = this.#task;
    const { scope, at, encoder } = attempt;
    budget.steps--;
    const price = encoder.price + priceWay(encoder, way, findTurn(attempt, way, bytes));
    if (price === Infinity || price > this.#limits.maxPrice || this.#limits.allows?.(way, at) === false) return;
    budget.steps -= TRY_STEPS;
    const take = way.read(bytes, at);
    const isRight = price === 0;
    if (!take) return isRight && at === end ? this.#noteTruncated(attempt, createTake(end + 1)) : undefined;
    if (take.end > end) return isRight ? this.#noteTruncated(attempt, take) : undefined;
    if (!isRight && price + attempt.valueBits + take.bits >= this.#findMaxBits(take.end)) return;
    const hasElements = take.count > 0 && way.part.inside.length > 0;
    if (hasElements && !isRight && take.count > end - take.end && take.count < Infinity) return;
    const next = this.#take(attempt, way, take);
    if (next && hasElements)
      this.#add(enterElement(next, { scope, index: next.index, array: way.part }, take.count - 1, 1));
    else if (next) this.#add(next);
  }

  #take(attempt: Attempt, way: Way, take: Take): Attempt | undefined {
    const { scope, index, at, valueBits, knownArrays, failedSkims } = attempt;
    const encoder = extendEncoder(attempt.encoder, way, findTurn(attempt, way, this.#task.bytes));
    if (encoder.price > this.#limits.maxPrice) return undefined;
    const trail = { at, before: attempt.trail, way, take };
    return {
      scope,
      index: index + 1,
      at: take.end,
      valueBits: valueBits + take.bits,
      encoder,
      knownArrays,
      failedSkims,
      trail,
    };
  }

  #noteTruncated(attempt: Attempt, take: Take): void {
    const { bytes, end } = this.#task;
    const bits =
      attempt.valueBits + (take.contentStart <= end ? take.bits : Math.min(take.bits, bytes.rawBits(attempt.at, end)));
    if (bits < (this.#result.truncated?.bits ?? Infinity))
      this.#result.truncated = {
        bits,
        end: take.end + sumPartsLeft({ ...attempt, index: attempt.index + 1 }, findLeastSize),
        missingCount: sumPartsLeft(attempt, ({ kind }) => Number(kind === "field" || kind === "element")),
      };
  }

  #endElement(attempt: Attempt): void {
    const { parent, earlierCount, start, startBits } = attempt.scope;
    if (!parent) return this.#finish(attempt);
    // An element without bytes would fit any number of times.
    if (attempt.at === start) return;
    const leastBits =
      earlierCount < SEARCHED_ELEMENTS ? -Infinity : startBits + this.#task.bytes.rawBits(start, attempt.at);
    this.#continueArray({ ...attempt, valueBits: Math.max(attempt.valueBits, leastBits) });
  }

  #continueArray(attempt: Attempt): void {
    const { left, searchedCount } = attempt.scope;
    const parent = attempt.scope.parent!;
    if (left === 0 || left === Infinity) this.#add({ ...attempt, scope: parent.scope, index: parent.index });
    if (left === 0) return;
    if (searchedCount < SEARCHED_ELEMENTS) return this.#add(enterElement(attempt, parent, left - 1, searchedCount + 1));
    if (attempt.failedSkims >= MAX_FAILED_SKIMS) return;
    const shortBudget = { steps: SHORT_SKIM };
    const stops = skimElements(attempt, this.#task.bytes, shortBudget);
    this.#task.budget.steps -= SHORT_SKIM - shortBudget.steps;
    if (shortBudget.steps < 0) this.#longSkims.push(attempt);
    else for (const stop of stops) this.#continueArray(stop);
  }

  #runLongSkims(): void {
    const { bytes, budget } = this.#task;
    const rank = (attempt: Attempt): number => this.#measureExcess(attempt);
    const sorted = this.#longSkims.sort((a, b) => rank(a) - rank(b));
    const spareUntil = budget.steps - SPARE_STEPS;
    this.#longSkims = [];
    for (const [index, attempt] of sorted.entries()) {
      const isPromising = index < LONG_SKIMS && rank(attempt) < rank(sorted[0]!) + LONG_SKIM_WINDOW;
      if (!isPromising && budget.steps < spareUntil) break;
      for (const stop of skimElements(attempt, bytes, budget)) this.#continueArray(stop);
    }
  }

  #finish(attempt: Attempt): void {
    const { bytes, end } = this.#task;
    const { at } = attempt;
    const trailing = END.ways[0]!;
    if (at === end) this.#result.attempts.push(attempt);
    if (at >= end || this.#limits.allows?.(trailing, at) === false) return;
    const finished = this.#take(attempt, trailing, createTake(end, 3 * Math.log2(end - at) + bytes.rawBits(at, end)));
    if (finished) this.#result.attempts.push(finished);
  }
}
