// Each run of the tests tries the same values, so a failure can be repeated.
import { expect, test } from "vitest";
import { fc } from "./fast-check.ts";
import { SEED } from "./random.ts";
import { filesBelow, readText } from "./source-file.ts";

const SEEDED_FAST_CHECK = "test/fast-check.ts";
const UNSEEDED = /(?:from |import\()"fast-check"|Math\.random\b/;

test("fast-check uses the tests' seed", async () => {
  await expect(fc.assert(fc.property(fc.nat(), () => false))).rejects.toThrow(`seed: ${SEED},`);
  expect(await fc.sample(fc.nat())).toEqual(await fc.sample(fc.nat(), { seed: SEED }));
});

test(`tests get random values from ${SEEDED_FAST_CHECK} or test/random.ts`, () => {
  const files = filesBelow("test", /\.m?[jt]s$/).filter((file) => UNSEEDED.test(readText(file)));
  expect(files).toEqual([SEEDED_FAST_CHECK]);
});
