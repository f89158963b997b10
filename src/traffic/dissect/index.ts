/** Turns the frames of files and sockets into one stream of events: connections, requests and exchanges. @module */

export { type Bodies, bodiesOf } from "./bodies.ts";
export type { Loss, UnidentifiedConnection, UnreadTls } from "./byte-counts.ts";
export {
  type CaptureFile,
  CaptureFiles,
  type CaptureFilesOptions,
  type Chunks,
  type SeekableFile,
} from "./capture-files.ts";
export { type CopyNote, commentOf } from "./copy-notes.ts";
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
  type Peer,
  rowOf,
  type TrafficEvent,
  type TrafficListener,
} from "./exchange.ts";
export { FactFinder, type TopicPartition } from "./fact-finder.ts";
export { followerIdOf } from "./followers.ts";
export { frameCodecOf } from "./frame-codec-of.ts";
export { type JsonSink, JsonWriter, type WrittenTopic } from "./json-writer.ts";
export { KafkaConnection } from "./kafka-connection.ts";
export { type Literal, toLiteral } from "./literal.ts";
export {
  type CapturedMessage,
  carriesMetadata,
  type DissectedMessage,
  hasSecret,
  isDamaged,
  isWhole,
  sizeOnWire,
  subjectOf,
} from "./message.ts";
export { MessageDecoder } from "./message-decoder.ts";
export type { ProbeNote, RecordForms } from "./probe-note.ts";
export { countRecords, offsetsIn } from "./record-count.ts";
export { ACKNOWLEDGE_TYPES, acknowledgedRuns, acknowledgementCodesIn } from "./share-acknowledgements.ts";
export type { StrayBytes } from "./stray-bytes.ts";
export { TopicNames } from "./topic-names.ts";
