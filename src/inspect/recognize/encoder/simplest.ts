import { listTrail } from "./replay.ts";
import { type Attempt, priceAttempt, type Trail } from "./attempt.ts";
import { groupWays } from "./encoder.ts";
import { type SearchResult, type SearchTask, searchEncoders } from "./search.ts";
import type { Way } from "./way.ts";

/** Encoders whose prices differ by fewer bits are a tie. */
export const TIE = 3.5;
/** The most that one common mistake costs, and that all mistakes cost. */
const ONE_MISTAKE = 16;
const MAX_PRICE = 72;
const MAX_MISTAKES = 6;
/** The most bytes after a message that has other mistakes too. */
const MAX_TRAILING = 8;

/** Returns the simplest encoder of some bytes, followed by those that tie with it. */
export function findSimplest(task: SearchTask): SearchResult {
  // A cheap search first gives the wide one a bound.
  const { attempts: simple, truncated } = searchEncoders(task, { maxPrice: ONE_MISTAKE });
  const maxBits = simple[0] && priceAttempt(simple[0]) + TIE;
  const maxPrice = simple[0] ? Math.min(MAX_PRICE, simple[0].encoder.price + TIE + measureOddness(task, simple[0])) : MAX_PRICE;
  const wide = maxPrice > ONE_MISTAKE ? searchEncoders(task, { maxPrice, maxBits }).attempts : [];
  const found = [...simple, ...wide]
    .filter(hasEvidence)
    .sort((a, b) => priceAttempt(a) - priceAttempt(b));
  if (found.length === 0) return { attempts: [], truncated };
  const attempts = [dropNeedlessMistakes(task, found[0]!)];
  for (const attempt of found.filter((other) => priceAttempt(other) < priceAttempt(attempts[0]!) + TIE)) {
    const hasWay = (way: Way): boolean => attempt.encoder.wrongWays.includes(way);
    if (!attempts.some(({ encoder }) => encoder.wrongWays.every(hasWay))) attempts.push(attempt);
  }
  return { attempts, truncated };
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
  const measure = (entry: Trail): number => {
    if (!("way" in entry)) return 0;
    const isDropped = entry.way.flaw !== undefined && !entry.way.correct;
    return isDropped ? entry.take.bits : Math.max(0, entry.take.bits - bytes.rawBits(entry.at, entry.take.end));
  };
  return listTrail(attempt).reduce((sum, entry) => sum + measure(entry), 0);
}

/** Enough mistakes explain any bytes. So several of them need as many values that the bytes really have. */
function hasEvidence(attempt: Attempt): boolean {
  const mistakeCount = groupWays(attempt.encoder).length;
  if (mistakeCount <= 1) return true;
  const entries = listTrail(attempt).filter((entry) => "way" in entry);
  const last = entries.at(-1)!;
  if (last.way.part.kind === "end" && attempt.at - last.at > MAX_TRAILING) return false;
  const values = entries.filter(({ way: { part, flaw }, take }) => {
    const isValue = part.kind === "element" || (part.kind === "field" && part.owner.kind !== "header");
    return isValue && (!flaw || take.contentStart < take.end);
  });
  return mistakeCount <= Math.min(MAX_MISTAKES, values.length + 1) && values.length > 0;
}
