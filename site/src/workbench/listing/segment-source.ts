import { type SegmentBatch, SegmentReader } from "kafka-wire/internal/dissect";
import { KwireError } from "kafka-wire/internal/error";
import { many } from "../../lib/many.ts";
import type { Entry, OpenSource } from "./listing.ts";

/** Reads the batches of a log segment or a KRaft snapshot. */
export const segmentSource: OpenSource = (name, found) => {
  const counts = { batches: 0, records: 0, inBatches: 0 };
  const warnings: string[] = [];
  // Other bytes can look like a batch by chance, but they don't have its CRC.
  let isSegment = /^\d{20}\b/.test(name);
  const reader = new SegmentReader((batch, bytes) => {
    isSegment ||= !batch.problems.includes("wrong-crc");
    const message = { label: "Batch", subject: { kind: "records" }, bytes: bytes.slice() } as const;
    if (!found(entryOf(batch, counts.batches + 1), [message])) return;
    counts.batches++;
    counts.records += batch.count;
    counts.inBatches += bytes.length;
  });
  const attempt = (read: () => void): boolean => {
    try {
      if (warnings.length === 0) read();
    } catch (error) {
      if (!(error instanceof KwireError)) throw error;
      warnings.push(`Reading stopped at ${error.message}.`);
      if (error.code === "malformed") warnings.push("To find the batches after the damage, run `kwire log`.");
    }
    return warnings.length === 0;
  };
  return {
    push: (chunk) => attempt(() => reader.push(chunk)),
    end: () => attempt(() => reader.end()),
    list(entries) {
      if (!isSegment) return undefined;
      const facts = [{ text: many(counts.batches, "batch") }, { text: many(counts.records, "record") }];
      return { kind: "segment", entries, facts, warnings, sum: `${many(counts.inBatches, "byte")} in batches.` };
    },
  };
};

function entryOf(batch: SegmentBatch, number: number): Entry {
  const { position, baseOffset, lastOffset, count, producerId, compression, sizeInBytes } = batch;
  const offsets = baseOffset === lastOffset ? `${baseOffset}` : `${baseOffset} to ${lastOffset}`;
  const lane = producerId < 0n ? "no producer ID" : `producer ${producerId}`;
  const time: string | null = batch.maxTimestamp < 0n ? null : new Date(Number(batch.maxTimestamp)).toJSON();
  const kind = batch.control ? "control" : batch.transactional && "transactional";
  const format = [kind, compression !== "none" && compression].filter(Boolean).join(", ");
  const gap = batch.problems.includes("gap") ? " Offsets before it are missing, which is normal after compaction." : "";
  return {
    number,
    lane,
    start: Number(baseOffset),
    length: Math.max(Number(lastOffset - baseOffset), 0) + 1,
    title: `${baseOffset === lastOffset ? "Offset" : "Offsets"} ${offsets}`,
    cells: [
      String(position),
      String(count),
      time?.slice(0, -1).replace("T", " ") ?? "",
      offsets,
      format,
      String(sizeInBytes),
    ],
    about: `This batch starts at byte ${position} of the file. It has ${many(count, "record")}.${gap}`,
    problems: batch.problems.map((problem) => (problem === "wrong-crc" ? "wrong CRC" : problem)),
  };
}
