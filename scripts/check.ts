// Runs `npm test` after the installation: the static checks and the fast tests. `--all` adds the slow tests, and
// `--check-only` leaves out all tests. With paths, only their tests run. Other arguments are passed to vitest.
import { globSync } from "node:fs";
import { relative } from "node:path";
import { parseCLI } from "vitest/node";
import { isCiPath } from "../test/tiers.ts";
import { bundleCatalog } from "./lib/build-steps.ts";
import { runStep } from "./lib/step.ts";
import { formatTally, sumTallies, type Tally, tallyStep } from "./lib/tally.ts";
import { CI_CONFIG, runVitest } from "./lib/vitest.ts";

async function runStaticChecks(): Promise<Tally[]> {
  const results = [
    await runStep("types", { command: "tsc", args: ["-p", "tsconfig.json"] }),
    // The first step has checked these files. This one only checks that their declarations can be written.
    await runStep("types of the package", {
      command: "tsc",
      args: ["-p", "tsconfig.build.json", "--noEmit", "--noCheck"],
    }),
    await runStep("types of the site and the examples", { command: "tsc", args: ["-p", "tsconfig.users.json"] }),
    await runStep("lint and format", { command: "biome", args: ["check", "."] }),
    await runStep("unused code", { command: "knip", args: [] }),
  ];
  return results.map(tallyStep);
}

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
  tallies.push(...(await runStaticChecks()));
  if (!args.includes("--check-only"))
    tallies.push(await runVitest(vitestArgs, args.includes("--all") ? "all" : "fast"));
} else {
  const ciPaths = paths.filter(isCiPath);
  const otherPaths = paths.filter((path) => !isCiPath(path));
  const options = vitestArgs.filter((arg) => !paths.includes(arg));
  if (otherPaths.length > 0) tallies.push(await runVitest([...otherPaths, ...options]));
  if (ciPaths.length > 0) tallies.push(await runVitest([...CI_CONFIG, ...ciPaths, ...options]));
}

const sum = sumTallies(tallies);
console.log(formatTally(sum));
process.exitCode = sum.failed === 0 ? 0 : 1;
