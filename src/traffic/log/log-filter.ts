import type { Catalog } from "../../core/catalog/index.ts";
import { KwireError } from "../../core/error/index.ts";
import type { PayloadSchemas } from "../../core/payload/index.ts";
import { type AnyRecord, readRecords } from "../../core/protocol/index.ts";
import {
  createBatchScreen,
  type OffsetRange,
  type RecordSearch,
  recordMatcher,
  timeMatcher,
} from "../analysis/index.ts";
import type { RecordDecoder } from "./record-decoder.ts";
import type { SegmentBatch } from "./segment-batch.ts";

/** Chooses records. All properties must match. A list matches if one of its values does. In Kafka's own topics, a key can also be one of its fields. */
export interface LogFilter extends RecordSearch {
  offset?: readonly OffsetRange[] | undefined;
  /** As in the filter for captures. */
  since?: string | undefined;
  until?: string | undefined;
  /** Lets the search look into decoded keys and values. */
  payloads?: PayloadSchemas | undefined;
  producer?: readonly bigint[] | undefined;
}

/** Applies a filter to the batches and records of a segment. */
export interface LogMatcher {
  /** Whether a batch has a record that matches. Returns an error if its records can't be read. */
  batch(batch: SegmentBatch, bytes: Uint8Array): boolean | KwireError;
  record(record: AnyRecord): boolean;
}

/** @throws KwireError `usage` unless the text is a producer ID, or -1 for batches without one */
export function parseProducerId(text: string): bigint {
  if (/^(?:\d+|-1)$/.test(text)) return BigInt(text);
  throw new KwireError(`expected a producer ID, or -1 for none, got ${JSON.stringify(text)}`, { code: "usage" });
}

/** Whether a filter leaves anything out. */
export function isFiltering({ offset, since, until, key, contains, producer }: LogFilter): boolean {
  return (offset ?? since ?? until ?? key ?? contains ?? producer) !== undefined;
}

/** Returns the range from the lowest to the highest offset that a filter lets through. Undefined if it lets all through. */
export function offsetSpanOf({ offset }: LogFilter): OffsetRange | undefined {
  if (!offset) return undefined;
  const ends = offset.flatMap(({ first, last }) => [first, last]).sort((a, b) => Number(a - b));
  return { first: ends[0]!, last: ends.at(-1)! };
}

/**
 * @param onUndecoded is called if only the bytes of a key or value could be searched, although it names a schema
 * @throws KwireError `usage` if a time can't be read
 */
export function logMatcher(
  filter: LogFilter,
  catalog: Catalog,
  decoder: RecordDecoder,
  onUndecoded?: () => void,
): LogMatcher {
  const { offset, key, contains, producer, payloads } = filter;
  const isInTime = (filter.since ?? filter.until) === undefined ? undefined : timeMatcher(filter);
  const overlaps = (first: bigint, last: bigint): boolean =>
    !offset || offset.some((range) => first <= range.last && last >= range.first);
  // Kafka's own records begin with a zero too, but name no schema.
  const noteUndecoded = onUndecoded && ((own: object) => decoder.decode(own as AnyRecord) ?? onUndecoded());
  const isKey = recordMatcher({ key }, payloads, noteUndecoded);
  const hasText = recordMatcher({ contains }, payloads, noteUndecoded);
  const mayHaveText = createBatchScreen({ contains }, payloads);
  const hasKey = (record: AnyRecord): boolean => {
    if (!record.key || record.control) return false;
    if (isKey!(record)) return true;
    const fields = (decoder.decode(record)?.key as { data?: object } | null | undefined)?.data ?? {};
    return Object.values(fields).some((value) => typeof value === "string" && key!.includes(value));
  };
  const record: LogMatcher["record"] = (own) =>
    overlaps(own.offset, own.offset) &&
    (!isInTime || (own.timestamp >= 0n && isInTime(Number(own.timestamp) * 1000))) &&
    (!isKey || hasKey(own)) &&
    (!hasText || (!own.control && hasText(own)));
  return {
    record,
    batch({ baseOffset, lastOffset, producerId, control }, bytes) {
      if (!overlaps(baseOffset, lastOffset)) return false;
      if (producer && !producer.includes(producerId)) return false;
      if (!isInTime && !isKey && !hasText) return true;
      if (!control && !mayHaveText(bytes)) return false;
      let hasMatch = false;
      return readRecords(catalog, bytes, (own) => (hasMatch ||= record(own))) ?? hasMatch;
    },
  };
}
