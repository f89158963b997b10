import { toHex } from "../wire/index.ts";
import type { RecordBatch, RecordValue } from "./batch.ts";
import type { Batches } from "./read-batches.ts";

/** A value of JSON, with exact integers. */
export type RecordsJson = null | boolean | number | bigint | string | RecordsJson[] | { [key: string]: RecordsJson };

/** Returns batches as JSON: keys, values and header values in hex, `validBytes` or `error`. Integers beyond 2^53 are bigints. */
export function batchesJson(size: number, { batches, validBytes, error }: Batches): { [key: string]: RecordsJson } {
  const json: { [key: string]: RecordsJson } = { sizeInBytes: size, batches: batches.map(batchJson) };
  if (error) json.error = error.message;
  else json.validBytes = validBytes;
  return json;
}

function batchJson({ records, ...batch }: RecordBatch): RecordsJson {
  const json: { [key: string]: RecordsJson } = { ...batch };
  if (records) json.records = records.map(recordJson);
  return json;
}

function recordJson({ key, value, headers, control, ...record }: RecordValue): RecordsJson {
  return {
    ...record,
    key: hexOf(key),
    value: hexOf(value),
    headers: headers.map((header) => ({ key: header.key, value: hexOf(header.value) })),
    ...(control ? { control: { ...control, value: control.value as RecordsJson } } : {}),
  };
}

function hexOf(bytes: Uint8Array | null): string | null {
  return bytes === null ? null : toHex(bytes);
}
