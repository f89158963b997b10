/**
 * Reads and writes record batches and message sets of every magic, and gives batches their offsets in a log. For compressed
 * records, call loadCodecs first.
 * @module
 */

export { type CompressionType, loadCodecs } from "../core/compression/index.ts";
export {
  assignOffsets,
  type Batches,
  encodeBatch,
  encodeMessageSet,
  iterateBatches,
  iterateRecords,
  type LazyBatch,
  type LazyRecord,
  type LazyRecordsOptions,
  type NewBatch,
  type NewMessageSet,
  type NewRecord,
  type PlacedBatch,
  type RecordBatch,
  type RecordHeader,
  type RecordsOptions,
  type RecordValue,
  readBatches,
} from "../core/records/index.ts";
