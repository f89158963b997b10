// Times a client suite with an older kwire and with this one, in turns, and lists the results that differ. Build first.
// Exits with 1 if a check fails in only some of the runs.
// Run: node bench/client-speed.ts --old CHECKOUT/dist/bin/kwire.cjs [--pairs N] [--suite N] [--only ID] [LIBRARY]
import { parseArgs } from "node:util";
import { sumOf } from "../src/core/collections/index.ts";
import { LIBRARIES } from "../test/e2e/clients/libraries.ts";
import { findPeak, type MeasuredRun, measureRun } from "./client-runs.ts";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    old: { type: "string" },
    pairs: { type: "string", default: "1" },
    suite: { type: "string", default: "3" },
    only: { type: "string", default: "*" },
  },
});
const library = LIBRARIES.find(({ name }) => name === (positionals[0] ?? "franz-go"));
if (!values.old || !library || !(Number(values.pairs) >= 1)) {
  const names = LIBRARIES.map(({ name }) => name).join("|");
  console.error(`expected --old CHECKOUT/dist/bin/kwire.cjs [--pairs N] [${names}]`);
  process.exit(2);
}

const adapter = await library.prepare();
const runs = { old: [] as MeasuredRun[], new: [] as MeasuredRun[] };
for (let pair = 0; pair < Number(values.pairs); pair++)
  for (const side of ["old", "new"] as const) {
    const flags = ["--suite", values.suite, "--only", values.only];
    const run = await measureRun(flags, adapter, side === "old" ? values.old : undefined);
    runs[side].push(run);
    console.log(`${side}: ${run.seconds} s, ${findPeak(run.memory)} MB, ${JSON.stringify(run.counts)}`);
  }
const ratio = sumOf(runs.new, ({ seconds }) => seconds) / sumOf(runs.old, ({ seconds }) => seconds);
console.log(`${library.name} takes ${ratio.toFixed(2)} of the older kwire's time.`);

for (const { id } of runs.old[0]!.checks) {
  const findResult = ({ checks }: MeasuredRun) => checks.find((check) => check.id === id)?.result ?? "missing";
  const results = [...runs.old, ...runs.new].map(findResult);
  if (new Set(results).size === 1) continue;
  console.log(`${id}: old ${runs.old.map(findResult).join(", ")}; new ${runs.new.map(findResult).join(", ")}`);
  if (new Set(results.map((result) => result === "fail" || result === "timeout")).size > 1) process.exitCode = 1;
}
