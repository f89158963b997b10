// Runs the programs of `examples/losses/` on real Kafka, and counts the runs that show their bug.
// Needs Java 17, Maven and Python 3.
// Run: node bench/client-programs.ts [--runs COUNT] [--broker HOST:PORT] [FILE...]
import { spawnSync } from "node:child_process";
import { copyFileSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { listFolder } from "../src/live/folders/index.ts";
import { ADVICE } from "../test/e2e/clients/install.ts";
import { Cluster } from "../test/e2e/kafka/cluster.ts";

const FOLDER = join(import.meta.dirname, "../examples/losses");
const PROGRAMS = listFolder(FOLDER);

const { values, positionals: files } = parseArgs({
  allowPositionals: true,
  options: { runs: { type: "string", default: "5" }, broker: { type: "string" } },
});
const unknown = files.find((file) => !PROGRAMS.includes(file));
if (unknown) {
  console.error(`expected one of ${PROGRAMS.join(", ")}, got "${unknown}"`);
  process.exit(2);
}
if (!/^[1-9]\d*$/.test(values.runs)) {
  console.error(`--runs: expected a positive integer, got "${values.runs}"`);
  process.exit(2);
}

await ADVICE.install();
await using cluster = new Cluster();
if (!values.broker) await cluster.start(1);
for (const file of files.length > 0 ? files : PROGRAMS) {
  const verdicts = Array.from({ length: Number(values.runs) }, () => runProgram(file));
  const reproduced = verdicts.filter((verdict) => verdict.startsWith("Reproduced"));
  console.log(`${file}: ${reproduced.length} of ${verdicts.length} runs\n  ${reproduced[0] ?? verdicts[0]}`);
  if (reproduced.length === 0) process.exitCode = 1;
}

/** Returns the line with the program's verdict, or throws if it has none. */
function runProgram(file: string): string {
  // Node only finds a library above the program's folder.
  const copy = join(ADVICE.folder, file);
  copyFileSync(join(FOLDER, file), copy);
  const interpreter = file.endsWith(".py") ? "python3" : process.execPath;
  const { stdout, stderr } = spawnSync(interpreter, [copy, values.broker ?? cluster.address()], {
    encoding: "utf8",
    env: { ...process.env, PYTHONPATH: join(ADVICE.folder, "python") },
    timeout: 300_000,
  });
  const verdict = /^(Not r|R)eproduced: .*/m.exec(`${stdout}\n${stderr}`);
  if (!verdict) throw new Error(`${file} ended without a verdict:\n${stderr}`);
  return verdict[0];
}
