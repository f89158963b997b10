// `node consumer.ts simple|fast HEAP_MB RESPONSE_MB COMPRESSION`: reads 1 GB of 1 KB records, and prints the CPU time.
import { equal } from "node:assert/strict";
import { setImmediate } from "node:timers/promises";
import type { CompressionType } from "../../src/core/compression/index.ts";
import { loadBuild } from "../data-path/calls.ts";
import { sumRecords } from "../data-path/checksum.ts";
import { CALLS, makeLibrary } from "../data-path/kwire-library.ts";
import { splitIntoChunks } from "../data-path/serve-tasks.ts";
import { makeBatches } from "../data-path/workloads.ts";

const ENTRIES_PER_MB = 11_000;
const WARM_UP_MB = 96;
const TIMED_MB = 1024;

const [column, heapMb, responseMb, compression] = process.argv.slice(2);
const build = await loadBuild();
const library = makeLibrary(build, CALLS[column!]!(build));
const batches = Array.from({ length: Number(responseMb) }, () => makeBatches("1KB")).flat();
const checksum = sumRecords(batches.flat(), "bytes");
const partitions = batches.map((records) => ({
  records: build.encodeBatch({ baseOffset: 5_000_000_000n, records, compression: compression as CompressionType }),
}));
const chunks = splitIntoChunks(
  build.responses.Fetch(17).encodeFrame({ correlationId: 1 }, { responses: [{ partitions }] }),
);
const entries = Array.from({ length: Number(heapMb) * ENTRIES_PER_MB }, (_, id) => ({
  id,
  state: { count: id },
  next: null,
}));

await read(WARM_UP_MB);
const start = process.cpuUsage();
await read(TIMED_MB);
const { user, system } = process.cpuUsage(start);
// Using the entries here keeps them alive.
console.log(
  JSON.stringify({
    cpuSeconds: (user + system) / 1e6,
    entries: entries.length,
    heapBytes: process.memoryUsage().heapUsed,
  }),
);

async function read(totalMb: number): Promise<void> {
  for (let doneMb = 0; doneMb < totalMb; doneMb += Number(responseMb)) {
    equal(library.fetch(chunks, "bytes"), checksum);
    await setImmediate();
  }
}
