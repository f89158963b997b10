import { COMPRESSION_TYPES, type CompressionType } from "../compression/index.ts";
import { type FormatPart, formatPart, type PrefixEncoding } from "../trace/index.ts";

/** Sizes of the types whose values always take the same number of bytes. */
const SIZES = { int8: 1, int16: 2, int32: 4, uint32: 4, int64: 8 } as const;

/** The fields whose values follow from other bytes. */
const DERIVED = ["batchLength", "messageSize", "crc", "lastOffsetDelta", "recordsCount", "length"];

type FixedType = keyof typeof SIZES;

/** The types that batches, messages and records are made of. `bytes` and `string` start with their length. */
export type FormatType = FixedType | "varint" | "varlong" | "bytes" | "string" | "[]Record" | "[]Header";

/** A field of a record batch, message, record or record header. */
export interface RecordPart<T extends FormatType = FormatType> extends FormatPart {
  /** Name in Kafka's documentation, in camel case: `baseOffset`. */
  readonly key: string;
  readonly typeName: T;
  /** Byte offset from the start of the batch or message; undefined if it varies. */
  readonly at: number | undefined;
  /** Size in bytes; undefined if it varies. */
  readonly size: number | undefined;
}

/** A field that is always in the same place. */
export interface FixedPart<T extends FixedType = FixedType> extends RecordPart<T> {
  readonly at: number;
  readonly size: number;
}

type Parts<Types extends Record<string, FormatType>> = {
  readonly [Key in keyof Types]: Types[Key] extends FixedType ? FixedPart<Types[Key]> : RecordPart<Types[Key]>;
};

type MovingParts<Types extends Record<string, FormatType>> = {
  readonly [Key in keyof Types]: RecordPart<Types[Key]>;
};

const batch = {
  baseOffset: "int64",
  batchLength: "int32",
  partitionLeaderEpoch: "int32",
  magic: "int8",
  crc: "uint32",
  attributes: "int16",
  lastOffsetDelta: "int32",
  baseTimestamp: "int64",
  maxTimestamp: "int64",
  producerId: "int64",
  producerEpoch: "int16",
  baseSequence: "int32",
  recordsCount: "int32",
  records: "[]Record",
} as const;

const message = {
  offset: "int64",
  messageSize: "int32",
  crc: "uint32",
  magic: "int8",
  attributes: "int8",
  timestamp: "int64",
  key: "bytes",
  value: "bytes",
} as const;

const record = {
  length: "varint",
  attributes: "int8",
  timestampDelta: "varlong",
  offsetDelta: "varint",
  key: "bytes",
  value: "bytes",
  headers: "[]Header",
} as const;

const header = { key: "string", value: "bytes" } as const;

/**
 * A record batch of magic 2. The CRC covers everything from `attributes` to the end of the batch.
 * @source Kafka 4.4.0, `DefaultRecordBatch`
 */
export const BATCH: Parts<typeof batch> = partsOf(batch) as Parts<typeof batch>;

/**
 * A message of magic 0 or 1. Magic 0 has no `timestamp`. The CRC covers everything from `magic` to the end of the message.
 * @source Kafka 4.4.0, `LegacyRecord`
 */
export const MESSAGE: Parts<typeof message> = partsOf(message, "int32") as Parts<typeof message>;

/**
 * A record of magic 2. The lengths of its key and value are varints, and so is the number of its headers.
 * @source Kafka 4.4.0, `DefaultRecord`
 */
export const RECORD: MovingParts<typeof record> = partsOf(record, "varint");

/** A header of a record. The lengths of its key and value are varints. */
export const RECORD_HEADER: MovingParts<typeof header> = partsOf(header, "varint");

/** A record batch of magic 2. */
export const RECORD_BATCH: FormatPart = formatPart("record-batch", "RecordBatch", "RecordBatch");
/** A message of magic 0 or 1 in a records field or a log. */
export const MESSAGE_BATCH: FormatPart = formatPart("record-batch", "Message", "Message");
/** A record of a record batch. */
export const RECORD_STRUCT: FormatPart = formatPart("record", "Record", "Record");
/** A message inside a compressed message. */
export const INNER_MESSAGE: FormatPart = formatPart("record", "Message", "Message");
/** A header of a record. */
export const HEADER_STRUCT: FormatPart = formatPart("struct", "Header", "Header");

/** The records of a compressed batch, before they are decompressed. */
export const COMPRESSED_RECORDS: FormatPart = formatPart("records", "records", "bytes", { key: "records" });

/** The root of decompressed bytes, by their compression type. */
export const INFLATED: Readonly<Record<CompressionType, FormatPart>> = Object.fromEntries(
  COMPRESSION_TYPES.map((type) => [type, formatPart("bytes", "inflated", type)]),
) as Record<CompressionType, FormatPart>;
/** The records in a compressed batch. */
export const INFLATED_RECORDS: FormatPart = formatPart("array", "records", "[]Record");
/** The messages in a compressed message. */
export const INFLATED_MESSAGES: FormatPart = formatPart("array", "messages", "[]Message");

/** The start of a last batch whose rest is missing. */
export const TRUNCATED_BATCH: FormatPart = formatPart("value", "truncated", "bytes");
/** The start of a last message whose rest is missing, in a compressed message. */
export const TRUNCATED_MESSAGE: FormatPart = formatPart("undecoded", "truncated", "");

/** The header of a record batch in the order of its bytes, which is all of {@link BATCH} except its records. */
export const BATCH_HEADER: readonly FixedPart[] = Object.values(BATCH).filter((part): part is FixedPart => !!part.size);

/** The bytes of a record batch before its first record. */
export const BATCH_HEADER_SIZE: number = BATCH_HEADER.reduce((size, part) => size + part.size, 0);

/** The bytes that `batchLength` and `messageSize` don't count, in every magic. */
export const LOG_OVERHEAD: number = BATCH.partitionLeaderEpoch.at;

/** The smallest `messageSize`: a message of magic 0 whose key and value are only their lengths. */
export const SMALLEST_MESSAGE: number = MESSAGE.timestamp.at + 2 * SIZES.int32 - LOG_OVERHEAD;

/** @param length how the length before strings and bytes is written */
function partsOf<Types extends Record<string, FormatType>>(types: Types, length?: PrefixEncoding): MovingParts<Types> {
  let next: number | undefined = 0;
  const parts: [string, RecordPart][] = [];
  for (const [key, typeName] of Object.entries(types)) {
    const part = formatPart(typeName.startsWith("[]") ? "array" : "value", snakeCase(key), typeName, {
      key,
      length: typeName === "bytes" || typeName === "string" ? length : undefined,
      derived: DERIVED.includes(key),
    });
    const size: number | undefined = typeName in SIZES ? SIZES[typeName as FixedType] : undefined;
    const at: number | undefined = size === undefined ? undefined : next;
    parts.push([key, Object.freeze({ ...part, key, typeName, at, size })]);
    next = at === undefined || size === undefined ? undefined : at + size;
  }
  return Object.freeze(Object.fromEntries(parts)) as MovingParts<Types>;
}

/** `baseOffset` → `base_offset`. */
function snakeCase(name: string): string {
  return name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
}

/** Returns the position of the key's length in a message of magic 0 or 1. */
export function findMessageKey(message: Uint8Array): number {
  return MESSAGE.timestamp.at + (message[MESSAGE.magic.at] === 1 ? MESSAGE.timestamp.size : 0);
}
