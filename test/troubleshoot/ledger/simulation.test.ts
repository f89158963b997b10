import { expect, test } from "vitest";
import { SEED } from "../../random.ts";
import { range } from "./batches.ts";
import { type Comparison, compareSeed, exactShare, faultText } from "./simulation/compare.ts";

/** `bench/ledger-soak.ts` runs thousands. */
const SEEDS = 100;
const seeds = range(SEEDS).map((i) => SEED + i);
const results = new Map<number, Comparison[]>();

async function all(): Promise<Comparison[]> {
  for (const seed of seeds) if (!results.has(seed)) results.set(seed, await compareSeed(seed));
  return [...results.values()].flat();
}

const whole = async (): Promise<Comparison[]> => (await all()).filter(({ isDamaged }) => !isDamaged);

test.for(seeds)("seed %i: each number is right or unknown, and no damage becomes a lost record", async (seed) => {
  const comparisons = await compareSeed(seed);
  if (!results.has(seed)) results.set(seed, comparisons);
  expect(comparisons.filter(({ isWrong }) => isWrong).map(faultText)).toEqual([]);
});

test("two groups with one client ID aren't counted as one if the capture lacks a coordinator", async () => {
  expect((await compareSeed(1206)).filter(({ isWrong }) => isWrong).map(faultText)).toEqual([]);
});

test("a seed has more than 50 numbers on average", async () => {
  expect((await all()).length).toBeGreaterThan(50 * SEEDS);
});

test("nearly all numbers of a whole capture are exact", async () => {
  expect(exactShare(await whole())).toBeGreaterThan(0.92);
});

test("writes and ends are exact if nothing happens to the cluster", async () => {
  const counts = (await whole()).filter(({ incident, key }) => incident === "nothing" && /confirmed|end/.test(key));
  expect(exactShare(counts)).toBeGreaterThan(0.98);
});

test("most numbers of a damaged capture are exact", async () => {
  expect(exactShare((await all()).filter(({ isDamaged }) => isDamaged))).toBeGreaterThan(0.55);
});

test("the records that a crash loses are mostly found with their exact count", async () => {
  const losses = (await whole()).filter(
    ({ incident, key, expected }) => incident === "crash" && key === "lost" && expected,
  );
  expect(losses.length).toBeGreaterThan(5);
  expect(exactShare(losses)).toBeGreaterThan(0.5);
});
