// `node bench/mutants.ts [PATH…] [--target NAME] [--sample N] [--seed N] [--test PATH]…`: plants small bugs in the source,
// and counts how many of them the fast tests catch. It prints each survivor. By default, it tries all mutants of the ledger
// and the verdict. `--target conformance` takes the judges of the conformance checks, and the scripted cluster.
//
// Stryker makes the mutants, but doesn't run them: it would run all covering tests again for each survivor.
// `mutants/runner.ts` tries many mutants in one run of a test.
import { globSync, statSync } from "node:fs";
import { join, relative, resolve } from "node:path";
import { parseArgs } from "node:util";
import { Dice } from "../test/troubleshoot/ledger/simulation/dice.ts";
import { instrument } from "./mutants/instrument.ts";
import { runTests } from "./mutants/run-tests.ts";
import { shuffled } from "./mutants/shuffled.ts";
import { TARGETS } from "./mutants/targets.ts";

const ROOT = join(import.meta.dirname, "..");

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    sample: { type: "string", default: "Infinity" },
    seed: { type: "string", default: "1" },
    test: { type: "string", multiple: true },
    target: { type: "string", default: "ledger" },
  },
});
const target = TARGETS[values.target];
if (!target) throw new Error(`--target: expected ${Object.keys(TARGETS).join(" or ")}, got ${values.target}`);
process.env.KWIRE_TIER ??= target.tier;

function filesIn(paths: readonly string[], pattern: string): string[] {
  const files = paths
    .flatMap((path) => (/[*{]/.test(path) ? globSync(resolve(ROOT, path)).sort() : resolve(ROOT, path)))
    .flatMap((path) => (statSync(path).isFile() ? path : globSync(join(path, pattern)).sort()));
  return [...new Set(files)];
}

const oneLine = (code: string): string => code.replace(/\s+/g, " ").replace(/(?<=^.{70}).+/, "…");

const { mutants, sourcesWith } = await instrument(
  filesIn(positionals.length > 0 ? positionals : target.sources, "**/*.ts"),
);
const sample = shuffled(mutants, new Dice(Number(values.seed)))
  .slice(0, Number(values.sample))
  .sort((a, b) => a.id - b.id);
const leftOut = filesIn(target.leftOut, "**/*.test.ts");
const tests = filesIn(values.test ?? target.tests, "**/*.test.ts").filter((file) => !leftOut.includes(file));
const { caught, reached, slowTests, errors } = await runTests(tests, sourcesWith(new Set(sample.map(({ id }) => id))));

for (const { id, file, line, original, replacement } of sample.filter(({ id }) => !caught.has(id))) {
  const note = reached.has(id) ? "" : " (not reached)";
  console.log(`${relative(ROOT, file)}:${line}${note}  ${oneLine(original)}  →  ${oneLine(replacement)}`);
}
const percent = ((100 * caught.size) / sample.length).toFixed(1);
console.log(`The tests caught ${caught.size} of ${sample.length} mutants: ${percent} %.`);
console.log(`There are ${mutants.length} mutants in all. Seed: ${values.seed}. Tests left out as slow: ${slowTests}.`);
for (const error of errors) console.error(`This test fails without mutants: ${error}`);
process.exitCode = Number(errors.length > 0);
