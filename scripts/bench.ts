// `npm run bench [-- NAME ARGUMENTS]`: installs what is missing, builds, and runs `bench/NAME.ts`, or the main comparisons.
// Runs with nothing installed.
import { existsSync } from "node:fs";
import { ensureInstalled } from "./lib/install.ts";
import { ROOT } from "./lib/repository.mjs";
import { run } from "./lib/run.ts";

const [wanted, ...options] = process.argv.slice(2);
if (wanted !== undefined && !existsSync(`${ROOT}bench/${wanted}.ts`)) {
  console.error(`npm run bench: there is no bench/${wanted}.ts. bench/README.md lists the benchmarks.`);
  process.exit(2);
}
await ensureInstalled();
const names = wanted === undefined ? ["data-path", "captures", "peers"] : [wanted];
// Mutants only need the source.
const builds = wanted?.endsWith("mutants") ? [] : [["scripts/build.ts"]];
for (const args of [...builds, ...names.map((name) => [`bench/${name}.ts`, ...options])]) {
  const { code } = await run(process.execPath, args);
  if (code !== 0) process.exit(code);
}
