import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import type { Diagnosis, Finding } from "../../../../src/public/traffic.ts";
import { MAIN } from "../../../built.ts";
import type { Run } from "../../../cli/run.ts";

/** What `kwire diagnose --json` has printed, with its exit code. */
export interface Result extends Required<Diagnosis> {
  code: number | null;
}

/** Starts `kwire diagnose` in a process of its own. */
export function startDiagnose(...args: string[]): { child: ChildProcess; ended: Promise<Run> } {
  const child = spawn(process.execPath, [MAIN, "diagnose", ...args], { timeout: 110_000, killSignal: "SIGKILL" });
  const output = { stdout: "", stderr: "" };
  for (const name of ["stdout", "stderr"] as const)
    child[name].setEncoding("utf8").on("data", (chunk) => (output[name] += chunk));
  return { child, ended: once(child, "close").then(([code]) => ({ ...output, code })) };
}

/** Runs `kwire diagnose --json`. */
export async function diagnose(...args: string[]): Promise<Result> {
  const { stdout, stderr, code } = await startDiagnose(...args, "--json").ended;
  if (code !== 0 && code !== 1 && code !== 3)
    throw new Error(`diagnose ${args.join(" ")} ended with ${code}:\n${stderr}`);
  return { ...JSON.parse(stdout), code };
}

/** Leaves out the notes. */
export function problemsOf({ findings }: Diagnosis): Finding[] {
  return findings.filter(({ severity }) => severity === "problem");
}

/** Returns the findings about a group or its topic. */
export function findingsAbout({ findings }: Diagnosis, group: string): Finding[] {
  return findings.filter(({ subjects }) => subjects.includes(group) || subjects.includes(`${group}-events`));
}

/** Returns the sentences of some findings. */
export function textOf(findings: readonly Finding[]): string {
  return findings.flatMap(({ summary, details, fix }) => [summary, ...details, fix]).join("\n");
}
