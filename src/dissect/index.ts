/** Kafka messages in captures: requests with their responses, latency, topics and errors. @module */

export type { ByteCounts, Loss } from "./byte-counts.ts";
export { type Dissection, type DissectOptions, dissectCapture } from "./dissect-capture.ts";
export {
  type CapturedMessage,
  type ClientConnection,
  type DissectedMessage,
  type Exchange,
  messagesOf,
  subjectOf,
  topicsOf,
} from "./exchange.ts";
export { apiName, formatMs, hasFailed, problemsOf, warningsOf } from "./exchange-text.ts";
export { type JsonSink, JsonWriter } from "./json-writer.ts";
export { type Literal, toLiteral } from "./literal.ts";
export { INDEX_FORMATS, type IndexEntry, readIndex } from "./log-index.ts";
export { type Chunks, readSegment, type SeekableFile } from "./read-segment.ts";
export type { BatchProblem, SegmentBatch } from "./segment-batch.ts";
