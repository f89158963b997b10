import type { Catalog } from "../../core/catalog/index.ts";
import { formatJson } from "../../core/codec/index.ts";
import {
  decodeStructured,
  decodesToItself,
  inTopic,
  type Payload,
  type PayloadSchemas,
  type RecordContent,
  type Side,
} from "../../core/payload/index.ts";
import { type AnyRecord, readRecords } from "../../core/protocol/index.ts";
import { toLiteral } from "../../traffic/dissect/index.ts";
import type { OutputBuffer } from "./output-buffer.ts";

const OFFSET = toLiteral('{"offset":');
const TIMESTAMP = toLiteral(',"timestamp":');
const SEQUENCE = toLiteral(',"sequence":');
const KEY = toLiteral(',"key":');
const VALUE = toLiteral(',"value":');
const HEADERS = toLiteral(',"headers":[');
const DECODED = { key: toLiteral(',"keyDecoded":'), value: toLiteral(',"valueDecoded":') };

const SIDES: readonly Side[] = ["key", "value"];

/** How records are written. */
export interface RecordOptions {
  schemas: PayloadSchemas;
  topic?: string | undefined;
  /** Returns what takes the place of a key and value. */
  decode?: (record: AnyRecord) => object | undefined;
  /** Returns the record to search and to write in place of one that is read. */
  show?: (record: AnyRecord, topic: string | undefined) => AnyRecord;
  isWanted?: ((record: AnyRecord, topic?: string) => boolean) | undefined;
}

/** Writes a record as a JSON object. Returns the sides that it could only write as text or bytes. */
export function writeRecord(out: OutputBuffer, record: AnyRecord, { schemas, topic, decode }: RecordOptions): Side[] {
  const { control } = record;
  const content = control ? { control: control.type, value: control.value } : decode?.(record);
  out.literal(OFFSET);
  out.integer(record.offset);
  out.literal(TIMESTAMP);
  out.integer(record.timestamp);
  out.literal(SEQUENCE);
  out.integer(record.sequence);
  if (content) {
    out.text(`,${formatJson(content).slice(1, -1)}`);
    writeHeaders(out, record.headers);
  }
  const undecoded = content ? [] : writeContent(out, inTopic(record, topic), schemas);
  out.ascii("}");
  return undecoded;
}

/**
 * Writes the key, the value, the headers, and what they decode to. Each member begins with a comma.
 * @returns the sides that decode to nothing
 */
export function writeContent(out: OutputBuffer, record: RecordContent, schemas: PayloadSchemas): Side[] {
  const { key, value, headers } = record;
  out.literal(KEY);
  out.json(key);
  out.literal(VALUE);
  out.json(value);
  writeHeaders(out, headers);
  const undecoded: Side[] = [];
  for (const side of SIDES) {
    if (decodesToItself(record, side, schemas)) {
      out.literal(DECODED[side]);
      out.checkedAscii(record[side]!);
      continue;
    }
    const payload = decodeStructured(record, side, schemas);
    writePayload(out, side, payload);
    if (payload?.json === undefined) undecoded.push(side);
  }
  return undecoded;
}

function writeHeaders(out: OutputBuffer, headers: RecordContent["headers"]): void {
  out.literal(HEADERS);
  for (let i = 0; i < headers.length; i++) {
    out.ascii(i === 0 ? '{"key":' : ',{"key":');
    out.string(headers[i]!.key);
    out.literal(VALUE);
    out.json(headers[i]!.value);
    out.ascii("}");
  }
  out.ascii("]");
}

function writePayload(out: OutputBuffer, side: Side, payload: Payload | undefined): void {
  if (!payload) return;
  const { schemaId, json, isGuess, error } = payload;
  if (schemaId !== undefined) out.ascii(`,"${side}SchemaId":${JSON.stringify(schemaId)}`);
  if (json !== undefined) out.text(`,"${side}Decoded":${json}`);
  if (json !== undefined && isGuess) out.ascii(`,"${side}IsGuess":true`);
  if (error !== undefined) out.text(`,"${side}Error":${JSON.stringify(error)}`);
}

/**
 * Writes records as a JSON array. If some can't be read, the last element has the error.
 * @returns the error
 */
export function writeRecords(
  out: OutputBuffer,
  catalog: Catalog,
  bytes: Uint8Array,
  options: RecordOptions,
): string | undefined {
  let comma = "";
  out.ascii("[");
  const error = readRecords(catalog, bytes, (stored) => {
    const record = options.show?.(stored, options.topic) ?? stored;
    if (options.isWanted?.(record, options.topic) === false) return;
    out.ascii(comma);
    writeRecord(out, record, options);
    comma = ",";
  })?.reason;
  if (error !== undefined) out.text(comma + JSON.stringify({ error }));
  out.ascii("]");
  return error;
}
