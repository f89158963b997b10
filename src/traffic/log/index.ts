/** Reads and checks the files in a broker's log folder. @module */

export { recordsError } from "./check-records.ts";
export { type LogEvent, type LogNote, noteText } from "./log-event.ts";
export {
  checkFolderName,
  isPartitionName,
  isTemporary,
  type LogFile,
  type LogFolder,
  type LogKind,
  mayHaveBatches,
  parseLogName,
  TRANSIENT,
} from "./log-file.ts";
export { isFiltering, type LogFilter, type LogMatcher, logMatcher, parseProducerId } from "./log-filter.ts";
export { readFile, readFolder } from "./read-folder.ts";
export { type LogBatch, readLog } from "./read-log.ts";
export { type LogOptions, readPartition } from "./read-partition.ts";
export { RecordDecoder } from "./record-decoder.ts";
export { RecoveryPoints } from "./recovery-points.ts";
export { isDamaged, markerOf, PROBLEM_NAMES, type SegmentBatch } from "./segment-batch.ts";
export type { SegmentTotals } from "./segment-totals.ts";
