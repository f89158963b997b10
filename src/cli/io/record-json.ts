import type { Catalog } from "../../core/catalog/index.ts";
import { formatJson } from "../../core/codec/index.ts";
import { type AnyRecord, readRecords } from "../../core/protocol/index.ts";
import { toLiteral } from "../../traffic/dissect/index.ts";
import type { OutputBuffer } from "./output-buffer.ts";

const OFFSET = toLiteral('{"offset":');
const TIMESTAMP = toLiteral(',"timestamp":');
const SEQUENCE = toLiteral(',"sequence":');
const KEY = toLiteral(',"key":');
const VALUE = toLiteral(',"value":');
const HEADERS = toLiteral(',"headers":[');

/**
 * Writes a record as a JSON object.
 * @param decoded takes the place of its key and value
 */
export function writeRecord(out: OutputBuffer, record: AnyRecord, decoded?: object): void {
  const { control } = record;
  const content = control ? { control: control.type, value: control.value } : decoded;
  out.literal(OFFSET);
  out.integer(record.offset);
  out.literal(TIMESTAMP);
  out.integer(record.timestamp);
  out.literal(SEQUENCE);
  out.integer(record.sequence);
  if (content) out.text(`,${formatJson(content).slice(1, -1)}`);
  else {
    out.literal(KEY);
    out.json(record.key);
    out.literal(VALUE);
    out.json(record.value);
  }
  out.literal(HEADERS);
  const { headers } = record;
  for (let i = 0; i < headers.length; i++) {
    out.ascii(i === 0 ? '{"key":' : ',{"key":');
    out.string(headers[i]!.key);
    out.literal(VALUE);
    out.json(headers[i]!.value);
    out.ascii("}");
  }
  out.ascii("]}");
}

/**
 * Writes records as a JSON array. If some can't be read, the last element has the error.
 * @param decode returns what takes the place of a key and value
 * @returns the error
 */
export function writeRecords(
  out: OutputBuffer,
  catalog: Catalog,
  bytes: Uint8Array,
  decode?: (record: AnyRecord) => object | undefined,
  isWanted?: (record: AnyRecord) => boolean,
): string | undefined {
  let comma = "";
  out.ascii("[");
  const error = readRecords(catalog, bytes, (record) => {
    if (isWanted?.(record) === false) return;
    out.ascii(comma);
    writeRecord(out, record, decode?.(record));
    comma = ",";
  })?.reason;
  if (error !== undefined) out.text(comma + JSON.stringify({ error }));
  out.ascii("]");
  return error;
}
