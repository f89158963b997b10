import { decodePayload, type RecordContent, schemaIdOf } from "../../core/payload/index.ts";
import { textFlawOf } from "../../core/records/index.ts";
import type { FetchedPartition } from "../../live/cluster/index.ts";
import type { RecordForms } from "../../traffic/dissect/index.ts";
import { abortFinder, batchHeadAt, visitRecords } from "../ledger/index.ts";

/** A record that a read_committed consumer gets. */
export interface FormedRecord {
  offset: number;
  /** In seconds since 1970. */
  timestamp: number;
  /** What its value is, in words. */
  form: string;
  value: Uint8Array | null;
}

/** How many records before a committed offset are compared with it. */
export const RECORDS_BEFORE = 50;
/** The default of `max.poll.records`. A consumer that fails in a batch has committed at most that far before the record. */
export const RECORDS_AFTER = 500;
const MIN_BEFORE = 5;
const WITH_SCHEMA = "written with schema ";
/** Larger values aren't parsed. */
const MAX_VALUE_BYTES = 1 << 20;

/**
 * Reads the records of a range of offsets.
 * @returns them, and the offset up to which the response has been read
 */
export function formedRecordsIn(
  entry: FetchedPartition,
  start: number,
  end: number,
): { found: FormedRecord[]; readTo: number } {
  const { records, abortedTransactions } = entry;
  const isAborted = abortFinder(abortedTransactions ?? []);
  const found: FormedRecord[] = [];
  let readTo = start;
  for (let at = 0, head = batchHeadAt(records); head && head.baseOffset < end; head = batchHeadAt(records, at)) {
    const batch = records!.subarray(at, at + head.size);
    at += head.size;
    const isRead =
      isAborted(head) ||
      head.isControl ||
      visitRecords(batch, (record) => {
        const offset = Number(record.offset);
        if (offset >= start && offset < end)
          found.push({ offset, timestamp: Number(record.timestamp) / 1000, form: formOf(record), value: record.value });
        return offset < end;
      });
    if (!isRead) break;
    readTo = head.endOffset;
  }
  return { found, readTo };
}

/** Finds the first record that differs from all those before the committed offset. */
export function oddRecordIn(before: readonly FormedRecord[], after: readonly FormedRecord[]): RecordForms["odd"] {
  const usual = before[0]?.form;
  if (usual === undefined || before.length < MIN_BEFORE || before.some(({ form }) => form !== usual)) return undefined;
  const index = after.findIndex(({ form }) => form !== usual);
  const odd = after[index];
  if (!odd) return undefined;
  const isStructured = (form: string): boolean => form === "JSON" || form.startsWith(WITH_SCHEMA);
  const isNewSchema = usual.startsWith(WITH_SCHEMA) && odd.form.startsWith(WITH_SCHEMA);
  const mayBeNormal = !isStructured(usual) || isNewSchema || odd.value === null || odd.value.length > MAX_VALUE_BYTES;
  return { offset: odd.offset, form: odd.form, usual, usualCount: before.length + index, mayBeNormal };
}

/** Without a schema, binary values can look like anything. So they all have one form. */
function formOf(record: RecordContent): string {
  const { value } = record;
  if (value === null) return "null";
  if (value.length === 0) return "empty";
  if (value.length > MAX_VALUE_BYTES) return "larger than 1 MiB";
  const schemaId = schemaIdOf(record, "value");
  // Eight bytes that start with a zero can be an int64.
  if (schemaId !== undefined && value.length !== 8) return WITH_SCHEMA + schemaId;
  const { format } = decodePayload(record, "value")!;
  if (format === "json") return "JSON";
  if (format !== "text") return "binary";
  const flaw = textFlawOf(value);
  return flaw ? `broken: ${flaw.text}` : "text that isn't JSON";
}
