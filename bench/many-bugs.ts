// `npm run bench -- many-bugs`: adds three small faults to each of 30 mutants of the scripted cluster, and counts how
// often the broker report still names the mutant.
//   --kwire COMMAND --suite N   what to measure; by default, this checkout's build and its latest suite
//   --half tuning|held-out      which small faults to draw, with --seed N
//   --verbose                   also print each miss, each new entry and the solo runs
//   --show NAME,NAME            print kwire's report for these faults, such as m07,long-metadata, or for none
//   --only ID                   run these checks instead of the usual ones
//   --fresh                     reuse no report of an earlier run
//   --choose                    replace the stored mutants that no longer exist, or that the suite misses
//   --jobs N                    how many runs overlap
//
// Each report is compared with the solo runs of its four faults. A mutant is still named if an entry has one of its
// symptoms, and no small fault's solo run explains that entry. One mutant often has several entries by itself.
// The runs skip the uses, the checks that the cluster fails on purpose, and most repeats in other versions or codecs.
// Entries that only come from the checks of waking a Fetch are ignored, because they vary.
import { readFileSync, writeFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { sumOf } from "../src/core/collections/index.ts";
import { UNSCRIPTED_CHECKS } from "../test/conformance/cluster/unscripted-checks.ts";
import { Dice } from "../test/troubleshoot/ledger/simulation/dice.ts";
import { HELD_OUT_FAULTS } from "./many-bugs/held-out-faults.ts";
import { indexMutants } from "./many-bugs/mutant-texts.ts";
import { Runs } from "./many-bugs/runs.ts";
import { type Report, scoreRun } from "./many-bugs/score.ts";
import { TUNING_FAULTS } from "./many-bugs/tuning-faults.ts";
import { showProgress } from "./mutants/progress.ts";
import { shuffled } from "./mutants/shuffled.ts";

const MUTANT_COUNT = 30;
const MUTANTS_FILE = new URL("many-bugs/mutants.json", import.meta.url);
const HALVES: Record<string, object> = { tuning: TUNING_FAULTS, "held-out": HELD_OUT_FAULTS };
/** Skipped to save time: the uses, and series that repeat others in each version or codec. */
const COSTLY_CHECKS = [
  "uses",
  ...["*-versions", "leave-v*", "*-snappy", "*-lz4", "*-zstd"].map((id) => `behaviour/${id}`),
];

const { values } = parseArgs({
  options: {
    kwire: { type: "string" },
    suite: { type: "string", default: "latest" },
    half: { type: "string", default: "tuning" },
    seed: { type: "string", default: "1" },
    jobs: { type: "string", default: "12" },
    only: { type: "string", multiple: true },
    show: { type: "string" },
    verbose: { type: "boolean" },
    fresh: { type: "boolean", default: false },
    choose: { type: "boolean" },
  },
});
const dice = new Dice(Number(values.seed));
const mutants: Record<string, string> = JSON.parse(readFileSync(MUTANTS_FILE, "utf8"));
const mutantIds = await indexMutants();
const runs = new Runs(
  [
    ...(values.kwire?.split(" ") ?? [process.execPath, "dist/bin/kwire.cjs"]),
    ...["conformance", "--suite", values.suite, "--allow-changes", "--keep", "--timeout", "4"],
    ...["--skip", UNSCRIPTED_CHECKS.join()],
    ...(values.only ? ["--only", values.only.join()] : ["--skip", COSTLY_CHECKS.join()]),
  ],
  values.fresh,
);

if (values.show) await show(values.show === "none" ? [] : values.show.split(","));
else if (values.choose) await chooseMutants();
else await measure();
runs.close();

function resolveFault(name: string): string {
  if (name in TUNING_FAULTS || name in HELD_OUT_FAULTS) return name;
  const text = mutants[name];
  if (!text)
    throw new Error(`expected one of ${Object.keys({ ...TUNING_FAULTS, ...mutants }).join(", ")}, got "${name}"`);
  if (!mutantIds.has(text)) throw new Error(`the code of ${name} has changed. Correct it in mutants.json: ${text}`);
  return text;
}

async function show(names: string[]): Promise<void> {
  const { stdout, stderr } = await runs.readText(names.map(resolveFault));
  console.log(stdout || stderr);
}

/** Tries the stored mutants, then random ones. The suite must catch a mutant, and the cluster must not throw. */
async function chooseMutants(): Promise<void> {
  const [{ reached }, clean] = await Promise.all([runs.readText([]), runs.readReport([])]);
  requireClean(clean);
  // `addLine` only writes the cluster's transcript.
  const drawn = shuffled(
    reached.filter((text) => !text.includes("addLine")),
    dice,
  );
  const candidates = [...new Set([...Object.values(mutants).filter((text) => mutantIds.has(text)), ...drawn])];
  const caught = new Set<string>();
  await runSideBySide(candidates, async (text) => {
    if (caught.size >= MUTANT_COUNT) return;
    showProgress(`Found ${caught.size} of ${MUTANT_COUNT} mutants.`);
    const { causes, error } = await runs.readReport([text], true);
    if (causes.length > 0 && !error) caught.add(text);
  });
  const chosen = candidates.filter((text) => caught.has(text)).slice(0, MUTANT_COUNT);
  const named = chosen.map((text, index) => [`m${String(index + 1).padStart(2, "0")}`, text]);
  writeFileSync(MUTANTS_FILE, `${JSON.stringify(Object.fromEntries(named), null, 2)}\n`);
  console.log(`Chose ${chosen.length} of the first ${candidates.indexOf(chosen.at(-1)!) + 1} mutants.`);
}

async function measure(): Promise<void> {
  const half = HALVES[values.half];
  if (!half) throw new Error(`--half: expected tuning or held-out, got "${values.half}"`);
  const draws = Object.keys(mutants).map((name) => [name, ...shuffled(Object.keys(half), dice).slice(0, 3)]);
  const faultNames = Object.keys({ ...half, ...mutants });
  const jobs = [[], ...faultNames.map((name) => [name]), ...draws].map((names) => ({
    key: names.join(),
    faults: names.map(resolveFault),
  }));
  const reports = new Map<string, Report>();
  await runSideBySide(jobs, async ({ key, faults }) => {
    reports.set(key, await runs.readReport(faults));
    if (faults.length === 0) requireClean(reports.get(key)!);
    showProgress(`Finished ${reports.size} of ${jobs.length} runs.`);
  });
  const getReport = (key: string): Report => reports.get(key)!;
  const trials = draws.map((names) => {
    const [combined, alone] = [getReport(names.join()), getReport(names[0]!)];
    return { names, combined, alone, ...scoreRun(combined, alone, names.slice(1).map(getReport)) };
  });
  const entryCount = sumOf(trials, ({ combined }) => combined.causes.length);
  const formatShare = (count: number): string =>
    `${count} of ${entryCount} (${Math.round((100 * count) / entryCount)} %)`;
  const countCaught = (names: string[]): string =>
    `${names.filter((name) => getReport(name).causes.length > 0).length} of ${names.length}`;
  const blockedCount = sumOf(trials, ({ combined }) => combined.skipped.length - getReport("").skipped.length);
  console.log(`Mutants still named: ${trials.filter(({ isNamed }) => isNamed).length} of ${trials.length}
Entries that no solo run has: ${formatShare(sumOf(trials, ({ newEntries }) => newEntries.length))}
Entries beyond one for each fault: ${formatShare(sumOf(trials, ({ surplusCount }) => surplusCount))}
Checks that the faults block, on average: ${Math.round(blockedCount / trials.length)}
Caught alone: ${countCaught(Object.keys(mutants))} mutants, ${countCaught(Object.keys(half))} small faults
Runs that ended early: ${[...reports.values()].filter(({ error }) => error).length} of ${reports.size}`);
  if (!values.verbose) return;
  for (const { names, combined, alone, isNamed, newEntries } of trials) {
    if (isNamed && newEntries.length === 0 && !combined.error) continue;
    console.log(`\n${isNamed ? "Named" : "MISSED"}: --show ${names.join()}\n  ${mutants[names[0]!]}`);
    for (const { summary, checks } of alone.causes)
      console.log(
        `  alone: ${summary} Now skipped: ${checks.filter((id) => combined.skipped.includes(id)).length} of ${checks.length}.`,
      );
    for (const entry of combined.causes)
      console.log(`  ${newEntries.includes(entry) ? "NEW" : "combined"}: ${entry.summary}`);
    if (combined.error) console.log(`  error: ${combined.error}`);
  }
  for (const name of faultNames)
    console.log(`\n${name} alone:\n  ${listProblems(getReport(name)).join("\n  ") || "no entry"}`);
}

function listProblems({ causes, error }: Report): string[] {
  return [...causes.map(({ summary }) => summary), ...(error ? [error] : [])];
}

function requireClean(report: Report): void {
  const problems = listProblems(report);
  if (problems.length > 0) throw new Error(`expected no failure without a fault, got: ${problems.join(" ")}`);
}

async function runSideBySide<Item>(items: readonly Item[], handle: (item: Item) => Promise<void>): Promise<void> {
  const queue = items.values();
  const work = async (): Promise<void> => {
    for (const item of queue) await handle(item);
  };
  await Promise.all(Array.from({ length: Number(values.jobs) }, work));
}
