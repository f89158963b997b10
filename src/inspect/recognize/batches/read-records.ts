import { IN_RECORD } from "./batch-fields.ts";
import { type BatchEncoder, type BatchMistake, defineMistake, PRICES } from "./batch-ways.ts";
import { BatchFieldReader, type WrittenNumber } from "./field-reader.ts";

/** What the header of a batch must say about its records. */
export interface RecordTotals {
  count: number;
  lastOffsetDelta: number;
}

const LENGTH_ADVICE = "Count only the bytes after it, from Attributes to the end of Headers.";
/** The mistake of a record length that counts its own bytes. */
export const SELF_COUNT: BatchMistake = defineMistake(
  "The length of a record counts itself.",
  LENGTH_ADVICE,
  PRICES.common,
);
const WRONG_LENGTH = defineMistake("The length of a record doesn't match its fields.", LENGTH_ADVICE, PRICES.vague);
const NULL_HEADERS = defineMistake("The count of Headers is -1.", "Write 0, because it can't be null.", PRICES.common);
const NULL_HEADER_KEY = defineMistake(
  "A header's key is null.",
  "Write a string. The fix makes up an empty one.",
  PRICES.common,
);
const WRONG_DELTA = defineMistake(
  "OffsetDelta isn't the index of the record in its batch.",
  "Write 0, 1, 2 and so on.",
  PRICES.common,
);

/**
 * Reads records by their fields, whatever their lengths say, up to the end of a reader.
 * @param mayHaveGaps whether compaction can have removed records
 */
export function readRecords(reader: BatchFieldReader, mayHaveGaps: boolean): RecordTotals {
  const totals = { count: 0, lastOffsetDelta: -1 };
  const { encoder } = reader.trial;
  // Only a right length can show that a record lacks a mistake.
  const exactWays = encoder.filter(({ isOffByOne, fields }) => !isOffByOne || fields.includes(IN_RECORD.length));
  reader.ways = exactWays;
  for (; reader.fits && reader.at < reader.end; totals.count++) {
    const length = reader.read(IN_RECORD.length);
    if (exactWays.length < encoder.length) reader.ways = chooseWays(reader, length, exactWays);
    const growthBefore = reader.growth;
    totals.lastOffsetDelta = readFields(reader, totals.lastOffsetDelta + 1, mayHaveGaps);
    const writtenSize = reader.at - length.end;
    const size = writtenSize + reader.growth - growthBefore;
    const excess = (length.value ?? writtenSize) - writtenSize;
    // The bytes that a length adds to itself can make it one byte longer.
    const countsItself = excess > 0 && excess <= length.end - length.at;
    reader.settle(length, size, excess === 0 ? undefined : countsItself ? SELF_COUNT : WRONG_LENGTH);
    // Only the lengths show that a wrong encoder finds the records where they are.
    reader.require(encoder.length === 0 || !reader.trial.mistakes.has(WRONG_LENGTH));
  }
  return totals;
}

/** A record that fits both with and without a length that is off by one is read like the one before it. */
function chooseWays(reader: BatchFieldReader, length: WrittenNumber, exactWays: BatchEncoder): BatchEncoder {
  if (!isWhole(reader, length, exactWays)) return reader.trial.encoder;
  return reader.ways !== exactWays && isWhole(reader, length, reader.ways) ? reader.ways : exactWays;
}

/** Whether the fields of the next record, read in these ways, end where its length says. */
function isWhole({ bytes, at, trial }: BatchFieldReader, { value = 0 }: WrittenNumber, ways: BatchEncoder): boolean {
  const reader = new BatchFieldReader(bytes, at, at + value, { ...trial, mistakes: new Set(ways), priceLeft: 0 });
  reader.ways = ways;
  readFields(reader, 0, true);
  return reader.fits && reader.at === reader.end;
}

/** Returns the right offset delta. */
function readFields(reader: BatchFieldReader, nextDelta: number, mayHaveGaps: boolean): number {
  reader.require(reader.copy(IN_RECORD.attributes) === 0 || reader.trial.encoder.length === 0);
  reader.copy(IN_RECORD.timestampDelta);
  const written = reader.read(IN_RECORD.offsetDelta);
  const delta = mayHaveGaps ? Math.max(written.value ?? 0, nextDelta) : nextDelta;
  // A negative delta is more likely a positive one in a wrong form.
  reader.require((written.value ?? 0) >= 0);
  reader.settle(written, delta, WRONG_DELTA);
  reader.copyBytes(IN_RECORD.key);
  reader.copyBytes(IN_RECORD.value);
  const headers = reader.read(IN_RECORD.headers);
  reader.require(headers.value! >= -1);
  reader.settle(headers, Math.max(headers.value!, 0), NULL_HEADERS);
  for (let left = headers.value!; left > 0 && reader.fits; left--) {
    reader.copyBytes(IN_RECORD.headerKey, NULL_HEADER_KEY);
    reader.copyBytes(IN_RECORD.headerValue);
  }
  return delta;
}
