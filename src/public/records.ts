/**
 * Reads and writes record batches and message sets of every magic, and gives batches their offsets in a log. For compressed
 * records, call loadCodecs first.
 * @module
 */

export { type CompressionType, loadCodecs } from "../core/compression/index.ts";
export {
  assignOffsets,
  type BatchBuilder,
  type ConsumedRecords,
  choosePartition,
  createBatchBuilder,
  encodeBatch,
  encodeBatchInto,
  encodeMessageSet,
  type IteratedBatch,
  type IteratedRecord,
  iterateBatches,
  iterateRecords,
  type LazyBatch,
  type LazyRecordsOptions,
  type NewBatch,
  type NewMessageSet,
  type NewRecord,
  type PlacedBatch,
  type RecordBatch,
  RecordCursor,
  type RecordHeader,
  type RecordValue,
  readPartition,
} from "../core/records/index.ts";
export type { EncodedBytes } from "../core/wire/index.ts";
export * from "./deprecated/records.ts";
// These also accept the forms of earlier releases.
export { type Batches, LazyRecord, type RecordsOptions, readBatches } from "./deprecated/records.ts";
