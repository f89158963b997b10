import type { Catalog } from "../../core/catalog/index.ts";
import type { KwireError } from "../../core/error/index.ts";
import { type AnyRecord, readRecords } from "../../core/protocol/index.ts";
import { encodeUtf8 } from "../../core/wire/index.ts";
import { timeMatcher } from "../analysis/index.ts";
import type { RecordDecoder } from "./record-decoder.ts";
import type { SegmentBatch } from "./segment-batch.ts";

/** Chooses records. All properties must match. A list matches if one of its values does. */
export interface LogFilter {
  /** Both ends are included. */
  offset?: { first: bigint; last: bigint } | undefined;
  /** As in the filter for captures. */
  since?: string | undefined;
  until?: string | undefined;
  /** The whole key as text. In Kafka's own topics, one of its fields. */
  key?: readonly string[] | undefined;
  producer?: readonly bigint[] | undefined;
}

/** Applies a filter to the batches and records of a segment. */
export interface LogMatcher {
  /** Whether a batch has a record that matches. Returns an error if its records can't be read. */
  batch(batch: SegmentBatch, bytes: Uint8Array): boolean | KwireError;
  record(record: AnyRecord): boolean;
}

/** Whether a filter leaves anything out. */
export function isFiltering({ offset, since, until, key, producer }: LogFilter): boolean {
  return (offset ?? since ?? until ?? key ?? producer) !== undefined;
}

/** @throws KwireError `usage` if a time can't be read */
export function logMatcher(filter: LogFilter, catalog: Catalog, decoder: RecordDecoder): LogMatcher {
  const { offset, key, producer } = filter;
  const isInTime = (filter.since ?? filter.until) === undefined ? undefined : timeMatcher(filter);
  const keys = key?.map((text) => encodeUtf8(text));
  const hasKey = (record: AnyRecord): boolean => {
    const bytes = record.key;
    if (!bytes || record.control) return false;
    if (keys!.some((own) => own.length === bytes.length && own.every((byte, i) => byte === bytes[i]))) return true;
    const fields = (decoder.decode(record)?.key as { data?: object } | null | undefined)?.data ?? {};
    return Object.values(fields).some((value) => typeof value === "string" && key!.includes(value));
  };
  const record: LogMatcher["record"] = (own) =>
    (!offset || (own.offset >= offset.first && own.offset <= offset.last)) &&
    (!isInTime || (own.timestamp >= 0n && isInTime(Number(own.timestamp) * 1000))) &&
    (!keys || hasKey(own));
  return {
    record,
    batch({ baseOffset, lastOffset, producerId }, bytes) {
      if (offset && (lastOffset < offset.first || baseOffset > offset.last)) return false;
      if (producer && !producer.includes(producerId)) return false;
      if (!isInTime && !keys) return true;
      let hasMatch = false;
      return readRecords(catalog, bytes, (own) => (hasMatch ||= record(own))) ?? hasMatch;
    },
  };
}
