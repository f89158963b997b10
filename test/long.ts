// Marks tests and cases as long. A plain `.ci/run` skips them, and `.ci/run PART` runs them. Only slow files may import this.
import { test } from "vitest";
import { TIER } from "./tiers.ts";

const RUNS_LONG = TIER !== "slow";

/** A long test. A plain `.ci/run` lists it as skipped. */
export const longTest = test.runIf(RUNS_LONG);

/** Chooses at most `size` of many similar cases, evenly spread. The other cases are long. */
export function sample<Case>(cases: readonly Case[], size: number): Case[] {
  const step = RUNS_LONG ? 1 : Math.ceil(cases.length / size);
  return cases.filter((_, index) => index % step === 0);
}

/** Returns how many cases a test generates. */
export function sampleSize({ slow, long }: { slow: number; long: number }): number {
  return RUNS_LONG ? long : slow;
}
