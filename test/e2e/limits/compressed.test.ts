import { expect, test } from "vitest";
import { inWorker } from "../../core/compression/in-worker.ts";
import type { Tally } from "../../core/compression/inflate-worker.ts";
import { sampleSize } from "../../long.ts";
import { SEED } from "../../random.ts";

/** Of each type: a twentieth of `KWIRE_FUZZ_COUNT`. */
const COUNT = Number(process.env.KWIRE_FUZZ_COUNT ?? sampleSize({ slow: 20_000, long: 200_000 })) / 20;

test.each(["gzip", "snappy", "lz4", "zstd"] as const)(
  `${COUNT} damaged streams of %s end in an answer (seed ${SEED})`,
  { timeout: 40 * 60_000 },
  async (type) => {
    const job = { name: "damage", types: [type], count: COUNT, seed: SEED, maxLength: 30_000 } as const;
    const [tally] = (await inWorker(job)) as [Tally];
    expect(tally.inflated + tally.refused + tally.refusedInBrowser).toBe(COUNT);
    console.log(tally);
  },
);
