/** Reads and checks the files in a broker's log folder. @module */

export { readEntries } from "./log-entries.ts";
export { type LogName, parseLogName } from "./log-file.ts";
export type { IndexEntry } from "./log-index.ts";
export { type LogBatch, readLog } from "./read-log.ts";
export { readSegment } from "./read-segment.ts";
export { METADATA_TOPIC, type RecordDecoder, recordDecoder } from "./record-decoder.ts";
export type { BatchProblem, SegmentBatch } from "./segment-batch.ts";
export { SegmentTotals } from "./segment-totals.ts";
