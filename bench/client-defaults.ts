// Confirms on real Kafka each way in which a library's default settings lose records. A small program runs under a
// fault, without and with the remedy from `catalog/clients/defaults/`. Needs Java 25, Maven, Python and Go.
// Run: node bench/client-defaults.ts [LIBRARY...]
//
// It writes the counts to `catalog/clients/default-trials.json`, and fails if a loss doesn't show or a remedy loses records.
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Cluster } from "../test/e2e/kafka/cluster.ts";
import { INSTALLERS } from "./client-defaults/install.ts";
import { listLosses } from "./client-defaults/losses.ts";
import { Topic } from "./client-defaults/topic.ts";
import { type Trial, tryLoss } from "./client-defaults/trial.ts";

/** A library's trials, by scenario. */
type Trials = Record<string, Trial>;

const TRIALS_FILE = join(import.meta.dirname, "../catalog/clients/default-trials.json");
const knownLibraries = Object.keys(INSTALLERS);
const libraries = process.argv.length > 2 ? process.argv.slice(2) : knownLibraries;
const unknownLibrary = libraries.find((library) => !knownLibraries.includes(library));
if (unknownLibrary !== undefined) {
  console.error(`expected one of these libraries, got "${unknownLibrary}":\n  ${knownLibraries.join("\n  ")}`);
  process.exit(2);
}

await using cluster = new Cluster();
await cluster.start(1);
await createCoordinator();
for (const library of libraries) {
  console.log(library);
  await tryLibrary(library).then((trials) => save(library, trials), reportError);
}

/** Commits while node 1 is alone, so that it coordinates all groups. */
async function createCoordinator(): Promise<void> {
  const topic = new Topic(cluster);
  await topic.create([1]);
  await topic.commitStart();
}

async function tryLibrary(library: string): Promise<Trials> {
  const command = await INSTALLERS[library]!();
  const trials: Trials = {};
  for (const loss of listLosses(library)) {
    const trial = await tryLoss(cluster, command, loss);
    if (trial.lostWithout === 0 || trial.lostWith > 0) reportError(new Error(`${loss.scenario} isn't confirmed`));
    trials[loss.scenario] = trial;
  }
  return trials;
}

function save(library: string, trials: Trials): void {
  const saved: Record<string, Trials> = existsSync(TRIALS_FILE) ? JSON.parse(readFileSync(TRIALS_FILE, "utf8")) : {};
  saved[library] = trials;
  writeFileSync(TRIALS_FILE, `${JSON.stringify(saved, null, 2)}\n`);
}

function reportError(error: Error): void {
  console.log(`  error: ${error.message}`);
  process.exitCode = 1;
}
