import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import type { Reporter, TestModule } from "vitest/node";
import { isFast, TIER } from "../../test/tiers.ts";
import { ROOT } from "./repository.mjs";

const LATEST = `${ROOT}.cache/durations.json`;

/** Returns how long each test file took in its last run on this machine, in ms. */
export function readLatestDurations(): Record<string, number> {
  try {
    return JSON.parse(readFileSync(LATEST, "utf8"));
  } catch {
    return {};
  }
}

/** Notes how long each file takes in its own tier. Imports don't count, because the first file pays for all. */
export default class DurationReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    const durations = readLatestDurations();
    for (const module of modules) {
      const path = module.relativeModuleId;
      const isOwnTier = TIER === (isFast(path) ? "fast" : "slow");
      if (isOwnTier && module.state() === "passed") durations[path] = Math.round(module.diagnostic().duration);
    }
    mkdirSync(dirname(LATEST), { recursive: true });
    writeFileSync(LATEST, JSON.stringify(durations));
  }
}
