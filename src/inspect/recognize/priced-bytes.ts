import { hasRightCrc } from "../../core/mistakes/index.ts";
import { BATCH, LOG_OVERHEAD, SMALLEST_MESSAGE } from "../../core/records/index.ts";
import { type BatchPlace, locateBatches, TIME_PREFIX } from "./locate-batches.ts";
import type { Prices } from "./prices.ts";

/** The most bytes that are priced. Their prices take 16 times as much memory. */
export const MAX_PRICED_BYTES: number = 2 << 20;

/** Zeros around the bytes: for what a fix inserts at the start, and for numbers that are truncated. */
const ROOM = 32;
const UUID_VERSION_BITS = 6;
/** Bits that a plausible batch header saves, and that an implausible one costs. */
const LIKE_BATCH = 25;
const NO_BATCH = 15;
/** The weight of a right CRC as evidence. */
export const CRC_BITS = 32;
/** Prices of a batch whose length counts itself, and of a few bytes after a batch that are too few for another length. */
const COUNTS_ITSELF = 7;
const SCRAP = 10;
/** How far a missing or wider field moves the magic of a batch. */
const HEAD_SHIFTS = [0, -4, 4];
const MAGIC_AT = BATCH.magic.at;
const SMALLEST_BATCH = LOG_OVERHEAD + SMALLEST_MESSAGE;
const LARGEST_BATCH = 1 << 27;

/** Bytes, and what their parts cost as text, UUIDs, records or unexplained bytes. */
export class PricedBytes {
  readonly size: number;
  /** The position of the first batch with the right CRC. */
  readonly provenStart: number | undefined;
  readonly #bytes: Uint8Array;
  readonly #view: DataView;
  readonly #sums: Record<"raw" | "text", Float64Array>;
  /** The size with which the batch at a position has the right CRC, or 0. */
  readonly #batches = new Map<number, number>();
  /** How many bytes before each position are known to belong to a batch. Undefined if none are. */
  readonly #batchByteCounts: Int32Array | undefined;

  /** Only the first {@link MAX_PRICED_BYTES} get a price. The others can still prove a batch. */
  constructor(prices: Prices, allBytes: Uint8Array) {
    const bytes = allBytes.subarray(0, MAX_PRICED_BYTES);
    const places = locateBatches(allBytes, bytes.length);
    for (const { start, end, hasRightCrc } of places) if (hasRightCrc) this.#batches.set(start, end - start);
    [this.provenStart] = this.#batches.keys();
    this.#batchByteCounts = places.length > 0 ? countCoveredBytes(places, bytes.length) : undefined;
    this.size = bytes.length;
    this.#bytes = new Uint8Array(this.size + 2 * ROOM);
    this.#bytes.set(bytes, ROOM);
    this.#view = new DataView(this.#bytes.buffer);
    this.#sums = prices.ofBytes(bytes);
  }

  /** The signed integer of 1, 2 or 4 bytes at a position. */
  int(at: number, size: number): number {
    return this.#view.getInt32(at + ROOM) >> (32 - 8 * size);
  }

  /** The signed integer at a position, with its lowest byte first. */
  littleEndian(at: number, size: number): number {
    let value = this.int(at + size - 1, 1);
    for (let index = size - 2; index >= 0; index--) value = value * 256 + this.#bytes[at + index + ROOM]!;
    return value;
  }

  uvarint(at: number): number {
    let value = 0;
    for (let i = this.uvarintEnd(at) - 1; i >= at; i--) value = value * 128 + (this.#bytes[i + ROOM]! & 0x7f);
    return value;
  }

  uvarintEnd(at: number): number {
    let last = at;
    while (this.#bytes[last + ROOM]! > 0x7f && last < at + 4) last++;
    return last + 1;
  }

  /** The length or count at a position. One of size 1 is compact. */
  length(at: number, size: number): number {
    return size === 1 ? this.uvarint(at) - 1 : this.int(at, size);
  }

  /** Overwrites bytes, and returns the old ones. */
  replace(at: number, bytes: Uint8Array): Uint8Array {
    const old = this.#bytes.slice(at + ROOM, at + ROOM + bytes.length);
    this.#bytes.set(bytes, at + ROOM);
    return old;
  }

  rawBits(start = 0, end: number = this.size): number {
    return this.#sums.raw[this.#inside(end)]! - this.#sums.raw[this.#inside(start)]!;
  }

  textBits(start: number, end: number): number {
    return this.#sums.text[this.#inside(end)]! - this.#sums.text[this.#inside(start)]!;
  }

  /** Kafka's UUIDs are random, of version 4, or reserved: zeros and a small number. */
  uuidBits(at: number): number {
    const seen = Math.min(16, this.size - at);
    // Tests have UUIDs that are mostly zeros, too.
    if (this.int(at, 4) === 0 && this.int(at + 10, 4) === 0) return this.rawBits(at, at + 16);
    if (seen < 9) return 8 * seen;
    const isRandom = this.int(at + 6, 1) >> 4 === 4 && (this.int(at + 8, 1) & 0xc0) === 0x80;
    return 8 * seen + (isRandom ? -UUID_VERSION_BITS : UUID_VERSION_BITS);
  }

  /** Whether some of these bytes are known to belong to a batch. */
  overlapsBatch(start = 0, end: number = this.size): boolean {
    const counts = this.#batchByteCounts;
    return counts !== undefined && counts[this.#inside(end)]! > counts[this.#inside(start)]!;
  }

  /** Returns the extra price of bytes that should be records. It's negative if they look like a batch. */
  batchBits(at: number, length: number): number {
    const bits = this.#headBits(at, length);
    // Inside a message, a wrong head more likely means that the records start elsewhere.
    return at === 0 && bits >= 0 && this.#hasBatchTimes() ? -LIKE_BATCH : bits;
  }

  /** Whether the bytes start like a batch whose fields before the magic are wrong: with magic 2, and then two times. */
  #hasBatchTimes(): boolean {
    const isTime = (at: number): boolean => at < this.size && this.int(at, 4) >> 8 === TIME_PREFIX;
    return (
      this.int(0, 4) === 0 &&
      HEAD_SHIFTS.some(
        (shift) =>
          isTime(BATCH.baseTimestamp.at + shift) &&
          isTime(BATCH.maxTimestamp.at + shift) &&
          this.int(MAGIC_AT + shift, 1) === 2,
      )
    );
  }

  #headBits(at: number, length: number): number {
    if (length <= MAGIC_AT) return NO_BATCH;
    // Too few bytes to decide.
    if (at + MAGIC_AT >= this.size) return 0;
    const magic = this.int(at + MAGIC_AT, 1);
    const size = this.int(at + BATCH.batchLength.at, 4) + LOG_OVERHEAD;
    if (magic < 0 || magic > 2 || this.int(at, 1) < 0 || size < SMALLEST_BATCH || size > LARGEST_BATCH) return NO_BATCH;
    const proven = this.#provenSize(at, size);
    const actual = proven || size;
    // The last batch may be truncated.
    if (actual > length) return magic === 2 ? -LIKE_BATCH / 2 : 0;
    const isScrapLeft = actual < length && length - actual < LOG_OVERHEAD;
    return -LIKE_BATCH - (proven > 0 ? CRC_BITS : 0) + (actual < size ? COUNTS_ITSELF : 0) + (isScrapLeft ? SCRAP : 0);
  }

  /** Returns the size with which a batch has the right CRC, or 0. It is less than `said` if its length counts itself. */
  #provenSize(at: number, said: number): number {
    const sizes = [said, said - BATCH.batchLength.size, said - LOG_OVERHEAD];
    const isProven = (size: number): boolean =>
      size >= SMALLEST_BATCH &&
      at + size <= this.size &&
      hasRightCrc(this.#bytes.subarray(at + ROOM, at + size + ROOM));
    if (!this.#batches.has(at)) this.#batches.set(at, sizes.find(isProven) ?? 0);
    return this.#batches.get(at)!;
  }

  #inside(at: number): number {
    return Math.min(Math.max(at, 0), this.size);
  }
}

/** Returns for each position how many bytes before it are inside the places. */
function countCoveredBytes(places: readonly BatchPlace[], length: number): Int32Array {
  const counts = new Int32Array(length + 1);
  for (const { start, end } of places) counts.fill(1, start + 1, end + 1);
  for (let at = 1; at <= length; at++) counts[at]! += counts[at - 1]!;
  return counts;
}
