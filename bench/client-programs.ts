// Runs the programs of `examples/losses/` on real Kafka, with several releases of their libraries and with remedies.
// Writes the counts to `catalog/clients/trials/`. Needs Java 25, Maven and Python, and for wrappers Go and Rust.
// Run: node bench/client-programs.ts [--release VERSION] [--broker HOST:PORT] [FILE...]
import { parse } from "node:path";
import { parseArgs } from "node:util";
import { Cluster } from "../test/e2e/kafka/cluster.ts";
import { countFailures } from "./client-losses/count-failures.ts";
import { prepareAttempt } from "./client-programs/attempt.ts";
import { PROGRAMS } from "./client-programs/programs.ts";
import { WRAPPER_PROGRAMS, type WrapperProgram } from "./client-programs/wrapper-programs.ts";

const { values, positionals: files } = parseArgs({
  allowPositionals: true,
  options: { release: { type: "string" }, broker: { type: "string" } },
});
const allPrograms = [...PROGRAMS, ...WRAPPER_PROGRAMS];
const knownFiles = allPrograms.map(({ file }) => file);
for (const file of files) requireOneOf(knownFiles, file);
const programs = allPrograms.filter(({ file }) => files.length === 0 || files.includes(file));
const knownReleases = programs.flatMap(({ releases }) => releases);
if (values.release) requireOneOf(knownReleases, values.release);

await using cluster = new Cluster();
const needsSeveralBrokers = programs.some((program) => program.needsSeveralBrokers);
if (!values.broker) await (needsSeveralBrokers ? cluster.startThree() : cluster.start(1));
for (const program of programs) {
  const releases = program.releases.filter((release) => !values.release || release === values.release);
  for (const release of releases) await measure(program, release);
}

async function measure(program: WrapperProgram, release: string): Promise<void> {
  const attempt = await prepareAttempt(program, release, values.broker ?? cluster.address());
  const isNewest = release === program.releases[0];
  const remedyIds = isNewest ? Object.keys(program.remedies) : [];
  const problemId = program.variant?.id ?? parse(program.file).name;
  await countFailures({ problemId, release, remedyIds, attempt });
}

function requireOneOf(choices: readonly string[], given: string): void {
  if (choices.includes(given)) return;
  console.error(`expected one of ${[...new Set(choices)].join(", ")}, got "${given}"`);
  process.exit(2);
}
