// `npm run bench -- broker-mutants [--count N] [--seed N]`: plants one bug at a time in the scripted cluster,
// runs the checks of a broker on it, and prints each bug that they miss.
//
// A bug only counts as caught if a check fails repeatedly. Checks that the cluster fails on purpose are skipped.
import { fork } from "node:child_process";
import { once } from "node:events";
import { parseArgs } from "node:util";
import { Dice } from "../test/troubleshoot/ledger/simulation/dice.ts";
import { listHandlerMutants } from "./broker-mutants/handlers.ts";
import type { Job, Outcome } from "./broker-mutants/worker.ts";
import { describeMutant } from "./mutants/instrument.ts";
import { showProgress } from "./mutants/progress.ts";
import { shuffled } from "./mutants/shuffled.ts";

/** Each has one mutant at a time, and often waits. */
const WORKER_COUNT = 6;

const { values } = parseArgs({
  options: {
    count: { type: "string", default: "100" },
    seed: { type: "string", default: "1" },
  },
});
const planted = await listHandlerMutants();
const workers = Array.from({ length: WORKER_COUNT }, () => fork(new URL("broker-mutants/worker.ts", import.meta.url)));
// A switch can't change what has already run when a file was imported.
const [[fixedAtImport]] = (await Promise.all(workers.map((worker) => once(worker, "message")))) as [[string[]]];
const allMutants = planted.filter(({ id }) => !fixedAtImport.includes(id));
const chosen = new Set(shuffled(allMutants, new Dice(Number(values.seed))).slice(0, Number(values.count)));
const mutants = allMutants.filter((mutant) => chosen.has(mutant));
console.log(`Trying ${mutants.length} of ${allMutants.length} mutants. Seed: ${values.seed}.`);

const [{ series: allSeries }] = (await runJobs([{}])) as [Outcome];
const clean = await runJobs(allSeries.map((series) => ({ series: [series] })));
const falseAlarm = clean.find(({ failure }) => failure);
if (falseAlarm) throw new Error(`${falseAlarm.failure} fails without a mutant`);
// Only a series that comes to a mutant's code can catch it.
const jobs = mutants.map(({ id }) => ({
  mutant: id,
  series: allSeries.filter((_, index) => clean[index]!.reached.includes(id)),
}));
const outcomes = await runJobs(jobs);
const survivors = mutants.flatMap((mutant, index) =>
  outcomes[index]!.failure ? [] : describeMutant(mutant, jobs[index]!.series.length > 0),
);
console.log(`The checks catch ${mutants.length - survivors.length} of ${mutants.length} mutants.`);
console.log(`\nSurvivors (${survivors.length}):\n${survivors.join("\n")}`);
for (const worker of workers) worker.kill();

async function runJobs(jobs: readonly Job[]): Promise<Outcome[]> {
  const outcomes: Outcome[] = [];
  const queue = jobs.entries();
  await Promise.all(
    workers.map(async (worker) => {
      for (const [index, job] of queue) {
        showProgress(`Run ${index + 1} of ${jobs.length}.`);
        worker.send(job);
        [outcomes[index]] = await once(worker, "message");
      }
    }),
  );
  return outcomes;
}
