// `npm run bench -- start-up [--node PATH] [--package FOLDER]`: the CPU time of programs that import the installed
// package, as a ratio to one that imports kafkajs. Each figure is the median of whole processes, which take turns.
// It also compares `./kwire` with the installed command, and each import with that of FOLDER, another built checkout.
import { rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { installPackage, outputOf, ROOT } from "../test/e2e/package/packed.ts";
import { cpuTime } from "./cpu-time.ts";
import { median } from "./data-path/table.ts";

const ROUNDS = 21;
const IMPORTS = 'import { requests } from "kafka-wire/messages"; import "kafka-wire/records";';
const BASELINES = { kafkajs: 'import "kafkajs";', "an empty program": "" };
const SHOW = ["show", "Vote", "2"];
const PROGRAMS = {
  records: 'import "kafka-wire/records";',
  "messages and records": IMPORTS,
  "the same, and a first frame": `${IMPORTS} requests.Fetch(12).encodeFrame({ correlationId: 1 }, {});`,
  "one codec": 'import "kafka-wire/codecs/fetch-request";',
  "the main entry point": 'import "kafka-wire";',
};

const RUNTIME_PROGRAMS = {
  "the runtime, imported": 'import "./kwire/index.mjs";',
  "the runtime, required": 'import { createRequire } from "node:module"; createRequire(import.meta.url)("./kwire");',
};

const { values } = parseArgs({
  options: { node: { type: "string", default: process.execPath }, package: { type: "string" } },
});

interface Row {
  title: string;
  command: string[];
  seconds: number[];
}

async function install(checkout: string): Promise<string> {
  const folder = await installPackage(["kafkajs@2.2.4"], resolve(checkout));
  process.on("exit", () => rmSync(folder, { recursive: true }));
  return folder;
}

function writePrograms(folder: string, programs: Record<string, string>): Row[] {
  return Object.entries(programs).map(([title, code]) => {
    const file = join(folder, `${title}.mjs`);
    writeFileSync(file, code);
    return { title, command: [values.node, file], seconds: [] };
  });
}

const medianMs = ({ seconds }: Row): number => 1000 * median(seconds);

function printTable(heading: string, rows: Row[], baselineOf: (index: number) => Row): void {
  console.log(`${heading}\n  CPU ms  ratio  program`);
  for (const [i, row] of rows.entries()) {
    const ratio = medianMs(row) / medianMs(baselineOf(i));
    console.log(`${medianMs(row).toFixed(0).padStart(8)}${ratio.toFixed(2).padStart(7)}  ${row.title}`);
  }
}

const folder = await install(ROOT);
const baselines = writePrograms(folder, BASELINES);
const imports = writePrograms(folder, PROGRAMS);
await outputOf("npx", ["--no-install", "kwire", "generate", "runtime", "--out", "kwire"], { cwd: folder });
const runtimes = writePrograms(folder, RUNTIME_PROGRAMS);
const otherImports = values.package ? writePrograms(await install(values.package), PROGRAMS) : [];
const commands: Row[] = [
  { title: "installed", command: [process.execPath, join(folder, "node_modules/.bin/kwire"), ...SHOW], seconds: [] },
  { title: "./kwire", command: [join(ROOT, "kwire"), ...SHOW], seconds: [] },
];

for (let round = 0; round < ROUNDS; round++)
  for (const { command, seconds } of [...baselines, ...imports, ...runtimes, ...otherImports, ...commands])
    seconds.push(cpuTime(command).seconds);

printTable("Imports, compared with kafkajs", [...baselines, ...imports], () => baselines[0]!);
printTable("The generated runtime, compared with records", runtimes, () => imports[0]!);
if (values.package) printTable(`Imports, compared with ${values.package}`, imports, (i) => otherImports[i]!);
printTable(`kwire ${SHOW.join(" ")}`, commands, () => commands[0]!);
