import { type ChildProcess, fork } from "node:child_process";
import { hash } from "node:crypto";
import { once } from "node:events";
import { existsSync, globSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "../../scripts/lib/repository.mjs";
import type { Report } from "./score.ts";
import type { Job, Outcome } from "./worker.ts";

const CACHE = join(ROOT, ".cache/many-bugs");
const CLUSTER_FILES = ["src/conformance/cluster/**/*.ts", "bench/many-bugs/{worker,*-fault*}.ts"];
/** The cluster holds a Fetch for at most 500 ms, so these fail on a busy machine. An entry needs another check. */
const TIMED_CHECKS = /^behaviour\/waking(?:-topics|-transaction)?\//;

/** Runs one kwire command on faulty clusters. Runs that overlap get a process each, because a mutant is global. */
export class Runs {
  readonly #command: string[];
  readonly #fingerprint: string;
  readonly #isFresh: boolean;
  readonly #idleWorkers: ChildProcess[] = [];

  /** Reports are reused until the code changes. For that, the command must name a file in `src/` or `dist/`. */
  constructor(command: string[], isFresh: boolean) {
    this.#command = command;
    this.#isFresh = isFresh;
    const folder = command.map((word) => /^((?:.*\/)?(?:src|dist))\/.*\.c?[jt]s$/.exec(word)?.[1]).find(Boolean);
    const kwireHash = folder ? hashFiles(folder, ["**/*.{ts,js,cjs,json}"]) : Date.now();
    this.#fingerprint = [command, kwireHash, hashFiles(ROOT, CLUSTER_FILES)].join();
    mkdirSync(CACHE, { recursive: true });
  }

  /** Returns kwire's text report. */
  readText(faults: string[]): Promise<Outcome> {
    return this.#run({ command: this.#command, faults });
  }

  /** Returns kwire's JSON report. If kwire printed none, the result has an error and no causes. */
  async readReport(faults: string[], stopsOnError = false): Promise<Report> {
    const report = await this.#loadReport(faults, stopsOnError);
    return { ...report, causes: report.causes.filter(({ checks }) => !checks.every((id) => TIMED_CHECKS.test(id))) };
  }

  async #loadReport(faults: string[], stopsOnError: boolean): Promise<Report> {
    const file = join(CACHE, `${hash("sha1", [this.#fingerprint, faults].join())}.json`);
    if (!this.#isFresh && existsSync(file)) return JSON.parse(readFileSync(file, "utf8"));
    const { stdout, stderr } = await this.#run({ command: [...this.#command, "--json"], faults, stopsOnError });
    if (!stdout.endsWith("}\n")) return { causes: [], skipped: [], error: `no report: ${stderr.slice(-500)}` };
    const { causes, checks, error }: Report & { checks: { id: string; result: string }[] } = JSON.parse(stdout);
    const report = { causes, error, skipped: checks.flatMap(({ id, result }) => (result === "skipped" ? id : [])) };
    writeFileSync(file, JSON.stringify(report));
    return report;
  }

  close(): void {
    for (const worker of this.#idleWorkers) worker.disconnect();
  }

  async #run(job: Job): Promise<Outcome> {
    const worker = this.#idleWorkers.pop() ?? (await startWorker());
    worker.send(job);
    const [outcome] = await once(worker, "message");
    this.#idleWorkers.push(worker);
    return outcome;
  }
}

async function startWorker(): Promise<ChildProcess> {
  const worker = fork(new URL("worker.ts", import.meta.url), {
    env: { ...process.env, NODE_COMPILE_CACHE: join(CACHE, "compiled") },
  });
  worker.on("exit", (code, signal) => {
    if (code !== 0) throw new Error(`a worker ended with ${signal ?? code}`);
  });
  await once(worker, "message");
  return worker;
}

function hashFiles(cwd: string, patterns: string[]): string {
  const files = globSync(patterns, { cwd }).sort();
  return hash("sha1", files.map((file) => hash("sha1", readFileSync(join(cwd, file)))).join());
}
