import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { build, QUICK_JVM } from "./build.ts";
import { findLoggedProblem } from "./logged-problem.ts";
import type { Project, Run } from "./runs.ts";

/** The broker, the folder for logs, and the time limit of each run. */
export interface Setting {
  address: string;
  folder: string;
  limitSeconds: number;
}

/** The result of one run. */
export interface Outcome {
  name: string;
  works: boolean;
  seconds: number;
  /** The step that failed, and why. */
  error?: string;
  /** The line in a failed run's log that most likely has the cause. */
  logged?: string | undefined;
}

/** Plays the runs one at a time. Those of a project share a JVM, until one fails and may have left threads in it. */
export async function* play(runs: readonly Run[], setting: Setting): AsyncGenerator<Outcome> {
  for (const [project, remaining] of Map.groupBy(runs, (run) => run.project))
    while (remaining.length > 0)
      for await (const outcome of playUntilFailure(project, [...remaining], setting)) {
        remaining.shift();
        yield outcome;
      }
}

async function* playUntilFailure(project: Project, runs: readonly Run[], setting: Setting): AsyncGenerator<Outcome> {
  const { address, folder, limitSeconds } = setting;
  const classPath = build(project);
  const scratch = mkdtempSync(join(tmpdir(), "kwire-application-"));
  const jvm = [...QUICK_JVM, "-Xms128m", "-Xmx768m", `-Djava.io.tmpdir=${scratch}`, "-cp", classPath];
  const args = [address, folder, `${limitSeconds}`, ...runs.map(({ name, method }) => `${name}=${method}`)];
  const child = spawn("java", [...jvm, "Runner", ...args], { stdio: ["pipe", "pipe", "inherit"] });
  const closed = once(child, "close");
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  try {
    for (const { name } of runs) {
      const startedAt = performance.now();
      const { value: line = "The application ended its JVM." } = await lines.next();
      const seconds = Math.round((performance.now() - startedAt) / 1000);
      if (line !== "works") {
        const logged = findLoggedProblem(readFileSync(join(folder, `${name}.log`), "utf8"));
        yield { name, works: false, seconds, error: line.trim(), logged };
        return;
      }
      yield { name, works: true, seconds };
    }
  } finally {
    child.kill("SIGKILL");
    await closed;
    rmSync(scratch, { recursive: true, force: true });
  }
}
