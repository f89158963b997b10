// The programs in ../clients/services take the arguments NAME, STOP-FILE and their options.
// Each copies topic NAME-in to NAME-out in group NAME, with 50 ms of work for a record, until STOP-FILE exists.
// Those in ../clients/shares use a share group, work for 100 ms, and also end at SIGTERM.
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Cluster } from "../../../kafka/cluster.ts";
import { runTap, type TapRun } from "../verdict/run-tap.ts";
import { createSpreadTopic, readLog, truthOf } from "../verdict/truth.ts";
import type { Builds, Program } from "./builds.ts";
import { configureShareGroup, waitForCommits, writeInput } from "./input.ts";
import {
  EXPECTATIONS,
  INPUT_COUNT,
  isShareCase,
  nameOf,
  SERVICES,
  type ServiceCase,
  SIGKILL,
} from "./service-cases.ts";

const REPLICA_COUNT = 3;
/** After this time, a service is told to stop even if it has input left. */
const PATIENCE_MS = 110_000;
const USUAL_FLAGS = ["--time-limit", "130s"];
/** The flags with which the manual runs a service. */
const SUPERVISION = ["--stop-when-idle", "--restart"];

export interface ServiceTrial extends TapRun {
  /** Counts the inputs by what happened to their output. */
  truth: { missing: number; twice: number; reordered: number };
}

/**
 * Runs a service through `kwire tap` on new topics, and reads its output with kcat.
 * @param halfway runs when half of the input is done. The other half is written after it.
 */
export async function runService(
  cluster: Cluster,
  builds: Builds,
  one: ServiceCase,
  halfway?: () => Promise<void>,
): Promise<ServiceTrial> {
  const name = nameOf(one);
  const folder = join(cluster.directory, name);
  const stopFile = join(folder, "stop");
  const { file, args = [] }: Program = SERVICES[one.service];
  const command = await builds.commandOf({ file, args: [name, stopFile, ...args] });
  mkdirSync(folder);
  await Promise.all(["in", "out"].map((end) => createSpreadTopic(cluster, `${name}-${end}`, REPLICA_COUNT)));
  if (isShareCase(one)) await configureShareGroup(cluster, name, { "share.record.lock.duration.ms": "15000" });
  const isSupervised = isShareCase(one) && !halfway;
  const firstCount = halfway ? INPUT_COUNT / 2 : INPUT_COUNT;
  await writeInput(cluster, name, 0, firstCount);

  const waiting = new AbortController();
  setTimeout(() => waiting.abort(), PATIENCE_MS).unref();
  async function feed(): Promise<void> {
    await waitForCommits(cluster, name, firstCount, waiting.signal, isShareCase(one));
    if (!halfway) return;
    await halfway();
    await writeInput(cluster, name, firstCount, INPUT_COUNT);
    await waitForCommits(cluster, name, INPUT_COUNT, waiting.signal, isShareCase(one));
  }

  const scenario = one.scenario === SIGKILL ? [] : ["--scenario", one.scenario];
  const flags = ["--to", cluster.address(), ...USUAL_FLAGS, ...scenario, ...EXPECTATIONS[one.expects](name)];
  flags.push("--seed", `${one.seed ?? 1}`, ...(isSupervised ? SUPERVISION : []));
  const [run] = await Promise.all([
    runTap(folder, flags, command).finally(() => waiting.abort()),
    isSupervised || feed().finally(() => writeFileSync(stopFile, "")),
  ]);

  const log = await readLog(cluster, `${name}-out`);
  const { stored, writtenTwice, reordered } = truthOf(INPUT_COUNT, [], log);
  const truth = { missing: INPUT_COUNT - stored.length, twice: writtenTwice.length, reordered: reordered.length };
  writeFileSync(join(folder, "truth.json"), JSON.stringify({ flags, truth, log }));
  return { ...run, truth };
}
