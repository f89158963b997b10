// Records in Produce and Fetch, end to end: kwire next to Java, franz-go and @platformatic/kafka.
// `README.md` has the figures. You need the built package, Java 25, Maven and Go.
// `--rows REGEX` and `--columns REGEX` choose a part of the table. `--package FOLDER` adds a column for another build of kwire.
//
// The column "simple" uses `encodeBatch` and `iterateRecords`. "fast" uses `encodeBatchInto`, `reuseMemory` and
// `RecordCursor`. In the rows with `:text` and `:json`, the application has strings or objects.
// A batch has 128 records of 100 B, or 64 of 1 KB. `100B+headers` has batches of 64 records with two headers each.
// `1KB-single` has 256 batches of one record.
// Produce has a partition for each batch, and Java verifies each library's records and CRCs.
// Fetch reads a response that Java wrote, checks the CRCs, and uses each offset, timestamp, key, value and header. The
// JavaScript libraries receive it in chunks of 64 KiB. Java and Go copy the frame once.
// Each library has one process, which warms up on all workloads of a group. A turn lasts 400 ms, so it includes
// garbage collection.
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { loadavg, tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { Column, JavaColumn, JVM } from "./data-path/column.ts";
import { checkFetch, checkProduce, type Row, timeInTurns } from "./data-path/measure.ts";
import { formatRange, geometricMean, median, printCells, printTitles } from "./data-path/table.ts";
import { formatTask, makeBatches, WORKLOADS, writeSets } from "./data-path/workloads.ts";
import { javaClassPath, WORK } from "./peers/install.ts";

const USAGE = `usage: node bench/data-path.ts [options]

  --rows REGEX      rows, such as 'fetch.*lz4|headers'
  --groups REGEX    among bytes, strings and other; 'bytes|strings' by default
  --columns REGEX   among simple, fast, franz-go and platformatic; Java always runs
  --package FOLDER  adds the simple calls of another built kafka-wire or a generated runtime, or the fast ones with FOLDER:fast; repeatable
  --runs N          repeats everything in new processes, then prints the geometric means
  --rounds N        turns for each column and row, 5 by default
  --ms N            CPU time of a turn, 400 by default`;

const { values } = parseArgs({
  options: {
    rows: { type: "string", default: "" },
    columns: { type: "string", default: "" },
    package: { type: "string", multiple: true, default: [] },
    groups: { type: "string", default: "bytes|strings" },
    runs: { type: "string", default: "1" },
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
const KWIRE = [process.execPath, join(SOURCES, "kwire.ts")];
/** These only run the group "bytes". */
const PEERS: Record<string, () => string[]> = {
  "franz-go": () => [buildFranzGo()],
  platformatic: () => [process.execPath, join(SOURCES, "platformatic.ts")],
};

/** A line of the table. A line of means has no time, and a library that didn't run has the ratio NaN. */
interface Result {
  title: string;
  javaNanos?: number;
  ratios: number[];
}

const groups = Object.keys(WORKLOADS).filter((group) => new RegExp(values.groups).test(group));
if (groups.length === 0)
  throw new Error(`--groups: expected a match for bytes, strings or other, got "${values.groups}"`);
if (groups.flatMap(selectRows).length === 0)
  throw new Error(`--rows: expected a match for a row like "fetch 1KB lz4", got "${values.rows}"`);

const commands = new Map<string, string[]>();
for (const name of ["simple", "fast", ...Object.keys(PEERS)])
  if (new RegExp(values.columns).test(name)) commands.set(name, PEERS[name]?.() ?? [...KWIRE, name]);
for (const name of values.package)
  commands.set(name, [...KWIRE, name.endsWith(":fast") ? "fast" : "simple", resolve(name.replace(/:fast$/, ""))]);
const titles = ["workload", "Java, ns/record", ...commands.keys()];

const folder = mkdtempSync(join(tmpdir(), "kwire-data-path-"));
process.on("exit", () => rmSync(folder, { recursive: true }));
writeSets(folder);

console.log(`Times as fast as Java, by CPU time: median (lowest-highest) of ${values.rounds} rounds.`);
const runs: Result[][] = [];
while (runs.length < Number(values.runs)) runs.push(await runInNewProcesses());
if (runs.length > 1) printMeansOfRuns();

function selectRows(group: string): Row[] {
  return ["produce", "fetch"]
    .flatMap((operation) =>
      WORKLOADS[group]!.map((workload) => ({ ...workload, operation, task: formatTask(operation, workload) })),
    )
    .filter(({ task }) => new RegExp(values.rows).test(task));
}

/** Uses the version that the tap's tests pin. */
function buildFranzGo(): string {
  const program = join(WORK, "franz-go");
  execFileSync("go", ["build", "-o", program, join(SOURCES, "franz.go")], {
    cwd: join(ROOT, "test/e2e/troubleshoot/tap/clients"),
  });
  return program;
}

async function runInNewProcesses(): Promise<Result[]> {
  const java = new JavaColumn("Java", [...JVM, "-cp", javaClassPath(), "DataPath"], folder);
  const libraries = [...commands].map(([name, command]) => new Column(name, command, folder));
  console.log(`\nNode ${process.versions.node}, load ${loadavg()[0]!.toFixed(1)}.\n`);
  printTitles([...titles, "sizes : Java's"]);
  const results: Result[] = [];
  for (const group of groups) results.push(...(await compareGroup(group, java, libraries)));
  for (const column of [java, ...libraries]) column.stop();
  return results;
}

/** Prints and returns the rows and the means of a group. */
async function compareGroup(group: string, java: Column, libraries: Column[]): Promise<Result[]> {
  const rows = selectRows(group);
  const running = libraries.filter(({ name }) => group === "bytes" || !(name in PEERS));
  const columns = [java, ...running];

  // The compilers see every workload before the first one is timed. The rows share the time for that.
  const [javaWarmUpMs, warmUpMs] = group === "bytes" ? [6500, 780] : [12_000, 2400];
  const sizes = new Map<Row, number[]>();
  for (const row of rows) {
    if (row.operation === "produce") sizes.set(row, await checkProduce(row, java, running));
    else await checkFetch(row, columns);
    for (const column of columns)
      await column.time(row.task, Math.round((column === java ? javaWarmUpMs : warmUpMs) / rows.length));
  }

  async function compareRow(row: Row): Promise<Result> {
    const times = await timeInTurns(row, columns, Number(values.rounds), Number(values.ms));
    const javaTimes = times.get(java)!;
    const javaNanos = median(javaTimes) / makeBatches(row.set).flat().length;
    const cells = libraries.map((library) => times.get(library)?.map((time, round) => javaTimes[round]! / time));
    const shares = (sizes.get(row) ?? []).map(formatRatio).join(", ");
    printCells([row.task, javaNanos.toFixed(0), ...cells.map((ratios) => (ratios ? formatRange(ratios) : "")), shares]);
    return { title: row.task, javaNanos, ratios: cells.map((ratios) => (ratios ? median(ratios) : Number.NaN)) };
  }

  const results: Result[] = [];
  for (const [operation, section] of Map.groupBy(rows, (row) => row.operation)) {
    for (const row of section) results.push(await compareRow(row));
    const means = {
      title: `${operation} ${group}, geometric mean`,
      ratios: meanRatios(results.slice(-section.length)),
    };
    printCells([means.title, "", ...means.ratios.map(formatRatio), ""]);
    results.push(means);
  }
  return results;
}

function printMeansOfRuns(): void {
  console.log(`\nGeometric means of ${runs.length} runs.\n`);
  printTitles(titles);
  for (const [title, results] of Map.groupBy(runs.flat(), (result) => result.title)) {
    const javaNanos = results.flatMap((result) => result.javaNanos ?? []);
    const isMean = javaNanos.length === 0;
    printCells([title, isMean ? "" : geometricMean(javaNanos).toFixed(0), ...meanRatios(results).map(formatRatio)]);
    if (isMean)
      for (const [i, { ratios }] of results.entries())
        printCells([`  in run ${i + 1}`, "", ...ratios.map(formatRatio)]);
  }
}

function meanRatios(results: Result[]): number[] {
  return results[0]!.ratios.map((_, i) => geometricMean(results.map(({ ratios }) => ratios[i]!)));
}

function formatRatio(ratio: number): string {
  return Number.isNaN(ratio) ? "" : ratio.toFixed(2);
}
