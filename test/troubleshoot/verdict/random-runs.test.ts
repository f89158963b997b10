import { expect, test } from "vitest";
import { sampleSize } from "../../long.ts";
import { produce } from "./random-producer.ts";
import { serve } from "./random-service.ts";

const RUNS = sampleSize({ slow: 64, long: 384 });
const SERVICES = sampleSize({ slow: 100, long: 400 });

test(`in ${RUNS} random runs, the counts are those of the broker's log`, async () => {
  const harms = new Set<string>();
  for (let seed = 0; seed < RUNS; seed++) {
    const { report, finalReport, log, confirmed } = produce(seed);
    const { records } = report();
    const stored = [...new Set(log)];
    const expected = {
      sent: 120,
      stored: stored.length,
      lost: 0,
      givenUp: 120 - stored.length,
      writtenTwice: stored.filter((value) => log.indexOf(value) !== log.lastIndexOf(value)).length,
      reordered: stored.filter((value, i) => stored.slice(0, i).some((earlier) => Number(earlier) > Number(value)))
        .length,
      unconfirmed: stored.filter((value) => !confirmed.has(value)).length,
    };
    expect(records, `seed ${seed}`).toEqual(expected);
    expect(await finalReport(), `seed ${seed}`).toMatchObject({ basis: "log", records: expected });
    for (const [name, count] of Object.entries(expected)) if (count > 0) harms.add(name);
  }
  expect([...harms].sort()).toEqual(["givenUp", "reordered", "sent", "stored", "unconfirmed", "writtenTwice"]);
});

test(`in ${SERVICES} random services, with any keys, no loss passes and no complete run fails`, async () => {
  const outcomes = new Set<string>();
  for (let seed = 0; seed < SERVICES; seed++) {
    const { finalReport, hasLoss, habits } = serve(seed);
    const { verdict, reasons } = await finalReport();
    const label = JSON.stringify({ seed, ...habits, reasons });
    expect(verdict, label).not.toBe(hasLoss ? "passed" : "failed");
    if (verdict === "unknown") expect(reasons.join(), label).toMatch(/give each|make each|leave out|add keys/i);
    outcomes.add(`${habits.keys} ${verdict}`);
  }
  expect(outcomes.size, "each of four kinds of keys gets all three verdicts").toBe(12);
});
