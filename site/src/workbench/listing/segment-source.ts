import { defaultCatalog } from "../../../../src/core/catalog/index.ts";
import { amountOf } from "../../../../src/core/text/index.ts";
import {
  type LogFile,
  mayHaveBatches,
  noteText,
  PROBLEM_NAMES,
  parseLogName,
  readPartition,
  type SegmentBatch,
} from "../../../../src/traffic/log/index.ts";
import { searchTextOf } from "./entry-finder.ts";
import type { Entry, Source } from "./listing.ts";
import { createPreview, type Preview } from "./record-preview.ts";

/** No row is wide enough for more. */
const MAX_SUMMARY = 1000;

/** Reads the batches of a log segment or a KRaft snapshot. */
export const segmentSource: Source = async (reading) => {
  const totals = { batches: 0, records: 0, bytes: 0 };
  const preview = createPreview();
  const warnings: string[] = [];
  if (!mayHaveBatches(parseLogName(reading.name).kind)) return undefined;
  // Other bytes can look like a batch by chance, but they don't have its CRC.
  let isSegment = /^\d{20}\b/.test(reading.name);
  // Don't search other files: a Produce request contains batches too.
  const size = (): number => (isSegment ? reading.size() : 0);
  const file = segmentFileOf(reading.name, size, reading.chunks);
  for await (const events of readPartition([file], { catalog: defaultCatalog(), findsOutcomes: true }))
    for (const event of events) {
      if (event.kind === "batch") {
        const { batch, bytes } = event;
        isSegment ||= !batch.problems.includes("wrong-crc");
        const message = { label: "Batch", subject: { kind: "records" }, bytes: bytes.slice() } as const;
        reading.found(entryOf(batch, totals.batches + 1, preview(batch, bytes)), [message]);
        if (reading.hasEnough) continue;
        totals.batches++;
        totals.records += batch.count;
        totals.bytes += bytes.length;
      } else if (reading.hasEnough) continue;
      else if (event.kind === "note") warnings.push(noteText(event.note));
      else if (event.kind === "damage") {
        const { unreadBytes, error } = event;
        warnings.push(
          unreadBytes === undefined
            ? `Damaged: ${error.message}.`
            : `Skipped ${amountOf(unreadBytes, "byte")} at ${error.message}.`,
        );
      }
    }
  if (!isSegment) return undefined;
  const facts = [amountOf(totals.batches, "batch"), amountOf(totals.records, "record")];
  const sum = `${amountOf(totals.bytes, "byte")} in batches.`;
  return (entries) => ({ kind: "segment", entries, facts, warnings, sum });
};

/** Describes a segment that the browser has. */
export function segmentFileOf(name: string, size: LogFile["size"], chunks: LogFile["chunks"]): LogFile {
  return { ...parseLogName(name), name, isPipe: false, size, chunks, stamp: () => "" };
}

function entryOf(batch: SegmentBatch, number: number, { text, names }: Preview): Entry {
  const { position, baseOffset, lastOffset, count, producerId, compression, sizeInBytes } = batch;
  const offsets = baseOffset === lastOffset ? `${baseOffset}` : `${baseOffset} to ${lastOffset}`;
  const lane = producerId < 0n ? "no producer ID" : `producer ${producerId}`;
  const time: string | null = batch.maxTimestamp < 0n ? null : new Date(Number(batch.maxTimestamp)).toJSON();
  const kind = batch.control ? "control" : batch.transactional && "transactional";
  const format = [kind, batch.transaction === "aborted" && "aborted", compression !== "none" && compression]
    .filter(Boolean)
    .join(", ");
  const problems = batch.problems.map((problem) =>
    problem === "gap" || problem === "overlap" ? problem : PROBLEM_NAMES[problem],
  );
  const facts = { position, count, time: time?.slice(0, -1).replace("T", " ") ?? "", offsets, format, sizeInBytes };
  return {
    number,
    lane,
    start: Number(baseOffset),
    length: Math.max(Number(lastOffset - baseOffset), 0) + 1,
    title: `${baseOffset === lastOffset ? "Offset" : "Offsets"} ${offsets}`,
    summary: text.slice(0, MAX_SUMMARY),
    problems,
    hasFailed: problems.length > 0,
    // One batch of a snapshot can name thousands of topics.
    searchText: searchTextOf([facts.time, format, ...names, ...problems, lane], 2 * sizeInBytes),
    batch: facts,
  };
}
