import { LENGTH, note, type Tracer } from "../trace/index.ts";
import { Reader } from "../wire/index.ts";
import type { RecordHeader, RecordValue } from "./batch.ts";
import { malformed, noteOverlong, openInto, readBytes, readLength, readNumber } from "./fields.ts";
import { HEADER_STRUCT, RECORD, RECORD_HEADER, RECORD_STRUCT } from "./format.ts";
import type { ByteSlice, OpenedRecord } from "./options.ts";

/** Base values of a record's deltas. */
export interface RecordBase {
  baseOffset: bigint;
  baseTimestamp: bigint;
  /** The batch's timestamp, if it replaces those of the records. */
  logAppendTime: bigint | undefined;
  baseSequence: number;
  /** Reads the content of a key and value. Content that it omits stays a leaf. It can add facts about the record. */
  open: (key: ByteSlice | null, value: ByteSlice | null, record: RecordValue) => OpenedRecord;
}

/**
 * Reads a record of magic 2 into a node.
 *
 * Format: length varint, attributes int8, timestamp_delta varlong, offset_delta varint, key and value (each a varint
 * length, -1 for null, and bytes), headers (varint count, then key and value of each).
 * @throws WireError `truncated`, `malformed` or `limit`; the node that failed is still open
 * @source Kafka 4.4.0, `DefaultRecord.readFrom`
 */
export function readRecord(reader: Reader, tracer: Tracer, index: number, base: RecordBase): RecordValue {
  const start = reader.position;
  const node = tracer.open(RECORD_STRUCT, start, index);
  const size = readNumber(reader, tracer, RECORD.length).value;
  if (size < 0 || size > reader.remaining)
    throw malformed(
      start,
      `expected a record of ${size} bytes, but only ${reader.remaining} are left${unsigned(reader, start)}`,
    );
  const from = reader.position;
  readNumber(reader, tracer, RECORD.attributes);
  const timestampDelta = readNumber(reader, tracer, RECORD.timestampDelta).value;
  const timestamp = base.logAppendTime ?? BigInt.asIntN(64, base.baseTimestamp + timestampDelta);
  const offsetDelta = readNumber(reader, tracer, RECORD.offsetDelta).value;
  const offset = BigInt.asIntN(64, base.baseOffset + BigInt(offsetDelta));
  node.value = { offset, timestamp };
  const key = readBytes(reader, tracer, RECORD.key);
  const value = readBytes(reader, tracer, RECORD.value);
  const record: RecordValue = {
    offset,
    timestamp,
    sequence: sequenceAt(base.baseSequence, offsetDelta),
    sizeInBytes: from - start + size,
    key: key.content,
    value: value.content,
    headers: readHeaders(reader, tracer),
  };
  if (reader.position - from !== size)
    throw malformed(
      start,
      `the record's length is ${size}, but its fields take ${reader.position - from} bytes${unsigned(reader, start)}`,
    );
  const opened = base.open(key.slice, value.slice, record);
  openInto(key, opened.key);
  openInto(value, opened.value);
  tracer.close(reader.position);
  return record;
}

/** Recognizes a common mistake: the length was written without zigzag encoding, so only half of it is read. */
function unsigned({ bytes, limit }: Reader, start: number): string {
  const length = new Reader(bytes, start, limit);
  const plain = length.unsignedVarint();
  const end = length.position + plain;
  if (plain < 7 || end > limit) return "";
  return end === limit || bytes[end] !== undefined ? `; without zigzag encoding, the length would be ${plain}` : "";
}

/** Returns the sequence number `delta` records after `baseSequence`. After 2147483647 comes 0. */
export function sequenceAt(baseSequence: number, delta: number): number {
  if (baseSequence < 0) return -1;
  const untilLast = 0x7fffffff - baseSequence;
  return delta > untilLast ? delta - untilLast - 1 : baseSequence + delta;
}

function readHeaders(reader: Reader, tracer: Tracer): RecordHeader[] {
  const list = tracer.open(RECORD.headers, reader.position);
  const length = tracer.open(LENGTH.varint, reader.position);
  const count = reader.varint();
  noteOverlong(length, reader);
  length.value = count;
  tracer.close(reader.position);
  // Each header takes at least two bytes.
  if (count < 0 || count > reader.remaining)
    throw malformed(
      list.start,
      count < 0
        ? `expected a header count of 0 or more, got ${count}`
        : `${count} headers, but ${reader.remaining} bytes are left`,
    );
  list.value = count;
  const headers: RecordHeader[] = [];
  for (let i = 0; i < count; i++) {
    tracer.open(HEADER_STRUCT, reader.position, i);
    const key = readHeaderKey(reader, tracer);
    headers.push({ key, value: readBytes(reader, tracer, RECORD_HEADER.value).content });
    tracer.close(reader.position);
  }
  tracer.close(reader.position);
  return headers;
}

function readHeaderKey(reader: Reader, tracer: Tracer): string {
  const node = tracer.open(RECORD_HEADER.key, reader.position);
  const size = readLength(reader, node, RECORD_HEADER.key);
  if (size < 0) throw malformed(node.start, "expected a header key, got null");
  if (size > reader.remaining) throw malformed(node.start, `key needs ${size} bytes, ${reader.remaining} left`);
  const { text, broken } = reader.utf8(size);
  node.value = text;
  if (broken) note(node, { code: "broken-utf8" });
  tracer.close(reader.position);
  return text;
}
