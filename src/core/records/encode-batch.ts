import { COMPRESSION_TYPES, type CompressionType, codecOf } from "../compression/index.ts";
import { KwireError } from "../error/index.ts";
import { allocate, crc32c } from "../wire/index.ts";
import { writeAttributes } from "./attributes.ts";
import type { RecordBatch, TimestampType } from "./batch.ts";
import { checkArray, checkChoice, checkInt, exactInt64, invalid } from "./check-fields.ts";
import { BATCH, BATCH_HEADER_SIZE, LOG_OVERHEAD } from "./format.ts";
import { lastOffsetDelta, type NewRecord, RecordsWriter } from "./write-records.ts";

/**
 * A record batch of magic 2 to write. If you leave fields out, the batch is like one of a producer without idempotence. An
 * int64 can be a bigint, or a number if it's exact.
 */
export interface NewBatch
  extends Partial<
    Pick<RecordBatch, "transactional" | "control" | "partitionLeaderEpoch" | "producerEpoch" | "baseSequence">
  > {
  records: readonly NewRecord[];
  /**
   * `none` by default. zstd compresses in Node 22.15 and later, Bun and Deno. In browsers and older versions of Node, it writes a
   * valid zstd frame that isn't compressed: use lz4 there.
   */
  compression?: CompressionType;
  /** By default the offset of the first record, or 0 if it has none. */
  baseOffset?: bigint | number;
  /**
   * Base timestamp in ms, from which the records' timestamps are counted. By default that of the first record, or -1
   * without records.
   */
  baseTimestamp?: bigint | number | null;
  /**
   * Maximum timestamp in ms. By default the latest one of the records, and never earlier. With LogAppendTime, it
   * applies to all records.
   */
  maxTimestamp?: bigint | number;
  /** CreateTime by default, and for the NoTimestampType of older batches. */
  timestampType?: TimestampType;
  /** Delete horizon in ms. It replaces the base timestamp. */
  deleteHorizonMs?: bigint | number | null;
  /** Offset of the last record by default. After compaction, that record can be missing. */
  lastOffset?: bigint | number;
  /** -1 by default. */
  producerId?: bigint | number;
}

/**
 * Writes a record batch of magic 2 with its lengths and its CRC. You can also pass a batch of any magic that
 * {@link readBatches} returned.
 * @throws WireError `invalid-value` with the path, if a value does not fit its field; KwireError `unsupported-field` if the
 * compression type is not loaded, `limit` if the batch is too large for its length field
 */
export function encodeBatch(batch: NewBatch | RecordBatch): Uint8Array {
  const { records = [], compression = "none" } = batch;
  const { partitionLeaderEpoch = -1, producerEpoch = -1, baseSequence = -1 } = batch;
  checkArray(batch.records, "records");
  const attributes = attributesOf(batch);
  const baseTimestamp = baseTimestampOf(batch);
  const baseOffset = exactInt64(batch.baseOffset ?? records[0]?.offset ?? 0n, "baseOffset");
  const producerId = exactInt64(batch.producerId ?? -1n, "producerId");
  checkInt(partitionLeaderEpoch, "partitionLeaderEpoch", 32);
  checkInt(producerEpoch, "producerEpoch", 16);
  checkInt(baseSequence, "baseSequence", 32);
  checkProducer(batch, producerId, producerEpoch, baseSequence);
  const body = new RecordsWriter(records, baseOffset, baseTimestamp);
  const maxTimestamp = exactInt64(batch.maxTimestamp ?? body.maxTimestamp, "maxTimestamp");
  if (maxTimestamp < body.maxTimestamp && batch.timestampType !== "LogAppendTime")
    throw invalid(`expected ${body.maxTimestamp} or more, got ${maxTimestamp}`, "maxTimestamp");
  const lastOffset = exactInt64(batch.lastOffset ?? body.lastOffset, "lastOffset");
  const lastDelta = lastOffsetDelta(lastOffset, body.lastOffset, baseOffset);
  const bytes = withContent(body, compression);
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  view.setBigInt64(BATCH.baseOffset.at, baseOffset);
  view.setInt32(BATCH.batchLength.at, bytes.length - LOG_OVERHEAD);
  view.setInt32(BATCH.partitionLeaderEpoch.at, partitionLeaderEpoch);
  view.setInt8(BATCH.magic.at, 2);
  view.setInt16(BATCH.attributes.at, attributes);
  view.setInt32(BATCH.lastOffsetDelta.at, lastDelta);
  view.setBigInt64(BATCH.baseTimestamp.at, baseTimestamp);
  view.setBigInt64(BATCH.maxTimestamp.at, maxTimestamp);
  view.setBigInt64(BATCH.producerId.at, producerId);
  view.setInt16(BATCH.producerEpoch.at, producerEpoch);
  view.setInt32(BATCH.baseSequence.at, baseSequence);
  view.setInt32(BATCH.recordsCount.at, records.length);
  view.setUint32(BATCH.crc.at, crc32c(bytes.subarray(BATCH.attributes.at)));
  return bytes;
}

/**
 * Rejects a batch whose producer is incomplete, because brokers don't accept it.
 * @source Kafka 4.4.0, `MemoryRecordsBuilder.validateProducerState`
 */
function checkProducer(
  { transactional = false, control = false }: NewBatch | RecordBatch,
  producerId: bigint,
  producerEpoch: number,
  baseSequence: number,
): void {
  if (producerId === -1n) {
    if (transactional) throw invalid("a transactional batch needs the ID that InitProducerId returns", "producerId");
    return;
  }
  if (producerEpoch === -1) throw invalid("expected 0 or more in a batch with a producer ID, got -1", "producerEpoch");
  if (baseSequence < 0 && !control)
    throw invalid(`expected 0 or more in a batch with a producer ID, got ${baseSequence}`, "baseSequence");
}

function attributesOf(batch: NewBatch | RecordBatch): number {
  const { compression = "none", timestampType = "CreateTime", transactional = false, control = false } = batch;
  checkChoice(compression, COMPRESSION_TYPES, "compression");
  checkChoice(timestampType, ["CreateTime", "LogAppendTime", "NoTimestampType"], "timestampType");
  checkChoice(transactional, [true, false], "transactional");
  checkChoice(control, [true, false], "control");
  return writeAttributes({
    compressionId: COMPRESSION_TYPES.indexOf(compression),
    timestampType,
    transactional,
    control,
    deleteHorizon: hasDeleteHorizon(batch),
  });
}

function hasDeleteHorizon({ deleteHorizonMs }: NewBatch | RecordBatch): boolean {
  return deleteHorizonMs !== undefined && deleteHorizonMs !== null;
}

function baseTimestampOf(batch: NewBatch | RecordBatch): bigint {
  const { deleteHorizonMs, baseTimestamp, records } = batch;
  if (hasDeleteHorizon(batch)) return exactInt64(deleteHorizonMs, "deleteHorizonMs");
  if (baseTimestamp !== undefined && baseTimestamp !== null) return exactInt64(baseTimestamp, "baseTimestamp");
  return exactInt64(records?.[0]?.timestamp ?? -1n, "records[0].timestamp");
}

/** Returns the batch's bytes with its records, and room for its header before them. */
function withContent(body: RecordsWriter, compression: CompressionType): Uint8Array {
  if (compression === "none") {
    const bytes = allocate(BATCH_HEADER_SIZE + body.size);
    body.writeTo(bytes, BATCH_HEADER_SIZE);
    return bytes;
  }
  const plain = allocate(body.size);
  body.writeTo(plain, 0);
  const content = deflated(plain, compression);
  const bytes = allocate(BATCH_HEADER_SIZE + content.length);
  bytes.set(content, BATCH_HEADER_SIZE);
  return bytes;
}

/** Compresses with a type that was loaded. */
export function deflated(bytes: Uint8Array, compression: CompressionType): Uint8Array {
  const codec = codecOf(compression);
  if (codec) return codec.deflate(bytes);
  throw notLoaded(compression);
}

/** Returns the error for a compression type that is not loaded. */
export function notLoaded(type: CompressionType): KwireError {
  return new KwireError(`${type} isn't loaded: call await loadCodecs() first`, { code: "unsupported-field" });
}
