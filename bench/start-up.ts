// `npm run bench -- start-up [--node PATH] [CHECKOUT]`: the CPU time of programs that import the installed package, as a
// ratio to one that imports kafkajs. Each figure is the median of whole processes, which take turns.
// CHECKOUT is another built checkout to compare with.
import { rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { installPackage, ROOT } from "../test/e2e/package/packed.ts";
import { cpuTime } from "./cpu-time.ts";

const ROUNDS = 21;
const IMPORTS = 'import { requests } from "kafka-wire/messages"; import "kafka-wire/records";';
const BASELINES = { kafkajs: 'import "kafkajs";', "an empty program": "" };
const PROGRAMS = {
  "messages and records": IMPORTS,
  "the same, and a first frame": `${IMPORTS} requests.Fetch(12).encodeFrame({ correlationId: 1 }, {});`,
  "one codec": 'import "kafka-wire/codecs/fetch-request";',
  "the main entry point": 'import "kafka-wire";',
};

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { node: { type: "string", default: process.execPath } },
});

const rows: { title: string; file: string; seconds: number[] }[] = [];
for (const checkout of [ROOT, ...positionals]) {
  const folder = await installPackage(["kafkajs@2.2.4"], resolve(checkout));
  process.on("exit", () => rmSync(folder, { recursive: true }));
  for (const [name, code] of Object.entries(checkout === ROOT ? { ...BASELINES, ...PROGRAMS } : PROGRAMS)) {
    const file = join(folder, `${rows.length}.mjs`);
    writeFileSync(file, code);
    rows.push({ title: checkout === ROOT ? name : `${checkout}: ${name}`, file, seconds: [] });
  }
}

for (let round = 0; round < ROUNDS; round++)
  for (const { file, seconds } of rows) seconds.push(cpuTime([values.node, file]).seconds);

const medians = rows.map(({ seconds }) => 1000 * seconds.sort((a, b) => a - b)[ROUNDS >> 1]!);
console.log("  CPU ms  ratio  program");
for (const [i, median] of medians.entries())
  console.log(`${median.toFixed(0).padStart(8)}${(median / medians[0]!).toFixed(2).padStart(7)}  ${rows[i]!.title}`);
