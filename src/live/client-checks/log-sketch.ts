import { encodeBatch, encodeMessageSet, type NewBatch } from "../../core/records/index.ts";
import type { ScriptedLog } from "../scripted/index.ts";
import { FIRST_TIME, fillRecord, type RecordSketch } from "./record-content.ts";

/** A batch for a consumer to read. Its offsets count from the end that the log had before. */
export interface BatchSketch extends Omit<NewBatch, "records"> {
  records: readonly (RecordSketch & { offset: number })[];
  /** Makes it a message set, which is plain or has gzip. */
  magic?: 1;
}

type BatchTraits = Omit<BatchSketch, "records">;

/** Sketches a batch. A number is a plain record with that offset. */
export function batch(
  records: readonly (number | BatchSketch["records"][number])[],
  traits: BatchTraits = {},
): BatchSketch {
  return { records: records.map((record) => (typeof record === "number" ? { offset: record } : record)), ...traits };
}

/** Sketches a batch of a transaction. */
export function transactional(producerId: number, offsets: readonly number[]): BatchSketch {
  return batch(offsets, { producerId, producerEpoch: 0, baseSequence: 0, transactional: true });
}

/** Sketches the end of a transaction. */
export function marker(producerId: number, offset: number, type: "commit" | "abort"): BatchSketch {
  const record = { offset, key: Uint8Array.of(0, 0, 0, type === "commit" ? 1 : 0), value: new Uint8Array(6) };
  return batch([record], { producerId, producerEpoch: 0, transactional: true, control: true });
}

/** Sketches a batch whose records compaction has removed. */
export function emptied(baseOffset: number, lastOffset: number, traits: BatchTraits = {}): BatchSketch {
  return batch([], {
    baseOffset,
    lastOffset,
    producerId: 7 + baseOffset,
    producerEpoch: 0,
    baseSequence: 0,
    maxTimestamp: FIRST_TIME,
    ...traits,
  });
}

/** Adds batches to a log. Their keys name the partition and its leader epoch. */
export function writeSketches(log: ScriptedLog, sketches: readonly BatchSketch[]): void {
  const { endOffset, startOffset, leaderEpoch } = log;
  for (const { magic, baseOffset, lastOffset, ...sketch } of sketches) {
    const records = sketch.records.map((record) => ({
      ...fillRecord(record, Number(endOffset - startOffset) + record.offset, `${log.name}/${leaderEpoch}`),
      offset: endOffset + BigInt(record.offset),
    }));
    const range = {
      ...(baseOffset !== undefined && { baseOffset: endOffset + BigInt(baseOffset) }),
      ...(lastOffset !== undefined && { lastOffset: endOffset + BigInt(lastOffset) }),
    };
    if (magic) log.store(encodeMessageSet({ magic, compression: sketch.compression ? "gzip" : "none", records }));
    else log.store(encodeBatch({ ...sketch, ...range, partitionLeaderEpoch: leaderEpoch, records }));
  }
}
