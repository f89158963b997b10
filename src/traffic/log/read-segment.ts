import { KwireError } from "../../core/error/index.ts";
import { BATCH, BATCH_HEADER_SIZE, batchEnd } from "../../core/records/index.ts";
import { joinBytes } from "../../core/wire/index.ts";
import type { SeekableFile } from "../dissect/index.ts";
import { type Piece, SegmentReader } from "./segment-reader.ts";

/** Each search can make us read the rest of the file again. */
const MAX_SEARCHES = 20;

/**
 * Reads the pieces of a segment, a chunk at a time. After damage, it goes on with the next batch of magic 2.
 * @param nextOffset the offset that the first batch should have, if you know it
 * @throws KwireError `file`
 */
export async function* readSegment(file: SeekableFile, nextOffset?: bigint): AsyncGenerator<Piece[]> {
  let expected = nextOffset;
  for (let start = 0, searches = 0; ; searches++) {
    const reader = new SegmentReader(start, expected);
    try {
      for await (const chunk of file.chunks(start)) yield reader.push(chunk);
      return yield reader.end();
    } catch (error) {
      if (!(error instanceof KwireError) || error.code === "file") throw error;
      yield reader.take();
      const { last, position } = reader;
      const size = file.size();
      // If the length of the last batch is too large, the next one begins inside it.
      const from = (last?.problems.includes("wrong-crc") ? last.position : position) + 1;
      const next = searches < MAX_SEARCHES && from < size ? await findBatch(file, from, size) : undefined;
      yield [{ kind: "damage", error, size: Math.max((next ?? size) - position, 0) }];
      if (next === undefined) return;
      start = next;
      if (last) expected = last.lastOffset + 1n;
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
  const size = batchEnd(view, at) - at;
  return (
    size >= BATCH_HEADER_SIZE &&
    size <= left &&
    view.getInt16(at + BATCH.baseOffset.at) === 0 &&
    [0, -1].includes(view.getInt16(at + BATCH.maxTimestamp.at)) &&
    view.getUint32(at + BATCH.recordsCount.at) <= view.getInt32(at + BATCH.lastOffsetDelta.at) + 1
  );
}
