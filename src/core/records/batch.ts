import type { CompressionType } from "../compression/index.ts";

/** A header of a record. */
export interface RecordHeader {
  key: string;
  value: Uint8Array | null;
}

/** A control record: its type, and its value if that is known. */
export interface ControlRecord {
  /** `COMMIT`, `ABORT`, `LEADER_CHANGE`, …, `UNKNOWN`. */
  type: string;
  typeId: number;
  /** The value in Kafka's JSON format; null if the type or its version is unknown. */
  value: unknown;
}

/** A record of a batch in any format. */
export interface RecordValue {
  /** Offset in the log. */
  offset: bigint;
  /** Timestamp in ms. -1 means that the record has no timestamp. In a batch with LogAppendTime, it's the batch's timestamp. */
  timestamp: bigint;
  /** Sequence number; -1 without an idempotent producer. */
  sequence: number;
  /** Size in bytes, including the length. For messages of magic 0 or 1, also including offset and size. */
  sizeInBytes: number;
  key: Uint8Array | null;
  value: Uint8Array | null;
  headers: RecordHeader[];
  /** Only for records in control batches. */
  control?: ControlRecord;
}

/** `CreateTime`, `LogAppendTime`, or for magic 0 `NoTimestampType`. */
export type TimestampType = "CreateTime" | "LogAppendTime" | "NoTimestampType";

/**
 * A record batch of magic 2, or a message of magic 0 or 1 with the messages that it wraps. After an error, the last batch
 * has only what was read before it, so everything except `position` may be missing.
 */
export interface RecordBatch {
  /** Position in the bytes. */
  position: number;
  baseOffset?: bigint;
  lastOffset?: bigint;
  nextOffset?: bigint;
  sizeInBytes?: number;
  /** Leader epoch; -1 if the format has none. */
  partitionLeaderEpoch?: number;
  magic?: number;
  crc?: number;
  /** Whether the CRC is correct. */
  valid?: boolean;
  attributes?: number;
  compression?: CompressionType;
  timestampType?: TimestampType;
  transactional?: boolean;
  control?: boolean;
  /** Time in ms; null if the batch has none. */
  deleteHorizonMs?: bigint | null;
  /** Null in formats without it. */
  baseTimestamp?: bigint | null;
  maxTimestamp?: bigint;
  producerId?: bigint;
  producerEpoch?: number;
  baseSequence?: number;
  lastSequence?: number;
  /** Number of records in the header; null in formats without it. */
  count?: number | null;
  records?: RecordValue[];
}
