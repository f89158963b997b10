import type { Catalog } from "../../core/catalog/index.ts";
import type { KwireError } from "../../core/error/index.ts";
import { type AnyRecord, readRecords } from "../../core/protocol/index.ts";
import { abortFinder } from "../ledger/index.ts";
import { batchesIn } from "./batch-scanner.ts";
import type { CarriedRecords } from "./carried-records.ts";

/** A record in a message. */
export interface ListedRecord {
  record: AnyRecord;
  /** Its offset in the log. Undefined if it was sent, and no response confirms it. */
  offset: number | undefined;
  /** Whether its consumer drops it, because its transaction was aborted. */
  isAborted: boolean;
}

/**
 * Passes the records of a partition to a function. Call `loadCodecs` first.
 * @returns why some of them can't be read
 */
export function listRecords(
  catalog: Catalog,
  carried: CarriedRecords,
  found: (listed: ListedRecord) => void,
): KwireError | undefined {
  const { isSent, result, aborted } = carried;
  const isInAborted = aborted?.length ? abortFinder(aborted) : undefined;
  let next = result?.errorCode === 0 && result.baseOffset >= 0n ? Number(result.baseOffset) : undefined;
  for (const { bytes, head } of batchesIn(carried.bytes)) {
    const isAborted = head !== undefined && isInAborted?.(head) === true;
    const error = readRecords(catalog, bytes, (record) => {
      const offset = isSent ? (next === undefined ? undefined : next++) : Number(record.offset);
      found({ record, offset, isAborted });
    });
    if (error) return error;
  }
  return undefined;
}
