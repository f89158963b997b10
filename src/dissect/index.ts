/** Kafka messages in captures: requests with their responses, latency, topics and errors. @module */

export type { ByteCounts, Loss } from "./byte-counts.ts";
export { type Dissection, type DissectOptions, dissectCapture } from "./dissect-capture.ts";
export {
  type CapturedMessage,
  type ClientConnection,
  type DissectedMessage,
  type Exchange,
  subjectOf,
  topicsOf,
} from "./exchange.ts";
export { apiName, formatEndpoint, formatMs, hasFailed, problemsOf, warningsOf } from "./exchange-text.ts";
export { type JsonOptions, JsonWriter } from "./json-writer.ts";
export { INDEX_FORMATS, type IndexEntry, readIndex } from "./log-index.ts";
export { readSegment, type SeekableFile } from "./read-segment.ts";
export type { BatchProblem, SegmentBatch } from "./segment-batch.ts";
export type { Skimmed } from "./skim.ts";
