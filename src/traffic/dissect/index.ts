/** Turns the frames of files and sockets into one stream of events: connections, requests and exchanges. @module */

export { type Bodies, bodiesOf } from "./bodies.ts";
export type { ByteCounts, Loss } from "./byte-counts.ts";
export { type CaptureFile, CaptureFiles } from "./capture-files.ts";
export { type Dissection, dissectCapture, INJECTED } from "./dissect-capture.ts";
export { type DissectOptions, Dissector } from "./dissector.ts";
export { visitEntries } from "./entries.ts";
export {
  type ClientConnection,
  type Closing,
  type EntryError,
  type Exchange,
  type ExchangeFacts,
  type ExchangeRow,
  type Flaw,
  messagesOf,
  type Outcome,
  rowOf,
  type TrafficEvent,
} from "./exchange.ts";
export type { TopicPartition } from "./fact-finder.ts";
export { type JsonSink, JsonWriter } from "./json-writer.ts";
export { type Literal, toLiteral } from "./literal.ts";
export { INDEX_FORMATS, type IndexEntry, readIndex } from "./log-index.ts";
export { type CapturedMessage, type DissectedMessage, hasSecret, subjectOf } from "./message.ts";
export { MessageDecoder } from "./message-decoder.ts";
export { type Chunks, readSegment, type SeekableFile } from "./read-segment.ts";
export type { BatchProblem, SegmentBatch } from "./segment-batch.ts";
export { TopicNames } from "./topic-names.ts";
