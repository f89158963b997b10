import { COMPRESSION_TYPES } from "../../../core/compression/index.ts";
import { KwireError } from "../../../core/error/index.ts";
import {
  BATCH,
  BATCH_HEADER_SIZE,
  batchEnd,
  createParts,
  LOG_OVERHEAD,
  MESSAGE,
  readParts,
  SMALLEST_MESSAGE,
  visitRecordParts,
} from "../../../core/records/index.ts";
import { crc32, crc32cFrom, wholeView } from "../../../core/wire/index.ts";

/** What is wrong with a batch, with the wrong value. */
export type Damage =
  | { kind: "magic" | "length" | "compression" | "crc"; value: number }
  | { kind: "truncated" }
  | { kind: "count"; value: number; offsetCount: number }
  | { kind: "records"; value: number; isCompressed: boolean };

/** The first damaged batch in the records of a partition. */
export interface DamagedBatch {
  damage: Damage;
  /** The value of its CRC field. A broker that stores the batch keeps it. */
  crc: number;
}

/** Decompressing takes most of the time, so it ends after this many bytes. Each batch counts with at least the second number. */
const INFLATION_BUDGET = 1 << 25;
const MIN_INFLATION_COST = 1 << 14;
const MAX_INFLATED_BYTES = 1 << 23;
const COMPRESSION_BITS = 7;

/** Checks each batch's header and CRC, and its records unless they are compressed. It opens the first compressed ones too. */
export class BatchChecker {
  /** The batches whose records weren't checked. They are compressed, or have a format before magic 2. */
  unopenedCount = 0;
  #inflationBudget: number;
  readonly #parts = createParts();

  /** @param inflationBudget how many bytes it may decompress */
  constructor(inflationBudget: number = INFLATION_BUDGET) {
    this.#inflationBudget = inflationBudget;
  }

  /**
   * @param isWrite whether the records are from a Produce request, which needs a whole batch that isn't compacted
   * @source Kafka 4.4.0, `ByteBufferLogInputStream` and `LogValidator.validateBatch`
   */
  findDamage(records: Uint8Array, isWrite: boolean): DamagedBatch | undefined {
    const { buffer, byteOffset, length } = records;
    const view = wholeView(buffer);
    const end = byteOffset + length;
    let at = byteOffset;
    while (at + BATCH.magic.at < end) {
      const magic = view.getUint8(at + BATCH.magic.at);
      const size = batchEnd(view, at) - at;
      const crc = at + BATCH.attributes.at <= end ? view.getUint32(at + BATCH.crc.at) : 0;
      if (magic > 2) return { damage: { kind: "magic", value: magic }, crc };
      const isTooShort = size < (magic === 2 ? BATCH_HEADER_SIZE : LOG_OVERHEAD + SMALLEST_MESSAGE);
      const isTruncated = at + size > end;
      const batch = new Uint8Array(buffer, at, isTooShort ? 0 : Math.min(size, end - at));
      // A right CRC shows that no byte is missing.
      const isTooLong =
        isTruncated && batch.length >= BATCH_HEADER_SIZE && crc === crc32cFrom(batch, BATCH.attributes.at);
      if (isTooShort || isTooLong) return { damage: { kind: "length", value: size - LOG_OVERHEAD }, crc };
      if (isTruncated) break;
      const damage = magic === 2 ? this.#checkBatch(batch, view, at, isWrite) : this.#checkMessage(batch, view, at);
      if (damage) return { damage, crc };
      at += size;
    }
    return isWrite && at === byteOffset ? { damage: { kind: "truncated" }, crc: 0 } : undefined;
  }

  /** The CRC comes first, because any other field can be wrong by accident if that is. */
  #checkBatch(batch: Uint8Array, view: DataView, at: number, isWrite: boolean): Damage | undefined {
    const crc = view.getUint32(at + BATCH.crc.at);
    if (crc !== crc32cFrom(batch, BATCH.attributes.at)) return { kind: "crc", value: crc };
    const compression = view.getInt16(at + BATCH.attributes.at) & COMPRESSION_BITS;
    if (compression >= COMPRESSION_TYPES.length) return { kind: "compression", value: compression };
    const count = view.getInt32(at + BATCH.recordsCount.at);
    const offsetCount = view.getInt32(at + BATCH.lastOffsetDelta.at) + 1;
    // Compaction leaves fewer records than offsets, or none.
    const fewest = isWrite ? Math.max(offsetCount, 1) : 0;
    if (count < fewest || count > Math.max(offsetCount, 0)) return { kind: "count", value: count, offsetCount };
    const isCompressed = compression !== 0;
    const hasRecords = isCompressed ? this.#mayInflateToRecords(batch) : this.#hasRecords(batch, count);
    return hasRecords ? undefined : { kind: "records", value: count, isCompressed };
  }

  #checkMessage(message: Uint8Array, view: DataView, at: number): Damage | undefined {
    const crc = view.getUint32(at + MESSAGE.crc.at);
    if (crc !== crc32(message.subarray(MESSAGE.magic.at))) return { kind: "crc", value: crc };
    const compression = view.getUint8(at + MESSAGE.attributes.at) & COMPRESSION_BITS;
    if (compression >= COMPRESSION_TYPES.length) return { kind: "compression", value: compression };
    this.unopenedCount++;
    return undefined;
  }

  #hasRecords(batch: Uint8Array, count: number): boolean {
    let at = BATCH_HEADER_SIZE;
    for (let left = count; left > 0; left--) {
      if (!readParts(batch, at, batch.length, this.#parts)) return false;
      at = this.#parts.end;
    }
    return at === batch.length;
  }

  #mayInflateToRecords(batch: Uint8Array): boolean {
    if (this.#inflationBudget <= 0) {
      this.unopenedCount++;
      return true;
    }
    let cost = MIN_INFLATION_COST;
    try {
      visitRecordParts(batch, MAX_INFLATED_BYTES, ({ byteLength }) => {
        cost = Math.max(cost, byteLength);
      });
      return true;
    } catch (error) {
      if (!(error instanceof KwireError)) throw error;
      cost = Math.max(cost, MAX_INFLATED_BYTES / 8);
      const isSound = error.code === "limit" || error.code === "unsupported-field";
      if (isSound) this.unopenedCount++;
      return isSound;
    } finally {
      this.#inflationBudget -= cost;
    }
  }
}
