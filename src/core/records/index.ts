/** Reads and writes record batches and message sets of every magic, as a whole or record by record. @module */

export { assignOffsets, type PlacedBatch } from "./assign-offsets.ts";
export { attributeBits, attributeNames, readAttributes } from "./attributes.ts";
export type { ControlRecord, RecordBatch, RecordHeader, RecordValue } from "./batch.ts";
export { type BatchBuilder, createBatchBuilder } from "./batch-builder.ts";
export { batchEnd } from "./batch-end.ts";
export { batchesJson, type RecordsJson } from "./batches-json.ts";
export { escapedText, sequenceLength, type TextFlaw, textFlawOf } from "./broken-text.ts";
export { choosePartition } from "./choose-partition.ts";
export { CONTROL_TYPES } from "./control.ts";
export { emptyBatch } from "./empty-batch.ts";
export { encodeBatch, encodeBatchInto, type NewBatch } from "./encode-batch.ts";
export { encodeMessageSet, type NewMessageSet } from "./encode-message-set.ts";
export {
  BATCH,
  BATCH_HEADER_SIZE,
  COMPRESSED_RECORDS,
  findMessageKey,
  INFLATED,
  INFLATED_MESSAGES,
  INFLATED_RECORDS,
  LOG_OVERHEAD,
  MESSAGE,
  MESSAGE_BATCH,
  RECORD,
  RECORD_HEADER,
  RECORD_STRUCT,
  SMALLEST_MESSAGE,
  TRUNCATED_BATCH,
  TRUNCATED_MESSAGE,
} from "./format.ts";
export { iterateBatches, iterateRecords, type LazyRecordsOptions, visitRecordParts } from "./lazy-records.ts";
export type { IteratedBatch, IteratedRecord, LazyBatch, LazyRecord } from "./lazy-types.ts";
export { checkCompressedDeltas } from "./offset-deltas.ts";
export { type ByteSlice, MAX_INFLATED_BYTES, type OpenedRecord, type RecordsOptions } from "./options.ts";
export { type Batches, readBatches } from "./read-batches.ts";
export { type ConsumedRecords, readPartition } from "./read-partition.ts";
export { RecordCursor } from "./record-cursor.ts";
export { createParts, type RecordParts, readParts } from "./record-parts.ts";
export { readSchemaEnvelope } from "./schema-envelope.ts";
export type { NewRecord } from "./write-records.ts";
