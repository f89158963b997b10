import { existsSync, mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Tier } from "../../test/tiers.ts";
import { run } from "./run.ts";
import { readVitestReport, type Tally, tallyStep } from "./tally.ts";

/** The arguments for the tests that need a build or other programs. */
export const E2E_CONFIG: readonly string[] = ["--config", "test/e2e/vitest.config.ts"];

/**
 * Runs vitest, shows its report on the terminal, and counts the tests. The titles of skipped and failed tests are printed.
 * @param args additional arguments, such as a configuration or files
 * @param tier by default, all tests run
 */
export async function runVitest(args: readonly string[], tier?: Tier): Promise<Tally> {
  using directory = mkdtempDisposableSync(join(tmpdir(), "kwire-tests-"));
  const file = join(directory.path, "report.json");
  const reporters = ["default", "json", `${import.meta.dirname}/slowest-files.ts`].map((name) => `--reporter=${name}`);
  const { code } = await run("vitest", ["run", ...reporters, `--outputFile.json=${file}`, ...args], {
    env: { KWIRE_TIER: tier },
  });
  if (!existsSync(file)) return tallyStep(code === 0);
  const { tally, skipped, failed } = readVitestReport(file);
  for (const title of skipped) console.log(`skipped: ${title}`);
  for (const title of failed) console.log(`✗ ${title}`);
  // Errors outside of tests, such as an unhandled rejection, only show in the exit code.
  if (code === 0 || tally.failed > 0) return tally;
  console.log("✗ an error outside of the tests: see vitest's report");
  return { ...tally, failed: 1 };
}
