import { hasRightCrc, saidSize } from "../../core/mistakes/index.ts";
import { BATCH, BATCH_HEADER_SIZE, findMessageKey, LOG_OVERHEAD, SMALLEST_MESSAGE } from "../../core/records/index.ts";
import { int32At } from "../../core/wire/index.ts";

/** The first 3 bytes of a time from 2004 to 2039, in milliseconds. */
export const TIME_PREFIX = 1;
const SMALLEST_BATCH = LOG_OVERHEAD + SMALLEST_MESSAGE;
/** No more CRCs are computed once the wrong ones have covered the bytes this many times. */
const MAX_WRONG_PASSES = 4;

/** Bytes that belong to a batch or an old message. Only with the right CRC are they all of it. */
export interface BatchPlace {
  start: number;
  end: number;
  hasRightCrc: boolean;
}

/**
 * Finds the batches in any bytes, in order. A right CRC shows one, and so does a magic with two times in their places.
 * @param lastStart no batch is found that starts after this position
 */
export function locateBatches(bytes: Uint8Array, lastStart: number): BatchPlace[] {
  const places: BatchPlace[] = [];
  let crcBudget = MAX_WRONG_PASSES * bytes.length;
  for (let start = 0; start <= lastStart && start + SMALLEST_BATCH <= bytes.length; start++) {
    const magic = bytes[start + BATCH.magic.at]!;
    const size = magic > 2 ? 0 : saidSize(bytes, start);
    if (size < SMALLEST_BATCH) continue;
    const end = start + size;
    const mayBeWhole = end <= bytes.length && (magic === 2 || isFilledByFields(bytes.subarray(start, end)));
    if (mayBeWhole && crcBudget > 0 && hasRightCrc(bytes.subarray(start, end))) {
      places.push({ start, end, hasRightCrc: true });
      start = end - 1;
      continue;
    }
    if (mayBeWhole) crcBudget -= size;
    if (magic !== 2 || !hasTimes(bytes, start)) continue;
    // A wrong length may count the offset and itself. One that runs past the end says nothing.
    const knownEnd = mayBeWhole ? end - LOG_OVERHEAD : start + BATCH.producerId.at;
    places.push({ start: start + BATCH.magic.at, end: knownEnd, hasRightCrc: false });
  }
  return places;
}

/** Small numbers often pass for the size and magic of an old message. This check saves their CRCs. */
function isFilledByFields(message: Uint8Array): boolean {
  let at = findMessageKey(message);
  for (const _field of ["key", "value"]) {
    if (at + 4 > message.length) return false;
    at += 4 + Math.max(0, int32At(message, at));
  }
  return at === message.length;
}

function hasTimes(bytes: Uint8Array, start: number): boolean {
  if (start + BATCH_HEADER_SIZE > bytes.length) return false;
  const times = [BATCH.baseTimestamp, BATCH.maxTimestamp];
  return times.every(({ at }) => int32At(bytes, start + at) >> 8 === TIME_PREFIX);
}
