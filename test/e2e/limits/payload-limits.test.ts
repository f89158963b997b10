import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { expect, test } from "vitest";
import { sample } from "../../long.ts";
import { BOMBS } from "./payload-bombs.ts";

const HEAP_MB = 300;
const CAP_MB = 600;
const BOMB_NAMES = Object.keys(BOMBS);

test.for(sample(BOMB_NAMES, BOMB_NAMES.length / 2))(`%s: decoding ends within ${CAP_MB} MB`, (name) => {
  const args = [`--max-old-space-size=${HEAP_MB}`, join(import.meta.dirname, "payload-bombs.ts"), name];
  const { outcome, peakMb } = JSON.parse(execFileSync(process.execPath, args, { encoding: "utf8" }));
  expect(outcome).toMatch(BOMBS[name]!.outcome);
  expect(peakMb).toBeLessThan(CAP_MB);
});
