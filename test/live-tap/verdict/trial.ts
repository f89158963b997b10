import { execFile } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { CLIENT_ENV } from "../clients.ts";
import type { Cluster } from "../cluster.ts";
import { type Case, nameOf, settingsOf } from "./cases.ts";
import { argumentsOf, buildPrograms, confirmedIn, type Programs } from "./programs.ts";
import { createSpreadTopic, readLog, type Truth, truthOf } from "./truth.ts";

const KWIRE = join(import.meta.dirname, "../../../dist/bin/kwire.cjs");
const TIMEOUT_MS = 150_000;

/** The part of the file of `--report` that a trial checks. */
interface Report {
  verdict: "passed" | "failed" | "unknown";
  reasons: string[];
  records: Record<keyof Truth, number>;
  faults: { rule: string; hits: number }[];
}

/** What the tap says about a case, and what really happened. */
export interface Trial {
  report: Report;
  exitCode: number;
  truth: Truth;
  /** The path of the tap's recording. */
  recording: string;
}

/** Runs the built command. */
export function kwire(args: string[]): Promise<{ exitCode: number; stdout: string; stderr: string }> {
  const options = { env: CLIENT_ENV, timeout: TIMEOUT_MS, maxBuffer: Infinity };
  return new Promise((resolve) => {
    const child = execFile(process.execPath, [KWIRE, ...args], options, (_, stdout, stderr) =>
      resolve({ exitCode: child.exitCode ?? -1, stdout, stderr }),
    );
  });
}

/** Starts three brokers, and builds the programs. */
export async function prepare(cluster: Cluster): Promise<Programs> {
  await cluster.start(1);
  await Promise.all([cluster.start(2), cluster.start(3)]);
  return buildPrograms(cluster.directory);
}

/** Returns the folder with a case's recording, report, output and log. */
export function folderOf(cluster: Cluster, one: Case): string {
  return join(cluster.directory, nameOf(one));
}

/** Runs a case through `kwire tap`, on a new topic. Throws if the program doesn't get to its end. */
export async function runTrial(cluster: Cluster, programs: Programs, one: Case): Promise<Trial> {
  const settings = settingsOf(one);
  const folder = folderOf(cluster, one);
  const [reportFile, recording] = [join(folder, "report.json"), join(folder, "tap.pcapng")];
  mkdirSync(folder);
  await createSpreadTopic(cluster, settings["app.topic"]);
  const { exitCode, stdout, stderr } = await kwire([
    ...["tap", "--to", cluster.address(), "--listen", "127.0.0.1:0", "--quiet"],
    ...["--scenario", one.scenario, "--seed", `${one.seed}`, "--report", reportFile, "--write", recording],
    ...["--", ...programs[one.client], ...argumentsOf(settings)],
  ]);
  writeFileSync(join(folder, "output.txt"), stdout + stderr);
  const confirmed = confirmedIn(stdout);
  if (!confirmed) throw new Error(`the program didn't finish, exit code ${exitCode}\n${stderr.slice(-1000)}`);
  const log = await readLog(cluster, settings["app.topic"]);
  const truth = truthOf(settings["app.count"], confirmed, log);
  writeFileSync(join(folder, "truth.json"), JSON.stringify({ settings, log, truth }));
  return { report: JSON.parse(readFileSync(reportFile, "utf8")), exitCode, truth, recording };
}
