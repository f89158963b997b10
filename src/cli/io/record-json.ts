import type { Catalog } from "../../core/catalog/index.ts";
import { formatJson } from "../../core/codec/index.ts";
import { type KwireError, WireError } from "../../core/error/index.ts";
import { decodeRecords } from "../../core/protocol/index.ts";
import {
  BATCH,
  BATCH_HEADER_SIZE,
  iterateRecords,
  LOG_OVERHEAD,
  type RecordValue,
  readAttributes,
} from "../../core/records/index.ts";
import { wholeView } from "../../core/wire/index.ts";
import { toLiteral } from "../../traffic/dissect/index.ts";
import type { OutputBuffer } from "./output-buffer.ts";

const OFFSET = toLiteral('{"offset":');
const TIMESTAMP = toLiteral(',"timestamp":');
const SEQUENCE = toLiteral(',"sequence":');
const KEY = toLiteral(',"key":');
const VALUE = toLiteral(',"value":');
const HEADERS = toLiteral(',"headers":[');

/** A record of a batch or an old message. */
export type AnyRecord = Omit<RecordValue, "sizeInBytes">;

/**
 * Reads the records of batches of any magic. It doesn't check CRCs, and ignores a truncated last batch, which is normal in a
 * Fetch response. Call `loadCodecs` first.
 * @returns why the remaining records can't be read
 */
export function readRecords(
  catalog: Catalog,
  bytes: Uint8Array,
  onRecord: (record: AnyRecord) => void,
): string | undefined {
  const [view, origin] = [wholeView(bytes.buffer), bytes.byteOffset];
  const endOf = (at: number): number =>
    at + LOG_OVERHEAD + Math.max(view.getInt32(origin + at + BATCH.batchLength.at), 0);
  const isPlain = (at: number): boolean =>
    at + BATCH_HEADER_SIZE <= bytes.length &&
    bytes[at + BATCH.magic.at] === 2 &&
    endOf(at) >= at + BATCH_HEADER_SIZE &&
    !readAttributes(view.getInt16(origin + at + BATCH.attributes.at), 2).control;
  for (let start = 0, end = 0; start + BATCH.magic.at < bytes.length; start = end) {
    while (isPlain(end)) end = endOf(end);
    const hasPlain = end > start;
    if (!hasPlain) end = endOf(start);
    const batches = bytes.subarray(start, end);
    const error = hasPlain ? readPlain(batches, onRecord) : readOther(catalog, batches, onRecord);
    if (error) return error.reason;
  }
  return undefined;
}

function readPlain(batches: Uint8Array, onRecord: (record: AnyRecord) => void): KwireError | undefined {
  try {
    for (const record of iterateRecords(batches, { checkCrc: false })) onRecord(record);
    return undefined;
  } catch (error) {
    if (!(error instanceof WireError)) throw error;
    return error;
  }
}

/** Control batches and old messages need the slower decoder. */
function readOther(catalog: Catalog, batch: Uint8Array, onRecord: (record: AnyRecord) => void): KwireError | undefined {
  const { batches, error } = decodeRecords(catalog, batch);
  for (const record of batches[0]?.records ?? []) onRecord(record);
  return error;
}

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
): string | undefined {
  let comma = "";
  out.ascii("[");
  const error = readRecords(catalog, bytes, (record) => {
    out.ascii(comma);
    writeRecord(out, record, decode?.(record));
    comma = ",";
  });
  if (error !== undefined) out.text(comma + JSON.stringify({ error }));
  out.ascii("]");
  return error;
}
