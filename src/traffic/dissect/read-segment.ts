import { KwireError } from "../../core/error/index.ts";
import { BATCH, BATCH_HEADER_SIZE, LOG_OVERHEAD } from "../../core/records/index.ts";
import { joinBytes } from "../../core/wire/index.ts";
import { SegmentReader } from "./segment.ts";
import type { SegmentBatch } from "./segment-batch.ts";

/** Each search can make us read the rest of the file again. */
const MAX_SEARCHES = 20;

/** The bytes of a file, piece by piece. */
export type Chunks = Iterable<Uint8Array> | AsyncIterable<Uint8Array>;

/** A file that can be read from any position. */
export interface SeekableFile {
  /** Returns 0 for a pipe, which is only read once. */
  size(): number;
  chunks(start: number): Chunks;
}

/** Receives the batches and errors of a segment, in order. */
export interface SegmentListener {
  onBatch(batch: SegmentBatch, bytes: Uint8Array): void;
  /** Gets the reason why some bytes aren't batches. */
  onDamage(error: KwireError, unreadBytes: number): void;
}

/**
 * Reads the batches of a file. After damage, it goes on with the next batch of magic 2.
 * @param nextOffset the offset that the first batch should have, if you know it
 * @returns the number of zeros at the end
 * @throws KwireError `file`
 */
export async function readSegment(
  file: SeekableFile,
  nextOffset: bigint | undefined,
  listener: SegmentListener,
): Promise<number> {
  let last: SegmentBatch | undefined;
  const onBatch = (batch: SegmentBatch, bytes: Uint8Array): void => {
    last = batch;
    listener.onBatch(batch, bytes);
  };
  for (let start = 0, searches = 0; ; searches++) {
    const reader = new SegmentReader(onBatch, start, last ? last.lastOffset + 1n : nextOffset);
    try {
      for await (const chunk of file.chunks(start)) reader.push(chunk);
      return reader.end();
    } catch (error) {
      if (!(error instanceof KwireError) || error.code === "file") throw error;
      const size = file.size();
      // If the length of the last batch is too large, the next one begins inside it.
      const from = Math.max(last?.problems.includes("wrong-crc") ? last.position : reader.position, start) + 1;
      const next = searches < MAX_SEARCHES && from < size ? await findBatch(file, from, size) : undefined;
      listener.onDamage(error, Math.max((next ?? size) - reader.position, 0));
      if (next === undefined) return 0;
      start = next;
    }
  }
}

async function findBatch(file: SeekableFile, from: number, size: number): Promise<number | undefined> {
  let position = from;
  let rest = new Uint8Array(0);
  for await (const chunk of file.chunks(from)) {
    const bytes = joinBytes([rest, chunk]);
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    let at = 0;
    for (; at + BATCH_HEADER_SIZE <= bytes.length; at++)
      if (isHeader(view, at, size - position - at)) return position + at;
    rest = bytes.slice(at);
    position += at;
  }
  return undefined;
}

/** Whether a broker could have written this header. Offsets and timestamps don't use their first two bytes. */
function isHeader(view: DataView, at: number, left: number): boolean {
  if (view.getUint8(at + BATCH.magic.at) !== 2 || view.getUint8(at + BATCH.attributes.at) !== 0) return false;
  const size = LOG_OVERHEAD + view.getUint32(at + BATCH.batchLength.at);
  return (
    size >= BATCH_HEADER_SIZE &&
    size <= left &&
    view.getInt16(at + BATCH.baseOffset.at) === 0 &&
    [0, -1].includes(view.getInt16(at + BATCH.maxTimestamp.at)) &&
    view.getUint32(at + BATCH.recordsCount.at) <= view.getInt32(at + BATCH.lastOffsetDelta.at) + 1
  );
}
