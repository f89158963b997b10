// Runs `npm test` after the installation: the quick static checks and the fast tests. `--all` adds the other checks and
// the slow tests, and `--check-only` runs only the checks. With paths, only their tests run. Other arguments go to vitest.
import { globSync } from "node:fs";
import { relative } from "node:path";
import { parseCLI } from "vitest/node";
import { isEndToEnd } from "../test/tiers.ts";
import { bundleCatalog } from "./lib/build-steps.ts";
import { OTHER_CHECKS, QUICK_CHECKS, runStaticChecks } from "./lib/static-checks.ts";
import { formatTally, sumTallies, tallyStep } from "./lib/tally.ts";
import { E2E_CONFIG, runVitest } from "./lib/vitest.ts";

const args = process.argv.slice(2);
const vitestArgs = args.filter((arg) => arg !== "--all" && arg !== "--check-only");
const paths = parseCLI(["vitest", "run", ...vitestArgs], { allowUnknownOptions: true }).filter;

const testFiles = globSync("test/**/*.test.ts").map((file) => file.toLowerCase());
for (const path of paths) {
  // vitest also takes a part of a path, and a line number after it.
  const wanted = relative(".", path.replace(/:\d+$/, "")).toLowerCase();
  if (testFiles.some((file) => file.includes(wanted))) continue;
  console.error(`npm test: no test file matches ${JSON.stringify(path)}`);
  process.exit(2);
}

const tallies = [tallyStep(await bundleCatalog())];
if (paths.length === 0) {
  const tier = args.includes("--all") ? undefined : "fast";
  const hasTests = !args.includes("--check-only");
  tallies.push(
    await runStaticChecks(hasTests && tier === "fast" ? QUICK_CHECKS : { ...QUICK_CHECKS, ...OTHER_CHECKS }),
  );
  if (hasTests) tallies.push(await runVitest(vitestArgs, tier));
} else {
  const endToEndPaths = paths.filter(isEndToEnd);
  const otherPaths = paths.filter((path) => !isEndToEnd(path));
  const options = vitestArgs.filter((arg) => !paths.includes(arg));
  if (otherPaths.length > 0) tallies.push(await runVitest([...otherPaths, ...options]));
  if (endToEndPaths.length > 0) tallies.push(await runVitest([...E2E_CONFIG, ...endToEndPaths, ...options]));
}

const sum = sumTallies(tallies);
console.log(formatTally(sum));
process.exitCode = sum.failed === 0 ? 0 : 1;
