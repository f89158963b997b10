// For more runs: KWIRE_FUZZ_RUNS=20 KWIRE_FUZZ_SEED=1 npm test -- test/troubleshoot/diagnosis/healthy.test.ts

import { describe, expect, test } from "vitest";
import { diagnose } from "../../../src/public/traffic.ts";
import { sample } from "../../long.ts";
import { randomOf, SEED } from "../../random.ts";
import { randomSieves, type Sieve, WholeCapture } from "./partial-captures.ts";
import { isLarge, problemsIn, RECORDINGS, read } from "./recorded.ts";
import { range } from "./script.ts";

const RUNS = Number(process.env.KWIRE_FUZZ_RUNS ?? 1);
const HEALTHY = RECORDINGS.filter(({ finding }) => !finding);

test("at most a quarter of the healthy captures have a note", () => {
  expect(HEALTHY.filter(({ notes }) => notes).length).toBeLessThanOrEqual(HEALTHY.length / 4);
});

describe.for(sample(HEALTHY, HEALTHY.length / 6))("$file", { timeout: 60_000 * RUNS }, ({ file, notes = [] }) => {
  async function problemsWith(sievesOf: (capture: WholeCapture) => [string, Sieve][]): Promise<string[]> {
    const capture = new WholeCapture(read(file));
    const texts: string[] = [];
    for (const [title, keeps] of sievesOf(capture))
      for (const { id, summary } of await problemsIn(capture.only(keeps))) texts.push(`${title}: ${id}: ${summary}`);
    return texts;
  }

  test("has no problem, and only the notes that are true", async () => {
    expect((await diagnose(read(file))).findings).toMatchObject(notes.map((id) => ({ id, severity: "note" })));
  });

  test("has no problem if the capture loses packets, or starts late", async () => {
    const random = randomOf(SEED + read(file).length);
    const sieves = range(RUNS).flatMap(() => randomSieves(random));
    const step = RUNS === 1 && isLarge(file) ? 4 : 1;
    const first = Math.floor(step * random());
    expect(await problemsWith(() => sieves.filter((_, i) => i % step === first))).toEqual([]);
  });

  test("has no problem in one direction alone", async () => {
    const sieves: [string, Sieve][] = [
      ["only requests", ({ isRequest }) => isRequest],
      ["only responses", ({ isRequest }) => !isRequest],
    ];
    expect(await problemsWith(() => sieves)).toEqual([]);
  });

  test("has no problem in the traffic of one broker", async () => {
    const only = (port: number): [string, Sieve] => [`only port ${port}`, ({ brokerPort }) => brokerPort === port];
    expect(await problemsWith(({ brokerPorts }) => (brokerPorts.length > 1 ? brokerPorts.map(only) : []))).toEqual([]);
  });
});
