// `npm run bench -- mutants [--since COMMIT] [PATH…] [--sample N] [--seed N] [--test PATH]… [--fast] [--quick]`: plants small
// bugs in the source, and prints each one that the fast and the slow tests don't catch.
//
//   --since COMMIT  only in the lines of `src/` that changed since this commit, also in the working tree
//   --until COMMIT  not in the lines that changed after this commit
//   PATH            only in this file or folder
//   --test PATH     only with the tests in this file or folder
//   --fast          only with the tests of `npm test`
//   --quick         without the slow pass, which tries the mutants in constants and hooks
//
// Stryker makes the mutants, but doesn't run them: it would run all covering tests again for each survivor.
// `mutants/runner.ts` tries many mutants in one run of a test.
//
// Some mutants are harmless, so read an uncaught one before you write a test for it. A test's child process runs the
// unchanged code, so it catches no mutant.
import { existsSync, globSync } from "node:fs";
import { relative, resolve } from "node:path";
import { parseArgs } from "node:util";
import { ROOT } from "../scripts/lib/repository.mjs";
import { listTestFiles } from "../test/tiers.ts";
import { Dice } from "../test/troubleshoot/ledger/simulation/dice.ts";
import { findChangedLines, isCommit } from "./mutants/changed-lines.ts";
import { Hunt } from "./mutants/hunt.ts";
import { describeMutant, type Instrumented, instrument, type Mutant } from "./mutants/instrument.ts";
import { showProgress } from "./mutants/progress.ts";
import { findRelatedTests } from "./mutants/related-tests.ts";
import { shuffled } from "./mutants/shuffled.ts";
import { openTestPool } from "./mutants/test-pool.ts";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    since: { type: "string" },
    until: { type: "string" },
    sample: { type: "string" },
    seed: { type: "string", default: "1" },
    test: { type: "string", multiple: true, default: [] },
    fast: { type: "boolean", default: false },
    quick: { type: "boolean", default: false },
  },
});
const { since, until } = values;
if (since === undefined && positionals.length === 0) fail("expected --since COMMIT or a path, such as --since HEAD");
for (const [flag, commit] of Object.entries({ since, until }))
  if (commit !== undefined && !isCommit(ROOT, commit)) fail(`--${flag}: expected a commit, got "${commit}"`);
const sampleSize = values.sample === undefined ? undefined : parseCount("--sample", values.sample);
const seed = parseCount("--seed", values.seed);
process.env.KWIRE_TIER = "slow";

const tests = keepInside(values.test, listTestFiles(values.fast ? "fast" : undefined), "tests outside test/e2e");
const changedLines = since === undefined ? undefined : findChangedLines(ROOT, since);
const laterLines = until === undefined ? undefined : findChangedLines(ROOT, until);
const files = keepInside(positionals, globSync("src/**/*.ts", { cwd: ROOT }).sort(), "TypeScript files of src/").filter(
  (file) => changedLines?.has(file) ?? true,
);
const where = positionals.join(", ") || "src/";
if (files.length === 0) stop(`No TypeScript in ${where} has new or changed lines since ${since}.`);

const instrumented = new Map<string, Instrumented>();
for (const file of files) {
  showProgress(`Making mutants for file ${instrumented.size + 1} of ${files.length}.`);
  instrumented.set(file, await instrument(file));
}
const mutants = [...instrumented.values()]
  .flatMap((file) => file.mutants)
  .filter(({ file, line }) => (changedLines?.get(file)?.has(line) ?? true) && !laterLines?.get(file)?.has(line));
if (mutants.length === 0) stop(`The chosen lines of ${where} have no code in which to plant a bug.`);

const chosen = new Set(shuffled(mutants, new Dice(seed)).slice(0, sampleSize));
const sample = mutants.filter((mutant) => chosen.has(mutant));
const ids = new Set(sample.map(({ id }) => id));
const mutatedFiles = [...new Set(sample.map(({ file }) => file))];
const sources = new Map(mutatedFiles.map((file) => [file, instrumented.get(file)!.codeWith(ids)]));
const relatedTests = findRelatedTests(tests, sample);
console.error(
  `Trying ${sample.length} of ${mutants.length} mutants with ${relatedTests.size} test files. Seed: ${seed}.`,
);

const pool = await openTestPool([...relatedTests.keys()], sources);
const hunt = new Hunt(pool, relatedTests);
await hunt.switchMutants();
if (!values.quick) await hunt.restartWithMutants();
await pool.close();
printResult();
process.exit(Number(hunt.brokenFiles.size > 0));

function printResult(): void {
  const alive = sample.filter(({ id }) => !hunt.caught.has(id));
  const undecided = alive.filter(({ id }) => hunt.isUndecided(id));
  const survivors = alive.filter((mutant) => !undecided.includes(mutant));
  const describe = (mutant: Mutant): string => describeMutant(mutant, hunt.reached.has(mutant.id));
  console.log(`The tests caught ${hunt.caught.size} of ${sample.length} mutants.`);
  printList("Survivors", survivors.map(describe));
  printList("Undecided, because a test that might catch them didn't run with them", undecided.map(describe));
  printList("Test files that fail without mutants", [...hunt.brokenFiles]);
  if (alive.length > 0)
    printList("Test files that start processes or threads, which run without mutants", [...hunt.filesWithProcesses]);
}

function printList(title: string, lines: readonly string[]): void {
  if (lines.length > 0) console.log(`\n${title} (${lines.length}):\n${lines.join("\n")}`);
}

/** Without paths, it keeps all files. */
function keepInside(paths: readonly string[], files: string[], kind: string): string[] {
  const isInside = (file: string, path: string): boolean =>
    !relative(resolve(ROOT, path), resolve(ROOT, file)).startsWith("..");
  for (const path of paths)
    if (!files.some((file) => isInside(file, path)))
      fail(`${path}: expected ${kind}, got ${existsSync(resolve(ROOT, path)) ? "none" : "a path that doesn't exist"}`);
  return paths.length === 0 ? files : files.filter((file) => paths.some((path) => isInside(file, path)));
}

function parseCount(flag: string, text: string): number {
  if (!/^[1-9]\d*$/.test(text)) fail(`${flag}: expected a positive integer, got "${text}"`);
  return Number(text);
}

function fail(message: string): never {
  console.error(`mutants: ${message}`);
  process.exit(2);
}

function stop(message: string): never {
  console.log(message);
  process.exit(0);
}
