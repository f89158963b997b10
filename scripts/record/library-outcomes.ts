// Writes `src/core/library-outcomes/recorded.json`: what four real libraries do when one field of Kafka's responses is
// null, empty or negative. It needs Java 25, Maven, Go and Python.
//
//   npm run script -- record/library-outcomes                  runs the trials that aren't in the journal yet
//   npm run script -- record/library-outcomes --only PATTERN   runs the trials that match again, and keeps the others
//
// A trial's ID looks like `Metadata.clusterId null uses/java/write`. The journal is in `.cache/library-outcomes/`, and
// has each run's errors. Delete it after you change a use or its program.

import { once } from "node:events";
import { createServer } from "node:net";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { USE_CHECKS, type UseCheck } from "../../src/conformance/broker/uses/uses.ts";
import type { RealClient } from "../../test/e2e/clients/uses/real-clients.ts";
import { NEWEST_RELEASE } from "../catalog/releases.ts";
import { Journal } from "./library-outcomes/journal.ts";
import { prepareLimitedClient } from "./library-outcomes/limited-client.ts";
import { collectKafkaSends, planTrials } from "./library-outcomes/plan-trials.ts";
import { findEarlierOutcome, INSTALLED_LIBRARIES, writeRecording } from "./library-outcomes/recording.ts";
import { runTrial, type TrialResult } from "./library-outcomes/run-trial.ts";
import { type Survey, surveyUse } from "./library-outcomes/survey.ts";
import { UseRunner } from "./library-outcomes/use-runner.ts";

const KAFKA: string = NEWEST_RELEASE.jars;
/** It only adds to the values that Kafka sends. */
const OLDER_KAFKA = "3.9.2";
/** The last version with `clusterAuthorizedOperations`. No library would choose it. */
const OLDER_METADATA = 10;
/** Most of them only wait for a library that hangs. */
const CONCURRENT_TRIALS = 50;
const CONCURRENT_SURVEYS = 6;
const TRIALS_PER_SAVE = 50;
/** librdkafka reads the port -1 as this one. */
const WRAPPED_PORT = 65_535;

const { only } = parseArgs({ options: { only: { type: "string" } } }).values;
const releases = [KAFKA, ...Object.values(INSTALLED_LIBRARIES).map(({ release }) => release)];
const cache = join(import.meta.dirname, "../../.cache/library-outcomes", releases.join("-"));
const results = new Journal<TrialResult>(join(cache, "trials.jsonl"));
// Kafka and the libraries are ended on exit, which a signal would skip.
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => process.exit(1));

const clients = new Map<string, RealClient>();
for (const library of Object.keys(INSTALLED_LIBRARIES)) clients.set(library, await prepareLimitedClient(library));
const surveys = await surveyKafka(KAFKA);
const kafkaSends = collectKafkaSends([...surveys, ...(await surveyKafka(OLDER_KAFKA))]);
// A second member gets the same fields as the first. It only adds to the values that Kafka sends.
const oneMemberSurveys = surveys.filter(([{ use }]) => use.clientCount === 1);
const trials = planTrials(oneMemberSurveys, kafkaSends);
save();
await runTrials();
save();
for (const { id } of trials) {
  const result = results.get(id);
  if (result && !result.outcome) console.log(`Left out ${id}: ${result.runs.map(({ ending }) => ending).join(", ")}`);
}

async function surveyKafka(release: string): Promise<[UseCheck, Survey][]> {
  const journal = new Journal<Survey>(join(cache, `surveys-${release}.jsonl`));
  const missing = USE_CHECKS.filter(({ id }) => !journal.get(id));
  await fillJournal(journal, missing, { release, concurrency: CONCURRENT_SURVEYS }, (runner, check) =>
    surveyUse(runner, clients.get(check.profile.id)!, check, release === OLDER_KAFKA ? OLDER_METADATA : Infinity),
  );
  return USE_CHECKS.map((check) => [check, journal.get(check.id)!]);
}

async function runTrials(): Promise<void> {
  // With the port taken, no library can reach another program there.
  await using deadEnd = createServer((socket) => socket.destroy());
  await once(deadEnd.listen(WRAPPED_PORT, "127.0.0.1"), "listening");
  const due = trials.filter(({ id }) => (only === undefined ? !results.get(id) : new RegExp(only).test(id)));
  let startCount = 0;
  await fillJournal(results, due, { release: KAFKA, concurrency: CONCURRENT_TRIALS }, (runner, trial) => {
    if (++startCount % TRIALS_PER_SAVE === 0) save();
    return runTrial(runner, clients.get(trial.check.profile.id)!, trial);
  });
}

/** Starts a Kafka, and adds an entry for each job. */
async function fillJournal<Job extends { id: string }, Entry>(
  journal: Journal<Entry>,
  jobs: readonly Job[],
  { release, concurrency }: { release: string; concurrency: number },
  runJob: (runner: UseRunner, job: Job) => Promise<Entry>,
): Promise<void> {
  if (jobs.length === 0) return;
  await using runner = await UseRunner.start(release);
  const queue = jobs.values();
  const work = async (): Promise<void> => {
    for (const job of queue) journal.set(job.id, await runJob(runner, job));
  };
  await Promise.all(Array.from({ length: concurrency }, work));
}

function save(): void {
  const decided = trials.flatMap((trial) => {
    const { outcome } = results.get(trial.id) ?? { outcome: findEarlierOutcome(trial) };
    return outcome ? [{ ...trial, outcome }] : [];
  });
  writeRecording(KAFKA, kafkaSends, decided);
  console.log(`${decided.length} of ${trials.length} trials have an outcome.`);
}
