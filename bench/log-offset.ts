// `node bench/log-offset.ts [MEGABYTES]`: finds one offset in a segment of 1 GB, next to the start-up, which is the same
// command on a segment with one batch, and `kwire --version`. Medians of 11 alternating runs. You need the built package.
import { closeSync, mkdirSync, openSync, readSync, statSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import { inputFile, WORK } from "./capture-inputs.ts";
import { cpuTime } from "./cpu-time.ts";

const COMMAND = [process.execPath, fileURLToPath(new URL("../dist/bin/kwire.cjs", import.meta.url))];
const large = inputFile("segment", Number(process.argv[2] ?? 1000));
const small = join(WORK, "one-batch-0", basename(large));

// The index of an active segment: an entry for each batch but the first, and zeros up to 10 MiB.
const [file, { size }, head, index] = [openSync(large, "r"), statSync(large), Buffer.alloc(27), Buffer.alloc(10 << 20)];
let offset = 0;
for (let position = 0, at = 0; position < size; position += 12 + head.readInt32BE(8)) {
  readSync(file, head, 0, head.length, position);
  offset = Number(head.readBigInt64BE(0)) + head.readInt32BE(23);
  if (position > 0) at = index.writeInt32BE(position, index.writeInt32BE(offset, at));
}
writeFileSync(large.replace(/log$/, "index"), index);
const batch = Buffer.alloc(1 << 20);
readSync(file, batch, 0, batch.length, 0);
closeSync(file);
mkdirSync(join(small, ".."), { recursive: true });
writeFileSync(small, batch.subarray(0, 12 + batch.readInt32BE(8)));

const RUNS: Record<string, string[]> = {
  "one offset": ["log", large, "--records", "--offset", String(Math.floor(offset * 0.9))],
  "a segment with one batch": ["log", small, "--records", "--offset", "0"],
  "--version": ["--version"],
};
const rounds = Array.from({ length: 11 }, () => Object.values(RUNS).map((args) => cpuTime([...COMMAND, ...args])));
if (!rounds[0]![0]!.stderr.startsWith("1 batch matches")) throw new Error(rounds[0]![0]!.stderr);
const median = (i: number): number => rounds.map((round) => round[i]!.seconds).sort((a, b) => a - b)[5]!;
for (const [i, name] of Object.keys(RUNS).entries())
  console.log(
    `${name}: ${(1000 * median(i)).toFixed(0)} ms of CPU${i > 0 ? `. One offset takes ${(median(0) / median(i)).toFixed(2)} × this` : ""}`,
  );
