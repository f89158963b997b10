import type { PartitionReader, PartitionReading, ReadRun } from "../../../ledger/index.ts";

/** A run of fetches that has offsets of an earlier one. */
export interface Repeat {
  reading: PartitionReading;
  reader: PartitionReader;
  run: ReadRun;
  earlier: { reader: PartitionReader; run: ReadRun };
  /** How many offsets both have. */
  offsets: number;
}

/** Lists where the members of a group have fetched offsets twice. */
export function repeatsOf(reading: PartitionReading): Repeat[] {
  if (reading.group === undefined || reading.isMixed) return [];
  const all = reading.readers.flatMap((reader) =>
    reader.reset || reader.share ? [] : reader.runs.map((run) => ({ reader, run })),
  );
  const repeats: Repeat[] = [];
  let earlier: Repeat["earlier"] | undefined;
  for (const own of all.sort((a, b) => a.run.time - b.run.time)) {
    const offsets = earlier ? Math.min(own.run.end, earlier.run.end) - Math.max(own.run.start, earlier.run.start) : 0;
    if (offsets > 0) repeats.push({ reading, ...own, earlier: earlier!, offsets });
    if (!earlier || own.run.end > earlier.run.end) earlier = own;
  }
  return repeats;
}
