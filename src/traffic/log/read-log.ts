import { defaultCatalog } from "../../core/catalog/index.ts";
import { loadCodecs } from "../../core/compression/index.ts";
import { KwireError } from "../../core/error/index.ts";
import { type AnyRecord, readRecords } from "../../core/protocol/index.ts";
import { inFile, openSource, type Source } from "../analysis/index.ts";
import { damageAt, type LogFile, parseLogName } from "./log-file.ts";
import { readPartition } from "./read-partition.ts";
import { type BatchProblem, isDamaged, PROBLEM_NAMES, type SegmentBatch } from "./segment-batch.ts";

/** A batch of a log. It stays valid after the loop has moved on. */
export interface LogBatch extends SegmentBatch {
  /** The whole batch. */
  bytes: Uint8Array;
  /**
   * Decompresses and returns its records. Nothing in them is hidden.
   * @throws KwireError if the batch has a wrong CRC, or if they can't be read
   */
  records(): AnyRecord[];
}

/**
 * Reads the batches of a partition, from its folder (only in Node) or from its segments in order. Memory doesn't grow with
 * their size.
 * @throws KwireError in the loop if a segment is damaged, after all batches that can be read
 */
export async function* readLog(sources: Source | readonly Source[]): AsyncGenerator<LogBatch, void, undefined> {
  await loadCodecs();
  const files: LogFile[] = [];
  for (const source of [sources].flat())
    for (const file of await Promise.all((await segmentsIn(source)).map(openSource)))
      files.push({ ...file, ...parseLogName(file.name), stamp: () => "" });
  let error: KwireError | undefined;
  for await (const events of readPartition(files, { catalog: defaultCatalog(), findsOutcomes: true }))
    for (const event of events) {
      if (event.kind === "damage") error ??= inFile(event.error, event.file.name);
      if (event.kind !== "batch") continue;
      const { batch, file } = event;
      const errorFor = (problem: BatchProblem): KwireError =>
        damageAt(`${file.name}, batch at position ${batch.position}`, PROBLEM_NAMES[problem]);
      if (isDamaged(event)) error ??= errorFor(batch.problems.at(-1)!);
      const bytes = event.bytes.slice();
      const records = (): AnyRecord[] => {
        if (batch.problems.includes("wrong-crc")) throw errorFor("wrong-crc");
        return recordsIn(bytes);
      };
      yield { ...batch, bytes, records };
    }
  if (error) throw error;
}

async function segmentsIn(source: Source): Promise<Source[]> {
  if (typeof source !== "string") return [source];
  // `openSource` reports what is wrong with a path that isn't a folder.
  const names: string[] | undefined = await globalThis.process
    ?.getBuiltinModule?.("node:fs")
    .promises.readdir(source)
    .catch(() => undefined);
  const segments = names?.filter((name) => name.endsWith(".log") && parseLogName(name).kind === "segment");
  if (segments?.length === 0)
    throw new KwireError("expected the folder of a partition, got no segments", { code: "file", location: source });
  return segments?.sort().map((name) => `${source}/${name}`) ?? [source];
}

function recordsIn(bytes: Uint8Array): AnyRecord[] {
  const records: AnyRecord[] = [];
  const error = readRecords(defaultCatalog(), bytes, (record) => records.push(record));
  if (error) throw error;
  return records;
}
