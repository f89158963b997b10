/**
 * Typed codecs for requests and responses, by name and version, and a reader that splits a stream into frames.
 * @module
 */

export type {
  ElementLimit,
  EncodedBytes,
  FrameCodec,
  FrameHeader,
  Input,
  MessageCodec,
  UnknownTag,
} from "../wire/index.ts";
export * as apiKeys from "./api-keys.ts";
export { type AnyFrameCodec, type BodyField, codecForFrame } from "./codec-for-frame.ts";
export {
  type CodecOptions,
  message,
  type RequestCodec,
  type Requests,
  type Responses,
  requests,
  responses,
} from "./codecs.ts";
export { type CodecFrame, createCodecReader } from "./create-codec-reader.ts";
export { createFrameReader, type FrameReaderOptions } from "./create-frame-reader.ts";
export * as errorCodes from "./error-codes.ts";
export { findErrorName } from "./find-error-name.ts";
export type { ClientReader, FrameReader, ReaderOptions } from "./frame-reader.ts";
export {
  encodeToken,
  type RequestFrame,
  type ResponseFrame,
  type TokenFrame,
  type TypedRequest,
  type TypedResponse,
} from "./frames.ts";
export type { ApiName, Message, MessageName, VersionOf } from "./message-names.ts";
export { type NegotiatedVersions, negotiate, type SupportedVersions } from "./negotiate.ts";
export { newTopicId } from "./new-topic-id.ts";
export { retriable } from "./retriable.ts";
