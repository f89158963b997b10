import { isUtf8 } from "node:buffer";
import { basename } from "node:path";
import type { Catalog } from "../../../core/catalog/index.ts";
import { formatJson } from "../../../core/codec/index.ts";
import { createParquet } from "../../io/parquet-file.ts";
import { readRecords } from "../../io/record-json.ts";
import type { BatchOutput } from "./log-batches.ts";
import type { RecordDecoder } from "./log-decoder.ts";
import type { LogFile } from "./log-paths.ts";

/** A row is a record. docs/tables.md describes the columns. */
const COLUMNS = {
  partition: "string",
  offset: "int64",
  timestamp: "timestamp",
  producerId: "int64",
  sequence: "int32",
  control: "string",
  key: "string",
  value: "string",
  headers: "string",
} as const;

/** Later timestamps don't fit into an int64 as microseconds. */
const MAX_TIMESTAMP = 2n ** 53n;

/** The name of a segment's table, without `.parquet`. */
export function tableName({ partition, path }: LogFile): string {
  return `${partition}.${basename(path)}`;
}

/** Writes the records of a segment as a table in a folder. */
export function recordTable(folder: string, catalog: Catalog, segment: LogFile, decode: RecordDecoder): BatchOutput {
  const { writer, end } = createParquet(folder, tableName(segment), COLUMNS);
  const add: BatchOutput["add"] = ({ producerId }, bytes) =>
    readRecords(catalog, bytes, (record) => {
      const { offset, timestamp, sequence, control, headers } = record;
      const decoded = control ? { key: null, value: control.value } : decode(record);
      writer.add({
        partition: segment.partition,
        offset,
        timestamp: timestamp < 0n || timestamp > MAX_TIMESTAMP ? null : timestamp * 1000n,
        producerId,
        sequence,
        control: control?.type ?? null,
        key: textOf(decoded ? decoded.key : bytesJson(record.key)),
        value: textOf(decoded ? decoded.value : bytesJson(record.value)),
        headers: JSON.stringify(headers.map(({ key, value }) => ({ key, value: bytesJson(value) }))),
      });
    });
  return { add, end };
}

function bytesJson(bytes: Uint8Array | null): unknown {
  if (bytes === null) return null;
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  return isUtf8(bytes) ? buffer.toString() : { base64: buffer.toString("base64") };
}

function textOf(json: unknown): string | null {
  return json === null || typeof json === "string" ? json : formatJson(json);
}
