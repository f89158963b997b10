// Compares the tap's verdict with the log of three real brokers and the producer's own count, in 200 runs.
// Needs Java, Maven, Python, Go, kcat and `npm run build -- --package`.
// Run: node bench/tap-verdict.ts [--scenario NAME] [--client NAME] [--style NAME] [--seed N] [--jobs N] [--keep FOLDER]
// You can repeat the first four. --keep saves the recording, report and log of each disagreement.
import { cpSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { Cluster } from "../test/e2e/kafka/cluster.ts";
import { CASES, type Case, isSafe, nameOf } from "../test/e2e/troubleshoot/tap/verdict/cases.ts";
import {
  EXIT_CODES,
  harmsIn,
  type Outcome,
  outcomeOf,
  unseenHarm,
  wrongCounts,
} from "../test/e2e/troubleshoot/tap/verdict/compare.ts";
import { folderOf, prepare, runTrial, type Trial } from "../test/e2e/troubleshoot/tap/verdict/trial.ts";

interface Result {
  one: Case;
  /** `broken` means that the program didn't finish, or that the exit code doesn't fit the verdict. */
  outcome: Outcome | "broken";
  isHarmed: boolean;
  isExact: boolean;
  /** Empty if the tap agrees with the log, and the run went as planned. */
  notes: string[];
}

const FILTER = { type: "string", multiple: true } as const;
const { jobs, keep, ...filters } = parseArgs({
  options: {
    scenario: FILTER,
    client: FILTER,
    style: FILTER,
    seed: FILTER,
    jobs: { type: "string", default: "5" },
    keep: { type: "string" },
  },
}).values;
const cases = CASES.filter((one) =>
  Object.entries(filters).every(([name, values]) => values.includes(`${one[name as keyof Case]}`)),
);
if (cases.length === 0) throw new Error("No run matches. test/e2e/troubleshoot/tap/verdict/cases.ts has the names.");

async function judge(one: Case, trial: Trial): Promise<Result> {
  const { report, exitCode, truth } = trial;
  if (exitCode !== EXIT_CODES[report.verdict]) throw new Error(`verdict ${report.verdict}, exit code ${exitCode}`);
  const [outcome, harms, notes] = [outcomeOf(trial), harmsIn(truth), wrongCounts(trial)];
  const isExact = notes.length === 0;
  if (!isExact) {
    const { neverSent, firstSentLate } = await unseenHarm(trial);
    if (neverSent > 0) notes.push(`${neverSent} never sent`);
    if (firstSentLate > 0) notes.push(`${firstSentLate} first sent out of order`);
  }
  if (outcome !== "right") notes.push(`the tap says ${report.verdict}`, ...report.reasons);
  if (isSafe(one) && harms.length > 0) notes.push(`safe settings, but the log shows ${harms.join(", ")}`);
  else if (outcome === "unknown") notes.push(`the log shows ${harms.join(", ") || "no harm"}`);
  return { one, outcome, isHarmed: harms.length > 0, isExact, notes };
}

function tally(results: Result[]): Record<string, number> {
  const count = (wanted: Result["outcome"]): number => results.filter(({ outcome }) => outcome === wanted).length;
  return {
    runs: results.length,
    harmed: results.filter(({ isHarmed }) => isHarmed).length,
    right: count("right"),
    "false alarms": count("false alarm"),
    misses: count("miss"),
    unknown: count("unknown"),
    "no hit": count("no hit"),
    broken: count("broken"),
    "exact counts": results.filter(({ isExact }) => isExact).length,
  };
}

await using cluster = new Cluster();
const programs = await prepare(cluster);
const results: Result[] = [];

async function work(queue: Iterable<Case>): Promise<void> {
  for (const one of queue) {
    const result = await runTrial(cluster, programs, one)
      .then((trial) => judge(one, trial))
      .catch((error): Result => ({ one, outcome: "broken", isHarmed: false, isExact: false, notes: [`${error}`] }));
    results.push(result);
    if (results.length % 20 === 0) console.error(`${results.length} of ${cases.length} runs are done`);
    if (result.notes.length === 0) continue;
    console.log(`${nameOf(one)}: ${result.outcome}: ${result.notes.join("; ")}`);
    if (keep) cpSync(folderOf(cluster, one), join(keep, nameOf(one)), { recursive: true });
  }
}

const queue = cases.values();
await Promise.all(Array.from({ length: Number(jobs) }, () => work(queue)));

const groups = {
  ...Object.groupBy(results, ({ one }) => one.scenario),
  ...Object.groupBy(results, ({ one }) => one.client),
  ...Object.groupBy(results, ({ one }) => (isSafe(one) ? "safe" : "unsafe")),
  all: results,
};
console.table(Object.fromEntries(Object.entries(groups).map(([name, group]) => [name, tally(group)])));
process.exitCode = results.every(({ outcome }) => outcome === "right" || outcome === "no hit") ? 0 : 1;
