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
  /**
   * Returns the offset from which a batch has records that match, or undefined if it has none. Returns an error if its
   * records can't be read.
   */
  batch(batch: SegmentBatch, bytes: Uint8Array): bigint | KwireError | undefined;
  record(record: AnyRecord): boolean;
  /** Whether the search for a text has left out hidden values so far. */
  missesValues(): boolean;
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
 * @param decoder the values that it hides aren't searched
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
    if (!record.key) return false;
    if (isKey!(record)) return true;
    const fields = (decoder.decode(record)?.key as { data?: object } | null | undefined)?.data ?? {};
    return Object.values(fields).some((value) => typeof value === "string" && key!.includes(value));
  };
  const hasContent = (stored: AnyRecord): boolean => {
    if (stored.control) return false;
    const shown = decoder.show(stored);
    return (!isKey || hasKey(shown)) && (!hasText || hasText(shown));
  };
  const record: LogMatcher["record"] = (own) =>
    overlaps(own.offset, own.offset) &&
    (!isInTime || (own.timestamp >= 0n && isInTime(Number(own.timestamp) * 1000))) &&
    ((!isKey && !hasText) || hasContent(own));
  return {
    record,
    missesValues: () => hasText !== undefined && decoder.hasHidden,
    batch({ baseOffset, lastOffset, producerId, control }, bytes) {
      if (!overlaps(baseOffset, lastOffset)) return undefined;
      if (producer && !producer.includes(producerId)) return undefined;
      if (!isInTime && !isKey && !hasText)
        return offsetSpanOf({ offset: offset?.filter(({ last }) => last >= baseOffset) })?.first ?? baseOffset;
      // The screen looks at the stored bytes, so it would give away what is hidden.
      if (!control && !decoder.mayBeMetadata && !mayHaveText(bytes)) return undefined;
      let first: bigint | undefined;
      const error = readRecords(catalog, bytes, (own) => {
        if (first === undefined && record(own)) first = own.offset;
      });
      return error ?? first;
    },
  };
}
