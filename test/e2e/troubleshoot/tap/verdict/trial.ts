import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Cluster } from "../../../kafka/cluster.ts";
import { assertionsOf, type Case, nameOf, settingsOf } from "./cases.ts";
import { argumentsOf, buildPrograms, confirmedIn, type Programs } from "./programs.ts";
import { runTap, type TapRun } from "./run-tap.ts";
import { createSpreadTopic, readLog, type Truth, truthOf } from "./truth.ts";

/** What the tap says about a case, and what really happened. */
export interface Trial extends TapRun {
  truth: Truth;
}

/** Starts three brokers, and builds the programs. */
export async function prepare(cluster: Cluster): Promise<Programs> {
  await cluster.startThree();
  return buildPrograms(cluster.directory);
}

/** Returns the folder with a case's recording, report, output and log. */
export function folderOf(cluster: Cluster, one: Case): string {
  return join(cluster.directory, nameOf(one));
}

/** Runs a case through `kwire tap`, on a new topic. Throws if the program doesn't get to its end. */
export async function runTrial(
  cluster: Cluster,
  programs: Programs,
  one: Case,
  assertions: string[] = assertionsOf(one),
): Promise<Trial> {
  const settings = settingsOf(one);
  const folder = folderOf(cluster, one);
  await createSpreadTopic(cluster, settings["app.topic"]);
  const flags = ["--to", cluster.address(), "--scenario", one.scenario, "--seed", `${one.seed}`, ...assertions];
  const run = await runTap(folder, flags, [...programs[one.client], ...argumentsOf(settings)]);
  const confirmed = confirmedIn(run.stdout);
  if (!confirmed) throw new Error(`the program didn't finish, exit code ${run.exitCode}\n${run.stderr.slice(-1000)}`);
  const log = await readLog(cluster, settings["app.topic"]);
  const truth = truthOf(settings["app.count"], confirmed, log);
  writeFileSync(join(folder, "truth.json"), JSON.stringify({ settings, log, truth }));
  return { ...run, truth };
}
