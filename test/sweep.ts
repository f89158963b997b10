// A sweep runs one test on many cases. A file that imports this module belongs to both tiers, which share its cases.
// So each test of such a file must get its cases from `sweep`, or be inside `inSlowTier`.
import { TIER } from "./tiers.ts";

/** Returns the cases for the running tier: a few for the fast one, and all others for the slow one. */
export function sweep<Case>(cases: readonly Case[], fastCount = 3, tier = TIER): Case[] {
  const step = Math.ceil(cases.length / fastCount);
  return cases.filter((_, index) => tier === "all" || tier === (index % step === 0 ? "fast" : "slow"));
}

/** Adds the tests next to a sweep, which would otherwise run in both tiers. */
export function inSlowTier(addTests: () => void): void {
  if (TIER !== "fast") addTests();
}
