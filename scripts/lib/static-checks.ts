import { runStep, type StepCommand } from "./step.ts";
import { sumTallies, type Tally, tallyStep } from "./tally.ts";

type StaticChecks = Record<string, StepCommand>;

/** The checks of `npm test`. */
export const QUICK_CHECKS: StaticChecks = {
  "types of the source": checkTypes("src/tsconfig.json"),
  "lint and format": { command: "biome", args: ["check", "."] },
};

/** `npm run check` and `.ci/run` add these. */
export const OTHER_CHECKS: StaticChecks = {
  "types of the tests and scripts": checkTypes("tsconfig.json"),
  // This only checks that the declarations can be written.
  "types of the package": { command: "tsc", args: ["-p", "tsconfig.build.json", "--noEmit", "--noCheck"] },
  "types of the site": checkTypes("site/tsconfig.json"),
  "types for browsers": checkTypes("tsconfig.browser.json"),
  "types of the examples": checkTypes("tsconfig.users.json"),
  "unused code": { command: "knip", args: [] },
};

/** Runs checks one after the other. Each counts as one test. */
export async function runStaticChecks(checks: StaticChecks): Promise<Tally> {
  const tallies: Tally[] = [];
  for (const [title, step] of Object.entries(checks)) tallies.push(tallyStep(await runStep(title, step)));
  return sumTallies(tallies);
}

/** After the first run, the compiler only checks what a change affects. */
function checkTypes(project: string): StepCommand {
  const state = `.cache/tsc/${project}.tsbuildinfo`;
  return { command: "tsc", args: ["-p", project, "--incremental", "--tsBuildInfoFile", state] };
}
