import { BATCH, LOG_OVERHEAD, SMALLEST_MESSAGE } from "../../core/records/index.ts";
import { crc32, crc32c } from "../../core/wire/index.ts";
import type { Prices } from "./prices.ts";

/** Zeros around the bytes: for what a fix inserts at the start, and for numbers that are truncated. */
const ROOM = 32;
const UUID_VERSION_BITS = 6;
/** Bits that a plausible batch header saves, and that an implausible one costs. */
const LIKE_BATCH = 25;
const NO_BATCH = 15;
const CRC_BITS = 32;
const MAGIC_AT = BATCH.magic.at;
const SMALLEST_BATCH = LOG_OVERHEAD + SMALLEST_MESSAGE;
const LARGEST_BATCH = 1 << 27;

/** Bytes, and what their parts cost as text, UUIDs, records or unexplained bytes. */
export class PricedBytes {
  readonly size: number;
  readonly #bytes: Uint8Array;
  readonly #view: DataView;
  readonly #sums: Record<"raw" | "text", Float64Array>;
  /** Whether the batch at a position has the right CRC. */
  readonly #batches = new Map<number, boolean>();

  constructor(prices: Prices, bytes: Uint8Array) {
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

  /** Returns the extra price of bytes that should be records. It's negative if they look like a batch. */
  batchBits(at: number, length: number): number {
    if (length <= MAGIC_AT) return NO_BATCH;
    // Too few bytes to decide.
    if (at + MAGIC_AT >= this.size) return 0;
    const magic = this.int(at + MAGIC_AT, 1);
    const size = this.int(at + BATCH.batchLength.at, 4) + LOG_OVERHEAD;
    if (magic < 0 || magic > 2 || this.int(at, 1) < 0 || size < SMALLEST_BATCH || size > LARGEST_BATCH) return NO_BATCH;
    // The last batch may be truncated.
    if (size > length) return magic === 2 ? -LIKE_BATCH / 2 : 0;
    if (at + size <= this.size && !this.#batches.has(at)) {
      const [crcAt, crcOf] = magic === 2 ? ([at + 17, crc32c] as const) : ([at + 12, crc32] as const);
      this.#batches.set(
        at,
        crcOf(this.#bytes.subarray(crcAt + 4 + ROOM, at + size + ROOM)) === this.int(crcAt, 4) >>> 0,
      );
    }
    return this.#batches.get(at) ? -LIKE_BATCH - CRC_BITS : -LIKE_BATCH;
  }

  #inside(at: number): number {
    return Math.min(Math.max(at, 0), this.size);
  }
}
