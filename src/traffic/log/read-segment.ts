import { KwireError } from "../../core/error/index.ts";
import { BATCH, BATCH_HEADER_SIZE, batchEnd } from "../../core/records/index.ts";
import { joinBytes } from "../../core/wire/index.ts";
import type { SeekableFile } from "../dissect/index.ts";
import type { Piece } from "./segment-batch.ts";
import { SegmentReader, type SegmentStart } from "./segment-reader.ts";

/** Each search can make us read the rest of the file again. */
const MAX_SEARCHES = 20;
const SMALL_STEP = 1 << 14;
const LARGE_BATCH = 1 << 24;

/**
 * Reads the pieces of a segment, a chunk at a time. After damage, it goes on with the next batch of magic 2.
 * @throws KwireError `file`
 */
export async function* readSegment(file: SeekableFile, first: SegmentStart): AsyncGenerator<Piece[]> {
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
        await checkLength(file, checked, reader.size);
      }
      return yield reader.end();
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

/** Looks at the end of a large batch before it fills the memory: a wrong bit in a length can add a gigabyte. */
async function checkLength(file: SeekableFile, position: number, length: number): Promise<void> {
  const [size, location] = [file.size(), `byte 0x${position.toString(16)}`];
  if (size === 0) return;
  if (position + length > size)
    throw new KwireError(`expected a batch of ${length} bytes, but the file ends after ${size - position}`, {
      code: "truncated",
      location,
    });
  for await (const next of file.chunks(position + length)) {
    const view = new DataView(next.buffer, next.byteOffset, next.length);
    const isOld = next[BATCH.magic.at]! < 2 && next[0] === 0 && next[1] === 0 && next[2] === 0;
    if (next.length < BATCH_HEADER_SIZE || isOld || isHeader(view, 0, Infinity)) return;
    throw new KwireError(`expected a batch after this one of ${length} bytes, got other bytes`, {
      code: "malformed",
      location,
    });
  }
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

/** Whether a broker could have written this header. Offsets and timestamps don't use their first two bytes. */
function isHeader(view: DataView, at: number, left: number): boolean {
  if (view.getUint8(at + BATCH.magic.at) !== 2 || view.getUint8(at + BATCH.attributes.at) !== 0) return false;
  const size = batchEnd(view, at) - at;
  return (
    size >= BATCH_HEADER_SIZE &&
    size <= left &&
    view.getInt16(at + BATCH.baseOffset.at) === 0 &&
    [0, -1].includes(view.getInt16(at + BATCH.maxTimestamp.at)) &&
    view.getUint32(at + BATCH.recordsCount.at) <= view.getInt32(at + BATCH.lastOffsetDelta.at) + 1
  );
}
