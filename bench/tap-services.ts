// Compares the tap's verdict on whole services with the log of three real brokers, with three replicas.
// Needs Java, Maven, Python, Go, kcat and `npm run build -- --package`.
// Run: node bench/tap-services.ts [PATTERN…] [--list] [--jobs N] [--keep FOLDER]
// A pattern is a regular expression for the names that --list prints, such as `^streams` or `chaos`.
// --keep saves the output, report and recording of each run.
import { cpSync, existsSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { Cluster } from "../test/e2e/kafka/cluster.ts";
import { Builds } from "../test/e2e/troubleshoot/tap/services/builds.ts";
import { type Comparison, compareKnown, compareService } from "../test/e2e/troubleshoot/tap/services/compare.ts";
import { KNOWN_CASES, type KnownCase, type KnownName } from "../test/e2e/troubleshoot/tap/services/known-cases.ts";
import { runKnown, VICTIM } from "../test/e2e/troubleshoot/tap/services/known-trial.ts";
import { nameOf, SERVICE_CASES, SIGKILL } from "../test/e2e/troubleshoot/tap/services/service-cases.ts";
import { runService } from "../test/e2e/troubleshoot/tap/services/service-trial.ts";

interface Run {
  name: string;
  /** Runs that kill a broker have the cluster to themselves. */
  phase: "healthy" | "leader-crash" | "sigkill";
  start(halfway?: () => Promise<void>): Promise<Comparison>;
}

const BROKER_SETTINGS = [
  "default.replication.factor=3",
  "offsets.topic.replication.factor=3",
  "transaction.state.log.replication.factor=3",
  "share.coordinator.state.topic.replication.factor=3",
  "min.insync.replicas=2",
  "log.cleaner.backoff.ms=2000",
  "transaction.abort.timed.out.transaction.cleanup.interval.ms=1000",
];
/** The services are at work again by then. */
const KILL_DELAY_MS = 1500;

const { values, positionals: patterns } = parseArgs({
  options: { list: { type: "boolean" }, jobs: { type: "string", default: "6" }, keep: { type: "string" } },
  allowPositionals: true,
});
const runs = [
  ...Object.entries<KnownCase>(KNOWN_CASES).map(
    ([name, one]): Run => ({
      name,
      phase: one.setUp === "leader-crash" ? "leader-crash" : "healthy",
      start: async () => compareKnown(one, await runKnown(cluster, builds, name as KnownName)),
    }),
  ),
  ...SERVICE_CASES.map(
    (one): Run => ({
      name: nameOf(one),
      phase: one.scenario === SIGKILL ? "sigkill" : "healthy",
      start: async (halfway) => compareService(one, await runService(cluster, builds, one, halfway)),
    }),
  ),
].filter(({ name }) => new RegExp(patterns.join("|")).test(name));
if (runs.length === 0) throw new Error("No run matches. --list prints the names.");
if (values.list) {
  console.log(runs.map(({ name }) => name).join("\n"));
  process.exit(0);
}

await using cluster = new Cluster();
const builds = new Builds(cluster.directory);
const results: Comparison[] = [];

async function judge({ name, start }: Run, halfway?: () => Promise<void>): Promise<void> {
  try {
    const result = await start(halfway);
    results.push(result);
    if (result.disagreements.length > 0)
      console.log(`WRONG ${name} (${result.truth}): ${result.disagreements.join("; ")}`);
    else console.error(`right ${name} (${result.truth}): ${result.verdict}`);
  } catch (error) {
    console.log(`BROKEN ${name}: ${error}`);
  }
  const folder = join(cluster.directory, name);
  if (values.keep && existsSync(folder)) cpSync(folder, join(values.keep, name), { recursive: true });
}

async function work(queue: Iterable<Run>): Promise<void> {
  for (const run of queue) await judge(run);
}

/** Lets all services get halfway, so that one SIGKILL hits each of them at work. */
async function killDuring(services: Run[]): Promise<void> {
  const arrivals = services.map(() => Promise.withResolvers<void>());
  const allArrived = Promise.all(arrivals.map(({ promise }) => promise));
  const judged = services.map((run, i) => {
    const arrive = arrivals[i]!.resolve;
    const halfway = async (): Promise<void> => {
      arrive();
      await allArrived;
    };
    return judge(run, halfway).finally(arrive);
  });
  await allArrived;
  await sleep(KILL_DELAY_MS);
  await cluster.kill(VICTIM);
  await Promise.all(judged);
}

function tally(isHarmed: boolean): Record<string, number> {
  const counts = { passed: 0, failed: 0, unknown: 0, untested: 0 };
  for (const result of results) if (result.isHarmed === isHarmed) counts[result.verdict]++;
  return counts;
}

const { healthy = [], sigkill, "leader-crash": leaderCrash } = Object.groupBy(runs, ({ phase }) => phase);
await cluster.startThree(BROKER_SETTINGS);
const queue = healthy.values();
await Promise.all(Array.from({ length: Number(values.jobs) }, () => work(queue)));
if (sigkill) await killDuring(sigkill);
if (sigkill && leaderCrash) await cluster.start(VICTIM, BROKER_SETTINGS);
if (leaderCrash) await work(leaderCrash);

const rightCount = results.filter(({ disagreements }) => disagreements.length === 0).length;
console.table({ harm: tally(true), "no harm": tally(false) });
console.log(`${rightCount} right, ${results.length - rightCount} wrong, ${runs.length - results.length} broken`);
process.exitCode = rightCount === runs.length ? 0 : 1;
