import { isObject, type JsonObject, type JsonValue, type RecordsAsJson } from "../codec/index.ts";
import { checkKeys, WireError } from "../error/index.ts";
import {
  batchEnd,
  encodeBatch,
  encodeMessageSet,
  LOG_OVERHEAD,
  type NewBatch,
  type NewMessageSet,
  type RecordBatch,
  type RecordValue,
  readBatches,
} from "../records/index.ts";
import { MAX_NODES } from "../trace/index.ts";
import { encodeUtf8, fromBase64, joinBytes, toBase64 } from "../wire/index.ts";
import type { RecordLimits } from "./open-records.ts";
import { rawOf, withRaw } from "./raw-bytes.ts";

type FieldName = Exclude<keyof RecordBatch, "position" | "records">;

/** Fields of a batch with magic 2 in JSON, besides its records. Fields that can be computed aren't included. */
const BATCH_FIELDS: readonly FieldName[] = [
  "baseOffset",
  "partitionLeaderEpoch",
  "magic",
  "compression",
  "timestampType",
  "transactional",
  "control",
  "deleteHorizonMs",
  "lastOffset",
  "baseTimestamp",
  "maxTimestamp",
  "producerId",
  "producerEpoch",
  "baseSequence",
];

const BATCH_HINT = 'Write a batch like this: {"magic": 2, "records": [{"key": "k", "value": "v"}]}';

/** The fields of a message with magic 0 or 1. */
const MESSAGE_FIELDS: readonly FieldName[] = ["baseOffset", "magic", "compression", "timestampType", "maxTimestamp"];

/**
 * Returns records as JSON: an array of batches with their records. Keys and values are strings if they are text, otherwise
 * `{ "base64": … }`. A batch that may not encode back to the same bytes, such as a compressed or damaged one, has them as
 * `raw`. `valid` (false if the CRC is wrong), `error` and a record's `control` are only information and are never encoded.
 * @param limits for everything that is written and read together
 */
export function recordsAsJson({ maxInflatedBytes, maxNodes = MAX_NODES }: RecordLimits = {}): RecordsAsJson {
  const left = { maxInflatedBytes, usedInflatedBytes: 0, maxNodes };
  const toJson = (batch: Uint8Array): JsonObject => batchToJson(batch, left);
  return {
    write: (records) => [...splitBatches(records)].map(toJson),
    read(json, path) {
      return joinBytes(json.map((batch, i) => batchFromJson(batch, `${path}[${i}]`, toJson)));
    },
  };
}

/** Splits records into batches by their lengths. Everything after an invalid length is one piece. */
export function* splitBatches(records: Uint8Array): Iterable<Uint8Array> {
  const view = new DataView(records.buffer, records.byteOffset, records.length);
  for (let start = 0; start < records.length;) {
    const own = start + LOG_OVERHEAD <= records.length ? batchEnd(view, start) : 0;
    const end = own > start + LOG_OVERHEAD ? Math.min(own, records.length) : records.length;
    yield records.subarray(start, end);
    start = end;
  }
}

function batchToJson(bytes: Uint8Array, left: RecordLimits & { usedInflatedBytes: number }): JsonObject {
  const { batches, error, inflatedBytes, nodesLeft } = readBatches(bytes, 0, bytes.length, left);
  left.usedInflatedBytes += inflatedBytes;
  left.maxNodes = nodesLeft;
  const [batch] = batches;
  const json: JsonObject = {};
  // If a limit truncated a batch, it may have more records next time, and then wouldn't match `raw`.
  if (batch && error?.code !== "limit") {
    for (const name of fieldsOf(batch.magic)) if (batch[name] !== undefined) json[name] = batch[name];
    if (batch.records) json.records = batch.records.map(recordToJson);
  }
  if (batch?.valid === false) json.valid = false;
  if (error) json.error = error.reason;
  // The compressed bytes can change with the version of the library.
  if (batch && batch.compression !== "none") return { ...json, raw: toBase64(bytes) };
  return withRaw(json, bytes, (own) => batchFromJson(own, "", () => json));
}

function fieldsOf(magic: JsonValue | undefined): readonly FieldName[] {
  return magic === 0 || magic === 1 ? MESSAGE_FIELDS : BATCH_FIELDS;
}

function recordToJson({ offset, timestamp, key, value, headers, control }: RecordValue): JsonObject {
  const json: JsonObject = { offset, timestamp, key: bytesToJson(key), value: bytesToJson(value) };
  json.headers = headers.map((header) => ({ key: header.key, value: bytesToJson(header.value) }));
  if (control) json.control = control.type;
  return json;
}

const utf8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });
/** Control characters that text doesn't have: all except tabs and line breaks. */
const CONTROL = /(?![\t\r\n])\p{Cc}/u;

function bytesToJson(bytes: Uint8Array | null): JsonValue {
  if (bytes === null) return null;
  try {
    const text = utf8.decode(bytes);
    if (!CONTROL.test(text)) return text;
  } catch {
    // Not UTF-8.
  }
  return { base64: toBase64(bytes) };
}

function batchFromJson(json: JsonValue, path: string, toJson: (raw: Uint8Array) => JsonObject): Uint8Array {
  const batch = objectOf(json, path);
  const raw = rawOf(batch, `${path}.`, toJson);
  if (raw) return raw;
  const { magic, records, lastOffset = null, maxTimestamp = null } = batch;
  if (magic === undefined && ("key" in batch || "value" in batch))
    throw new WireError("expected a batch, got a record", { code: "invalid-value", path, hint: BATCH_HINT });
  checkKeys(batch, [...fieldsOf(magic), "records", "valid", "error", "raw"], path);
  if (magic !== 0 && magic !== 1 && magic !== 2)
    throw new WireError("expected 0, 1 or 2", { code: "invalid-value", path: `${path}.magic`, hint: BATCH_HINT });
  if (!Array.isArray(records)) throw invalid("expected an array", `${path}.records`);
  const content = records.map((record, i) => recordFromJson(record, `${path}.records[${i}]`));
  try {
    // Both functions check every value, so the casts are safe.
    const latest = highest(content, "timestamp", maxTimestamp);
    if (magic === 2) {
      const last = highest(content, "offset", lastOffset);
      // The same JSON always gives the same bytes, and an edited batch gets a correct CRC.
      const baseTimestamp = batch.baseTimestamp ?? (content[0]?.timestamp === undefined ? -1 : null);
      const fields = { ...batch, baseTimestamp, lastOffset: last, maxTimestamp: latest, valid: true };
      return encodeBatch({ ...fields, records: content } as unknown as NewBatch);
    }
    return encodeMessageSet({ ...batch, records: content, logAppendTime: latest } as unknown as NewMessageSet);
  } catch (error) {
    if (!(error instanceof WireError)) throw error;
    throw new WireError(error.reason, { code: error.code, path: `${path}.${error.path}` });
  }
}

/** Returns the batch's own highest value, or that of a record if it was edited to be higher. */
function highest(
  records: readonly JsonObject[],
  name: "offset" | "timestamp",
  given: JsonValue,
): JsonValue | undefined {
  let most = given;
  for (const { [name]: own } of records) if (own !== undefined && own! > most!) most = own;
  return most ?? undefined;
}

function recordFromJson(json: JsonValue, path: string): JsonObject {
  const record = objectOf(json, path);
  const { key = null, value = null, headers = [], control: _, ...rest } = record;
  checkKeys(record, ["offset", "timestamp", "key", "value", "headers", "control"], path);
  if (!Array.isArray(headers)) throw invalid("expected an array", `${path}.headers`);
  const content = headers.map((item, i) => {
    const header = objectOf(item, `${path}.headers[${i}]`);
    checkKeys(header, ["key", "value"], `${path}.headers[${i}]`);
    return { ...header, value: bytesFromJson(header.value, `${path}.headers[${i}].value`) };
  });
  const own = { key: bytesFromJson(key, `${path}.key`), value: bytesFromJson(value, `${path}.value`) };
  return { ...rest, ...own, headers: content } as unknown as JsonObject;
}

function bytesFromJson(json: JsonValue | undefined, path: string): Uint8Array | null {
  if (json === null || json === undefined) return null;
  if (typeof json === "string") return encodeUtf8(json);
  if (isObject(json)) checkKeys(json, ["base64"], path);
  const base64 = isObject(json) ? json.base64 : undefined;
  const bytes = typeof base64 === "string" ? fromBase64(base64) : undefined;
  if (!bytes) throw invalid('expected text, null or { "base64": … }', path);
  return bytes;
}

function objectOf(json: JsonValue, path: string): JsonObject {
  if (!isObject(json)) throw invalid("expected an object", path);
  return json;
}

function invalid(reason: string, path: string): WireError {
  return new WireError(reason, { code: "invalid-value", path });
}
