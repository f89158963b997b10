// `node bench/large-heap.ts [PROCESSES]`: the CPU time of reading 1 GB of records from a socket, with an empty heap and
// a large one. You need the built package. The calls "simple" and "fast" are those of `data-path.ts`.
//
// New memory for chunks and frames can trigger full garbage collections, whose cost grows with the heap. That only
// happens in some processes, so each cell has several: 3 by default.
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { formatRange, printCells, printTitles } from "./data-path/table.ts";

const CONSUMER = join(import.meta.dirname, "large-heap/consumer.ts");
/** The size of a response is that of its records before compression. */
const RESPONSES = [
  { responseMb: 1, compression: "none" },
  { responseMb: 16, compression: "none" },
  { responseMb: 1, compression: "lz4" },
];
const READERS = [
  { name: "simple", calls: "simple", socketApi: "data" },
  { name: "fast", calls: "fast", socketApi: "data" },
  { name: "fast with onread", calls: "fast", socketApi: "onread" },
];
const COLUMNS = [
  { title: "empty heap", heapMb: 0, flags: [] },
  { title: "300 MB", heapMb: 300, flags: [] },
  { title: "300 MB, with the flag", heapMb: 300, flags: ["--external-memory-accounted-in-global-limit"] },
];

const processes = Number(process.argv[2] ?? 3);
if (!(processes >= 1)) throw new Error(`PROCESSES: expected a positive number, got "${process.argv[2]}"`);

console.log(`CPU seconds for 1 GB, by the size of the heap: median (lowest-highest) of ${processes} processes.\n`);
printTitles(["responses", "calls", ...COLUMNS.map(({ title }) => title)]);
for (const { responseMb, compression } of RESPONSES)
  for (const { name, calls, socketApi } of READERS) {
    const seconds: number[][] = COLUMNS.map(() => []);
    for (let round = 0; round < processes; round++)
      for (const [i, { heapMb, flags }] of COLUMNS.entries()) {
        const args = [...flags, CONSUMER, calls, socketApi, `${heapMb}`, `${responseMb}`, compression];
        seconds[i]!.push(JSON.parse(execFileSync(process.execPath, args, { encoding: "utf8" })).cpuSeconds);
      }
    printCells([`${responseMb} MB, ${compression}`, name, ...seconds.map(formatRange)]);
  }
