import { COMPRESSION_TYPES } from "../compression/index.ts";
import { KwireError, WireError } from "../error/index.ts";
import { note, Tracer } from "../trace/index.ts";
import { crc32, Reader } from "../wire/index.ts";
import { type BatchAttributes, readAttributes } from "./attributes.ts";
import type { RecordBatch, RecordValue } from "./batch.ts";
import { malformed, openInto, readBytes, readNumber, type SizedBytes } from "./fields.ts";
import {
  INFLATED_MESSAGES,
  INNER_MESSAGE,
  LOG_OVERHEAD,
  MESSAGE,
  MESSAGE_BATCH,
  SMALLEST_MESSAGE,
  TRUNCATED_MESSAGE,
} from "./format.ts";
import { inflateLeaf } from "./inflate.ts";
import type { RecordsContext } from "./options.ts";
import { locate, type ReadBatch } from "./record-batch.ts";

interface Message {
  offset: bigint;
  size: number;
  crc: number;
  valid: boolean;
  magic: number;
  attributes: BatchAttributes;
  rawAttributes: number;
  timestamp: bigint;
  key: SizedBytes;
  value: SizedBytes;
}

/**
 * Reads a message of magic 0 or 1 that fills `[start, end)`. If it is compressed, the messages inside are read too.
 *
 * Format: offset int64, message_size int32, crc uint32 (CRC-32 of everything after it), magic int8, attributes int8,
 * timestamp int64 (only in magic 1), key and value (each an int32 length, -1 for null, and bytes).
 *
 * The value of a compressed message is a compressed message set. In magic 0, the offsets inside are absolute. In magic
 * 1 they are relative, and the outer message has the offset of the last one.
 * @source Kafka 4.4.0, `LegacyRecord`, `AbstractLegacyRecordBatch`
 */
export function readMessageBatch(
  bytes: Uint8Array,
  start: number,
  end: number,
  index: number,
  context: RecordsContext,
): ReadBatch {
  const tracer = new Tracer(context.budget);
  const batch: RecordBatch = { position: start };
  const reader = new Reader(bytes, start, end);
  const node = tracer.open(MESSAGE_BATCH, start, index);
  let error: WireError | undefined;
  try {
    const message = readMessage(reader, tracer);
    const { compressionId } = message.attributes;
    if (compressionId === 0) {
      open(message, context);
      Object.assign(batch, factsOf(message, [recordOf(message)]));
    } else {
      const inner = readWrapped(message, `${tracer.path()}.value`, compressionId, context);
      ({ error } = inner);
      if (!error) Object.assign(batch, factsOf(message, inner.records));
    }
    if (reader.remaining > 0)
      throw malformed(reader.position, `${reader.remaining} bytes are left after the message's value`);
    tracer.close(end);
  } catch (thrown) {
    if (!(thrown instanceof KwireError)) throw thrown;
    error = locate(thrown, tracer, reader.position);
    tracer.abandon(end, error);
  }
  return { node, batch, error };
}

function readMessage(reader: Reader, tracer: Tracer): Message {
  const { bytes, position: start } = reader;
  const offset = readNumber(reader, tracer, MESSAGE.offset).value;
  const size = readNumber(reader, tracer, MESSAGE.messageSize).value;
  const crc = readNumber(reader, tracer, MESSAGE.crc);
  const computed = crc32(bytes.subarray(start + MESSAGE.magic.at, start + LOG_OVERHEAD + size));
  if (crc.value !== computed) note(crc, { code: "wrong-crc", computed, mistake: undefined });
  const magic = readNumber(reader, tracer, MESSAGE.magic).value;
  const rawAttributes = readNumber(reader, tracer, MESSAGE.attributes).value;
  const timestamp = magic === 1 ? readNumber(reader, tracer, MESSAGE.timestamp).value : -1n;
  return {
    offset,
    size,
    crc: crc.value,
    valid: crc.value === computed,
    magic,
    attributes: readAttributes(rawAttributes, magic),
    rawAttributes,
    timestamp,
    key: readBytes(reader, tracer, MESSAGE.key),
    value: readBytes(reader, tracer, MESSAGE.value),
  };
}

function open({ key, value }: Message, { options, budget }: RecordsContext): void {
  const opened = options.openRecord?.(key.slice, value.slice, budget);
  openInto(key, opened?.key);
  openInto(value, opened?.value);
}

function recordOf({ offset, size, timestamp, key, value }: Message): RecordValue {
  return {
    offset,
    timestamp,
    sequence: -1,
    sizeInBytes: size + LOG_OVERHEAD,
    key: key.content,
    value: value.content,
    headers: [],
  };
}

function factsOf(message: Message, records: RecordValue[]): Partial<RecordBatch> {
  const { offset, size, crc, valid, magic, attributes, rawAttributes, timestamp } = message;
  return {
    baseOffset: records[0]!.offset,
    lastOffset: offset,
    nextOffset: BigInt.asIntN(64, offset + 1n),
    sizeInBytes: size + LOG_OVERHEAD,
    partitionLeaderEpoch: -1,
    magic,
    crc,
    valid,
    attributes: rawAttributes,
    compression: COMPRESSION_TYPES[attributes.compressionId]!,
    timestampType: attributes.timestampType,
    transactional: false,
    control: false,
    deleteHorizonMs: null,
    baseTimestamp: null,
    maxTimestamp: timestamp,
    producerId: -1n,
    producerEpoch: -1,
    baseSequence: -1,
    lastSequence: -1,
    count: null,
    records,
  };
}

function readWrapped(
  wrapper: Message,
  path: string,
  compressionId: number,
  context: RecordsContext,
): { records: RecordValue[]; error: WireError | undefined } {
  const compression = COMPRESSION_TYPES[compressionId];
  // Only record batches can use zstd.
  if (compression === undefined || compression === "zstd")
    throw new WireError(`magic ${wrapper.magic} has no compression type with ID ${compressionId}`, {
      code: "malformed",
      path: "attributes",
    });
  const { node } = wrapper.value;
  if (wrapper.value.content === null)
    throw malformed(node.start, "a compressed message must contain other messages, but its value is null");
  const messages: Message[] = [];
  const error = inflateLeaf(node, path, compression, wrapper.magic, context, (reader, tracer) =>
    readMessageSet(reader, tracer, wrapper, messages, context),
  );
  if (!error && context.missing.has(compression)) return { records: [], error: notLoaded(compression) };
  return { records: absolute(wrapper, messages), error };
}

function notLoaded(compression: string): WireError {
  return new WireError(`compressed with ${compression}, which is not loaded`, { code: "limit" });
}

/** Reads the messages inside a compressed message. The last one can be truncated. */
function readMessageSet(
  reader: Reader,
  tracer: Tracer,
  wrapper: Message,
  messages: Message[],
  context: RecordsContext,
): WireError | undefined {
  const list = tracer.open(INFLATED_MESSAGES, reader.position);
  try {
    while (reader.remaining >= LOG_OVERHEAD) {
      const start = reader.position;
      const size = new Reader(reader.bytes, start + MESSAGE.messageSize.at).int32();
      if (size < SMALLEST_MESSAGE)
        throw malformed(start, `expected a message size of at least ${SMALLEST_MESSAGE}, got ${size}`);
      if (size > reader.remaining - LOG_OVERHEAD) break;
      messages.push(readInner(reader, tracer, start + LOG_OVERHEAD + size, messages.length, wrapper, context));
    }
    if (reader.remaining > 0) {
      tracer.open(TRUNCATED_MESSAGE, reader.position);
      tracer.close(reader.limit);
    }
    if (messages.length === 0)
      throw malformed(reader.position, "a compressed message must contain at least one other message");
    list.value = messages.length;
    tracer.close(reader.limit);
    return undefined;
  } catch (thrown) {
    if (!(thrown instanceof KwireError)) throw thrown;
    const error = locate(thrown, tracer, reader.position);
    tracer.abandon(reader.limit, error, list);
    return error;
  }
}

function readInner(
  reader: Reader,
  tracer: Tracer,
  end: number,
  index: number,
  wrapper: Message,
  context: RecordsContext,
): Message {
  const start = reader.position;
  tracer.open(INNER_MESSAGE, start, index);
  const message = readMessage(new Reader(reader.bytes, start, end), tracer);
  if (message.magic !== wrapper.magic)
    throw malformed(
      start,
      `expected a message of magic ${wrapper.magic} inside one of magic ${wrapper.magic}, got magic ${message.magic}`,
    );
  if (message.attributes.compressionId !== 0)
    throw malformed(start, "a compressed message inside a compressed message");
  const after = message.value.node.end;
  if (after !== end) throw malformed(after, `${end - after} bytes are left after the message's value`);
  open(message, context);
  reader.position = end;
  tracer.close(end);
  return message;
}

/** Returns the records with their offsets in the log and their final timestamps. */
function absolute(wrapper: Message, messages: readonly Message[]): RecordValue[] {
  const last = messages.at(-1)?.offset ?? 0n;
  const base = wrapper.magic === 1 ? wrapper.offset - last : 0n;
  const { timestampType } = wrapper.attributes;
  return messages.map((message) => ({
    ...recordOf(message),
    offset: BigInt.asIntN(64, base + message.offset),
    timestamp: timestampType === "LogAppendTime" ? wrapper.timestamp : message.timestamp,
  }));
}
