// A wide test takes a fixed sample of its cases: a small one in `npm test`, and perhaps a larger one in `.ci/run`.
// `.ci/run PART`, `npm test -- PATH`, `npm run test:all` and the workflows on GitHub take all cases.
import { test } from "vitest";
import { TIER } from "./tiers.ts";

/** Chooses the input for the running tier. A tier without its own gets that of the next larger one. */
export function chooseByTier<Input>(inputs: { all: Input; slow?: Input; fast?: Input }, tier = TIER): Input {
  const { all, slow = all, fast = slow } = inputs;
  return { all, slow, fast }[tier];
}

/** Returns at most so many cases, evenly spread. */
export function sample<Case>(cases: readonly Case[], counts: { slow?: number; fast?: number }, tier = TIER): Case[] {
  const step = Math.ceil(cases.length / chooseByTier({ all: cases.length, ...counts }, tier));
  return cases.filter((_, index) => index % step === 0);
}

/** Adds a test that `npm test` leaves out, although it runs the rest of the file. */
export function slowTest(title: string, run: () => unknown): void {
  if (TIER !== "fast") test(title, run);
}

/** A test that only runs with all cases. A plain `.ci/run` has no time for it, and lists it as skipped. */
export const longTest = test.runIf(TIER === "all");
