// A batch has records, and each record has its batch.
import type { CompressionType } from "../compression/index.ts";
import type { RecordHeader, TimestampType } from "./batch.ts";

/** A record batch of magic 2. Its records are read when you ask for them. */
export interface LazyBatch {
  /** The whole batch, as a view. {@link assignOffsets} gives it other offsets. */
  readonly bytes: Uint8Array;
  readonly baseOffset: bigint;
  readonly lastOffset: bigint;
  /** Number of records, or 0 if compaction has removed them all. */
  readonly count: number;
  readonly partitionLeaderEpoch: number;
  readonly compression: CompressionType;
  readonly timestampType: TimestampType;
  /** In ms. */
  readonly baseTimestamp: bigint;
  /** In ms. */
  readonly maxTimestamp: bigint;
  /** -1 without an idempotent producer. */
  readonly producerId: bigint;
  readonly producerEpoch: number;
  readonly baseSequence: number;
  readonly lastSequence: number;
  readonly transactional: boolean;
  /** Whether it has control records, such as the end of a transaction. Consumers skip them. */
  readonly control: boolean;
  /**
   * Iterates over the records. The compression type must be loaded.
   * @throws WireError with the place if they can't be read; KwireError `unsupported-field` if the compression type isn't loaded
   */
  records(): IterableIterator<LazyRecord>;
}

/** @deprecated Use the `offset`, `timestamp`, `key` and `value` of a record. */
export interface BatchFacts {
  readonly logAppendTime: bigint | undefined;
  offsetAt(delta: number): bigint;
  timestampAt(delta: number | bigint): bigint;
  /** Returns a part of `bytes`; null for a negative size. */
  viewOf(at: number, size: number): Uint8Array | null;
}

/**
 * A record whose parts are created when you use them. Its key, value and header values are views, not copies.
 * `console.log` and `JSON.stringify` show the parts, but `{ ...record }` doesn't copy them.
 */
export interface LazyRecord {
  /** The batch that it is in. */
  readonly batch: LazyBatch;
  /** Its offset in the log. */
  readonly offset: bigint;
  /** Timestamp in ms. With LogAppendTime, all records of a batch have the same one. */
  readonly timestamp: bigint;
  /** -1 without an idempotent producer. */
  readonly sequence: number;
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  readonly headers: RecordHeader[];
}
