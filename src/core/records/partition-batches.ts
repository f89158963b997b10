import { COMPRESSION_TYPES } from "../compression/index.ts";
import { checkAttached, isUint8Array, plainBytes } from "../wire/index.ts";
import { readAttributes } from "./attributes.ts";
import { checkCrcs } from "./check-crcs.ts";
import { convertOldMessage, type PartitionInput, trackAborts } from "./fetched-partition.ts";
import { BATCH } from "./format.ts";
import { type BatchSource, createSource, failureOf, findWholeBatchEnd, PlacedLazyBatch } from "./lazy-batch.ts";
import type { LazyBatch } from "./lazy-types.ts";

/** Moves over the whole batches of a fetched partition, and checks them. It allocates nothing for most batches. */
export class PartitionBatches {
  /** Has the current batch. For a message of magic 0 or 1, that is a converted copy. */
  declare source: BatchSource;
  start = 0;
  end = 0;
  count = 0;
  compressionId = 0;
  hasLogAppendTime = false;
  /** Whether consumers get its records. */
  isVisible = false;
  readonly #fetched: BatchSource;
  readonly #isAborted: ((batch: LazyBatch) => boolean) | undefined;
  #index = -1;
  #nextStart = 0;
  /** No CRC before this position needs a check. Undefined if one is wrong, so that each batch is checked alone. */
  #checkedEnd: number | undefined;
  /** Where the current batch's CRC is in the buffer, and what it was; -1 if there is no batch. */
  #crcAt = -1;
  #crc = 0;

  constructor(partition: PartitionInput, checkCrc: boolean, maxInflatedBytes: number) {
    this.#isAborted = (partition.abortedTransactions ?? []).length === 0 ? undefined : trackAborts(partition);
    const { records } = partition;
    // `cursor.bytes.slice` must copy, also if the input is a Buffer.
    this.#fetched = createSource(isUint8Array(records) ? plainBytes(records) : records, maxInflatedBytes);
    this.source = this.#fetched;
    this.#checkedEnd = checkCrc ? 0 : this.source.bytes.length;
    if (this.source.bytes.length >= BATCH.attributes.at) this.#rememberCrc(0);
  }

  /**
   * Moves to the next batch. Returns false at the end, or if it's truncated.
   * @throws WireError like `iterateBatches`
   */
  next(): boolean {
    const fetched = this.#fetched;
    const start = this.#nextStart;
    if (start + BATCH.magic.at >= fetched.bytes.length) return false;
    const end = findWholeBatchEnd(fetched, start, ++this.#index);
    if (end === undefined) return false;
    this.#nextStart = end;
    this.source = fetched;
    this.start = start;
    this.end = end;
    if (fetched.bytes[start + BATCH.magic.at] !== 2) this.#convert();
    else if (end > (this.#checkedEnd ?? 0)) this.#checkCrc();
    this.#rememberCrc(start);

    const { view, byteOffset } = this.source;
    const attributes = readAttributes(view.getInt16(byteOffset + this.start + BATCH.attributes.at), 2);
    this.count = view.getInt32(byteOffset + this.start + BATCH.recordsCount.at);
    this.compressionId = attributes.compressionId;
    if (this.count < 0 || this.compressionId >= COMPRESSION_TYPES.length) this.fail();
    this.hasLogAppendTime = attributes.timestampType === "LogAppendTime";
    this.isVisible = !this.#isAborted?.(this.#toObject()) && !attributes.control;
    return true;
  }

  /**
   * Whether the caller has overwritten the current batch. Its CRC is enough to tell, because that comes before the records.
   * @throws TypeError if a frame reader has taken the memory back
   */
  isOverwritten(): boolean {
    checkAttached(this.#fetched.bytes);
    return this.#crcAt >= 0 && this.#fetched.view.getInt32(this.#crcAt, true) !== this.#crc;
  }

  /** Throws the error in the current batch. */
  fail(): never {
    throw failureOf(this.source, this.start, this.#index);
  }

  #rememberCrc(start: number): void {
    this.#crcAt = this.#fetched.byteOffset + start + BATCH.crc.at;
    this.#crc = this.#fetched.view.getInt32(this.#crcAt, true);
  }

  #checkCrc(): void {
    if (this.#checkedEnd !== undefined) this.#checkedEnd = checkCrcs(this.source, this.start);
    if (this.end > (this.#checkedEnd ?? 0)) this.#toObject().check(true);
  }

  #convert(): void {
    const { bytes } = convertOldMessage(this.source, this.start, this.end, this.#index);
    this.source = createSource(bytes, this.source.maxInflatedBytes);
    this.start = 0;
    this.end = bytes.length;
  }

  #toObject(): PlacedLazyBatch {
    return new PlacedLazyBatch(this.source, this.start, this.end, this.#index);
  }
}
