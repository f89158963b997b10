import { COMPRESSION_TYPES, codecOf, type InflateOptions } from "../compression/index.ts";
import { WireError } from "../error/index.ts";
import { checkAttached } from "../wire/index.ts";
import type { RecordHeader } from "./batch.ts";
import { exactInt64 } from "./check-fields.ts";
import { checkPartition, type PartitionInput } from "./fetched-partition.ts";
import { BATCH, BATCH_HEADER_SIZE } from "./format.ts";
import { HeaderCopies } from "./header-copies.ts";
import { type BatchSource, createSource } from "./lazy-batch.ts";
import { readTextHeaders } from "./lazy-record.ts";
import type { LazyRecordsOptions } from "./lazy-records.ts";
import { MAX_INFLATED_BYTES } from "./options.ts";
import { PartitionBatches } from "./partition-batches.ts";
import { PartsTable } from "./parts-table.ts";
import type { RecordParts } from "./record-parts.ts";
import { reuseOutput } from "./reused-output.ts";
import { TextWindow } from "./text-window.ts";

// The cursor's int64s are in a typed array, where V8 adds them without making bigints.
const OFFSET = 0;
const TIMESTAMP = 1;
const BASE_OFFSET = 2;
const BASE_TIMESTAMP = 3;
/** The highest offset to skip: before the current batch, and after it. */
const DONE_BEFORE = 4;
const DONE_AFTER = 5;
const MIN_INT64 = -0x8000_0000_0000_0000n;
const NO_HEADERS: readonly RecordHeader[] = /* @__PURE__ */ Object.freeze([]);

/**
 * Moves over records by the rules of {@link readPartition}, without making an object for each. Reuse a cursor for one
 * partition after another. Each running loop needs its own: loops that share one get each other's records, without an error.
 * Its `bytes` are only valid until you call `next` or `open` again. You can keep all else.
 *
 * Between calls, a cursor keeps at most 2 MiB of decompressed records, and the positions of 4,096 records. A larger batch gets
 * new memory. An ASCII string of up to 256 bytes from `valueText` keeps 2 KiB alive, which it shares with its neighbours.
 */
export class RecordCursor {
  readonly #checksCrc: boolean;
  readonly #inflateOptions: InflateOptions;
  readonly #table = new PartsTable();
  readonly #texts = new TextWindow();
  readonly #headerCopies = new HeaderCopies();
  #batches: PartitionBatches | undefined;
  /** Has the current batch's records, decompressed. */
  #memory: BatchSource | undefined;
  #record: RecordParts | undefined;
  #nextRow = 0;
  #fetchOffset = 0n;
  #hasAdvanced = false;
  /** Records with a delta from 0 to this one aren't before the fetch offset. That saves comparing bigints. */
  #lastNewDelta = 0;
  readonly #int64s = new BigInt64Array(6);
  /** The same array, while the cursor is on a record. With a separate check, V8 would no longer inline the getters. */
  #readableInt64s: BigInt64Array | undefined;
  #hasLogAppendTime = false;
  #leaderEpoch = -1;

  constructor(options: LazyRecordsOptions = {}) {
    const { checkCrc = true, maxInflatedBytes = MAX_INFLATED_BYTES } = options;
    this.#checksCrc = checkCrc;
    this.#inflateOptions = { maxBytes: maxInflatedBytes, keep: reuseOutput() };
  }

  /**
   * Moves before the first record of a partition of a Fetch response. Don't change its bytes while you read them.
   * @param fetchOffset the offset that the request asked for
   * @throws WireError `invalid-value` if the partition has an error code; TypeError if a frame reader has taken its memory back
   */
  open(partition: PartitionInput, fetchOffset: bigint | number): void {
    this.#close();
    this.#fetchOffset = exactInt64(fetchOffset, "fetchOffset");
    this.#int64s[DONE_AFTER] = this.#fetchOffset > MIN_INT64 ? this.#fetchOffset - 1n : MIN_INT64;
    this.#hasAdvanced = false;
    this.#leaderEpoch = -1;
    checkPartition(partition);
    this.#batches = new PartitionBatches(partition, this.#checksCrc, this.#inflateOptions.maxBytes);
  }

  /**
   * Moves to the next record. Returns false at the end, and before a damaged batch. Then fetch {@link nextOffset}.
   * @throws WireError with the place if the damage comes first; KwireError `unsupported-field` if a compression type is not loaded;
   * TypeError if it notices that the partition's bytes have changed
   */
  next(): boolean {
    if (this.#batches?.isOverwritten()) refuseOverwritten();
    const table = this.#table;
    while (this.#nextRow < table.length || this.#refill()) {
      const record = table.rows[this.#nextRow++]!;
      this.#record = record;
      const delta = record.offsetDelta;
      const timestampDelta = this.#hasLogAppendTime ? 0 : record.timestampDelta;
      const int64s = this.#int64s;
      int64s[OFFSET] = int64s[BASE_OFFSET]! + BigInt(delta | 0);
      int64s[TIMESTAMP] =
        int64s[BASE_TIMESTAMP]! + (typeof timestampDelta === "number" ? BigInt(timestampDelta | 0) : timestampDelta);
      if ((delta >= 0 && delta <= this.#lastNewDelta) || int64s[OFFSET] > int64s[DONE_BEFORE]!) return true;
    }
    return false;
  }

  /** The offset for the next Fetch. It can advance even without records. If you stop early, it follows the current record. */
  get nextOffset(): bigint {
    return this.#hasAdvanced ? this.#int64s[this.#record ? OFFSET : DONE_AFTER]! + 1n : this.#fetchOffset;
  }

  /** The leader epoch of the last batch before {@link nextOffset}; -1 if the offset didn't advance. */
  get leaderEpoch(): number {
    return this.#leaderEpoch;
  }

  /** The record's offset in the log. */
  get offset(): bigint {
    return (this.#readableInt64s ?? refuseRead())[OFFSET]!;
  }

  /** Timestamp in ms. With LogAppendTime, all records of a batch have the same one. */
  get timestamp(): bigint {
    return (this.#readableInt64s ?? refuseRead())[TIMESTAMP]!;
  }

  /** The memory that has the key and the value, among other bytes. */
  get bytes(): Uint8Array {
    return this.#getMemory().bytes;
  }

  /** Where the key starts in {@link bytes}. */
  get keyStart(): number {
    return (this.#record ?? refuseRead()).key;
  }

  /** The key's size in bytes. -1 means null. */
  get keySize(): number {
    return (this.#record ?? refuseRead()).keySize;
  }

  /** Where the value starts in {@link bytes}. */
  get valueStart(): number {
    return (this.#record ?? refuseRead()).value;
  }

  /** The value's size in bytes. -1 means null. */
  get valueSize(): number {
    return (this.#record ?? refuseRead()).valueSize;
  }

  /** Decodes the key as UTF-8. Invalid bytes become U+FFFD, as in Java. */
  keyText(): string | null {
    const { key, keySize } = this.#record ?? refuseRead();
    return keySize < 0 ? null : this.#texts.readKey(this.#getMemory(), key, keySize);
  }

  /** Decodes the value like {@link keyText}. While you keep a short value, it can keep 2 KiB in memory. */
  valueText(): string | null {
    const { value, valueSize } = this.#record ?? refuseRead();
    return valueSize < 0 ? null : this.#texts.readValue(this.#getMemory(), value, valueSize);
  }

  /** Reads the headers. Their values are copies. While you keep one, it can keep 8 KiB in memory. */
  headers(): readonly RecordHeader[] {
    const { value, valueSize, end } = this.#record ?? refuseRead();
    const start = value + Math.max(valueSize, 0);
    return start + 1 === end ? NO_HEADERS : this.#headerCopies.read(this.bytes, start, end);
  }

  /** Reads the headers without that copy, and decodes their values like {@link keyText}. */
  headerTexts(): { key: string; value: string | null }[] {
    const { value, valueSize } = this.#record ?? refuseRead();
    return readTextHeaders(this.#getMemory(), value + Math.max(valueSize, 0));
  }

  /** A frame reader can take the memory back while the caller awaits something. */
  #getMemory(): BatchSource {
    const memory = this.#memory ?? refuseRead();
    checkAttached(memory.bytes);
    return memory;
  }

  /** Fills the table with more records. Returns false at the end. */
  #refill(): boolean {
    const continuesBatch = this.#table.left > 0;
    // The whole batch was valid when it was opened.
    if (continuesBatch && !this.#table.fill(this.bytes)) refuseOverwritten();
    this.#nextRow = 0;
    if (continuesBatch) return true;
    const batches = this.#batches;
    try {
      while (batches?.next()) if (this.#openBatch(batches)) return true;
    } catch (error) {
      this.#close();
      if (!(error instanceof WireError && this.#hasAdvanced)) throw error;
    }
    this.#close();
    return false;
  }

  /** Returns whether the batch has records for a consumer. If it's damaged, the offset stays before it. */
  #openBatch(batches: PartitionBatches): boolean {
    const { view, byteOffset } = batches.source;
    const at = byteOffset + batches.start;
    const baseOffset = view.getBigInt64(at + BATCH.baseOffset.at);
    const lastDelta = view.getInt32(at + BATCH.lastOffsetDelta.at);
    const lastOffset = BigInt.asIntN(64, baseOffset + BigInt(lastDelta));
    const int64s = this.#int64s;
    const done = int64s[DONE_AFTER]!;
    if (lastOffset <= done) return false;
    if (batches.isVisible) this.#readRecords(batches);
    this.#hasAdvanced = true;
    int64s[DONE_BEFORE] = done;
    // Compaction can remove a batch's last records, but keeps its last offset.
    int64s[DONE_AFTER] = lastOffset;
    this.#lastNewDelta = baseOffset > done ? lastDelta : -1;
    int64s[BASE_OFFSET] = baseOffset;
    this.#hasLogAppendTime = batches.hasLogAppendTime;
    int64s[BASE_TIMESTAMP] = view.getBigInt64(
      at + (this.#hasLogAppendTime ? BATCH.maxTimestamp.at : BATCH.baseTimestamp.at),
    );
    this.#leaderEpoch = view.getInt32(at + BATCH.partitionLeaderEpoch.at);
    return batches.isVisible && batches.count > 0;
  }

  #readRecords(batches: PartitionBatches): void {
    let { source: memory, end } = batches;
    let start = batches.start + BATCH_HEADER_SIZE;
    // Without records, there is nothing to decompress, whatever the attributes say.
    if (batches.compressionId !== 0 && (start < end || batches.count > 0)) {
      memory = this.#inflate(batches, new Uint8Array(memory.buffer, memory.byteOffset + start, end - start));
      start = 0;
      end = memory.bytes.length;
    }
    if (memory !== this.#memory) {
      this.#texts.forget();
      this.#memory = memory;
      this.#readableInt64s = this.#int64s;
    }
    if (!this.#table.open(memory.bytes, start, end, batches.count)) batches.fail();
  }

  #inflate(batches: PartitionBatches, content: Uint8Array): BatchSource {
    const inflated = codecOf(COMPRESSION_TYPES[batches.compressionId]!)?.inflate(content, this.#inflateOptions);
    return inflated && !inflated.error ? createSource(inflated.bytes, this.#inflateOptions.maxBytes) : batches.fail();
  }

  /** Lets go of the partition's bytes. */
  #close(): void {
    this.#batches = undefined;
    this.#memory = undefined;
    this.#record = undefined;
    this.#readableInt64s = undefined;
    this.#table.clear();
  }
}

function refuseRead(): never {
  throw new TypeError("the cursor isn't on a record: read it only after next() has returned true");
}

function refuseOverwritten(): never {
  throw new TypeError(
    "the partition's bytes have changed: finish it before the frame reader's next push, or copy them",
  );
}
