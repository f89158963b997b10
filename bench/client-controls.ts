// Repeats all checks on libraries whose failures are all traced, to find checks that fail by chance. Build first.
// Run: node bench/client-controls.ts [--runs N] [--busy] [LIBRARY...]
import { readFileSync } from "node:fs";
import { parseArgs } from "node:util";
import type { Confirmations } from "../site/src/clients/results.ts";
import { type ClientLibrary, LIBRARIES } from "../test/e2e/clients/libraries.ts";
import { findPeak, measureRun } from "./client-runs.ts";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    runs: { type: "string", default: "5" },
    busy: { type: "boolean" },
  },
});
const names = positionals.length > 0 ? positionals : ["java", "franz-go"];
const confirmations: Confirmations = JSON.parse(
  readFileSync(new URL("../catalog/clients/confirmations.json", import.meta.url), "utf8"),
);

async function runOnce({ name, version }: ClientLibrary, adapter: readonly string[]): Promise<void> {
  const { counts, checks, seconds, memory } = await measureRun([], adapter);
  const traced = confirmations[`${name} ${version}`]?.flatMap((cause) => cause.checks) ?? [];
  const problems = checks.filter(
    ({ id, result }) => ["fail", "timeout", "skipped"].includes(result) && !traced.includes(id),
  );
  console.log(`${name}: ${JSON.stringify(counts)}, ${problems.length} untraced, ${seconds} s, ${findPeak(memory)} MB`);
  for (const problem of problems) console.log(problem);
  if (problems.length > 0) process.exitCode = 1;
}

const adapters = new Map<ClientLibrary, string[]>();
for (const library of LIBRARIES) if (names.includes(library.name)) adapters.set(library, await library.prepare());
for (let run = 0; run < Number(values.runs); run++) {
  // Together, they keep each other short of CPU time.
  if (values.busy) await Promise.all([...adapters].map(([library, adapter]) => runOnce(library, adapter)));
  else for (const [library, adapter] of adapters) await runOnce(library, adapter);
}
