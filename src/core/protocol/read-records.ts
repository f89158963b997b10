import type { Catalog } from "../catalog/index.ts";
import { type KwireError, WireError } from "../error/index.ts";
import {
  BATCH,
  BATCH_HEADER_SIZE,
  batchEnd,
  iterateRecords,
  LOG_OVERHEAD,
  type RecordValue,
  readAttributes,
} from "../records/index.ts";
import { wholeView } from "../wire/index.ts";
import { decodeRecords } from "./open-records.ts";

/** A record of a batch or an old message. */
export type AnyRecord = Omit<RecordValue, "sizeInBytes">;

/**
 * Reads the records of batches of any magic. It doesn't check CRCs, and ignores a truncated last batch, which is normal in a
 * Fetch response. Call `loadCodecs` first.
 * @returns why the remaining records can't be read
 */
export function readRecords(
  catalog: Catalog,
  bytes: Uint8Array,
  onRecord: (record: AnyRecord) => void,
): KwireError | undefined {
  const view = wholeView(bytes.buffer);
  const origin = bytes.byteOffset;
  const endOf = (at: number): number => Math.max(batchEnd(view, origin + at) - origin, at + LOG_OVERHEAD);
  const isPlain = (at: number): boolean =>
    at + BATCH_HEADER_SIZE <= bytes.length &&
    bytes[at + BATCH.magic.at] === 2 &&
    endOf(at) >= at + BATCH_HEADER_SIZE &&
    !readAttributes(view.getInt16(origin + at + BATCH.attributes.at), 2).control;
  for (let start = 0, end = 0; start + BATCH.magic.at < bytes.length; start = end) {
    while (isPlain(end)) end = endOf(end);
    const hasPlain = end > start;
    if (!hasPlain) end = endOf(start);
    const batches = bytes.subarray(start, end);
    const error = hasPlain ? readPlain(batches, onRecord) : readOther(catalog, batches, onRecord);
    if (error) return error;
  }
  return undefined;
}

function readPlain(batches: Uint8Array, onRecord: (record: AnyRecord) => void): KwireError | undefined {
  try {
    for (const record of iterateRecords(batches, { checkCrc: false })) onRecord(record);
    return undefined;
  } catch (error) {
    if (!(error instanceof WireError)) throw error;
    return error;
  }
}

/** Control batches and old messages need the slower decoder. */
function readOther(catalog: Catalog, batch: Uint8Array, onRecord: (record: AnyRecord) => void): KwireError | undefined {
  const { batches, error } = decodeRecords(catalog, batch);
  for (const record of batches[0]?.records ?? []) onRecord(record);
  return error;
}
