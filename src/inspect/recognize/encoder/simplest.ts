import { textLength } from "../fixes.ts";
import { type Attempt, type AttemptTrail, priceAttempt } from "./attempt.ts";
import { groupWays } from "./encoder.ts";
import { listTrail } from "./replay.ts";
import { type SearchResult, type SearchTask, searchEncoders, type TruncatedStart } from "./search.ts";
import type { Way } from "./way.ts";

/** Encoders whose prices differ by fewer bits are a tie. */
export const TIE = 3.5;
/** The more mistakes an encoder has, the less exact is its price. So a tie grows by this share of it. */
const TIE_SHARE = 0.1;
/** The most that one common mistake costs, and that all mistakes cost. */
const ONE_MISTAKE = 16;
const MAX_PRICE = 72;
/** With more mistakes, bytes fit many messages. */
const MAX_GUESSED_PRICE = 30;
const MAX_MISTAKES = 6;
/** The highest price of extra bytes in a message that has other mistakes too. */
const MAX_EXTRA_BITS = 40;

/**
 * Returns the simplest encoder of some bytes, followed by those that tie with it.
 * @param isTruncated says whether the valid start of a message explains the bytes. Then only single mistakes compete with that
 * @param isPreferred chooses the attempts that other facts support. The rest only count if it chooses none
 */
export function findSimplest(
  task: SearchTask,
  isTruncated?: (start: TruncatedStart) => boolean,
  isPreferred?: (attempt: Attempt) => boolean,
): SearchResult {
  const { attempts: credible, truncated } = searchKnownWays(task) ?? searchAllWays(task, isTruncated);
  const preferred = isPreferred ? credible.filter(isPreferred) : [];
  const found = preferred.length > 0 ? preferred : credible;
  if (found.length === 0 || task.budget.steps <= 0) return { attempts: [], truncated };
  const attempts = listTies(dropNeedlessMistakes(task, found[0]!), found);
  for (const way of attempts.flatMap(({ encoder }) => encoder.wrongWays)) task.knownWays?.add(way);
  return { attempts, truncated };
}

/** Returns the best attempt and those that cost about as much. One that only adds mistakes to another is left out. */
function listTies(best: Attempt, found: readonly Attempt[]): Attempt[] {
  const ties = [best];
  for (const attempt of found.filter((other) => priceAttempt(other) < priceAttempt(best) + measureTie(best))) {
    const hasWay = (way: Way): boolean => attempt.encoder.wrongWays.includes(way);
    if (!ties.some(({ encoder }) => encoder.wrongWays.every(hasWay))) ties.push(attempt);
  }
  return ties;
}

function searchKnownWays(task: SearchTask): SearchResult | undefined {
  const { knownWays } = task;
  if (!knownWays?.size) return undefined;
  const { attempts, truncated } = searchEncoders(task, {
    maxPrice: MAX_PRICE,
    allows: (way) => !way.flaw || knownWays.has(way),
  });
  const steady = keepCredible(task, attempts).filter(({ encoder }) => encoder.unsteadyParts.length === 0);
  return steady.length > 0 ? { attempts: steady, truncated } : undefined;
}

function searchAllWays(task: SearchTask, isTruncated?: (start: TruncatedStart) => boolean): SearchResult {
  // A cheap search first gives the wide one a bound.
  const { attempts: simple, truncated } = searchEncoders(task, { maxPrice: ONE_MISTAKE });
  const [bound] = keepCredible(task, simple);
  const maxBits = bound && priceAttempt(bound) + measureTie(bound);
  const maxPrice = Math.min(
    task.isGuess ? MAX_GUESSED_PRICE : MAX_PRICE,
    bound ? bound.encoder.price + measureTie(bound) + measureOddness(task, bound) : Infinity,
  );
  const isLimited = task.scope === "one-mistake" || (truncated && isTruncated?.(truncated));
  const needsMore = maxPrice > ONE_MISTAKE && !isLimited;
  const wide = needsMore ? searchEncoders(task, { maxPrice, maxBits, dropsLagging: true }).attempts : [];
  return { attempts: keepCredible(task, [...simple, ...wide]), truncated };
}

/** Returns the cheapest attempt first. */
function keepCredible(task: SearchTask, attempts: readonly Attempt[]): Attempt[] {
  return attempts
    .filter((attempt) => hasEvidence(attempt) && !shortensText(task, attempt))
    .sort((a, b) => priceAttempt(a) - priceAttempt(b));
}

function measureTie({ encoder }: Attempt): number {
  return TIE + TIE_SHARE * encoder.price;
}

/** Odd values alone are no evidence, so this drops each mistake that the bytes decode without. */
function dropNeedlessMistakes(task: SearchTask, attempt: Attempt): Attempt {
  const groups = groupWays(attempt.encoder);
  for (const dropped of groups.length > 1 ? groups : []) {
    const kept = attempt.encoder.wrongWays.filter((way) => !dropped.includes(way));
    // Trailing bytes could swallow any other mistake.
    const allows = (way: Way, at: number): boolean =>
      !way.flaw || (kept.includes(way) && (way.flaw.kind !== "trailing" || at === attempt.trail!.at));
    const simpler = searchEncoders(task, { maxPrice: attempt.encoder.price, allows }).attempts.find(
      ({ encoder }) => encoder.unsteadyParts.length <= attempt.encoder.unsteadyParts.length,
    );
    if (simpler) return dropNeedlessMistakes(task, simpler);
  }
  return attempt;
}

/** Returns the bits that another encoder could save on an attempt's values. */
function measureOddness({ bytes }: SearchTask, attempt: Attempt): number {
  const measure = (entry: AttemptTrail): number => {
    if (!("way" in entry)) return 0;
    const isDropped = entry.way.flaw !== undefined && !entry.way.correct;
    return isDropped ? entry.take.bits : Math.max(0, entry.take.bits - bytes.rawBits(entry.at, entry.take.end));
  };
  return listTrail(attempt).reduce((sum, entry) => sum + measure(entry), 0);
}

/** Letters right after a string are its end, and not extra bytes. */
function shortensText({ bytes }: SearchTask, attempt: Attempt): boolean {
  let textEnd = -1;
  for (const { way, at, take } of listTrail(attempt).filter((entry) => "way" in entry)) {
    const isExtra = way.flaw?.kind === "trailing" || (way.flaw?.kind === "extra" && typeof way.flaw.got === "number");
    const continuesText = isExtra && at === textEnd && at + textLength(bytes, at) >= take.end;
    if (continuesText && bytes.textBits(at, take.end) < bytes.rawBits(at, take.end)) return true;
    if (way.part.type?.kind === "string" && take.count > 0) textEnd = take.end;
  }
  return false;
}

/** Enough mistakes explain any bytes. So none may drop most of them, and several need as many values that are really there. */
function hasEvidence(attempt: Attempt): boolean {
  const mistakeCount = groupWays(attempt.encoder).length;
  const entries = listTrail(attempt).filter((entry) => "way" in entry);
  const dropped = entries.filter(
    ({ way }) => way.part.kind === "end" || (way.flaw && way.part.type?.kind === "bytes" && !way.correct),
  );
  if (dropped.some(({ at, take }) => 2 * (take.end - at) > attempt.at)) return false;
  if (mistakeCount <= 1) return true;
  const isUnexplained = ({ flaw, shape }: Way): boolean =>
    flaw?.kind === "trailing" || (flaw?.kind === "extra" && shape !== "string" && attempt.encoder.moves.length === 0);
  if (entries.some(({ way, take }) => isUnexplained(way) && take.bits > MAX_EXTRA_BITS)) return false;
  const values = entries.filter(({ way: { part, flaw }, take }) => {
    const isValue = part.kind === "element" || (part.kind === "field" && part.owner.kind !== "header");
    return isValue && (!flaw || take.contentStart < take.end);
  });
  return mistakeCount <= Math.min(MAX_MISTAKES, values.length + 1) && values.length > 0;
}
