// Records in Produce and Fetch, end to end: kwire next to Java, franz-go and @platformatic/kafka.
// `README.md` has the figures. You need the built package, Java 17, Maven and Go.
// `--rows REGEX` and `--columns REGEX` choose a part of the table. `--package FOLDER` adds a column for another build of kwire.
//
// A batch has 128 records of 100 B, or 64 of 1 KB. `100B+headers` has batches of 64 records with two headers each.
// `1KB-single` has 256 batches of one record.
// Produce has a partition for each batch, and Java verifies each library's records and CRCs. The column "into" uses
// `encodeBatchInto`.
// Fetch reads a response that Java wrote, checks the CRCs, and uses each offset, timestamp, key, value and header. The
// JavaScript libraries receive it in chunks of 64 KiB. Java and Go copy the frame once.
// Each library has one process, which warms up on all workloads. A turn lasts 400 ms, so it includes garbage
// collection.
import { equal } from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { loadavg, tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { Column, JavaColumn } from "./data-path/column.ts";
import { makeBatches, sumRecords, WORKLOADS, writeSets } from "./data-path/workloads.ts";
import { javaClassPath, WORK } from "./peers/install.ts";

const USAGE = `usage: node bench/data-path.ts [options]

  --rows REGEX      rows, such as 'fetch.*lz4|headers'
  --columns REGEX   among kwire, into, franz-go and platformatic; Java always runs
  --package FOLDER  adds a column for another built kafka-wire; you can give several
  --rounds N        turns for each column and row, 5 by default
  --ms N            CPU time of a turn, 400 by default`;

const { values } = parseArgs({
  options: {
    rows: { type: "string", default: "" },
    columns: { type: "string", default: "" },
    package: { type: "string", multiple: true, default: [] },
    rounds: { type: "string", default: "5" },
    ms: { type: "string", default: "400" },
    help: { type: "boolean" },
  },
});
if (values.help) {
  console.log(USAGE);
  process.exit(0);
}

const ROOT = join(import.meta.dirname, "..");
const SOURCES = join(import.meta.dirname, "data-path");
// A compiler thread that ends would take its CPU time with it.
const JVM = ["java", "-Xms256m", "-Xmx256m", "-XX:+UseSerialGC", "-XX:-UseDynamicNumberOfCompilerThreads"];
const KWIRE = [process.execPath, join(SOURCES, "kwire.ts")];
const COMMANDS: Record<string, () => string[]> = {
  kwire: () => [...KWIRE, ROOT],
  into: () => [...KWIRE, ROOT, "into"],
  "franz-go": () => [buildFranzGo()],
  platformatic: () => [process.execPath, join(SOURCES, "platformatic.ts")],
};

interface Row {
  operation: string;
  set: string;
  task: string;
}

const rows: Row[] = ["produce", "fetch"]
  .flatMap((operation) =>
    WORKLOADS.map(({ set, compression }) => ({ operation, set, task: `${operation} ${set} ${compression}` })),
  )
  .filter(({ task }) => new RegExp(values.rows).test(task));
if (rows.length === 0) throw new Error(`--rows: expected a match for a row like "fetch 1KB lz4", got "${values.rows}"`);

const folder = mkdtempSync(join(tmpdir(), "kwire-data-path-"));
process.on("exit", () => rmSync(folder, { recursive: true }));
writeSets(folder);
const java = new JavaColumn("Java", [...JVM, "-cp", javaClassPath(), "DataPath"], folder);
const libraries = [
  ...Object.entries(COMMANDS)
    .filter(([name]) => new RegExp(values.columns).test(name))
    .map(([name, makeCommand]) => new Column(name, makeCommand(), folder)),
  ...values.package.map((path) => new Column(path, [...KWIRE, resolve(path)], folder)),
];
const columns = [java, ...libraries];

// The compilers see every workload before the first one is timed.
const sizes = new Map<Row, number[]>();
for (const row of rows) {
  if (row.operation === "produce") sizes.set(row, await checkProduce(row));
  else await checkFetch(row);
  for (const column of columns) await column.time(row.task, column === java ? 250 : 30);
}

console.log(`Times as fast as Java, by CPU time: median (lowest-highest) of ${values.rounds} rounds.`);
console.log(`Node ${process.versions.node}, load ${loadavg()[0]!.toFixed(1)}.\n`);
const titles = ["workload", "Java, ns/record", ...libraries.map(({ name }) => name), "sizes : Java's"];
printCells(titles);
printCells(titles.map(() => "---"));
for (const [operation, group] of Map.groupBy(rows, (row) => row.operation)) {
  const medians: number[][] = [];
  for (const row of group) medians.push(await compare(row));
  const means = libraries.map((_, i) => geometricMean(medians.map((cells) => cells[i]!)).toFixed(2));
  printCells([`${operation}, geometric mean`, "", ...means, ""]);
}
for (const column of columns) column.stop();

/** Uses the version that the tap's tests pin. */
function buildFranzGo(): string {
  const program = join(WORK, "franz-go");
  execFileSync("go", ["build", "-o", program, join(SOURCES, "franz.go")], {
    cwd: join(ROOT, "test/e2e/troubleshoot/tap/clients"),
  });
  return program;
}

/** Lets Java verify each library's request, and returns their sizes as shares of Java's. */
async function checkProduce({ task }: Row): Promise<number[]> {
  const javaSize = (await java.run(task)).result;
  const shares: number[] = [];
  for (const library of libraries) {
    shares.push((await library.run(task.replace("produce", "save"))).result / javaSize);
    await java.run(task.replace("produce", "verify")).catch((cause) => {
      throw new Error(`${library.name} is wrong in "${task}"`, { cause });
    });
  }
  return shares;
}

async function checkFetch({ set, task }: Row): Promise<void> {
  const checksum = sumRecords(makeBatches(set).flat());
  for (const column of columns)
    equal((await column.run(task)).result, checksum, `${column.name} is wrong in "${task}"`);
}

/** Prints a row, and returns each library's median ratio. */
async function compare(row: Row): Promise<number[]> {
  const times = new Map<Column, number[]>(columns.map((column) => [column, []]));
  // The first turn collects the garbage of the row before, and lets the heap reach its size.
  for (const column of columns) await column.time(row.task, Number(values.ms));
  for (let round = 0; round < Number(values.rounds); round++)
    for (const column of round % 2 ? columns.toReversed() : columns)
      times.get(column)!.push(await column.time(row.task, Number(values.ms)));
  const javaTimes = times.get(java)!;
  const ratios = libraries.map((library) => times.get(library)!.map((time, round) => javaTimes[round]! / time));
  printCells([
    row.task,
    (median(javaTimes) / makeBatches(row.set).flat().length).toFixed(0),
    ...ratios.map(formatRatios),
    (sizes.get(row) ?? []).map((share) => share.toFixed(2)).join(", "),
  ]);
  return ratios.map(median);
}

function median(numbers: number[]): number {
  return numbers.toSorted((a, b) => a - b)[numbers.length >> 1]!;
}

function geometricMean(numbers: number[]): number {
  return numbers.reduce((product, number) => product * number) ** (1 / numbers.length);
}

function formatRatios(ratios: number[]): string {
  return `${median(ratios).toFixed(2)} (${Math.min(...ratios).toFixed(2)}-${Math.max(...ratios).toFixed(2)})`;
}

function printCells(cells: string[]): void {
  console.log(`| ${cells.map((cell, i) => cell.padEnd(i === 0 ? 25 : 16)).join(" | ")} |`);
}
