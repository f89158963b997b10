// Prepares and runs the parts of `.ci/run` that follow `npm test`, and prints the time of each.
import { cpus } from "node:os";
import { runJob } from "./lib/ci-jobs.ts";
import { planStages, type Stage } from "./lib/ci-stages.ts";
import { measureCpuSince } from "./lib/cpu-time.ts";
import { isInterrupted, run } from "./lib/run.ts";
import { formatTally, sumTallies, type Tally, tallyStep } from "./lib/tally.ts";

const BACKGROUND_LIMIT_MS = 60 * 60_000;

const parts = process.argv.slice(2);

/** Prints the job's output at its end, so that it doesn't mix with the foreground's. */
async function runInBackground(job: string): Promise<Tally> {
  console.log(`Starting ${job} in the background.`);
  let tally: Tally | undefined;
  const { code, output, isLate } = await run(process.execPath, ["scripts/lib/ci-background.ts", job, ...parts], {
    capture: true,
    // With a limit, the process also gets a session of its own.
    limitMs: BACKGROUND_LIMIT_MS,
    onStart: (child) =>
      child.on("message", (message: Tally) => {
        tally = message;
      }),
  });
  console.log(output);
  if (tally && !isLate) return tally;
  console.log(isLate ? `✗ ${job} didn't end in time` : `✗ ${job} ended early, with exit code ${code}`);
  return tallyStep(false);
}

async function runInTurn(stage: Stage, priority: keyof Stage): Promise<Tally> {
  const tallies: Tally[] = [];
  for (const job of stage[priority]) {
    if (isInterrupted()) break;
    const startedAt = Date.now();
    const cpusBefore = cpus();
    const tally = await (priority === "foreground" ? runJob(job, parts) : runInBackground(job));
    const seconds = Math.round((Date.now() - startedAt) / 1000);
    const cpu = measureCpuSince(cpusBefore);
    const rest = priority === "foreground" ? `${cpu.idle} s idle` : "in the background";
    console.log(`Time of ${job}: ${seconds} s, ${cpu[priority]} s of CPU, ${rest}. ${tally.failed} failed.`);
    tallies.push(tally);
  }
  return sumTallies(tallies);
}

const tallies: Tally[] = [];
for (const stage of planStages(parts))
  tallies.push(...(await Promise.all([runInTurn(stage, "foreground"), runInTurn(stage, "background")])));
// A run that was cut short hasn't passed, whatever its tests say.
if (isInterrupted()) tallies.push(tallyStep(false));
const sum = sumTallies(tallies);
console.log(formatTally(sum));
process.exitCode = sum.failed === 0 ? 0 : 1;
