import { type TextFlaw, textFlawOf } from "../records/index.ts";
import { isAvroContainer, readAvroContainer } from "./avro/container.ts";
import { fingerprintIn, fingerprintOf, SINGLE_OBJECT_START } from "./avro/fingerprint.ts";
import { readAvro, readRegisteredAvro } from "./avro/read.ts";
import type { Item } from "./item.ts";
import { ItemReader, type ReadItems } from "./item-reader.ts";
import type { PayloadSchema } from "./parse-schema.ts";
import { mergeFields } from "./protobuf/merge.ts";
import { type MessageIndexes, messagesAt, readMessageIndexes } from "./protobuf/message-indexes.ts";
import { readProtobuf } from "./protobuf/read.ts";
import { isLikelyProtobuf } from "./protobuf/scan.ts";
import type { ProtoMessage } from "./protobuf/types.ts";
import { readJson, startsLikeJson } from "./read-json.ts";
import { type RecordContent, type RecordSide, type SchemaReference, schemaReferenceOf } from "./schema-id.ts";
import type { SchemaStore } from "./schema-store.ts";
import { isText } from "./text.ts";

/** The formats of keys and values. */
export type PayloadFormat = "json" | "avro" | "protobuf" | "text" | "bytes";

/** A key or value that was read. JSON, lines and trees are all made from this. */
export interface PayloadReading extends ReadItems {
  format: PayloadFormat;
  /** Start of the content, after any prefix. */
  start: number;
  /** Set for the forms of Avro that name their schema themselves. */
  envelope: "container" | "single-object" | undefined;
  isGuess: boolean;
  reference: SchemaReference | undefined;
  /** Whether the reference names a schema that is missing or broken. */
  lacksSchema: boolean;
  indexes: MessageIndexes | undefined;
  message: ProtoMessage | undefined;
}

/**
 * Reads a key or value with its schema, or else finds out its format. Returns undefined for null.
 * @param isQuiet whether a missing schema isn't reported
 */
export function readPayload(
  record: RecordContent,
  side: RecordSide,
  store?: SchemaStore,
  isQuiet = false,
): PayloadReading | undefined {
  const bytes = record[side];
  if (bytes === null) return undefined;
  const fallback = side === "value" ? store?.valueSchema : undefined;
  const reference = schemaReferenceOf(record, side);
  if (!reference) return readWithoutId(bytes, fallback, store);
  // Eight bytes that start with a zero can be an int64, so only a schema that fits makes them something else.
  const mayBeNumber = reference.header === undefined && bytes.length === 8;
  const schema = store?.schemaOf(reference);
  if (schema) {
    const reading = readWith(schema, bytes, reference);
    if (mayBeNumber && !fitsFully(reading) && (reading.error || side === "key"))
      return readingOf("bytes", 0, undefined);
    store!.report(reference);
    return reading;
  }
  if (fallback) {
    // A value without an ID can start with zeros by chance.
    const whole = reference.header === undefined ? readWith(fallback, bytes, undefined) : undefined;
    if (whole && !whole.error) return whole;
    const content = readWith(fallback, bytes, reference);
    if (!content.error) return { ...content, isGuess: true, lacksSchema: true };
  }
  if (mayBeNumber) {
    if (side === "value") store?.reportDoubt(reference);
    return readingOf("bytes", 0, undefined);
  }
  if (!isQuiet) store?.report(reference);
  return { ...recognize(bytes, reference), lacksSchema: true };
}

/** Avro has two forms that name their schema themselves. Other values can start like them by chance. */
function readWithoutId(bytes: Uint8Array, fallback: PayloadSchema | undefined, store?: SchemaStore): PayloadReading {
  const own = isAvroContainer(bytes) ? readContainer(bytes, store) : readSingleObject(bytes, fallback, store);
  if (own && !own.error) return own;
  const plain = fallback && readWith(fallback, bytes, undefined);
  return plain && !plain.error ? plain : (own ?? plain ?? recognize(bytes, undefined));
}

function readContainer(bytes: Uint8Array, store: SchemaStore | undefined): PayloadReading {
  const items = readAvroContainer(bytes, () => {
    if (store) store.needsCodecs = true;
  });
  return { ...readingOf("avro", 0, undefined, items), envelope: "container" };
}

/** Returns undefined if the bytes have no fingerprint, or if there is no Avro schema to compare it with. */
function readSingleObject(
  bytes: Uint8Array,
  fallback: PayloadSchema | undefined,
  store: SchemaStore | undefined,
): PayloadReading | undefined {
  const fingerprint = fingerprintIn(bytes);
  if (fingerprint === undefined) return undefined;
  const schema = store?.schemaWith(fingerprint);
  const start = SINGLE_OBJECT_START;
  const readingWith = (items: ReadItems): PayloadReading => ({
    ...readingOf("avro", start, undefined, items),
    envelope: "single-object",
  });
  if (schema?.format === "avro")
    return readingWith(new ItemReader(bytes, start).run((reader) => readAvro(reader, schema.type)));
  if (fallback?.format !== "avro") {
    store?.reportFingerprint(fingerprint);
    return undefined;
  }
  const reason = `expected the fingerprint ${fingerprintOf(fallback.type)}, got ${fingerprint}. Another schema wrote this value`;
  return readingWith({ root: undefined, error: { byteOffset: 2, path: "", reason } });
}

/** Says what is wrong with text, or with JSON that doesn't fit its schema. */
export function flawOf({ format, start, error }: PayloadReading, bytes: Uint8Array): TextFlaw | undefined {
  return format === "text" || (format === "json" && error) ? textFlawOf(bytes, start) : undefined;
}

/** Returns the value that a program sees. In Protobuf, it differs from the order of the bytes. */
export function mergedValue({ format, root, message }: PayloadReading): Item | undefined {
  return root && format === "protobuf" ? mergeFields(root, message) : root;
}

function readingOf(
  format: PayloadFormat,
  start: number,
  reference: SchemaReference | undefined,
  items?: ReadItems,
): PayloadReading {
  const { root, error } = items ?? {};
  return {
    format,
    start,
    root,
    error,
    envelope: undefined,
    isGuess: false,
    reference,
    lacksSchema: false,
    indexes: undefined,
    message: undefined,
  };
}

/** Returns where the content starts: after a prefix, or at 0 if a header names the schema. */
function contentStart(reference: SchemaReference | undefined, indexes?: MessageIndexes): number {
  return reference && reference.header === undefined ? (indexes ?? reference).end : 0;
}

function readWith(schema: PayloadSchema, bytes: Uint8Array, reference: SchemaReference | undefined): PayloadReading {
  const start = contentStart(reference);
  if (schema.format !== "protobuf") {
    const avro = reference ? readRegisteredAvro : readAvro;
    const read = schema.format === "json" ? readJson : (reader: ItemReader) => avro(reader, schema.type);
    return readingOf(schema.format, start, reference, new ItemReader(bytes, start).run(read));
  }
  if (!reference || (reference.header !== undefined && reference.end === reference.bytes.length))
    return readMessage(bytes, reference, undefined, schema.message);
  const indexes = readMessageIndexes(reference.bytes, reference.end);
  const messages = indexes ? messagesAt(schema.messages, indexes.path) : [];
  if (messages.length === 1) return readMessage(bytes, reference, indexes, messages[0]);
  if (messages.length > 1) {
    const readings = messages.map((message) => readMessage(bytes, reference, indexes, message));
    return { ...(readings.find(fitsFully) ?? readings[0]!), isGuess: true };
  }
  const got = indexes ? `[${indexes.path.join(", ")}]` : "other bytes";
  const where = reference.header === undefined ? "" : " in the header";
  const reason = `expected the indexes of a message of schema ${reference.id}${where}, got ${got}`;
  return readingOf("protobuf", start, reference, { root: undefined, error: { byteOffset: start, path: "", reason } });
}

/** Protobuf allows unknown fields, so many other bytes fit a message too. */
function fitsFully({ format, root, error }: PayloadReading): boolean {
  return !error && (format !== "protobuf" || root!.items.every(({ field }) => field !== undefined));
}

function readMessage(
  bytes: Uint8Array,
  reference: SchemaReference | undefined,
  indexes: MessageIndexes | undefined,
  message: ProtoMessage | undefined,
): PayloadReading {
  const start = contentStart(reference, indexes);
  const items = new ItemReader(bytes, start).run((reader) => readProtobuf(reader, message));
  const reading = readingOf("protobuf", start, reference, items);
  reading.indexes = indexes;
  reading.message = message;
  reading.isGuess = message === undefined;
  return reading;
}

/** Without a schema, a format only counts if all bytes fit it. */
function recognize(bytes: Uint8Array, reference: SchemaReference | undefined): PayloadReading {
  const start = contentStart(reference);
  if (startsLikeJson(bytes, start)) {
    const json = readWith({ format: "json" }, bytes, reference);
    if (!json.error) return json;
  }
  if (!reference && isText(bytes, 0, bytes.length)) return readingOf("text", 0, undefined);
  const indexes = reference && readMessageIndexes(reference.bytes, reference.end);
  if ((!reference || indexes) && isLikelyProtobuf(bytes, contentStart(reference, indexes), bytes.length)) {
    const guess = readMessage(bytes, reference, indexes, undefined);
    if (!guess.error) return guess;
  }
  return readingOf(textFlawOf(bytes, start) ? "text" : "bytes", start, reference);
}
