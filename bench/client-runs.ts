// Runs the built `kwire test client`, and follows kwire's own memory. The memory needs Linux.
import { spawn } from "node:child_process";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { text } from "node:stream/consumers";

/** The keys of `--json` that the benchmarks read, and what the run cost. */
export interface MeasuredRun {
  counts: Record<string, number>;
  checks: {
    id: string;
    result: string;
    reason?: string;
    cases?: number;
    replays?: { failed: number; total: number };
  }[];
  explored?: { cases: number };
  seconds: number;
  /** Resident megabytes, once a second. */
  memory: number[];
}

const KWIRE = join(import.meta.dirname, "../dist/bin/kwire.cjs");

/**
 * Runs this checkout's build with `--json`.
 * @throws Error if the run has no verdict
 */
export async function measureRun(flags: readonly string[], adapter: readonly string[]): Promise<MeasuredRun> {
  const startedAt = performance.now();
  const child = spawn(process.execPath, [KWIRE, "test", "client", "--json", ...flags, "--", ...adapter]);
  const memory: number[] = [];
  const timer = setInterval(async () => {
    const status = await readFile(`/proc/${child.pid}/status`, "utf8").catch(() => "");
    memory.push(Math.round(Number(/VmRSS:\s*(\d+)/.exec(status)?.[1] ?? 0) / 1024));
  }, 1000);
  const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr)]);
  clearInterval(timer);
  const report = JSON.parse(stdout || "{}");
  if (report.error !== null) throw new Error(stderr);
  return { ...report, seconds: Math.round((performance.now() - startedAt) / 1000), memory };
}

/** Returns the highest of some values. */
export function findPeak(values: readonly number[]): number {
  return values.reduce((peak, value) => Math.max(peak, value), 0);
}
