import { isUtf8 } from "node:buffer";
import { basename } from "node:path";
import type { Catalog } from "../../../core/catalog/index.ts";
import { formatJson } from "../../../core/codec/index.ts";
import { KwireError } from "../../../core/error/index.ts";
import { readRecords } from "../../../core/protocol/index.ts";
import { counted } from "../../../core/text/index.ts";
import { createParquet, parquetName } from "../../io/parquet-file.ts";
import { report } from "../../io/report.ts";
import type { Terminal } from "../../io/terminal.ts";
import type { BatchOutput, SegmentExporter, ShownSegment } from "./log-batches.ts";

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

/** Writes a table for each segment into a folder. If a table fails, it reports that and goes on with the next. */
export function createExporter(terminal: Terminal, catalog: Catalog, folder: string): SegmentExporter {
  const usedNames = new Set<string>();
  let failedCount = 0;
  const fail = (error: KwireError, path?: string): undefined => {
    failedCount++;
    report(terminal, error, path);
  };
  const open: SegmentExporter["open"] = (segment) => {
    const { name: path, partition } = segment.file;
    const name = `${partition}.${basename(path)}`;
    if (usedNames.has(parquetName(name))) {
      const reason = `another segment was already written to ${parquetName(name)}`;
      const hint = "use a --parquet folder for each broker";
      return fail(new KwireError(reason, { code: "file", location: path, hint }));
    }
    usedNames.add(parquetName(name));
    const table = recordTable(folder, name, catalog, segment);
    let hasFailed = false;
    const giveUp = (error: unknown): undefined => {
      if (!(error instanceof KwireError) || error.code !== "file") throw error;
      hasFailed = true;
      return fail(error, path);
    };
    return {
      add(batch, bytes) {
        try {
          return hasFailed ? undefined : table.add(batch, bytes);
        } catch (error) {
          return giveUp(error);
        }
      },
      async end() {
        try {
          if (!hasFailed) await table.end();
        } catch (error) {
          giveUp(error);
        }
      },
    };
  };
  const end = (): void => {
    if (failedCount > 0) terminal.warn(`${counted(failedCount, "table")} couldn't be written.`);
  };
  return { open, end };
}

function recordTable(folder: string, name: string, catalog: Catalog, segment: ShownSegment): Required<BatchOutput> {
  const { file, decoder, matcher } = segment;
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
