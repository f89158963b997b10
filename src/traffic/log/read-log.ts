import { defaultCatalog } from "../../core/catalog/index.ts";
import { loadCodecs } from "../../core/compression/index.ts";
import type { KwireError } from "../../core/error/index.ts";
import { type AnyRecord, readRecords } from "../../core/protocol/index.ts";
import { inFile, openSource, type Source } from "../analysis/index.ts";
import { readSegment } from "./read-segment.ts";
import type { SegmentBatch } from "./segment-batch.ts";

/** A batch of a log. It stays valid after the loop has moved on. */
export interface LogBatch extends SegmentBatch {
  bytes: Uint8Array;
  /** Decompresses and returns its records. @throws KwireError if they can't be read */
  records(): AnyRecord[];
}

/**
 * Reads the batches of segments, in the order that you give. Memory doesn't grow with their size.
 * @throws KwireError in the loop if a file is damaged, after all batches that can be read
 */
export async function* readLog(sources: Source | readonly Source[]): AsyncGenerator<LogBatch, void, undefined> {
  await loadCodecs();
  let error: KwireError | undefined;
  for (const source of [sources].flat()) {
    const file = await openSource(source);
    for await (const pieces of readSegment(file))
      for (const piece of pieces) {
        if (piece.kind === "damage") error ??= inFile(piece.error, file.name);
        if (piece.kind !== "batch") continue;
        const bytes = piece.bytes.slice();
        yield { ...piece.batch, bytes, records: () => recordsIn(bytes) };
      }
  }
  if (error) throw error;
}

function recordsIn(bytes: Uint8Array): AnyRecord[] {
  const records: AnyRecord[] = [];
  const error = readRecords(defaultCatalog(), bytes, (record) => records.push(record));
  if (error) throw error;
  return records;
}
