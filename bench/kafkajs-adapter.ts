// `npm run bench -- kafkajs-adapter [ROUNDS]`: the CPU time per record of kafkajs with the adapter of
// `docs/existing-client.md`, as a share of the original's. It runs that guide's program against Kafka 4.4, in a new
// process for each turn. You need the built package, Java 25 and Maven.
import { cpSync, rmSync } from "node:fs";
import { join } from "node:path";
import { Cluster } from "../test/e2e/kafka/cluster.ts";
import { GuideReader } from "../test/e2e/package/guides/follow-guide.ts";
import { installPackage, outputOf, ROOT } from "../test/e2e/package/packed.ts";
import { formatRange, median, printCells, printTitles } from "./data-path/table.ts";

const WORKLOADS = [
  { recordsPerCall: 500, calls: 500 },
  { recordsPerCall: 1, calls: 8000 },
];

const rounds = Number(process.argv[2] ?? 5);
const cwd = await installPackage(["kafkajs@2.2.4"], ROOT);
process.on("exit", () => rmSync(cwd, { recursive: true }));
cpSync(join(cwd, "node_modules/kafkajs"), join(cwd, "client"), { recursive: true });
await outputOf("npx", ["--no-install", "kwire", "generate", "runtime", "--out", "client/src/kwire"], { cwd });
new GuideReader(cwd, {}).saveFiles("docs/existing-client.md");

await using cluster = new Cluster();
await cluster.start(1);

/** Returns the microseconds per record for writing, and for reading. */
async function measure(library: string, recordsPerCall: number, calls: number): Promise<number[]> {
  const args = ["measure.cjs", library, cluster.address(), `${recordsPerCall}`, `${calls}`];
  const output = await outputOf(process.execPath, args, { cwd });
  return output.match(/[\d.]+(?= µs)/g)!.map(Number);
}

printTitles(["workload", "kafkajs, µs", "with kwire, µs", "share"]);
for (const { recordsPerCall, calls } of WORKLOADS) {
  const original: number[][] = [];
  const adapted: number[][] = [];
  for (let round = 0; round < rounds; round++) {
    original.push(await measure("kafkajs", recordsPerCall, calls));
    adapted.push(await measure("./client", recordsPerCall, calls));
  }
  for (const [column, operation] of ["write", "read"].entries()) {
    const before = original.map((times) => times[column]!);
    const after = adapted.map((times) => times[column]!);
    const shares = after.map((time, round) => time / before[round]!);
    const medians = [before, after].map((times) => median(times).toFixed(1));
    printCells([`${operation}, ${recordsPerCall} per call`, ...medians, formatRange(shares)]);
  }
}
