import { KwireError } from "../../core/error/index.ts";
import {
  BATCH,
  BATCH_HEADER_SIZE,
  COMPRESSED_RECORDS,
  INFLATED_RECORDS,
  LOG_OVERHEAD,
  MESSAGE,
  RECORD,
  SMALLEST_MESSAGE,
} from "../../core/records/index.ts";
import { kindOf, type Node } from "../../core/trace/index.ts";
import { crc32c, Reader } from "../../core/wire/index.ts";
import { childOf } from "./fields.ts";
import { COMPRESSION_MASK } from "./recompress.ts";
import type { Splice } from "./splice.ts";
import { fixedBytes } from "./typed-value.ts";

/** Adds a splice that writes a number into a node, unless it already has that value. */
export type SetNumber = (node: Node | undefined, value: number) => void;

/**
 * Corrects the number of records in a batch and the offset of the last one, if the records fill the batch. Otherwise,
 * it corrects the first length that doesn't match its record.
 */
export function setLengths(bytes: Uint8Array, batch: Node, set: SetNumber): void {
  const content = childOf(batch, BATCH.records, COMPRESSED_RECORDS);
  const inner = content?.notes?.inner;
  const list = inner ? childOf(inner.root, INFLATED_RECORDS) : content;
  if (!list || list.of === COMPRESSED_RECORDS) return;
  const own = inner?.bytes ?? bytes;
  const end = inner?.bytes.length ?? batch.end;
  if (recordsEnd(own, list.start, end) === end) return setCounts(own, batch, list, end, set);
  // Only edits change compressed content.
  if (inner) return;
  for (const record of list.children) {
    const length = childOf(record, RECORD.length);
    const headers = childOf(record, RECORD.headers);
    if (!length || !headers || headers.notes?.error || Number(length.value) === headers.end - length.end) continue;
    return set(length, headers.end - length.end);
  }
}

function setCounts(bytes: Uint8Array, batch: Node, list: Node, end: number, set: SetNumber): void {
  let count = 0;
  for (let at = list.start; at < end; count++) at = recordsEnd(bytes, at, end, 1)!;
  set(childOf(batch, BATCH.recordsCount), count);
  const delta = childOf(list.children.at(-1), RECORD.offsetDelta);
  const last = childOf(batch, BATCH.lastOffsetDelta);
  if (delta && last && list.children.length === count) set(last, Math.max(Number(last.value), Number(delta.value)));
}

/** Corrects the length of the first batch that can't be read or is incomplete, if its records show another length. */
export function fixBatchLength(bytes: Uint8Array, records: Node): Splice[] {
  for (const node of records.children) {
    const { start, end } = node;
    const isBatch = kindOf(node) === "record-batch";
    const isCut = !isBatch && kindOf(node) === "value";
    const isSound = isBatch && !node.children.some(hasError);
    if (isSound || !(isBatch || isCut) || records.end - start < LOG_OVERHEAD + SMALLEST_MESSAGE) continue;
    const wanted = batchEnd(bytes, start, records.end);
    if (wanted === undefined || (isBatch && wanted === end)) continue;
    const at = start + BATCH.batchLength.at;
    const length = fixedBytes("int32", wanted - start - LOG_OVERHEAD);
    return [{ start: at, end: at + length.length, bytes: length, why: "followed" }];
  }
  return [];
}

/**
 * Returns the end of a batch, based on its records. If its CRC matches all remaining bytes, they all belong to the
 * batch.
 */
function batchEnd(bytes: Uint8Array, start: number, limit: number): number | undefined {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const magic = view.getInt8(start + BATCH.magic.at);
  let end: number | undefined;
  if (magic === 0 || magic === 1) {
    const key = start + (magic === 0 ? MESSAGE.timestamp.at : MESSAGE.timestamp.at + MESSAGE.timestamp.size);
    const value = key + 4 + Math.max(key + 4 <= limit ? view.getInt32(key) : 0, 0);
    if (value + 4 <= limit) end = value + 4 + Math.max(view.getInt32(value), 0);
  } else if (magic === 2 && start + BATCH_HEADER_SIZE <= limit) {
    const attributes = start + BATCH.attributes.at;
    if (crc32c(bytes.subarray(attributes, limit)) === view.getUint32(start + BATCH.crc.at)) return limit;
    const isPlain = (view.getInt16(attributes) & COMPRESSION_MASK) === 0;
    const count = view.getInt32(start + BATCH.recordsCount.at);
    if (isPlain) end = recordsEnd(bytes, start + BATCH_HEADER_SIZE, limit, count);
  }
  // After the records, there must be another batch or nothing.
  const isEnd = end !== undefined && (end === limit || (end < limit && (bytes[end + BATCH.magic.at] ?? 9) <= 2));
  return isEnd ? end : undefined;
}

/** Returns the end of a number of records, by default all, based on their lengths. Undefined if they are incomplete. */
function recordsEnd(
  bytes: Uint8Array,
  start: number,
  end: number,
  count: number = Number.POSITIVE_INFINITY,
): number | undefined {
  const reader = new Reader(bytes, start, end);
  try {
    for (let i = 0; i < count && (reader.remaining > 0 || count < Number.POSITIVE_INFINITY); i++) {
      const size = reader.varint();
      if (size < 0 || size > reader.remaining) return undefined;
      reader.position += size;
    }
  } catch (error) {
    if (!(error instanceof KwireError)) throw error;
    return undefined;
  }
  return reader.position;
}

function hasError({ notes, children }: Node): boolean {
  return notes?.error !== undefined || children.some(hasError);
}
