// Runs the checks and tests of `npm test` after the installation. Arguments are passed to vitest.
// `--check-only` leaves out the tests.
import { bundleCatalog } from "./lib/build-steps.ts";
import { runStep } from "./lib/step.ts";
import { formatTally, sumTallies, type Tally, tallyStep } from "./lib/tally.ts";
import { runVitest } from "./lib/vitest.ts";

const tallies: Tally[] = [];
tallies.push(tallyStep(await bundleCatalog()));
tallies.push(tallyStep(await runStep("types", { command: "tsc", args: ["-p", "tsconfig.json"] })));
// The package is compiled with different settings.
const build = ["-p", "tsconfig.build.json", "--noEmit"];
tallies.push(tallyStep(await runStep("types of the package", { command: "tsc", args: build })));
const users = ["-p", "tsconfig.users.json"];
tallies.push(tallyStep(await runStep("types of the site and the examples", { command: "tsc", args: users })));
tallies.push(tallyStep(await runStep("lint and format", { command: "biome", args: ["check", "."] })));
tallies.push(tallyStep(await runStep("unused code", { command: "knip", args: [] })));
if (!process.argv.includes("--check-only")) tallies.push(await runVitest(process.argv.slice(2)));

const sum = sumTallies(tallies);
console.log(formatTally(sum));
process.exitCode = sum.failed === 0 ? 0 : 1;
