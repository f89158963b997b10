// Counts how often a known problem shows on real Kafka, and writes the counts to `catalog/clients/trials/`.
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { ENOUGH_FAILURES, MAX_TRIES, type RealTrial } from "../../src/troubleshoot/known-problems/trials.ts";

/** Tries a problem once. Resolves to whether it showed, and rejects if the try says nothing. */
export type Attempt = (remedyId: string | undefined) => Promise<boolean>;

/** A problem in one release of its library. */
export interface Measurement {
  problemId: string;
  release: string;
  remedyIds: readonly string[];
  attempt: Attempt;
}

/** Tries a problem until it has shown often enough, and then as often with each remedy. */
export async function countFailures({ problemId, release, remedyIds, attempt }: Measurement): Promise<RealTrial[]> {
  const unchanged: RealTrial = { release, tries: 0, failures: 0 };
  while (unchanged.failures < ENOUGH_FAILURES && unchanged.tries < MAX_TRIES) await addTry(unchanged, attempt);
  const trials = [unchanged];
  for (const remedy of remedyIds) {
    const trial: RealTrial = { release, remedy, tries: 0, failures: 0 };
    while (trial.tries < unchanged.tries) await addTry(trial, attempt);
    trials.push(trial);
  }
  for (const { remedy = "no remedy", failures, tries } of trials)
    console.log(`${problemId} ${release}, ${remedy}: failed in ${failures} of ${tries} tries`);
  saveTrials(problemId, release, trials);
  return trials;
}

async function addTry(trial: RealTrial, attempt: Attempt): Promise<void> {
  trial.failures += Number(await attempt(trial.remedy));
  trial.tries++;
}

/** Replaces the counts of one release. The newest release comes first. */
function saveTrials(problemId: string, release: string, trials: readonly RealTrial[]): void {
  const file = new URL(`../../catalog/clients/trials/${problemId}.json`, import.meta.url);
  const saved: RealTrial[] = existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : [];
  const all = [...saved.filter((trial) => trial.release !== release), ...trials];
  all.sort((a, b) => b.release.localeCompare(a.release, "en", { numeric: true }));
  writeFileSync(file, `${JSON.stringify(all, null, 2)}\n`);
}
