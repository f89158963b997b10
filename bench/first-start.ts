// `node bench/first-start.ts COMMIT`: the time from `npm start` until the home page and a message's page have arrived,
// for HEAD and for another commit in turns. Each start has a fresh clone and an empty npm cache, so it installs too.
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { createUserEnvironment } from "../test/e2e/package/packed.ts";

const ROUNDS = 3;
const FIRST_PAGES = ["", "Vote/v2/"];
/** A build writes this file last. */
const LAST_FILE = "sw.js";

const [commit] = process.argv.slice(2);
if (commit === undefined) throw new Error("usage: node bench/first-start.ts COMMIT");
for (let round = 0; round < ROUNDS; round++) {
  const [current, other] = [await timeStart("HEAD"), await timeStart(commit)];
  for (const step of ["first pages", "whole site"] as const) {
    const ratio = (current[step] / other[step]).toFixed(2);
    console.log(`${step}: HEAD ${current[step].toFixed(1)} s, ${commit} ${other[step].toFixed(1)} s, ratio ${ratio}`);
  }
}

async function timeStart(revision: string): Promise<Record<"first pages" | "whole site", number>> {
  const folder = mkdtempSync(join(tmpdir(), "kwire-first-start-"));
  const cwd = join(folder, "clone");
  execFileSync("git", ["clone", "--quiet", join(import.meta.dirname, ".."), cwd]);
  execFileSync("git", ["checkout", "--quiet", revision], { cwd });
  const start = performance.now();
  const npm = spawn("npm", ["start", "--", "--port", "0", "--no-open"], {
    cwd,
    env: { ...createUserEnvironment(), npm_config_cache: join(folder, "cache") },
    detached: true,
    stdio: ["ignore", "pipe", "ignore"],
  });
  const exited = once(npm, "exit");
  try {
    for await (const line of createInterface({ input: npm.stdout })) {
      if (!line.startsWith("http://")) continue;
      for (const page of FIRST_PAGES) await download(line + page);
      const firstPages = (performance.now() - start) / 1000;
      await download(line + LAST_FILE);
      return { "first pages": firstPages, "whole site": (performance.now() - start) / 1000 };
    }
    throw new Error(`npm start printed no address for ${revision}`);
  } finally {
    if (npm.exitCode === null) process.kill(-npm.pid!, "SIGINT");
    await exited;
    rmSync(folder, { recursive: true });
  }
}

async function download(url: string): Promise<void> {
  const response = await fetch(url);
  await response.arrayBuffer();
  if (!response.ok) throw new Error(`${url}: expected status 200, got ${response.status}`);
}
