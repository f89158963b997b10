import { COMPRESSION_TYPES, codecOf } from "../../core/compression/index.ts";
import {
  BATCH,
  BATCH_HEADER_SIZE,
  encodeBatch,
  encodeMessageSet,
  LOG_OVERHEAD,
  type NewBatch,
} from "../../core/records/index.ts";
import { crc32c } from "../../core/wire/index.ts";
import type { ScriptedLog } from "../cluster/index.ts";
import { FIRST_TIME, fillRecord, type RecordSpec } from "./record-content.ts";

/** A batch for a consumer to read. Its offsets count from the end that the log had before. */
export interface BatchSpec extends Omit<NewBatch, "records"> {
  records: readonly (RecordSpec & { offset: number })[];
  /** Makes it a message set, which is plain or has gzip. */
  magic?: 1;
  /** Compresses each half of its records by itself, as a streaming producer may. */
  hasTwoZstdFrames?: true;
}

type BatchTraits = Omit<BatchSpec, "records">;

/** Describes a batch. A number is a plain record with that offset. */
export function batch(
  records: readonly (number | BatchSpec["records"][number])[],
  traits: BatchTraits = {},
): BatchSpec {
  return { records: records.map((record) => (typeof record === "number" ? { offset: record } : record)), ...traits };
}

/** Describes a batch of a transaction. */
export function transactional(producerId: number, offsets: readonly number[]): BatchSpec {
  return batch(offsets, { producerId, producerEpoch: 0, baseSequence: 0, transactional: true });
}

/** Describes the end of a transaction. */
export function marker(producerId: number, offset: number, type: "commit" | "abort"): BatchSpec {
  const record = { offset, key: Uint8Array.of(0, 0, 0, type === "commit" ? 1 : 0), value: new Uint8Array(6) };
  return batch([record], { producerId, producerEpoch: 0, transactional: true, control: true });
}

/** Describes a batch whose records compaction has removed. */
export function emptied(baseOffset: number, lastOffset: number, traits: BatchTraits = {}): BatchSpec {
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
export function writeBatches(log: ScriptedLog, specs: readonly BatchSpec[]): void {
  const { endOffset, startOffset, leaderEpoch } = log;
  for (const { magic, baseOffset, lastOffset, ...spec } of specs) {
    const records = spec.records.map((record) => ({
      ...fillRecord(record, Number(endOffset - startOffset) + record.offset, `${log.name}/${leaderEpoch}`),
      offset: endOffset + BigInt(record.offset),
    }));
    const range = {
      ...(baseOffset !== undefined && { baseOffset: endOffset + BigInt(baseOffset) }),
      ...(lastOffset !== undefined && { lastOffset: endOffset + BigInt(lastOffset) }),
    };
    if (magic) log.store(encodeMessageSet({ magic, compression: spec.compression ? "gzip" : "none", records }));
    else {
      const bytes = encodeBatch({ ...spec, ...range, partitionLeaderEpoch: leaderEpoch, records });
      log.store(spec.hasTwoZstdFrames ? compressInHalves(bytes) : bytes);
    }
  }
}

function compressInHalves(plain: Uint8Array): Uint8Array {
  const middle = (BATCH_HEADER_SIZE + plain.length) >> 1;
  const halves = [plain.subarray(BATCH_HEADER_SIZE, middle), plain.subarray(middle)];
  const bytes = Buffer.concat([
    plain.subarray(0, BATCH_HEADER_SIZE),
    ...halves.map((half) => codecOf("zstd")!.deflate(half)),
  ]);
  bytes.writeInt32BE(bytes.length - LOG_OVERHEAD, BATCH.batchLength.at);
  bytes.writeInt16BE(COMPRESSION_TYPES.indexOf("zstd"), BATCH.attributes.at);
  bytes.writeUInt32BE(crc32c(bytes.subarray(BATCH.attributes.at)), BATCH.crc.at);
  return bytes;
}
