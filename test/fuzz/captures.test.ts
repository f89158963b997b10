import { expect, test } from "vitest";
import { sampleSize } from "../long.ts";
import { SEED } from "../random.ts";
import { samplesOf, tryMutation } from "./mutated-captures.ts";

// bench/fuzz-captures.ts runs the same for longer.
test.each([
  ["packets", sampleSize({ slow: 60, long: 160 })],
  ["tls", sampleSize({ slow: 40, long: 90 })],
] as const)(`mutated captures of %s are read without a crash (seed ${SEED})`, async (kind, rounds) => {
  const samples = samplesOf(kind);
  let withExchanges = 0;
  for (let round = 0; round < rounds; round++) if ((await tryMutation(samples, SEED + round)) > 0) withExchanges++;
  // Otherwise the mutations would only test the first check of the file's format.
  expect(withExchanges).toBeGreaterThan(rounds / 2);
});
