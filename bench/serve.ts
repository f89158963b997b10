// Measures the package's size, and the time and memory that `kwire serve` needs for its first page.
// `npm run build && node bench/serve.ts`. Reads the memory from /proc, so it needs Linux.
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { bytesBelow, outputOf, packPackage } from "../test/e2e/package/packed.ts";
import { startServing } from "../test/e2e/package/serving.ts";

const RUNS = 7;

/** From the start of the process to the last byte of Vote v2. */
async function firstPage(project: string): Promise<{ seconds: number; peakBytes: number }> {
  const start = performance.now();
  const { link, child } = await startServing(project);
  try {
    const page = await (await fetch(`${link}Vote/v2/`)).text();
    const seconds = (performance.now() - start) / 1000;
    if (!page.includes("PreVote")) throw new Error("expected the page of Vote v2");
    const [, kib] = /VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${child.pid}/status`, "utf8"))!;
    return { seconds, peakBytes: Number(kib) * 1024 };
  } finally {
    child.kill();
    await once(child, "exit");
  }
}

function print(what: string, value: number, goal: number, unit: string): void {
  const verdict = `${value <= goal ? "meets" : "misses"} the goal of ${goal} ${unit}`;
  console.log(`${what.padEnd(36)}${value.toFixed(2).padStart(7)} ${unit.padEnd(4)}${verdict}`);
}

const project = mkdtempSync(join(tmpdir(), "kwire-bench-"));
try {
  const tarball = await packPackage(project);
  writeFileSync(join(project, "package.json"), "{}");
  await outputOf("npm", ["install", "--no-audit", tarball], { cwd: project });
  print("tarball", statSync(tarball).size / 1e6, 8, "MB");
  print("installed files, with dependencies", bytesBelow(join(project, "node_modules")) / 1e6, 25, "MB");
  const runs = [];
  for (let i = 0; i < RUNS; i++) runs.push(await firstPage(project));
  print(`first page, median of ${RUNS}`, runs.sort((a, b) => a.seconds - b.seconds)[RUNS >> 1]!.seconds, 1, "s");
  print(`peak memory, most of ${RUNS}`, runs.reduce((most, run) => Math.max(most, run.peakBytes), 0) / 1e6, 250, "MB");
} finally {
  rmSync(project, { recursive: true });
}
