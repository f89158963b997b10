import { formatUuidHex } from "../wire/index.ts";

/** The ID of a schema in a registry: a number, or a GUID in lower case with dashes. */
export type SchemaId = number | string;

/** What a registry needs to find a schema. Each of its contexts counts IDs by itself, and the subject chooses one. */
export interface SchemaKey {
  id: SchemaId;
  /** Undefined if the topic isn't known, or isn't needed. */
  subject: string | undefined;
}

/** The parts of a record that a payload is read from. */
export interface RecordContent {
  key: Uint8Array | null;
  value: Uint8Array | null;
  headers: readonly { key: string; value: Uint8Array | null }[];
  /** Name of its topic, if that is known. */
  topic?: string | undefined;
}

/** The key or the value of a record. */
export type RecordSide = "key" | "value";

/** Bytes that name a schema: a magic byte, then the ID. For Protobuf, message indexes follow. */
export interface SchemaReference extends SchemaKey {
  /** Position in the record's headers. Undefined for a prefix. */
  header: number | undefined;
  /** The header's value, or the key or value with the prefix. */
  bytes: Uint8Array;
  /** End of the ID in `bytes`. */
  end: number;
}

const HEADER_KEYS: Readonly<Record<RecordSide, string>> = { key: "__key_schema_id", value: "__value_schema_id" };
/** The names of both headers end with this. */
export const SCHEMA_HEADER_SUFFIX = "_schema_id";
/** Other bytes can start with a zero too, so a prefix needs a likely ID. Confluent Cloud counts from 100,001. */
const MAX_PREFIX_ID = 10_000_000;
const MAX_TOPIC_LENGTH = 249;

/** Returns the ID of a key's or value's schema, from its header or Confluent's prefix. It decodes nothing else. */
export function schemaIdOf(record: RecordContent, side: RecordSide): SchemaId | undefined {
  return schemaReferenceOf(record, side)?.id;
}

/** Like {@link schemaIdOf}, with the subject. */
export function schemaKeyOf(record: RecordContent, side: RecordSide): SchemaKey | undefined {
  const reference = schemaReferenceOf(record, side);
  return reference && { id: reference.id, subject: reference.subject };
}

/** Returns a key as text, for maps. */
export function keyText({ id, subject = "" }: SchemaKey): string {
  return `${id} ${subject}`;
}

/** Returns the content of a record with its topic. */
export function inTopic({ key, value, headers }: RecordContent, topic: string | undefined): RecordContent {
  return { key, value, headers, topic };
}

/**
 * Finds the bytes that name the schema of a key or value. The last header with a schema comes before a prefix.
 * @source Confluent's `DualSchemaIdDeserializer`, `SchemaId` and `TopicNameStrategy`
 */
export function schemaReferenceOf(record: RecordContent, side: RecordSide): SchemaReference | undefined {
  const bytes = record[side];
  if (bytes === null) return undefined;
  const header = record.headers.findLastIndex(({ key }) => key === HEADER_KEYS[side]);
  const inHeader = header < 0 ? null : record.headers[header]!.value;
  const reference = inHeader && readReference(inHeader, header, record.topic, side);
  if (reference) return reference;
  const prefix = bytes[0] === 0 ? readReference(bytes, undefined, record.topic, side) : undefined;
  return prefix && Number(prefix.id) > 0 && Number(prefix.id) < MAX_PREFIX_ID ? prefix : undefined;
}

function readReference(
  bytes: Uint8Array,
  header: number | undefined,
  topic: string | undefined,
  side: RecordSide,
): SchemaReference | undefined {
  // A GUID is the same in all contexts.
  if (bytes[0] === 1 && bytes.length >= 17)
    return { id: formatUuidHex(bytes.subarray(1, 17)), subject: undefined, header, bytes, end: 17 };
  if (bytes[0] !== 0 || bytes.length < 5) return undefined;
  const id = (bytes[1]! << 24) | (bytes[2]! << 16) | (bytes[3]! << 8) | bytes[4]!;
  const subject = topic && topic.length <= MAX_TOPIC_LENGTH ? `${topic}-${side}` : undefined;
  return { id, subject, header, bytes, end: 5 };
}
