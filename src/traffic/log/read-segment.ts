import { KwireError } from "../../core/error/index.ts";
import { BATCH, BATCH_HEADER_SIZE, batchEnd } from "../../core/records/index.ts";
import { joinBytes, slicedCrc32c } from "../../core/wire/index.ts";
import type { SeekableFile } from "../dissect/index.ts";
import { hasZeros, type SegmentPiece } from "./segment-batch.ts";
import { SegmentReader, type SegmentStart } from "./segment-reader.ts";

/** Each search can make us read the rest of the file again. */
const MAX_SEARCHES = 20;
const SMALL_STEP = 1 << 14;
const LARGE_BATCH = 1 << 24;
/** Limit for a batch whose CRC can't be checked first. It is above the default of `socket.request.max.bytes`. */
const MAX_UNCHECKED = 1 << 27;

/**
 * Reads the pieces of a segment, a chunk at a time. After damage, it goes on with the next batch of magic 2.
 * @throws KwireError `file`
 */
export async function* readSegment(file: SeekableFile, first: SegmentStart): AsyncGenerator<SegmentPiece[]> {
  let { start = 0, nextOffset } = first;
  for (let searches = 0; ; searches++) {
    const reader = new SegmentReader({ ...first, start, nextOffset });
    let checked = -1;
    try {
      for await (const chunk of file.chunks(start)) {
        // Thousands of small batches at once would outlive V8's young generation, which triples the time.
        const step = (reader.last?.sizeInBytes ?? 0) < SMALL_STEP / 16 ? SMALL_STEP : chunk.length;
        for (let at = 0; at < chunk.length; at += step) yield reader.push(chunk.subarray(at, at + step));
        if (reader.size <= LARGE_BATCH || checked === reader.position) continue;
        checked = reader.position;
        await checkLarge(file, checked, reader.size);
      }
      const end = reader.end();
      // In a preallocated segment, a length that is too large ends in the zeros.
      const { last } = reader;
      const maySearch = searches < MAX_SEARCHES && file.size() > 0 && end.some(hasZeros);
      const next =
        maySearch && last?.problems.includes("wrong-crc") && (await findBatch(file, last.position + 1, file.size()));
      if (!next) return yield end;
      start = next;
      nextOffset = last!.lastOffset + 1n;
    } catch (error) {
      if (!(error instanceof KwireError) || error.code === "file") throw error;
      yield reader.take();
      const { last, position } = reader;
      const size = file.size();
      // If the length of the last batch is too large, the next one begins inside it.
      const from = (last?.problems.includes("wrong-crc") ? last.position : position) + 1;
      // A batch that a broker was still writing is whole by now, and the batches after it don't make it damage.
      const isWritten = error.code === "truncated" && position + reader.size <= size;
      const next = searches < MAX_SEARCHES && from < size && !isWritten ? await findBatch(file, from, size) : undefined;
      yield [{ kind: "damage", error, size: Math.max((next ?? size) - position, 0), isAtEnd: next === undefined }];
      if (next === undefined) return;
      start = next;
      if (last) nextOffset = last.lastOffset + 1n;
    }
  }
}

/** Checks a large batch before it fills the memory: a wrong bit in a length can add a gigabyte. */
async function checkLarge(file: SeekableFile, position: number, length: number): Promise<void> {
  const size = file.size();
  const fail = (reason: string, code: "malformed" | "truncated" = "malformed"): never => {
    throw new KwireError(reason, { code, location: `byte 0x${position.toString(16)}` });
  };
  if (size > 0 && position + length > size)
    fail(`expected a batch of ${length} bytes, but the file ends after ${size - position}`, "truncated");
  const isIntact = size > 0 ? await hasRightCrc(file, position, length) : undefined;
  if (isIntact === false) fail(`wrong CRC in a batch of ${length} bytes, so its length may be wrong`);
  if (!isIntact && length > MAX_UNCHECKED)
    fail(`expected at most ${MAX_UNCHECKED} bytes for a batch in a pipe, or with magic 0 or 1, got ${length}`);
}

/** Returns undefined for a message of magic 0 or 1. */
async function hasRightCrc(file: SeekableFile, position: number, length: number): Promise<boolean | undefined> {
  const head = new Uint8Array(BATCH.attributes.at);
  let crc = -1;
  let done = 0;
  for await (const chunk of file.chunks(position)) {
    if (done < head.length) head.set(chunk.subarray(0, head.length - done), done);
    crc = slicedCrc32c(crc, chunk, Math.max(head.length - done, 0), Math.min(chunk.length, length - done));
    done += chunk.length;
    if (done >= length) break;
  }
  return head[BATCH.magic.at] === 2 ? new DataView(head.buffer).getInt32(BATCH.crc.at) === ~crc : undefined;
}

async function findBatch(file: SeekableFile, from: number, size: number): Promise<number | undefined> {
  let position = from;
  let rest = new Uint8Array(0);
  for await (const chunk of file.chunks(from)) {
    const bytes = joinBytes([rest, chunk]);
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    const end = Math.max(bytes.length - BATCH_HEADER_SIZE + 1, 0);
    const next = (from: number): number => bytes.indexOf(2, from + BATCH.magic.at) - BATCH.magic.at;
    for (let at = next(0); at >= 0 && at < end; at = next(at + 1))
      if (isHeader(view, at, size - position - at)) return position + at;
    rest = bytes.slice(end);
    position += end;
  }
  return undefined;
}

/** Whether a broker could have written this header. Offsets don't use their first two bytes. A timestamp can be anything. */
function isHeader(view: DataView, at: number, left: number): boolean {
  if (view.getUint8(at + BATCH.magic.at) !== 2 || view.getUint8(at + BATCH.attributes.at) !== 0) return false;
  const size = batchEnd(view, at) - at;
  return (
    size >= BATCH_HEADER_SIZE &&
    size <= left &&
    view.getInt16(at + BATCH.baseOffset.at) === 0 &&
    view.getInt32(at + BATCH.partitionLeaderEpoch.at) >= -1 &&
    view.getUint32(at + BATCH.recordsCount.at) <= view.getInt32(at + BATCH.lastOffsetDelta.at) + 1
  );
}
