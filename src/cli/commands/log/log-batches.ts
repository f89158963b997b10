import type { Catalog } from "../../../core/catalog/index.ts";
import { formatJson } from "../../../core/codec/index.ts";
import { inTopic, type PayloadSchemas } from "../../../core/payload/index.ts";
import { readRecords } from "../../../core/protocol/index.ts";
import { formatTime } from "../../../traffic/analysis/index.ts";
import { type LogEvent, markerOf, type SegmentBatch } from "../../../traffic/log/index.ts";
import type { OutputBuffer } from "../../io/output-buffer.ts";
import { type RecordOptions, writeRecord, writeRecords } from "../../io/record-json.ts";
import { style } from "../../io/style.ts";
import { wrap } from "../../io/wrap.ts";
import { brokenSidesText } from "../payloads/record-text.ts";

/** A segment that is being read. */
export type ShownSegment = Extract<LogEvent, { kind: "begin" }>;

/** A way to print the batches of a segment. */
export interface BatchOutput {
  /** @returns why some of its records couldn't be read */
  add(batch: SegmentBatch, bytes: Uint8Array): string | undefined;
  end?(): Promise<void> | void;
}

/** Writes the batches of each segment to another place than standard output, and reports its own errors. */
export interface SegmentExporter {
  open(segment: ShownSegment): BatchOutput | undefined;
  /** Says how many tables are missing. The summary of a folder only counts damage. */
  end(): void;
}

const HEAD = "  Position  Offsets               Records  Time                        Bytes  Format";
/** In a narrow terminal, times have no milliseconds. */
const NARROW_HEAD = "  Position  Offsets          Records  Time (UTC)             Bytes  Format";
const WIDE = 120;

/** Prints a row for each batch. With schemas, a line for each record follows. */
export function batchRows(
  out: OutputBuffer,
  columns: number | undefined,
  catalog: Catalog,
  { file, decoder, matcher }: ShownSegment,
  schemas: PayloadSchemas | undefined,
  title: string,
): BatchOutput {
  const isNarrow = (columns || WIDE) < WIDE;
  let head = `${title}${style("bold", isNarrow ? NARROW_HEAD : HEAD)}\n`;
  return {
    add(batch, bytes) {
      const control = (batch.control && markerOf(bytes)) || "";
      out.text(wrap(head + batchRow(batch, control, isNarrow), columns));
      head = "";
      if (!schemas) return undefined;
      const options: RecordOptions = { schemas, topic: file.topic, decode: (record) => decoder.decode(record) };
      return readRecords(catalog, bytes, (record) => {
        if (!matcher.record(record)) return;
        out.ascii("            ");
        const undecoded = writeRecord(out, record, options);
        out.ascii("\n");
        const broken = brokenSidesText(inTopic(record, file.topic), undecoded, schemas, "              ");
        if (broken) out.text(broken);
      })?.reason;
    },
  };
}

/** Prints a line of JSON for each batch. With schemas, it has the records. */
export function batchLines(
  out: OutputBuffer,
  catalog: Catalog,
  { file, decoder, matcher }: ShownSegment,
  schemas: PayloadSchemas | undefined,
): BatchOutput {
  return {
    add(batch, bytes) {
      out.text(formatJson({ file: file.name, ...batch }).slice(0, -1));
      if (schemas) out.ascii(',"records":');
      const error = schemas
        ? writeRecords(out, catalog, bytes, {
            schemas,
            topic: file.topic,
            decode: (record) => decoder.decode(record),
            isWanted: matcher.record,
          })
        : undefined;
      out.ascii("}\n");
      return error;
    },
  };
}

/** @param control the type of its first control record, such as ABORT */
function batchRow(batch: SegmentBatch, control: string, isNarrow: boolean): string {
  const { position, baseOffset, lastOffset, count, maxTimestamp, sizeInBytes, producerId, producerEpoch } = batch;
  let format = batch.compression === "none" ? "uncompressed" : batch.compression;
  if (batch.magic < 2) format += `, magic ${batch.magic}`;
  if (producerId >= 0n) format += `, producer ${producerId} epoch ${producerEpoch}`;
  if (batch.transactional) format += ", transactional";
  if (batch.transaction === "unknown") format += ", outcome unknown";
  else if (batch.transaction === "aborted" || batch.transaction === "open")
    format += `, ${style("yellow", batch.transaction)}`;
  if (batch.control) format += `, control ${control}`.trimEnd();
  for (const problem of batch.problems) format += `, ${style(problem === "gap" ? "yellow" : "red", problem)}`;
  const cells = [
    String(position).padStart(10),
    `${baseOffset}-${lastOffset}`.padEnd(isNarrow ? 15 : 20),
    String(count).padStart(7),
    isNarrow
      ? timeOf(maxTimestamp)
          .replace(/\.\d+Z/, "")
          .padEnd(19)
      : timeOf(maxTimestamp).padEnd(24),
    String(sizeInBytes).padStart(7),
    format,
  ];
  return `${cells.join("  ")}\n`;
}

function timeOf(ms: bigint): string {
  return ms >= 0n && ms < 8_640_000_000_000_000n ? `${formatTime(Number(ms))}Z` : String(ms);
}
