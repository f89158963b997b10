import { KwireError } from "../../core/error/index.ts";
import type { ExchangePlace } from "./places.ts";

/** The filters that say where records are. */
export interface PlaceFilter {
  topic?: readonly string[] | undefined;
  /** Numbers of partitions. */
  partition?: readonly string[] | undefined;
  /** Each is an offset, or a range: `17`, `10-20` or `10-`. */
  offset?: readonly string[] | undefined;
}

/** Both ends are included. */
export interface OffsetRange {
  first: bigint;
  last: bigint;
}

/** Applies the filters `partition` and `offset`. */
export interface PlaceMatcher {
  hasPartition(partition: number): boolean;
  /** A record without an offset only passes if no offset is wanted. */
  hasOffset(offset: number | undefined): boolean;
  /** Whether a place passes all three filters: `topic`, `partition` and `offset`. */
  hasPlace(place: ExchangePlace): boolean;
}

/** @throws KwireError `usage` if a partition or an offset can't be read */
export function placeMatcher({ topic: topics, partition, offset }: PlaceFilter): PlaceMatcher {
  const partitions = partition?.map(parsePartition);
  const ranges = offset?.map(parseOffsetRange);
  const hasPartition = (index: number): boolean => !partitions || partitions.includes(index);
  const overlaps = (first: number, last: number): boolean =>
    !ranges || ranges.some((range) => first <= range.last && last >= range.first);
  return {
    hasPartition,
    hasOffset: (own = -1) => overlaps(own, own),
    hasPlace: ([topic, index, first, last]) =>
      hasPartition(index) && (!topics || topics.includes(topic)) && overlaps(first, last),
  };
}

/**
 * Reads an offset or a range. Findings write `4,711`, so commas may group the digits.
 * @throws KwireError `usage`
 */
export function parseOffsetRange(text: string): OffsetRange {
  const digits = text.replace(/(?<![\d,])\d{1,3}(?:,\d{3})+(?![\d,])/g, (number) => number.replaceAll(",", ""));
  const [, first, last = first] = /^(\d+)(?:-(\d*))?$/.exec(digits) ?? [];
  const range = first === undefined ? undefined : { first: BigInt(first), last: last ? BigInt(last) : 2n ** 63n };
  if (range && range.first <= range.last) return range;
  throw new KwireError(`expected an offset, or a range such as 10-20 or 10-, got ${JSON.stringify(text)}`, {
    code: "usage",
  });
}

function parsePartition(text: string): number {
  if (/^\d{1,10}$/.test(text)) return Number(text);
  const [, topic, index] = /^([\w.-]+)-(\d+)$/.exec(text) ?? [];
  throw new KwireError(`expected the number of a partition, got ${JSON.stringify(text)}`, {
    code: "usage",
    hint: topic === undefined ? undefined : `Filter by the topic ${topic} and the partition ${index}.`,
  });
}
