// Explores the libraries with a shipped adapter, and saves their failures in .cache/explored. Build first.
// Run: node bench/client-explore.ts [--time 10m] [--seed N] [--jobs N] [--busy] [LIBRARY...]
import { randomInt } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { LIBRARIES } from "../test/e2e/clients/libraries.ts";
import { findPeak, measureRun } from "./client-runs.ts";

const { values, positionals: names } = parseArgs({
  allowPositionals: true,
  options: {
    time: { type: "string", default: "10m" },
    seed: { type: "string", default: `${randomInt(1_000_000)}` },
    jobs: { type: "string" },
    busy: { type: "boolean" },
  },
});

async function explore(name: string, adapter: readonly string[]): Promise<void> {
  const { time, seed, jobs } = values;
  const folder = join(import.meta.dirname, "../.cache/explored", `${name}-${seed}`);
  const run = await measureRun(
    ["--explore", time, "--seed", seed, "--save", folder, ...(jobs ? ["--jobs", jobs] : [])],
    adapter,
  );
  writeFileSync(join(folder, "report.json"), JSON.stringify(run));
  const memory = `${findPeak(run.memory.slice(0, 120))} MB in the first 2 minutes, ${findPeak(run.memory)} MB in all`;
  console.log(`${name}, seed ${seed}: ${run.explored!.cases} cases in ${run.seconds} s, ${memory}`);
  for (const { id, result, cases, replays } of run.checks)
    if (result !== "pass" && result !== "absent")
      console.log(
        `  ${result} ${id}: ${cases} cases${replays ? `, ${replays.failed} of ${replays.total} replays` : ""}`,
      );
}

const adapters = new Map<string, string[]>();
for (const { name, prepare } of LIBRARIES)
  if (names.length === 0 || names.includes(name)) adapters.set(name, await prepare());
if (values.busy) await Promise.all([...adapters].map(([name, adapter]) => explore(name, adapter)));
else for (const [name, adapter] of adapters) await explore(name, adapter);
