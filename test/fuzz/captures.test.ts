import { expect, test } from "vitest";
import { SEED } from "../random.ts";
import { chooseByTier } from "../sample.ts";
import { samplesOf, tryMutation } from "./mutated-captures.ts";

// bench/fuzz-captures.ts runs the same for longer.
test.each([
  ["packets", chooseByTier({ all: 160, slow: 60 })],
  ["tls", chooseByTier({ all: 90, slow: 40 })],
] as const)(`mutated captures of %s are read without a crash (seed ${SEED})`, async (kind, rounds) => {
  const samples = samplesOf(kind);
  let withExchanges = 0;
  for (let round = 0; round < rounds; round++) if ((await tryMutation(samples, SEED + round)) > 0) withExchanges++;
  // Otherwise the mutations would only test the first check of the file's format.
  expect(withExchanges).toBeGreaterThan(rounds / 2);
});
