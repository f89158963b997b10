// Repeats `kwire conformance --client` on the libraries that break no rule, to find checks that fail by chance.
// Run: node bench/client-controls.ts [--runs N] [--busy]
import { execFile } from "node:child_process";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { LIBRARIES } from "../test/live-clients/libraries.ts";

const CONTROLS = ["java", "librdkafka", "franz-go"];
const MAIN = join(import.meta.dirname, "../src/cli/main.ts");
const { values } = parseArgs({ options: { runs: { type: "string", default: "5" }, busy: { type: "boolean" } } });

async function runOnce(name: string, adapter: readonly string[]): Promise<void> {
  const args = [MAIN, "conformance", "--client", "--suite", "latest", "--json", "--", ...adapter];
  const stdout = await new Promise<string>((resolve) =>
    execFile(process.execPath, args, (_error, text) => resolve(text)),
  );
  const { counts, checks, error } = JSON.parse(stdout);
  const problems = checks.filter(({ result }: { result: string }) => ["fail", "timeout", "skipped"].includes(result));
  console.log(name, JSON.stringify(counts), error ?? "");
  for (const problem of problems) console.log(problem);
  if (error || problems.length > 0) process.exitCode = 1;
}

const adapters = new Map<string, string[]>();
for (const { name, prepare } of LIBRARIES) if (CONTROLS.includes(name)) adapters.set(name, await prepare());
for (let run = 0; run < Number(values.runs); run++) {
  // All three at once keep each other short of CPU time.
  if (values.busy) await Promise.all([...adapters].map(([name, adapter]) => runOnce(name, adapter)));
  else for (const [name, adapter] of adapters) await runOnce(name, adapter);
}
