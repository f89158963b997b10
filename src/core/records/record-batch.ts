import { COMPRESSION_TYPES } from "../compression/index.ts";
import { KwireError, WireError } from "../error/index.ts";
import { type FormatPart, joinPath, type Node, note, Tracer } from "../trace/index.ts";
import { crc32c, Reader } from "../wire/index.ts";
import { type BatchAttributes, readAttributes } from "./attributes.ts";
import type { RecordBatch, RecordValue } from "./batch.ts";
import { controlOf } from "./control.ts";
import { readNumber } from "./fields.ts";
import { BATCH, COMPRESSED_RECORDS, INFLATED_RECORDS, RECORD_BATCH } from "./format.ts";
import { inflateLeaf } from "./inflate.ts";
import type { RecordsContext } from "./options.ts";
import { type RecordBase, readRecord, sequenceAt } from "./record.ts";

/** A decoded batch: its node and its values. If there is an `error`, both have only what was read before it. */
export interface ReadBatch {
  node: Node;
  batch: RecordBatch;
  error: WireError | undefined;
}

/**
 * Reads a record batch of magic 2 that fills `[start, end)`: its header and its records, decompressed if necessary.
 * @source Kafka 4.4.0, `DefaultRecordBatch`
 */
export function readRecordBatch(
  bytes: Uint8Array,
  start: number,
  end: number,
  index: number,
  context: RecordsContext,
): ReadBatch {
  const tracer = new Tracer(context.budget);
  const node = tracer.open(RECORD_BATCH, start, index);
  const batch: RecordBatch = { position: start };
  const reader = new Reader(bytes, start, end);
  let error: WireError | undefined;
  try {
    const attributes = readHeader(reader, tracer, batch, context);
    error = readRecords(reader, tracer, batch, attributes, context);
    tracer.close(end);
    if (!error) checkLastOffsetDelta(node, batch, context);
  } catch (thrown) {
    if (!(thrown instanceof KwireError)) throw thrown;
    error = locate(thrown, tracer, reader.position);
    tracer.abandon(end, error);
  }
  return { node, batch, error };
}

/** Compaction removes records and keeps the delta. So it can be higher, but only after a leader has stored the batch. */
function checkLastOffsetDelta({ children }: Node, batch: RecordBatch, { options }: RecordsContext): void {
  const field = children.find(({ of }) => of === BATCH.lastOffsetDelta);
  const last = batch.records?.at(-1);
  if (!field || !last) return;
  const actual = Number(field.value);
  const ofLast = Number(BigInt.asIntN(64, last.offset - batch.baseOffset!));
  const expected = options.isProduced ? batch.count! - 1 : Math.max(batch.count! - 1, ofLast);
  const isNew = options.isProduced || (batch.partitionLeaderEpoch === -1 && batch.baseOffset === 0n);
  if (actual < expected || (isNew && actual > expected))
    note(field, { code: "wrong-last-offset-delta", expected, actual });
}

function readHeader(reader: Reader, tracer: Tracer, batch: RecordBatch, context: RecordsContext): BatchAttributes {
  const whole = reader.bytes.subarray(reader.position, reader.limit);
  const baseOffset = readNumber(reader, tracer, BATCH.baseOffset).value;
  readNumber(reader, tracer, BATCH.batchLength);
  const partitionLeaderEpoch = readNumber(reader, tracer, BATCH.partitionLeaderEpoch).value;
  const magic = readNumber(reader, tracer, BATCH.magic).value;
  const crc = readNumber(reader, tracer, BATCH.crc);
  const computed = crc32c(whole.subarray(BATCH.attributes.at));
  if (crc.value !== computed)
    note(crc, { code: "wrong-crc", computed, mistake: context.explainCrc?.(crc.value, whole) });
  const rawAttributes = readNumber(reader, tracer, BATCH.attributes).value;
  const lastOffsetDelta = readNumber(reader, tracer, BATCH.lastOffsetDelta).value;
  const baseTimestamp = readNumber(reader, tracer, BATCH.baseTimestamp).value;
  const maxTimestamp = readNumber(reader, tracer, BATCH.maxTimestamp).value;
  const producerId = readNumber(reader, tracer, BATCH.producerId).value;
  const producerEpoch = readNumber(reader, tracer, BATCH.producerEpoch).value;
  const baseSequence = readNumber(reader, tracer, BATCH.baseSequence).value;
  const count = readNumber(reader, tracer, BATCH.recordsCount).value;

  const lastOffset = BigInt.asIntN(64, baseOffset + BigInt(lastOffsetDelta));
  const attributes = readAttributes(rawAttributes, 2);
  Object.assign(batch, {
    baseOffset,
    lastOffset,
    nextOffset: BigInt.asIntN(64, lastOffset + 1n),
    sizeInBytes: whole.length,
    partitionLeaderEpoch,
    magic,
    crc: crc.value,
    valid: crc.value === computed,
    attributes: rawAttributes,
  } satisfies Partial<RecordBatch>);
  const compression = COMPRESSION_TYPES[attributes.compressionId];
  if (compression === undefined)
    throw new WireError(`unknown compression type ${attributes.compressionId}`, {
      code: "malformed",
      byteOffset: batch.position + BATCH.attributes.at,
      path: "attributes",
    });
  Object.assign(batch, {
    compression,
    timestampType: attributes.timestampType,
    transactional: attributes.transactional,
    control: attributes.control,
    deleteHorizonMs: attributes.deleteHorizon ? baseTimestamp : null,
    baseTimestamp,
    maxTimestamp,
    producerId,
    producerEpoch,
    baseSequence,
    lastSequence: sequenceAt(baseSequence, lastOffsetDelta),
    count,
    records: [],
  } satisfies Partial<RecordBatch>);
  return attributes;
}

function readRecords(
  reader: Reader,
  tracer: Tracer,
  batch: RecordBatch,
  attributes: BatchAttributes,
  context: RecordsContext,
): WireError | undefined {
  const { openRecord, openControl } = context.options;
  const base: RecordBase = {
    baseOffset: batch.baseOffset!,
    baseTimestamp: batch.baseTimestamp!,
    baseSequence: batch.baseSequence!,
    logAppendTime: attributes.timestampType === "LogAppendTime" ? batch.maxTimestamp! : undefined,
    open(key, value, record) {
      if (!attributes.control) return openRecord?.(key, value, context.budget) ?? {};
      const { control, ...opened } = controlOf(key, value, context.budget, openControl);
      record.control = control;
      return opened;
    },
  };
  const count = batch.count!;
  const records = batch.records!;
  if (reader.remaining === 0 && count === 0) return undefined;
  if (batch.compression === "none") return readList(reader, tracer, BATCH.records, records, count, base);
  const leaf = tracer.open(COMPRESSED_RECORDS, reader.position);
  leaf.value = reader.raw(reader.remaining);
  const path = tracer.path();
  tracer.close(reader.position);
  return inflateLeaf(leaf, path, batch.compression!, 2, context, (inner, innerTracer) =>
    readList(inner, innerTracer, INFLATED_RECORDS, records, count, base),
  );
}

/** Reads the records into a separate node. */
function readList(
  reader: Reader,
  tracer: Tracer,
  of: FormatPart,
  records: RecordValue[],
  count: number,
  base: RecordBase,
): WireError | undefined {
  const list = tracer.open(of, reader.position);
  list.value = count;
  try {
    if (count < 0) throw new WireError(`expected a records_count of 0 or more, got ${count}`, { code: "malformed" });
    for (let i = 0; i < count; i++) {
      if (reader.remaining === 0) {
        const reason = `records_count is ${count}, but the batch has ${i}`;
        throw new WireError(reason, { code: "malformed" });
      }
      records.push(readRecord(reader, tracer, i, base));
    }
    if (reader.remaining > 0) {
      const reason = `records_count is ${count}, but ${reader.remaining} more bytes follow these records`;
      throw new WireError(reason, { code: "malformed" });
    }
    tracer.close(reader.position);
    return undefined;
  } catch (thrown) {
    if (!(thrown instanceof KwireError)) throw thrown;
    const error = locate(thrown, tracer, reader.position, likelyCause(reader.bytes.subarray(list.start, reader.limit)));
    tracer.abandon(reader.limit, error, list);
    return error;
  }
}

/** The first bytes of compressed data. */
const COMPRESSED: readonly (readonly [type: string, bytes: readonly number[]])[] = [
  ["gzip", [0x1f, 0x8b, 0x08]],
  ["zstd", [0x28, 0xb5, 0x2f, 0xfd]],
  ["lz4", [0x04, 0x22, 0x4d, 0x18]],
  ["snappy", [0x82, 0x53, 0x4e, 0x41, 0x50, 0x50, 0x59]],
];

/** Explains why records can't be read if they are compressed but the attributes don't say so. */
function likelyCause(records: Uint8Array): string | undefined {
  const type = COMPRESSED.find(([, magic]) => magic.every((byte, i) => records[i] === byte))?.[0];
  return type && `the records start like ${type} data, but the attributes don't have that compression type`;
}

/** Returns an error with its position in the bytes and the path of what was being read. */
export function locate(error: KwireError, tracer: Tracer, position: number, cause?: string): WireError {
  const { code } = error;
  const reason = cause === undefined ? error.reason : `${error.reason}; ${cause}`;
  const own = error instanceof WireError ? error : undefined;
  const path = joinPath(tracer.path(), own?.path) || undefined;
  return new WireError(reason, { code, byteOffset: own?.byteOffset ?? position, path });
}
