// `node bench/large-heap.ts [PROCESSES]`: the CPU time of reading 1 GB of records, with an empty heap and a large one.
// You need the built package. The columns are those of `data-path.ts`.
//
// New memory for frames can trigger full garbage collections, whose cost grows with the heap. That only happens in
// some processes, so each cell has several: 3 by default.
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { formatRange, printCells, printTitles } from "./data-path/table.ts";

const CONSUMER = join(import.meta.dirname, "large-heap/consumer.ts");
/** The size of a response is that of its records before compression. */
const ROWS = [
  { responseMb: 1, compression: "none" },
  { responseMb: 16, compression: "none" },
  { responseMb: 1, compression: "lz4" },
];
const COLUMNS = ["simple", "fast"].flatMap((calls) => [0, 300].map((heapMb) => ({ calls, heapMb })));

const processes = Number(process.argv[2] ?? 3);
if (!(processes >= 1)) throw new Error(`PROCESSES: expected a positive number, got "${process.argv[2]}"`);

console.log(`CPU seconds for 1 GB, by the size of the heap: median (lowest-highest) of ${processes} processes.\n`);
printTitles(["responses", ...COLUMNS.map(({ calls, heapMb }) => `${calls}, ${heapMb} MB`)]);
for (const { responseMb, compression } of ROWS) {
  const seconds: number[][] = COLUMNS.map(() => []);
  for (let round = 0; round < processes; round++)
    for (const [i, { calls, heapMb }] of COLUMNS.entries()) {
      const args = [CONSUMER, calls, `${heapMb}`, `${responseMb}`, compression];
      seconds[i]!.push(JSON.parse(execFileSync(process.execPath, args, { encoding: "utf8" })).cpuSeconds);
    }
  printCells([`${responseMb} MB, ${compression}`, ...seconds.map(formatRange)]);
}
