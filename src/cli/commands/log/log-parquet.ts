import { isUtf8 } from "node:buffer";
import type { Catalog } from "../../../core/catalog/index.ts";
import { formatJson } from "../../../core/codec/index.ts";
import { readRecords } from "../../../core/protocol/index.ts";
import { createParquet } from "../../io/parquet-file.ts";
import type { BatchOutput, ShownSegment } from "./log-batches.ts";

/** A row is a record. docs/output-formats.md describes the columns. */
const COLUMNS = {
  partition: "string",
  offset: "int64",
  timestamp: "timestamp",
  producerId: "int64",
  sequence: "int32",
  control: "string",
  key: "text",
  value: "text",
  headers: "text",
  transaction: "string",
} as const;

/** The end of the year 9999. Python can't read later times. */
const MAX_TIMESTAMP = 253_402_300_799_999n;

/** The form of bytes that aren't UTF-8. Text that has this form itself is wrapped too, so no two values give the same cell. */
const WRAPPED = /^\{"base64":"[\w+/=]*"\}$/;

/** Writes the records of a segment as a table in a folder. */
export function recordTable(
  folder: string,
  name: string,
  catalog: Catalog,
  { file, decoder, matcher }: ShownSegment,
): BatchOutput {
  const table = createParquet(folder, name, COLUMNS, [file.name]);
  const add: BatchOutput["add"] = ({ producerId, transaction }, bytes) =>
    readRecords(catalog, bytes, (record) => {
      if (!matcher.record(record)) return;
      const { offset, timestamp, sequence, control, headers } = record;
      const decoded = control ? { key: null, value: control.value } : decoder.decode(record);
      table.add({
        partition: file.partition,
        offset,
        timestamp: timestamp < 0n || timestamp > MAX_TIMESTAMP ? null : timestamp * 1000n,
        producerId,
        sequence,
        control: control?.type ?? null,
        key: decoded ? textOf(decoded.key) : cellOf(record.key),
        value: decoded ? textOf(decoded.value) : cellOf(record.value),
        headers: JSON.stringify(headers.map(({ key, value }) => ({ key, value: bytesJson(value) }))),
        transaction,
      });
    })?.reason;
  return { add, end: table.end };
}

function bytesJson(bytes: Uint8Array | null): unknown {
  if (bytes === null) return null;
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  return isUtf8(bytes) ? buffer.toString() : { base64: buffer.toString("base64") };
}

function cellOf(bytes: Uint8Array | null): Uint8Array | string | null {
  if (bytes === null) return null;
  const copy = Buffer.from(bytes);
  const isText = isUtf8(copy) && !(copy[2] === 0x62 && WRAPPED.test(copy.toString()));
  return isText ? copy : `{"base64":"${copy.toString("base64")}"}`;
}

function textOf(json: unknown): string | null {
  return json === null || typeof json === "string" ? json : formatJson(json);
}
