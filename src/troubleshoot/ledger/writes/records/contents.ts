// kwire compares records by a hash, and keeps no keys or values.
import { KwireError } from "../../../../core/error/index.ts";
import { BATCH_HEADER_SIZE, type RecordParts, visitRecordParts } from "../../../../core/records/index.ts";
import { MAX_INFLATED_BYTES } from "../../batch-head.ts";
import type { WriteTry } from "../write-try.ts";
import type { RecordTry } from "./record-try.ts";

/** A header can claim any count. */
export const MAX_BATCH_RECORDS = 300_000;
const { imul } = Math;

/** Whether the records of a batch could be read. */
export type Opening = "opened" | "too-large" | "damaged";

/** Passes each record of a batch to a function. */
export function openBatch(batch: Uint8Array, visit: (view: DataView, record: RecordParts) => void): Opening {
  try {
    visitRecordParts(batch, MAX_INFLATED_BYTES, visit);
    return "opened";
  } catch (error) {
    if (error instanceof KwireError) return error.code === "limit" ? "too-large" : "damaged";
    throw error;
  }
}

/** Hashes each record of a try. Undefined if its batch is damaged or too large. */
export function recordsOf(batch: WriteTry, bytes: Uint8Array): RecordTry[] | undefined {
  const { count, baseTimestamp } = batch.head;
  if (count > MAX_BATCH_RECORDS) return undefined;
  const records: RecordTry[] = [];
  const opening = openBatch(bytes, (view, record) => {
    const timestamp = baseTimestamp + Number(record.timestampDelta);
    records.push({ batch, index: records.length, content: contentOf(view, record), timestamp });
  });
  return opening === "opened" ? records : undefined;
}

/** Hashes the key and the value. Headers are left out, because tracing changes them in each try. */
export function contentOf(view: DataView, { key, value, valueSize }: RecordParts): number {
  return hashOf(view, key, value + Math.max(valueSize, 0));
}

/** Hashes the key. NaN without one. */
export function hashRecordKey(view: DataView, { key, keySize }: RecordParts): number {
  return keySize < 0 ? Number.NaN : hashOf(view, key, key + keySize);
}

/** Stands in for the first content of a batch that isn't opened. It is negative, and equal for equal bytes. */
export function standInOf(batch: Uint8Array): number {
  return -1 - hashOf(new DataView(batch.buffer, batch.byteOffset), BATCH_HEADER_SIZE, batch.length);
}

/**
 * Hashes bytes to 52 bits, with two lanes in the manner of MurmurHash3. A CRC of 32 bits has collisions among a million
 * records.
 */
function hashOf(view: DataView, start: number, end: number): number {
  let low = end - start;
  let high = 0x2545f491;
  let at = start;
  for (; at + 8 <= end; at += 8) {
    low = (rotated(low ^ scrambled(view.getInt32(at, true)), 13) + high) | 0;
    high = (imul(rotated(high ^ scrambled(view.getInt32(at + 4, true)), 17), 5) + low) | 0;
  }
  for (; at < end; at++) {
    low = (rotated(low ^ scrambled(view.getUint8(at)), 13) + high) | 0;
    high = (imul(rotated(high, 17), 5) + low) | 0;
  }
  const mixed = scrambled(low) ^ high;
  return (scrambled(scrambled(mixed) ^ low) >>> 12) * 2 ** 32 + (mixed >>> 0);
}

function scrambled(word: number): number {
  return imul(rotated(imul(word, 0xcc9e2d51), 15), 0x1b873593);
}

function rotated(word: number, bits: number): number {
  return (word << bits) | (word >>> (32 - bits));
}
